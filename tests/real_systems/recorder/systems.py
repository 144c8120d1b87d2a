"""Configures and operates Debian's Corosync, ZooKeeper, etcd and Serf."""

import json
import logging
import re
import signal
import socket
import threading
import time
import urllib.request
from abc import ABC, abstractmethod
from base64 import b64decode, b64encode
from contextlib import suppress
from typing import Any

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException
from kazoo.handlers.threading import KazooTimeoutError

from cluster import MOUNT_PRIVATE_DIRECTORIES, Cluster, address, directory, node_name, number
from scenario import CLIENTS, Scenario

REQUEST_TIMEOUT_SECONDS = 4
REQUEST_ERRORS = (OSError, KazooException, KazooTimeoutError)


def write_file(node: str, name: str, text: str) -> str:
    path = directory(node) / name
    path.write_text(text + "\n")
    return str(path)


class System(ABC):
    PACKAGE: str
    # The scenario settings that affect the real servers, in addition to `nodes`.
    SETTINGS: tuple[str, ...] = ()

    def __init__(self, cluster: Cluster, scenario: Scenario) -> None:
        self.cluster = cluster
        self.scenario = scenario
        self.settings = {key: scenario.settings.get(key) for key in self.SETTINGS}

    def start(self, nodes: str) -> None:
        for node in nodes:
            self.cluster.start(node, self.configure(node))

    @abstractmethod
    def configure(self, node: str) -> list[str]:
        """Writes a server's configuration and returns its command line."""

    @abstractmethod
    def boot(self, nodes: str) -> None:
        """Starts the servers and waits until the cluster is stable."""

    def read(self, node: str) -> str:
        raise NotImplementedError

    def write(self, node: str, value: str) -> None:
        raise NotImplementedError

    def leave(self, node: str) -> None:
        raise NotImplementedError

    def transfer(self, node: str, target: str) -> None:
        raise NotImplementedError


class Corosync(System):
    """Uses plain UDP, which Quorate models, unless the scenario requests knet."""

    PACKAGE = "corosync"
    SETTINGS = ("token", "tokennode")

    def configure(self, node: str) -> list[str]:
        members = "".join(
            f"node {{\nname: {peer}\nnodeid: {number(peer)}\nring0_addr: {address(peer)}\n}}\n"
            for peer in self.cluster.nodes
        )
        configuration = f"""
            totem {{
                version: 2
                cluster_name: test
                transport: {"knet" if "knet" in self.scenario.options else "udpu"}
                token: {self.settings["token"]}
                token_coefficient: {self.settings["tokennode"]}
            }}
            system {{
                sched_rr: no
                move_to_root_cgroup: no
                state_dir: .
            }}
            logging {{
                to_stderr: yes
                to_syslog: no
            }}
            quorum {{
                provider: corosync_votequorum
            }}
            nodelist {{
                {members}
            }}"""
        write_file(node, "corosync.conf", configuration)
        # The lock file has a fixed path, so each server needs its own /run. The data directory
        # remains accessible as the working directory.
        script = f"{MOUNT_PRIVATE_DIRECTORIES}; exec corosync -f -c corosync.conf"
        return ["unshare", "--mount", "sh", "-ec", script]

    def boot(self, nodes: str) -> None:
        self.start(nodes)
        self.cluster.wait_for(nodes, rf"Members\[{len(nodes)}\]")

    def leave(self, node: str) -> None:
        self.cluster.processes[node].terminate()


class ZooKeeper(System):
    PACKAGE = "zookeeper"
    SETTINGS = ("tick", "reads")

    def configure(self, node: str) -> list[str]:
        lines = [
            f"tickTime={self.settings['tick']}",
            "initLimit=10",
            "syncLimit=5",
            f"dataDir={directory(node)}",
            "clientPort=2181",
            f"clientPortAddress={address(node)}",
            "admin.enableServer=false",
            "maxSessionTimeout=600000",
            "preAllocSize=64",
            *(f"server.{number(peer)}={address(peer)}:2888:3888" for peer in self.cluster.nodes),
        ]
        write_file(node, "myid", str(number(node)))
        hosts = write_file(node, "hosts", f"{address(node)} {socket.gethostname()}")
        return [
            "java",
            *("-Xmx96m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"),
            f"-Djdk.net.hosts.file={hosts}",
            "--class-path=/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar",
            "org.apache.zookeeper.server.quorum.QuorumPeerMain",
            write_file(node, "zoo.cfg", "\n".join(lines)),
        ]

    def boot(self, nodes: str) -> None:
        # Starting the highest IDs first makes the last server the leader, as it is in Quorate.
        quorum = len(self.cluster.nodes) // 2 + 1
        for group in (nodes[-quorum:], nodes[:-quorum]):
            self.start(group)
            self.cluster.wait_for(group, "broadcast")

        # Opening a session is a write, so sessions open before the faults and never expire.
        logging.getLogger("kazoo").setLevel(logging.CRITICAL)
        targets = {words[1] for _, words in self.scenario.actions if words[0] in CLIENTS}
        retry = {"max_tries": -1, "max_delay": 0.3}
        self.clients = {
            node: KazooClient(address(node), timeout=600, connection_retry=retry)
            for node in targets
        }
        for client in self.clients.values():
            client.start()
            client.ensure_path("x")

    def read(self, node: str) -> str:
        if self.settings["reads"] == "sync":
            self.clients[node].sync_async("x").get(timeout=REQUEST_TIMEOUT_SECONDS)
        value, _ = self.clients[node].get_async("x").get(timeout=REQUEST_TIMEOUT_SECONDS)
        return str(value, "ascii")

    def write(self, node: str, value: str) -> None:
        self.clients[node].set_async("x", value.encode()).get(timeout=REQUEST_TIMEOUT_SECONDS)


class Etcd(System):
    PACKAGE = "etcd-server"
    SETTINGS = ("electionmin", "heartbeat", "prevote")
    KEY = b64encode(b"x").decode()

    def configure(self, node: str) -> list[str]:
        peers = ",".join(f"{peer}=http://{address(peer)}:2380" for peer in self.cluster.nodes)
        return [
            "etcd",
            f"--name={node}",
            f"--initial-cluster={peers}",
            f"--listen-peer-urls=http://{address(node)}:2380",
            f"--initial-advertise-peer-urls=http://{address(node)}:2380",
            f"--listen-client-urls=http://{address(node)}:2379",
            f"--advertise-client-urls=http://{address(node)}:2379",
            f"--election-timeout={self.settings['electionmin']}",
            f"--heartbeat-interval={self.settings['heartbeat']}",
            f"--pre-vote={self.settings['prevote'] or 0}",
        ]

    def call(self, node: str, path: str, **body: str) -> dict[str, Any]:
        # A proxy from the environment would be unreachable in the private network.
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        url = f"http://{address(node)}:2379/v3/{path}"
        with opener.open(url, json.dumps(body).encode(), REQUEST_TIMEOUT_SECONDS) as response:
            return dict(json.load(response))

    def boot(self, nodes: str) -> None:
        self.start(nodes)
        self.cluster.wait_for(nodes, "ready to serve")
        time.sleep(1)
        statuses = {node: self.call(node, "maintenance/status") for node in nodes}
        self.ids = {node: status["header"]["member_id"] for node, status in statuses.items()}
        leader = next(node for node in nodes if self.ids[node] == statuses["A"]["leader"])
        self.transfer(leader, "A")
        self.cluster.wait_for("A", "became leader")

    def read(self, node: str) -> str:
        return b64decode(self.call(node, "kv/range", key=self.KEY)["kvs"][0]["value"]).decode()

    def write(self, node: str, value: str) -> None:
        self.call(node, "kv/put", key=self.KEY, value=b64encode(value.encode()).decode())

    def transfer(self, node: str, target: str) -> None:
        # etcd does not respond if the target is down.
        with suppress(TimeoutError):
            self.call(node, "maintenance/transfer-leadership", targetID=self.ids[target])


class Serf(System):
    """Always uses the LAN profile."""

    PACKAGE = "serf"
    # Message type 0, followed by a MessagePack map with five fields.
    PING = re.compile(rb"\x00\x85(\xa4Node|\xa5SeqNo)")
    ETH_P_ALL = 3

    def configure(self, node: str) -> list[str]:
        command = ["serf", "agent", f"-node={node}", f"-bind={address(node)}"]
        join = [] if node == "A" else [f"-retry-join={address('A')}", "-retry-interval=1s"]
        return [*command, "-disable-compression", *join]

    def boot(self, nodes: str) -> None:
        for node in nodes:
            self.start(node)
            self.cluster.wait_for(node, f"Join: {node}")
        for node in nodes:
            self.cluster.wait_for(nodes, f"Join: {node}")
            threading.Thread(target=self.capture_pings, args=[node], daemon=True).start()

    def capture_pings(self, node: str) -> None:
        """Serf does not log pings, so they are read from the node's port on the bridge."""
        tap = socket.socket(socket.AF_PACKET, socket.SOCK_RAW)
        tap.bind((f"v{node}", self.ETH_P_ALL))
        while frame := tap.recv(2000):
            is_udp = frame[12:14] == b"\x08\x00" and frame[23] == socket.IPPROTO_UDP
            is_outgoing = frame[26:30] == socket.inet_aton(address(node))
            if is_udp and is_outgoing and self.PING.search(frame[42:]):
                self.cluster.append_log(node, f"recorder: ping {node_name(frame[33])}")

    def leave(self, node: str) -> None:
        self.cluster.processes[node].send_signal(signal.SIGINT)


SYSTEMS: dict[str, type[System]] = {"totem": Corosync, "zab": ZooKeeper, "raft": Etcd, "swim": Serf}
