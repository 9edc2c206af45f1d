"""Print the tables of docs/design/scale.md, or write them into it: scale.py [--update PAGE]"""
import functools
import math
import pathlib
import re
import sys
from collections.abc import Callable, Sequence

import calm
import storm
from inputs import CENTRAL, GIVEN, GUARDED, LAYOUTS, SPLIT, SPREAD, Layout

SEED = 1
CHIPS = GIVEN["chips"]
TABLE = re.compile(r"(?:^\|.*\n)+", re.M)
ASKED = {"feed": "`GET /feed`", "attestation": "`POST /attestations`", "helpers": "`GET /helpers`",
         "leaf": "`GET /leaves`", "renewal": "`POST /renewals`", "ranging": "`POST /ranging`"}


def rounded(value: float) -> str:
    """Two digits: the inputs are good for no more."""
    value = float(f"{value:.2g}")
    if value >= 1e6:
        return f"{value / 1e6:g} M"
    return f"{value:,.0f}" if value >= 10 else f"{value:g}"


def table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return "".join(f"| {' | '.join(row)} |\n" for row in [head, ["---"] * len(head), *rows])


def requests() -> str:
    def figures(route: str) -> list[float]:
        hourly = [calm.rate(one, route) * 3600 for one in (CENTRAL, SPLIT)]
        lock_ms = [calm.lock_s(one, route) * 1000 for one in (SPLIT, GUARDED, SPREAD)]
        return [*hourly, calm.trips(route), calm.commits(route), *lock_ms]

    rows = [[ASKED[route], *map(rounded, figures(route))] for route in calm.ROUTES]
    return table(["Request", "Per hour, 1 min polls", "10 min polls", "Round trips", "Commits",
                  "Lock (ms): central, split", "guarded", "spread"], rows)


def load() -> str:
    stored = CHIPS * calm.stored_bytes()
    rows: dict[str, Callable[[Layout], float]] = {
        "Connections per second": lambda one: CHIPS * calm.total(one, lambda _: 1),
        "Commits per second": lambda one: CHIPS * calm.total(one, calm.commits),
        "Replicas": lambda one: one.fleets * (calm.serving_replicas(one) + 1),
        "Busy replica cores": lambda one: CHIPS * calm.replica_cores(one),
        "Busy database cores": lambda one: CHIPS * calm.database_cores(one),
        "Agent traffic (TB/day)":
            lambda one: CHIPS * (calm.up_bytes(one) + calm.down_bytes(one)) * calm.DAY_S / 1e12,
        "Database traffic (TB/day)":
            lambda one: CHIPS * calm.inner_bytes(one) * calm.DAY_S / 1e12,
        "WAL (TB/day)": lambda one: CHIPS * calm.wal_bytes(one) * calm.DAY_S / 1e12,
        "Storage (TB/year)": lambda _: stored * calm.YEAR_S / 1e12,
        "Batch signing (minutes)": lambda one: calm.issue_s(one) / 60,
        "**US cents per GPU per year**": lambda one: sum(calm.dollars(one).values()) * 100 / CHIPS,
        "Of which traffic": lambda one: calm.dollars(one)["traffic"] * 100 / CHIPS,
    }
    return table(["10 million GPUs", *(one.name for one in LAYOUTS)],
                 [[name, *(rounded(row(one)) for one in LAYOUTS)] for name, row in rows.items()])


def renewals_alone() -> str:
    singly_us = (calm.work_ms("renewal") + calm.work_ms("leaf")) * 1000 + 2 * GIVEN["connection_us"]
    ways = {"Grouped, stored in a directory": GIVEN["storm_renewal_us"],
            "Grouped, stored in PostgreSQL": GIVEN["grouped_renewal_us"],
            "One at a time, as agents send them": singly_us}
    return table(["Renewals only", "µs each", "Cores for 10 million per hour"],
                 [[way, rounded(us), rounded(CHIPS * us / 3600e6)] for way, us in ways.items()])


def limits() -> str:
    def cell(layout: Layout, part: str) -> str:
        most = calm.limits(layout)[part]
        return f"**{rounded(most)}**" if most < layout.chips else rounded(most)

    allowed = [GIVEN["credential_rate"] / calm.total(one, lambda _: 1) for one in LAYOUTS]
    rows = [["One replica's lock", *(rounded(1 / calm.lock_share(one)) for one in LAYOUTS)],
            ["One credential's rate limit per replica", *map(rounded, allowed)]]
    rows += [[part, *(cell(one, part) for one in LAYOUTS)] for part in calm.limits(SPLIT)]
    return table(["Limit, in GPUs", *(one.name for one in LAYOUTS)], rows)


@functools.cache
def storms() -> dict[str, tuple[storm.Storm, storm.Outcome]]:
    """Each with what was simulated. Hosts ask so often that few of them fill the time allowed."""
    calmly = storm.Storm(SPLIT, SPLIT.chips / calm.serving_replicas(SPLIT), 1, SPLIT.poll_s)
    hurried = calmly._replace(in_turn=int(GIVEN["chips_a_host"]), rest_s=GIVEN["hurried_rest_s"])
    cases = {"`agent run`": (calmly, 4000),
             "`agent run`, a third of the replicas":
                 (calmly._replace(chips=3 * calmly.chips), 4000),
             "`host run`, GPUs in grace": (hurried, 100)}
    return {name: (case, storm.simulate(case, processes, SEED))
            for name, (case, processes) in cases.items()}


def recovery() -> str:
    def pair(closed: float, drawn: float) -> str:
        return f"{closed * 100:.0f} ({drawn * 100:.0f})"

    rows = [[name, rounded(CHIPS * storm.connections(case)),
             *map(pair, storm.closed_form(case), drawn),
             f"{math.ceil(storm.half_licensed_s(case) / 360) / 10:g} h"]
            for name, (case, drawn) in storms().items()]
    return table(["First hour", "Connections per second", "Lock busy (%)", "Refused (%)",
                  "GPUs in next batch (%)", "Half licensed after"], rows)


def tables() -> list[str]:
    return [renewals_alone(), requests(), load(), limits(), recovery()]


def updated(page: str) -> str:
    """A table is known by its first cell."""
    new = {text.split("|")[1]: text for text in tables()}
    return TABLE.sub(lambda old: new.get(old[0].split("|")[1], old[0]), page)


def main(words: list[str]) -> None:
    if not words:
        print(*tables(), sep="\n", end="")
    elif len(words) == 2 and words[0] == "--update":
        page = pathlib.Path(words[1])
        page.write_text(updated(page.read_text(encoding="utf-8")), encoding="utf-8")
    else:
        sys.exit(__doc__)


if __name__ == "__main__":
    main(sys.argv[1:])
