"""Three hosts, each with etcd, Patroni, PostgreSQL and an authority, and a fleet that keeps them busy."""
import time
from collections.abc import Sequence
from pathlib import Path

import fleet
import licensing
import network
from database import PRIMARY, Database
from host import Host
from load import Load
from nodes import Node, Nodes
from processes import wait_for
from stage import Stage
from web import Server

LEADER = "leader"


class Cluster:
    def __init__(self, stage: Stage, source: Path) -> None:
        self.stage = stage
        self.database = Database(stage.work, stage.processes, source / "packaging/postgres/patroni.yml")
        self.nodes = Nodes(stage, self.database.url, map(self._node, network.HOSTS))
        self.load = Load(stage)
        self.working: list[fleet.Chip] = []
        self.idle: list[fleet.Chip] = []

    def start(self) -> Host:
        network.build()
        self.database.start()
        fleet.start(self.stage, self.nodes)
        for node in self.nodes.all:
            self.working.append(fleet.working_chip(self.stage, self.nodes, f"chip{node.number}", "2s", poll_ms=500))
            self.idle.append(fleet.idle_chip(self.stage, f"idle{node.number}"))
        licensing.begin(self.stage, self.load, self.working, self.nodes.all[0])
        self.nodes.grant("admin", "admin")
        host = Host(self.stage)
        for node, working, idle in zip(self.nodes.all, self.working, self.idle):
            self.load.through(node, ordered=working, renewing=idle)
        self.load.batches(self.nodes.all)
        self.load.wait_for_each(self.nodes.all, time.monotonic())
        return host

    def seat_leader(self, seats: Sequence[str]) -> str:
        """Beside a database in one of these roles; returns which. It stays if it may: a start takes long on a long log."""
        roles, leader = self.database.roles(), self.nodes.leader()
        seat = next((seat for seat in seats if roles[seat] == leader.number), seats[0])
        self.nodes.make_leader(self.nodes.all[roles[seat] - 1])
        return seat

    def offices(self) -> dict[str, int]:
        """The leader's term and the primary's host."""
        return {LEADER: self.nodes.leader().server.ask("/healthz").json()["term"], PRIMARY: self.database.roles()[PRIMARY]}

    def wait_for_new_licences(self) -> None:
        for chip, before in [(chip, chip.licences()) for chip in self.working]:
            wait_for(f"a new licence of {chip.name}", lambda: chip.licences() > before and chip.is_licensed())

    def _node(self, host: int) -> Node:
        return Node(host, Server(network.address(host), 7100), self.stage.program, self.stage.new_clock(),
                    [*network.inside(host), "env", f"PGPASSFILE={self.database.password_file}"])
