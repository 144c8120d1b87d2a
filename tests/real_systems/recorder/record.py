"""Plays scenarios on the real systems and rewrites their records. Run it as root."""

import argparse
import hashlib
import json
import os
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from events import extract_events
from scenario import Scenario
from systems import SYSTEMS

RECORDER = Path(__file__).resolve().parent
SCENARIOS = RECORDER.parent / "scenarios"
RECORDS = RECORDER.parent / "records"
RUNS = 5
# A run is repeated only if the machine was too busy to execute an action on time.
ATTEMPTS = 3
# When play.py exits, the kernel kills the servers and removes their network and files.
UNSHARE = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]


class Recording:
    def __init__(self, script: Path, log_directory: Path) -> None:
        self.script = script
        self.scenario = Scenario(script)
        system = SYSTEMS[self.scenario.protocol]
        query = ["dpkg-query", "--show", "--showformat=${Version}", system.PACKAGE]
        version = subprocess.run(query, capture_output=True, text=True, check=False).stdout
        if not version:
            sys.exit(f"error: the Debian package {system.PACKAGE} is not installed")
        keys = ("nodes", *system.SETTINGS)
        self.inputs = {
            "package": system.PACKAGE,
            "version": version,
            "settings": {key: self.scenario.settings.get(key) for key in keys},
            "options": self.scenario.options,
            "schedule": self.scenario.schedule,
        }
        # The digest prevents the reuse of logs after an upgrade or a change to the scenario.
        digest = hashlib.sha256(json.dumps(self.inputs).encode()).hexdigest()[:8]
        self.logs = [log_directory / f"{script.stem}.{digest}.{run}.log" for run in range(RUNS)]

    def play(self, run: int) -> None:
        command = [*UNSHARE, sys.executable, str(RECORDER / "play.py"), str(self.script)]
        for _ in range(ATTEMPTS):
            if self.logs[run].exists():
                return
            result = subprocess.run(command, capture_output=True, text=True, check=False)
            if result.returncode == 0:
                self.logs[run].write_text(result.stdout)
            status = "ok" if result.returncode == 0 else f"failed\n{result.stderr}"
            print(f"{self.script.stem}, run {run + 1} of {RUNS}: {status}", flush=True)
            if result.returncode != os.EX_TEMPFAIL:
                return

    def is_complete(self) -> bool:
        return all(log.exists() for log in self.logs)

    def save(self) -> None:
        runs = [extract_events(self.scenario, log.read_text()) for log in self.logs]
        text = json.dumps({**self.inputs, "runs": runs}, indent=2)
        (RECORDS / f"{self.script.stem}.json").write_text(text + "\n")


def interleave(scripts: list[Path]) -> list[Path]:
    """Spreads each system's scenarios evenly, so that few JVMs start at the same time."""

    def position(script: Path) -> float:
        protocol = script.name.split("-")[0]
        siblings = sorted(path for path in scripts if path.name.startswith(protocol))
        return siblings.index(script) / len(siblings)

    return sorted(scripts, key=position)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("prefix", nargs="?", default="", help="scenario name prefix, such as zab")
    parser.add_argument("--jobs", type=int, default=6, help="concurrent clusters (default: 6)")
    parser.add_argument("--logs", type=Path, help="keep logs here, and reuse completed runs")
    options = parser.parse_args()
    scripts = [path for path in SCENARIOS.glob("*.script") if path.name.startswith(options.prefix)]
    if not scripts:
        parser.error(f"no scenario name starts with {options.prefix!r}")
    if options.jobs < 1:
        parser.error("--jobs must be at least 1")
    if os.geteuid() != 0:
        parser.error("creating network namespaces requires root")

    with tempfile.TemporaryDirectory() as temporary, ThreadPoolExecutor(options.jobs) as pool:
        log_directory = options.logs or Path(temporary)
        log_directory.mkdir(parents=True, exist_ok=True)
        recordings = [Recording(script, log_directory) for script in interleave(scripts)]
        jobs = [(recording, run) for run in range(RUNS) for recording in recordings]
        list(pool.map(lambda job: job[0].play(job[1]), jobs))
        for recording in filter(Recording.is_complete, recordings):
            recording.save()
        if failed := [it.script.stem for it in recordings if not it.is_complete()]:
            sys.exit(f"error: these records were not updated: {', '.join(failed)}")


if __name__ == "__main__":
    main()
