"""Reads the subset of Quorate's script format that the scenarios use."""

import re
from pathlib import Path
from string import ascii_uppercase
from typing import NamedTuple

CLIENTS = ("X", "Y", "Z")


class Action(NamedTuple):
    seconds: float
    words: list[str]


def parse_seconds(text: str) -> float:
    if text.endswith("ms") or text.isdigit():
        return float(text.removesuffix("ms")) / 1000
    return float(text.removesuffix("s"))


class Scenario:
    def __init__(self, path: Path) -> None:
        text = path.read_text()
        lines = [line.split("#")[0].split() for line in text.splitlines()]
        header, *schedule = [words for words in lines if words and words[0] != "title"]
        self.protocol = header[0]
        self.settings = dict(word.split("=") for word in header[1:])
        self.schedule = [" ".join(words) for words in schedule]
        self.nodes = ascii_uppercase[: int(self.settings["nodes"])]
        self.options: list[str] = re.findall(r"^# recorder: (.*)", text, re.MULTILINE)

        # The first second only prepares the simulated cluster. `System.boot` does the equivalent.
        absent = "".join(words[2] for words in schedule if words[:2] == ["0", "crash"])
        self.initial_nodes = "".join(node for node in self.nodes if node not in absent)
        actions = [Action(parse_seconds(words[0]), words[1:]) for words in schedule]
        self.actions = [action for action in actions if action.seconds >= 1]
