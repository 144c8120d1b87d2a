"""Runs one server per network namespace, connected by a bridge, and collects their output."""

import re
import subprocess
import threading
import time
from pathlib import Path

MOUNT_PRIVATE_DIRECTORIES = "mount -t tmpfs none /run; mount -t tmpfs none /dev/shm"
BOOT_TIMEOUT_SECONDS = 60


def number(node: str) -> int:
    return ord(node) - ord("A") + 1


def node_name(node_number: int) -> str:
    return chr(ord("A") + node_number - 1)


def address(node: str) -> str:
    return f"10.77.0.{number(node)}"


def directory(node: str) -> Path:
    """The data directory is in memory, so that a busy disk does not affect the times."""
    return Path("/run/data", node)


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True)


def nft(commands: dict[str, str]) -> None:
    """Runs each node's nftables command concurrently, so that a fault starts at the same time."""
    processes = [
        subprocess.Popen(["nsenter", f"--net=/run/netns/{node}", "nft", command])
        for node, command in commands.items()
    ]
    if any(process.wait() for process in processes):
        raise RuntimeError(f"nft failed: {commands}")


class Cluster:
    """Must be created inside private network and mount namespaces."""

    def __init__(self, nodes: str) -> None:
        self.nodes = nodes
        self.processes: dict[str, subprocess.Popen[str]] = {}
        self.log: list[tuple[float, str, str]] = []
        shell(f"""
            {MOUNT_PRIVATE_DIRECTORIES}
            ip link set lo up
            ip link add hub up type bridge
            ip address add 10.77.0.100/24 dev hub
        """)
        for node in nodes:
            directory(node).mkdir(parents=True)
            shell(f"""
                ip netns add {node}
                ip link add v{node} type veth peer eth0 netns {node}
                ip link set v{node} master hub up
                ip -n {node} address add {address(node)}/24 dev eth0
                ip -n {node} link set eth0 up
                ip -n {node} link set lo up
            """)
        chain = "add chain faults input { type filter hook input priority 0; }"
        nft(dict.fromkeys(nodes, f"add table faults; {chain}"))

    def append_log(self, node: str, line: str) -> None:
        self.log.append((time.monotonic(), node, line))

    def wait_for(self, nodes: str, pattern: str) -> None:
        deadline = time.monotonic() + BOOT_TIMEOUT_SECONDS
        while set(nodes) - {node for _, node, line in self.log if re.search(pattern, line)}:
            if time.monotonic() > deadline:
                raise TimeoutError(f"{nodes} did not log {pattern!r}; last lines: {self.log[-5:]}")
            time.sleep(0.2)

    def start(self, node: str, command: list[str]) -> None:
        process = subprocess.Popen(
            ["ip", "netns", "exec", node, *command],
            cwd=directory(node),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.processes[node] = process

        def follow() -> None:
            for line in process.stdout or ():
                self.append_log(node, line.rstrip())

        threading.Thread(target=follow, daemon=True).start()

    def block(self, *directions: tuple[str, str]) -> None:
        """Drops packets at the receiver, because a drop at the sender makes `send` fail."""
        commands = {}
        for senders, receivers in directions:
            sources = ",".join(map(address, senders))
            for receiver in receivers:
                commands[receiver] = f"add rule faults input ip saddr {{ {sources} }} drop"
        nft(commands)

    def lose_packets(self, percent: int) -> None:
        rule = f"add rule faults input iif eth0 numgen random mod 100 < {percent} drop"
        nft(dict.fromkeys(self.nodes, rule))

    def heal(self) -> None:
        nft(dict.fromkeys(self.nodes, "flush chain faults input"))
