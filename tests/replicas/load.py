"""Steady traffic through every node. As real clients do, each stream sends the same again until it is answered."""
import datetime
import itertools
import threading
import time
import traceback
from collections.abc import Callable, Sequence
from functools import partial

import checks
import clients
import formats
from fleet import Chip
from ledger import ORDER, RENEWAL
from nodes import Node
from processes import Failure, wait_for
from stage import Stage
from web import Answer

ORDER_PERIOD_S, RENEWAL_PERIOD_S, BATCH_PERIOD_S, RETRY_S = 1.5, 0.25, 4.0, 0.2
PATIENCE_S = 90  # beyond the bar, so that a miss is measured


class Stopped(Exception):
    """The load ended while a stream waited for an answer."""


class Load:
    def __init__(self, stage: Stage) -> None:
        self._stage = stage
        self._over = threading.Event()
        self._threads: list[threading.Thread] = []

    def through(self, node: Node, ordered: Chip, renewing: Chip) -> None:
        """Orders about one chip, renewals of an idle one, and a reader of heads."""
        counters = itertools.count(1)
        self.repeat(ORDER_PERIOD_S, partial(self._order, node, ordered))
        self.repeat(RENEWAL_PERIOD_S, lambda: self._renew(node, renewing, next(counters)))
        self.repeat(RETRY_S, partial(self._read_head, node))

    def batches(self, nodes: Sequence[Node]) -> None:
        turns = itertools.cycle(nodes)
        self.repeat(BATCH_PERIOD_S, lambda: self.license(next(turns)))

    def license(self, node: Node) -> None:
        order = clients.batch(self._stage, node.server)
        self._insist(lambda: clients.submit(self._stage, order, self._stage.balancer, PATIENCE_S))

    def repeat(self, period_s: float, step: Callable[[], None]) -> None:
        self._threads.append(threading.Thread(target=self._run, args=(period_s, step), daemon=True))
        self._threads[-1].start()

    def wait_for_service(self, since: float) -> float:
        """When an order and a renewal, both new since then, had been acknowledged, through whichever nodes."""
        return wait_for("an order and a renewal", lambda: checks.served_at(self._stage.ledger.services(since)), PATIENCE_S)

    def wait_for_each(self, nodes: Sequence[Node], since: float) -> None:
        for node in nodes:
            wait_for(f"an order and a renewal through {node.name}", lambda: checks.served_at(
                [one for one in self._stage.ledger.services(since) if one.node == node.number]), PATIENCE_S)

    def stop(self) -> None:
        self._over.set()
        for thread in self._threads:
            thread.join()

    def _run(self, period_s: float, step: Callable[[], None]) -> None:
        due = 0.0
        while not self._over.wait(due - time.monotonic()):
            due = time.monotonic() + period_s
            try:
                step()
            except Failure as failure:  # a draft, while its node is away
                self._log(str(failure))
                due = time.monotonic() + RETRY_S
            except Stopped:
                return
            except Exception:  # a stream that dies in silence would let the test pass
                self._stage.ledger.note_surprise(traceback.format_exc())
                return

    def _insist(self, ask: Callable[[], Answer]) -> Answer:
        while not (answer := ask()).decisive:
            self._log(str(answer))
            if self._over.wait(RETRY_S):
                raise Stopped
        return answer

    def _order(self, node: Node, chip: Chip) -> None:
        order, sent = clients.suspension(self._stage, chip, node.server), time.monotonic()
        if self._insist(lambda: clients.submit(self._stage, order, node.server)).status == 200:
            self._stage.ledger.note_service(ORDER, node.number, sent)

    def _renew(self, node: Node, chip: Chip, counter: int) -> None:
        request, sent = clients.renewal_request(chip, counter), time.monotonic()
        if self._insist(lambda: clients.renew(self._stage, chip, request, node.server)).status != 200:
            return
        self._stage.ledger.note_service(RENEWAL, node.number, sent)
        # Only a chip's newest request is kept, so the next would hide the loss of this one. Just before it,
        # a rival with the same counter must be refused, by whichever node.
        self._over.wait(RENEWAL_PERIOD_S)
        rival = clients.renewal_request(chip, counter)
        answer = self._insist(lambda: self._stage.balancer.ask("/renewals", self._stage.bearer("agent"), rival, PATIENCE_S))
        if answer.status == 200:
            self._stage.ledger.note_forgotten(formats.renewal_of(request))
        elif answer.status != 409:
            self._stage.ledger.note_surprise(f"the rival of a renewal was answered with {answer}")

    def _read_head(self, node: Node) -> None:
        answer = node.server.ask("/checkpoint")
        if answer.status == 200:
            self._stage.ledger.note_head(formats.head_of(answer.body), f"served by {node.name}")

    def _log(self, text: str) -> None:
        with (self._stage.processes.logs / "load.log").open("a") as log:
            print(datetime.datetime.now().time(), " ".join(text.split()), file=log)
