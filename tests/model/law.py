#!/usr/bin/env python3
"""Does every chip end where the log says? A model of the law of chips (docs/spec/protocol.md).

    python3 tests/model/law.py [HISTORIES] [SEED] [--fault NAME] [--faults]

A history is a log of random orders and one chip, over some fifty days. Orders come late, twice, in
any order or never; some are void, some stand in a second log too; the chip is without power or
time for days. It keeps the latest order of each place and no more (Chip). What the log says is
found anew from the whole log (Record). Both are compared whenever the owner's agent asks for a
licence: it shows no more than the licence demands, and what helps its owner.

On every day: no suspension and no narrower terms begin before their notice is over, a licence takes
nothing away, what all new lists leave out is gone at last, nobody is suspended for longer than the
year allows, and a licence gets through whatever was refused.

Assumed: nobody amends or sells under a charter that was left, nobody confirms twice, and agents
show amendments and transfers oldest first, of the logs that they have read. Left out: signatures,
beacons, fences, grace, and firmware, which waits as policies do. Times are whole days, so that much
falls on the same moment, and the year is short, so that it ends.
"""

from __future__ import annotations

import argparse
import random
import sys
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

NOTICE, APPEAL, VALIDITY = 3, 4, 7  # of restrictions; until an appeal ends one; of a licence
LONGEST, BUDGET, YEAR = 6, 8, 40  # of a suspension; of all in a year
AHEAD, EXPIRY, ANNOUNCED = 1, 14, 4  # of issue times; into the log; beyond the notice
SLOW = 2 * (NOTICE + ANNOUNCED) + 2  # what all new lists leave out is gone after that
RATE = 10  # allowance for each day of a licence
PROGRAMS = frozenset(range(4))
NEVER = 10**6
KINDS = "amend transfer policy policy policy suspend suspend resume appeal confirm".split()

FAULTS = {
    "arrival": "of two amendments the first heard counts, not the first logged",
    "sequence": "an order that skips a position is refused",
    "replay": "a transfer counts again after the chip was sold back",
    "drawer": "a resume without a proof may be issued far ahead",
    "replaced": "a policy that waits is lost to the next one",
    "restart": "each licence starts the notice of narrower terms anew",
    "hidden": "the notice of a licence counts from the log, which doesn't show it",
    "daily": "each licence adds its whole allowance",
}

Programs = frozenset[int]
Place = tuple[str, bool]  # kind, and whether for this chip alone
Mark = tuple[int, int]  # issue time and hash: the greatest of a place counts
NOTHING: Mark = (-NEVER, 0)


@dataclass(eq=False, slots=True, repr=False)
class Order:
    kind: str
    charter: int
    issued: int
    hash: int
    position: int  # a record: nothing but a planted fault looks at it
    own: bool = False  # for this chip alone, else for its fleet
    not_before: int = 0
    until: int = NEVER
    names: int = 0  # the next charter, or the suspension that is appealed
    programs: Programs = PROGRAMS

    def __repr__(self) -> str:
        scope = " for the chip" if self.own else ""
        text = f"{self.kind} {self.hash}{scope} under {self.charter}, issued {self.issued}"
        text += f", not before {self.not_before}" if self.not_before else ""
        text += f", until {self.until}" if self.until != NEVER else ""
        text += f", names {self.names}" if self.names else ""
        return text + (f", programs {sorted(self.programs)}" if self.kind == "policy" else "")

    def place(self) -> Place:
        return self.kind, self.own

    def mark(self) -> Mark:
        return self.issued, self.hash

    def succeeds(self) -> bool:
        return self.kind in ("amend", "transfer")

    def binds(self, logged: int) -> int:
        relief = self.kind in ("resume", "appeal", "confirm")
        return logged if relief else max(self.not_before, max(logged, self.issued) + NOTICE)

    def is_lawful(self, logged: int) -> bool:
        """By itself: no chip is asked."""
        announced = 0 if self.kind == "transfer" else ANNOUNCED
        longest = {"suspend": LONGEST, "policy": YEAR}.get(self.kind, 2 * NEVER)
        return (
            self.issued <= logged + AHEAD
            and (self.kind == "resume" or logged < self.issued + EXPIRY)
            and self.not_before <= self.issued + NOTICE + announced
            and 0 < self.until - self.binds(logged) <= longest
        )

    def lifts(self, suspension: Order) -> bool:
        return self.issued >= suspension.issued and (self.own or not suspension.own)


Entry = tuple[Order, int]  # and when it was logged


def rank(succession: Entry) -> tuple[bool, int, int]:
    """Of two that replace one charter the lesser counts: a transfer, or else the first logged."""
    order, logged = succession
    return order.kind == "amend", logged, order.hash


class Licence(NamedTuple):
    charter: int
    logged: int
    request: int
    latest: dict[Place, Mark]  # what the chip must have taken
    programs: Programs


@dataclass(slots=True)
class Suspension:
    order: Order
    binds: int
    lifted: bool = False
    term: int = NEVER  # of the first appeal
    confirmed: int = NEVER


class Chip:
    def __init__(self, fault: str) -> None:
        self.fault = fault
        self.clock = self.position = 0  # the true time is not before the clock
        # What replaces this charter, where it waits, or else what replaced the one before.
        self.came: Entry = Order("enrol", 0, 0, 0, 0), 0
        self.waits = False
        self.left = (0, 0)
        self.served: list[tuple[int, bool]] = []  # days, and by which scope
        self.request = self.lease_end = self.allowance = 0
        self.programs, self.next_programs, self.begin = PROGRAMS, PROGRAMS, NEVER
        self.enter(0, 0)

    def enter(self, charter: int, arrived: int) -> None:
        """Orders under another charter end. Arrived: when the transfer to this fleet was logged."""
        self.charter, self.arrived = charter, arrived
        self.latest: dict[Place, Mark] = {}
        self.policy: Order | None = None
        self.policies: list[tuple[int, Order]] = []  # that wait: the first to bind, and the latest
        self.suspensions: dict[bool, Suspension] = {}
        self.confirmations: dict[bool, tuple[int, int]] = {}  # issued, minus logged

    def take(self, order: Order, logged: int | None) -> None:
        """What has no effect leaves no trace. Logged None: a resume without a proof."""
        if logged is None:
            far = order.issued > self.clock + AHEAD and self.fault != "drawer"
            for one in self.suspensions.values():  # those that the chip knows, no later ones
                one.lifted |= order.charter == self.charter and not far and order.lifts(one.order)
            return
        skips = self.fault == "sequence" and order.position > self.position + 1
        if skips or not order.is_lawful(logged):
            return
        self.position = max(self.position, order.position)
        self.see_time(order.charter, logged)
        if order.succeeds():
            self.succeed(order, logged)
        elif order.charter == self.charter:
            self.obey(order, logged)
        self.settle()

    def see_time(self, charter: int, logged: int) -> None:
        """The log's time is a lower end, and shows under the waiting charter that it binds."""
        proves = charter == self.came[0].names and logged >= self.came[0].binds(self.came[1])
        if charter == self.charter or (self.waits and proves):
            self.clock = max(self.clock, logged)
        self.settle()

    def succeed(self, order: Order, logged: int) -> None:
        back = order.charter != self.charter  # the one before: known until the next one waits
        known = self.came[0].kind == "amend" and not self.waits and order.charter == self.left[0]
        if back and not known:
            return
        arrived = self.left[1] if back else self.arrived
        if order.kind == "transfer" and logged <= arrived and self.fault != "replay":
            return
        if self.came[0] is order:
            self.came = order, min(logged, self.came[1])  # it is in the other log, too
            return
        later = rank((order, logged)) > rank(self.came) or self.fault == "arrival"
        if (self.waits or back) and later:
            return
        if back and order.kind == "amend":
            self.enter(*self.left)
        self.came, self.waits = (order, logged), True

    def obey(self, order: Order, logged: int) -> None:
        if order.kind == "appeal":
            for one in self.suspensions.values():
                if one.order.hash == order.names:
                    one.term = min(one.term, logged + APPEAL)
            return
        if order.kind == "confirm":
            known = self.confirmations.get(order.own, NOTHING)
            self.confirmations[order.own] = max(known, (order.issued, -logged))
        if order.mark() > self.latest.get(order.place(), NOTHING):
            self.latest[order.place()] = order.mark()
            if order.kind == "policy":
                first = [one for one in self.policies if one[0] < order.binds(logged)][:1]
                kept = [] if self.fault == "replaced" else first
                self.policies = [*kept, (order.binds(logged), order)]
            if order.kind == "suspend":
                self.suspensions[order.own] = Suspension(order, order.binds(logged))
        self.confirm(order.own)

    def confirm(self, own: bool) -> None:
        """Whichever came first, the confirmation or the suspension."""
        issued, logged = self.confirmations.get(own, NOTHING)
        if own in self.suspensions and issued >= self.suspensions[own].order.issued:
            self.suspensions[own].confirmed = min(self.suspensions[own].confirmed, -logged)

    def accept(self, licence: Licence) -> bool:
        self.see_time(licence.charter, licence.logged)
        missed = any(self.latest.get(place, NOTHING) < m for place, m in licence.latest.items())
        if missed or licence.charter != self.charter or licence.request != self.request:
            return False
        self.request += 1
        end = licence.logged + VALIDITY
        longer = VALIDITY if self.fault == "daily" else min(VALIDITY, end - self.lease_end)
        self.allowance += RATE * max(0, longer)
        self.lease_end = max(self.lease_end, end)
        known = licence.logged if self.fault == "hidden" else max(licence.logged, self.clock)
        self.enter_terms(licence.programs, known + NOTICE)
        return True

    def enter_terms(self, programs: Programs, begin: int) -> None:
        """A chip knows a list by its hash: it sees only whether two are the same."""
        if self.begin != NEVER and self.fault != "restart":
            if programs not in (PROGRAMS, self.next_programs):
                return
            begin = min(begin, self.begin)
        if programs in (PROGRAMS, self.programs):
            self.programs, self.begin = programs, NEVER
        else:
            self.next_programs, self.begin = programs, begin

    def settle(self) -> None:
        while self.waits and self.clock >= self.came[0].binds(self.came[1]):
            order, logged = self.came
            self.left, self.waits = (self.charter, self.arrived), False
            self.enter(order.names, self.arrived if order.kind == "amend" else logged)
        while self.policies and self.policies[0][0] <= self.clock:
            self.policy = self.policies.pop(0)[1]
        if self.begin <= self.clock:
            self.programs, self.begin = self.next_programs, NEVER

    def live(self) -> Order | None:
        """A day with power; returns what suspends it."""
        self.settle()
        due = [one.order for one in self.suspensions.values() if self.is_due(one)]
        first = min(due, key=lambda order: order.own, default=None)
        self.served += [(self.clock, first.own)] if first else []
        return first

    def is_due(self, one: Suspension) -> bool:
        order, day = one.order, self.clock
        resumed = max(self.latest.get(("resume", own), NOTHING)[0] for own in (order.own, True))
        end = order.until if one.confirmed <= one.term else min(order.until, one.term)
        if one.lifted or order.issued <= resumed or not one.binds <= day < end:
            return False
        # No notice runs during the other suspension; one that was over before it stays over.
        other = [served for served, own in self.served if own != order.own]
        noticed = any(
            all(served + NOTICE < end or served >= end for served in other)
            for end in range(one.binds, day + 1)
        )
        return noticed and sum(served > day - YEAR for served, _ in self.served) < BUDGET

    def licensed(self) -> Programs:
        return self.programs if self.begin == NEVER else self.programs | self.next_programs

    def approved(self, announced: bool = True) -> Programs:
        if not self.policy or self.clock >= self.policy.until:
            return PROGRAMS
        return self.policy.programs.union(*(one.programs for _, one in self.policies if announced))


def follow(successions: list[Entry], day: int, charter: int) -> tuple[int, bool]:
    """The charter to which they lead, by rank, and whether a transfer waits."""
    arrived = 0
    while True:
        for order, logged in successions:
            if order.charter == charter and (order.kind == "amend" or logged > arrived):
                break
        else:
            return charter, False
        if order.binds(logged) > day:
            return charter, order.kind == "transfer"
        charter, arrived = order.names, arrived if order.kind == "amend" else logged


class Record:
    """What the log says of a chip on a day: naive, from all its lawful entries."""

    def __init__(self, log: list[Entry], successions: list[Entry], day: int) -> None:
        self.log, self.day = log, day
        self.charter, self.sale = follow(successions, day, 0)
        self.entries = [one for one in log if one[0].charter == self.charter]

    @cached_property
    def latest(self) -> dict[Place, Order]:
        orders = sorted((order for order, _ in self.entries), key=Order.mark)
        return {order.place(): order for order in orders if order.kind != "appeal"}

    def has_bound(self, order: Order) -> bool:
        """By each of its proofs."""
        return all(one.binds(at) <= self.day for one, at in self.entries if one is order)

    def stands(self, suspension: Order, unlogged: list[Order]) -> bool:
        resumes = [order for order, _ in self.entries if order.kind == "resume"]
        resumes += [order for order in unlogged if order.charter == self.charter]
        appeals = [at for one, at in self.entries if one.names == suspension.hash]
        term, end = min(appeals, default=NEVER) + APPEAL, suspension.until
        for one, logged in self.entries:
            answers = one.place() == ("confirm", suspension.own) and logged <= term
            if answers and one.issued >= suspension.issued:
                term = NEVER
        return self.day < min(term, end) and not any(one.lifts(suspension) for one in resumes)

    def differences(self, chip: Chip, by: Order | None, unlogged: list[Order]) -> list[str]:
        """By: what suspends the chip."""
        if chip.charter != self.charter:
            return [f"under charter {chip.charter}, by the log {self.charter}"]
        out = []
        policy = self.latest.get(("policy", False))
        if policy and self.has_bound(policy) and chip.policy is not policy:
            out.append(f"obeys {chip.policy}, by the log {policy}")
        suspensions = [one for place, one in self.latest.items() if place[0] == "suspend"]
        standing = [one for one in suspensions if self.stands(one, unlogged)]
        if by and by not in standing:
            out.append(f"suspended by {by}, by the log free")
        recent = [day for day, _ in chip.served if day > self.day - YEAR]
        free = len(recent) < BUDGET and max(recent, default=0) + NOTICE < self.day
        if not by and free and any(self.has_bound(one) for one in standing):
            out.append(f"free, by the log suspended by {standing}")
        return out


class World:
    """A log that grows at random, an owner's agent, and what must hold on every day."""

    def __init__(self, seed: int, fault: str) -> None:
        self.dice = random.Random(seed)
        self.kinds = self.dice.choices(KINDS, k=3)  # what this history is about
        self.attentive = self.dice.random() < 0.3  # the agent asks every day
        self.withdrawn = self.dice.randint(1, 30)  # program 0 is on no new list from then on
        self.day = self.joined = 0
        self.log: list[Entry] = []
        self.lawful: list[Entry] = []  # but for those that replace charters
        self.successions: list[Entry] = []  # lawful, by rank
        self.again: list[Entry] = []  # will be in the second log
        self.unlogged: list[Order] = []
        self.fleets = [0, 1]  # by charter
        self.chip = Chip(fault)
        self.offers: list[Licence] = []
        self.accepted: list[tuple[int, Licence]] = []  # and when the chip knew
        self.suspended: list[int] = []
        self.licensed: set[int] = set()  # days

    def head(self, fleet: int) -> int:
        amendments = [one for one in self.successions if one[0].kind == "amend"]
        return follow(amendments, self.day, fleet)[0]

    def record(self) -> Record:
        return Record(self.lawful, self.successions, self.day)

    def log_order(self, order: Order) -> None:
        self.log.append((order, self.day))
        if order.is_lawful(self.day):
            (self.successions if order.succeeds() else self.lawful).append((order, self.day))
            self.successions.sort(key=rank)

    def draw_programs(self) -> Programs:
        listed = range(self.day >= self.withdrawn, len(PROGRAMS))
        return frozenset(self.dice.sample(listed, self.dice.randint(2, len(listed))))

    def sign(self, record: Record) -> None:
        dice, day = self.dice, self.day
        kind, issued = dice.choice(self.kinds), day - dice.choice((0, 0, 0, 1, 2, 5, -1, -2))
        charter = record.charter if dice.random() < 0.9 else dice.randrange(len(self.fleets))
        order = Order(kind, charter, issued, dice.getrandbits(30), len(self.log) + 1)
        if kind in ("suspend", "resume", "confirm"):
            order.own = dice.random() < 0.5
        if kind in ("amend", "policy", "suspend") and dice.random() < 0.3:
            order.not_before = issued + dice.randint(0, NOTICE + ANNOUNCED)
        if kind in ("policy", "suspend"):
            longest = LONGEST if kind == "suspend" else YEAR
            lasts = longest if kind == "policy" and self.attentive else dice.randint(1, longest)
            order.until = order.binds(day) + lasts
            order.programs = self.draw_programs()
        if self.complete(order, record):
            self.log_order(order)
            self.again += [(order, day + dice.randint(1, 4))] * (dice.random() < 0.2)

    def complete(self, order: Order, record: Record) -> bool:
        """What an order names. False where nobody would sign it, or it isn't logged."""
        dice = self.dice
        if order.kind == "amend":
            fleet = dice.choice((0, 1))
            order.charter, order.names = self.head(fleet), len(self.fleets)
            self.fleets.append(fleet)
        if order.kind == "transfer":
            other = 1 - self.fleets[record.charter]
            order.charter, order.names = record.charter, dice.choice((self.head(other), other))
            return self.head(1 - other) == record.charter
        if order.kind == "appeal":
            against = [one.hash for one, _ in self.log if one.kind == "suspend"]
            order.names = dice.choice(against[-2:] or [0])
        if order.kind == "confirm" and ("suspend", order.own) in record.latest:
            least = record.latest["suspend", order.own].issued
            order.issued = max(order.issued, least)
            return all(o.place() != order.place() or o.issued < least for o, _ in self.log)
        if order.kind == "resume" and dice.random() < 0.5:
            order.issued = dice.choice((order.issued, self.day, self.day + 500))
            self.unlogged.append(order)
            return dice.random() < 0.5
        return True

    def log_again(self) -> None:
        for order, day in self.again:
            left = order.succeeds() and self.head(self.fleets[order.charter]) != order.charter
            if day == self.day and not left:
                self.log_order(order)

    def draw_licence(self, record: Record) -> Licence:
        latest = {place: order.mark() for place, order in record.latest.items()}
        programs = self.draw_programs()
        return Licence(record.charter, self.day, self.chip.request, latest, programs)

    def offer(self, licence: Licence) -> bool:
        accepted = self.chip.accept(licence)
        if accepted:
            self.accepted.append((max(licence.logged, self.chip.clock), licence))
            self.licensed.update(range(licence.logged, licence.logged + VALIDITY))
        return accepted

    def show(self, entries: list[Entry], read: float) -> None:
        """Amendments and transfers oldest first; read: how many of the amendments are known."""
        self.dice.shuffle(entries)
        oldest = sorted((e for e in entries if e[0].succeeds()), key=lambda e: (e[1], e[0].hash))
        for order, logged in oldest + [one for one in entries if not one[0].succeeds()]:
            if order.kind != "amend" or self.dice.random() < read:
                self.chip.take(order, logged)

    def hear(self, record: Record) -> list[str]:
        """From a careless agent, and from others: anything may come."""
        some = self.dice.sample(self.log, min(len(self.log), self.dice.choice((0, 1, 3))))
        newest = max((logged for order, logged in some if order.succeeds()), default=-1)
        older = [one for one in self.log if one[0].succeeds() and one[1] <= newest]
        self.show(older + [one for one in some if not one[0].succeeds()], read=0.7)
        self.offers.append(self.draw_licence(record))
        self.offer(self.dice.choice(self.offers))
        return []

    def renew(self, record: Record) -> list[str]:
        """The agent shows what the licence demands, then what helps its owner."""
        licence = self.draw_licence(record)
        demanded = list(record.latest.values())
        for _ in range(12):
            if self.offer(licence):
                break
            entries = [one for one in record.entries if one[0] in demanded]
            self.show(entries + self.successions, read=1)
        else:
            return [f"no licence gets through: under charter {self.chip.charter}, {licence}"]
        self.show([one for one in record.entries if one[0].kind in ("resume", "appeal")], read=1)
        for order in self.unlogged:
            self.chip.take(order, None)
        return []

    def live(self, orders: float, renews: bool) -> list[str]:
        """A day; returns what didn't hold."""
        dice, chip = self.dice, self.chip
        self.day += 1
        self.log_again()
        for _ in range(int(orders + dice.random())):
            self.sign(self.record())
        if not renews and dice.random() < 0.2:
            return []  # without power
        chip.clock = self.day if renews or dice.random() < 0.7 else min(self.day, chip.clock + 1)
        record = self.record()
        renews = renews and not record.sale  # who is being sold waits for the buyer
        arrived, had = (chip.charter, chip.arrived), (chip.licensed(), chip.approved(False))
        out = self.renew(record) if renews else self.hear(record)
        by = chip.live()
        if (chip.charter, chip.arrived) != arrived:
            self.joined = self.day
        out += self.check_notice(record, by, had) + self.check_amounts(by)
        if renews:
            unlogged = [order for order in self.unlogged if order.issued <= self.day + AHEAD]
            out += record.differences(chip, by, unlogged)
        return out + (self.check_withdrawn(record) if renews and self.attentive else [])

    def check_notice(
        self, record: Record, by: Order | None, had: tuple[Programs, Programs]
    ) -> list[str]:
        """Whatever goes was announced N before."""
        chip, announced = self.chip, self.day - NOTICE
        out = []
        if by and min(logged for order, logged in record.log if order is by) > announced:
            out.append(f"suspended without notice by {by}")
        licences = [one.programs for known, one in self.accepted if known <= announced]
        if any(all(lost in one for one in licences) for lost in had[0] - chip.licensed()):
            out.append("a licence takes a program away")
        policies = [o.programs for o, at in record.log if o.kind == "policy" and at <= announced]
        if any(all(lost in one for one in policies) for lost in had[1] - chip.approved()):
            out.append("a policy takes a program away")
        return out

    def check_amounts(self, by: Order | None) -> list[str]:
        """A chip whose clock is behind counts days from then; but it has no licence either."""
        self.suspended += [self.day] * (by is not None and self.chip.clock == self.day)
        out = ["another allowance"] * (self.chip.allowance != RATE * len(self.licensed))
        served = sum(day > self.day - YEAR for day in self.suspended)
        return out + ["suspended for too long"] * (served > BUDGET)

    def check_withdrawn(self, record: Record) -> list[str]:
        """Program 0 goes at last, however often lists change."""
        long_ago, out = self.day - SLOW, []
        if any(self.withdrawn <= one.logged <= long_ago for _, one in self.accepted):
            out += ["a withdrawn program stays licensed"] * (0 in self.chip.licensed())
        policies = [one for one in record.entries if one[0].kind == "policy"]
        policies.sort(key=lambda one: one[0].mark())
        while any(0 in order.programs for order, _ in policies):
            policies.pop(0)
        since = min((logged for _, logged in policies), default=self.day)
        if max(since, self.joined) < long_ago and all(o.until > self.day for o, _ in policies):
            out += ["a withdrawn program stays approved"] * (0 in self.chip.approved())
        return out


def live_through(seed: int, fault: str = "") -> tuple[World, list[str]]:
    world = World(seed, fault)
    busy, orders = world.dice.randint(5, 45), world.dice.choice((0.3, 0.6, 1))
    for day in range(busy + NOTICE + ANNOUNCED + LONGEST + 4):
        ends = day >= busy  # no new orders: all that waits binds, and all suspensions end
        renews = ends or world.attentive or world.dice.random() < 0.1
        out = world.live(-1 if ends else orders, renews)
        if out:
            return world, out
    return world, []


def report(world: World, out: list[str]) -> None:
    print(f"day {world.day}; the log, then resumes without a proof:")
    for order, logged in world.log:
        print(f"{logged:4} {order}{'' if order.is_lawful(logged) else ' void'}")
    print(*(f"     {order}" for order in world.unlogged), sep="\n")
    print(*out, sep="\n")


def main() -> int:
    parser = argparse.ArgumentParser(description="Does every chip end where the log says?")
    parser.add_argument("histories", nargs="?", type=int, default=2000)
    parser.add_argument("seed", nargs="?", type=int, default=0, help="of the first history")
    parser.add_argument("--fault", choices=FAULTS, default="", help="plant this one")
    parser.add_argument("--faults", action="store_true", help="plant each: all must be noticed")
    asked = parser.parse_args()
    seeds = range(asked.seed, asked.seed + asked.histories)
    for seed in seeds:
        world, out = live_through(seed, asked.fault)
        if out:
            print(f"history {seed}, ", end="")
            report(world, out)
            return 1
    for fault, rule in FAULTS.items() if asked.faults else ():
        noticed = next((seed for seed in seeds if live_through(seed, fault)[1]), None)
        print(f"planted: {rule}: " + ("NOT noticed" if noticed is None else f"history {noticed}"))
        if noticed is None:
            return 1
    print(f"{asked.histories} histories, 0 chips that end elsewhere")
    return 0


if __name__ == "__main__":
    sys.exit(main())
