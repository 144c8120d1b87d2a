"""Reduces the servers' logs to the events that `../timeline.rs` extracts from a simulated run."""

import re

from cluster import node_name
from scenario import Scenario

# For each protocol, the patterns of log lines and the events that they indicate.
PATTERNS = {
    "raft": {
        r"became leader at": "leader",
        r"became follower at": "follower",
        r"found conflict at": "truncate",
    },
    "swim": {
        r"Suspect (\w) has failed": r"suspect \1",
        r"EventMemberFailed: (\w)": r"dead \1",
        r"EventMemberJoin: (\w)": r"alive \1",
        r"EventMemberLeave(?: \(forced\))?: (\w)": r"left \1",
    },
    "totem": {r"\] Members\[\d+\]: ([\d ]+)": r"ring \1"},
    "zab": {
        r"Peer state changed: looking": "looking",
        r"Peer state changed: leading - broadcast": "leader",
        r"Peer state changed: following - broadcast": "follower",
        r"Getting a diff from": "sync DIFF",
        r"Getting a snapshot from": "sync SNAP",
        r"Truncating log to get in sync": "sync TRUNC",
    },
}


def extract_events(scenario: Scenario, log: str) -> list[str]:
    """Returns the events from the first action to the end, as `MILLISECONDS NODE KIND [VALUE]`."""
    patterns = {**PATTERNS[scenario.protocol], r"^recorder: ((read|wrote) .*)": r"\1"}
    # Pings would make up most of a record, so a scenario must request them.
    if "pings" in scenario.options:
        patterns[r"^recorder: (ping \w)"] = r"\1"
    events = []
    for entry in log.splitlines():
        time, node, line = entry.split(" ", 2)
        if not scenario.actions[0].seconds <= int(time) / 1000 < scenario.actions[-1].seconds:
            continue
        for pattern, template in patterns.items():
            if match := re.search(pattern, line):
                kind, *values = match.expand(template).split()
                if kind == "ring":
                    values = [node_name(int(member)) for member in values]
                events.append(f"{time} {node} {kind} {''.join(values)}".rstrip())
    return events
