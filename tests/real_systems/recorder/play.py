"""Plays one scenario and prints the servers' merged log. `record.py` starts this script."""

import os
import random
import signal
import sys
import time
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

from cluster import Cluster
from scenario import CLIENTS, Scenario
from systems import REQUEST_ERRORS, SYSTEMS, System

SIGNALS = {"crash": signal.SIGKILL, "pause": signal.SIGSTOP, "resume": signal.SIGCONT}
SETTLE_SECONDS = 3
MAX_LAG_SECONDS = 0.25


def request(system: System, node: str, operation: str) -> None:
    try:
        if operation == "G":
            result = f"read {system.read(node)}"
        else:
            value = operation.removeprefix("S")
            system.write(node, value)
            result = f"wrote {value}"
        system.cluster.append_log(node, f"recorder: {result}")
    except REQUEST_ERRORS as error:
        system.cluster.append_log(node, f"{operation} failed: {error!r}")


def apply(system: System, words: list[str], pool: ThreadPoolExecutor) -> Future[None] | None:
    """Executes an action. Requests can block, so they run in `pool`."""
    cluster = system.cluster
    match words:
        case [verb, nodes] if verb in SIGNALS:
            for node in nodes:
                cluster.processes[node].send_signal(SIGNALS[verb])
        case ["start", nodes]:
            system.start(nodes)
        case ["cut", groups]:
            left, right = groups.split("-")
            cluster.block((left, right), (right, left))
        case ["block", groups]:
            senders, receivers = groups.split("-")
            cluster.block((senders, receivers))
        case ["heal"]:
            cluster.heal()
        case ["net", "loss", rate]:
            cluster.lose_packets(int(rate.removesuffix("%")))
        case ["admin", node, "leave"]:
            system.leave(node)
        case ["admin", node, "transfer", target]:
            return pool.submit(system.transfer, node, target)
        case [client, node, operation] if client in CLIENTS:
            return pool.submit(request, system, node, operation)
        case ["end"]:
            pass
        case _:
            sys.exit(f"unsupported action: {' '.join(words)}")
    return None


def play(scenario: Scenario) -> None:
    cluster = Cluster(scenario.nodes)
    system = SYSTEMS[scenario.protocol](cluster, scenario)
    system.boot(scenario.initial_nodes)

    # The random delay varies the phase of the servers' periodic timers between runs.
    origin = time.monotonic() + SETTLE_SECONDS + random.random() - scenario.actions[0].seconds
    requests = []
    with ThreadPoolExecutor() as pool:
        for seconds, words in scenario.actions:
            time.sleep(max(0, origin + seconds - time.monotonic()))
            requests.append(apply(system, words, pool))
            cluster.append_log("*", " ".join(words))
            if time.monotonic() > origin + seconds + MAX_LAG_SECONDS:
                print(f"`{' '.join(words)}` ran late; use fewer jobs", file=sys.stderr)
                sys.exit(os.EX_TEMPFAIL)
    for future in filter(None, requests):
        future.result()
    for timestamp, node, line in sorted(cluster.log):
        print(round((timestamp - origin) * 1000), node, line)


if __name__ == "__main__":
    if os.getpid() != 1:
        sys.exit("play.py needs private namespaces; run record.py instead")
    play(Scenario(Path(sys.argv[1])))
