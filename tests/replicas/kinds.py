"""The faults. Each is a context: within it the fault is in place, and leaving it takes the cause away."""
import datetime
import random
import signal
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from functools import partial

import clients
import network
from cluster import LEADER, Cluster
from database import ASYNCHRONOUS, PRIMARY, SYNCHRONOUS
from load import PATIENCE_S
from nodes import Node
from processes import Failure, wait_for

BEYOND_LEASE_S = 6.5  # the lease is taken over after 5


@dataclass(frozen=True)
class Target:
    cluster: Cluster
    leader: Node
    primary: int  # its host
    dice: random.Random


@dataclass(frozen=True)
class Kind:
    name: str
    title: str
    strike: Callable[[Target], AbstractContextManager[None]]
    seats: tuple[str, ...]  # what the database on the leader's host may be; a short run insists on the first
    replaces: tuple[str, ...] = ()  # a fault that went unnoticed proves nothing
    lasts_s: float = BEYOND_LEASE_S  # at least; and in any case until service is back


@contextmanager
def kill_leader(target: Target) -> Iterator[None]:
    target.cluster.nodes.kill(target.leader)
    yield
    target.cluster.nodes.start(target.leader)


@contextmanager
def kill_primary(target: Target) -> Iterator[None]:
    target.cluster.database.kill(target.primary)
    yield
    target.cluster.database.start_patroni(target.primary)


@contextmanager
def kill_primary_ahead(target: Target) -> Iterator[None]:
    target.cluster.database.hold_back_wal(target.primary)
    with kill_primary(target):
        yield


@contextmanager
def partition(target: Target) -> Iterator[None]:
    network.cut_off(target.leader.number)
    yield
    network.rejoin()


@contextmanager
def freeze_leader(target: Target) -> Iterator[None]:
    """With one order on its way through it and one waiting at its door: it wakes up with both, as the leader it was."""
    stage, leader = target.cluster.stage, target.leader
    orders = [clients.suspension(stage, chip, leader.server) for chip in target.cluster.idle[:2]]
    begun, waiting = (threading.Thread(target=clients.submit, args=(stage, order, leader.server, PATIENCE_S), daemon=True)
                      for order in orders)
    begun.start()
    time.sleep(target.dice.uniform(0, 0.03))
    stage.processes.send(leader.name, signal.SIGSTOP)
    waiting.start()
    yield
    stage.processes.send(leader.name, signal.SIGCONT)
    for thread, order in zip((begun, waiting), orders):
        thread.join()
        wait_for("the order that waited", lambda: clients.submit(stage, order, leader.server).decisive)


@contextmanager
def fill_disk(target: Target) -> Iterator[None]:
    """For two seconds tables can't grow; then the WAL can't, which ends the primary. Nobody makes room until service is back.

    Patroni replaces no primary that merely refuses writes, so the test brings the end of the WAL about.
    """
    database = target.cluster.database
    panics = database.panics(target.primary)  # The usual traffic may exhaust the WAL within those two seconds.
    database.fill_disk(target.primary)
    time.sleep(2)
    database.exhaust_wal(target.primary, panics)
    yield
    database.free_disk(target.primary)


@contextmanager
def slow_link(target: Target) -> Iterator[None]:
    """Meanwhile all clients wait as long as the program's own do."""
    stage = target.cluster.stage
    usual_s, stage.patience_s = stage.patience_s, 30
    link = network.SlowLink(target.leader.number, delay_s=0.05, rate="2mbit")
    yield
    asked = time.monotonic()
    socket.create_connection((target.leader.server.host, target.leader.server.port)).close()
    if time.monotonic() - asked < 0.1:
        raise Failure("the link is not slow")
    link.remove()
    stage.patience_s = usual_s


@contextmanager
def reconnect_over_slow_link(target: Target) -> Iterator[None]:
    """Congestion can make a standby time out. It then receives the current WAL segment again, and commits wait for that."""
    database = target.cluster.database
    database.nearly_fill_wal_segment(target.primary)
    with slow_link(target):
        database.disconnect_standbys(target.primary)
        yield


@contextmanager
def shift_clock(offset_s: int, target: Target) -> Iterator[None]:
    stage, leader = target.cluster.stage, target.leader
    stage.shift(leader.clock, offset_s)
    yield
    told = datetime.datetime.fromisoformat(leader.server.ask("/healthz").json()["time"])
    if abs(told.timestamp() - time.time() - stage.hour * 3600 - offset_s) > 60:
        raise Failure(f"the clock of {leader.name} is not off: {told}")
    stage.shift(leader.clock, 0)


ANY = (SYNCHRONOUS, ASYNCHRONOUS, PRIMARY)
KINDS = (
    Kind("leader", "kill -9 of the leader", kill_leader, ANY, (LEADER,), lasts_s=0),
    Kind("primary", "kill -9 of the primary and its Patroni", kill_primary, ANY, (PRIMARY,), lasts_s=0),
    Kind("lag", "kill -9 of a primary that is ahead of its standbys", kill_primary_ahead, ANY, (PRIMARY,), lasts_s=0),
    Kind("partition", "the leader cut off, with a standby", partition, (SYNCHRONOUS, ASYNCHRONOUS), (LEADER,)),
    Kind("partition-primary", "the leader cut off, with the primary", partition, (PRIMARY,), (LEADER, PRIMARY)),
    Kind("freeze", "the leader frozen beyond its lease", freeze_leader, ANY, (LEADER,)),
    Kind("disk", "the primary's disk full", fill_disk, ANY, (PRIMARY,), lasts_s=0),
    Kind("link", "the leader's link at 100 ms and 2 Mbit/s", slow_link, ANY),
    Kind("reconnect", "both standbys reconnect to a primary behind that link", reconnect_over_slow_link, (PRIMARY,)),
    Kind("ahead", "the leader's clock 10 minutes ahead", partial(shift_clock, 600), ANY),
    Kind("behind", "the leader's clock 10 minutes behind", partial(shift_clock, -600), ANY),
)
