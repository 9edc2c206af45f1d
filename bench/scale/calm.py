"""Closed forms for a day on which nothing fails: a second and chip, where nothing else is said."""
import math
import statistics
from collections.abc import Callable

from inputs import GIVEN, NEAR, Layout

ROUTES = ("feed", "attestation", "helpers", "leaf", "renewal", "ranging")
DAY_S, YEAR_S = 86_400, 365 * 86_400
PAGE_BYTES = 8192


def rate(layout: Layout, route: str) -> float:
    # From the time it is due until the next batch, a chip posts its request in every cycle.
    waiting = (GIVEN["batch_s"] - GIVEN["renewal_s"]) / layout.poll_s
    return {"feed": 1 / layout.poll_s, "attestation": 1 / layout.poll_s,
            "helpers": 1 / max(layout.poll_s, GIVEN["helpers_s"]),
            "leaf": (waiting + 1) / GIVEN["batch_s"], "renewal": waiting / GIVEN["batch_s"],
            "ranging": 1 / GIVEN["ranging_s"]}[route]


def total(layout: Layout, each: Callable[[str], float]) -> float:
    return sum(rate(layout, route) * each(route) for route in ROUTES)


def cost(route: str, what: str) -> float:
    return GIVEN[f"{route}.{what}"] * (GIVEN["beacons"] if route == "ranging" else 1)


def commits(route: str) -> float:
    return {"attestation": 1, "renewal": 1, "ranging": GIVEN["beacons"]}.get(route, 0)


def trips(route: str) -> float:
    """Each beacon's receipt is a transaction of its own."""
    return GIVEN[f"trips.{route}"] + (commits(route) if route == "ranging" else 0)


def work_ms(route: str) -> float:
    return (cost(route, "replica_us") + cost(route, "database_us")) / 1000


def lock_s(layout: Layout, route: str) -> float:
    """For how long a request holds its replica's lock, on average over the regions."""
    waits_ms = trips(route) * statistics.mean(layout.replica_ms)
    waits_ms += commits(route) * (GIVEN["flush_ms"] + layout.standby_ms)
    return (work_ms(route) + waits_ms) / 1000


def lock_share(layout: Layout) -> float:
    return total(layout, lambda route: lock_s(layout, route))


def serving_replicas(layout: Layout) -> int:
    """Of one fleet."""
    return math.ceil(layout.chips * lock_share(layout) / GIVEN["busy"])


def signer_s() -> float:
    """To check one chip's leaf, at a replica beside the primary that serves the signer alone."""
    return GIVEN["leaf_us"] / 1e6 + GIVEN["signer_trips"] * NEAR / 1000


def draft_s(layout: Layout) -> float:
    """Of one chip's leaf, by a leader as far from the primary as any replica; a commit a MiB."""
    far_ms = max(layout.replica_ms)
    waits_ms = 2 * far_ms / GIVEN["chips_a_draft_page"]
    waits_ms += (far_ms + layout.standby_ms) * GIVEN["leaf_bytes"] / 2**20
    return GIVEN["million_draft_s"] / 1e6 + waits_ms / 1000


def issue_s(layout: Layout) -> float:
    """From the start of a fleet's draft to its signature."""
    return layout.chips * (draft_s(layout) + signer_s())


def replica_cores(layout: Layout) -> float:
    return total(layout, lambda route: cost(route, "replica_us") + GIVEN["connection_us"]) / 1e6


def database_cores(layout: Layout) -> float:
    signing_us = GIVEN["leaf_us"] / GIVEN["batch_s"]
    return (total(layout, lambda route: cost(route, "database_us")) + signing_us) / 1e6


def stored_bytes() -> float:
    return GIVEN["leaf_bytes"] / GIVEN["batch_s"]


def wal_bytes(layout: Layout) -> float:
    """Records, leaves, and an image of each page that is written between two checkpoints."""
    writes = total(layout, lambda route: commits(route) > 0) * GIVEN["checkpoint_s"]
    touched = -math.expm1(-writes * PAGE_BYTES / GIVEN["rewritten_bytes"])
    images = touched * GIVEN["rewritten_bytes"] / GIVEN["checkpoint_s"]
    return total(layout, lambda route: cost(route, "wal")) + stored_bytes() + images


def up_bytes(layout: Layout) -> float:
    return total(layout, lambda route: cost(route, "up") + GIVEN["connection_up"])


def down_bytes(layout: Layout) -> float:
    paths = rate(layout, "leaf") * 32 * math.ceil(math.log2(layout.chips))
    return total(layout, lambda route: cost(route, "down") + GIVEN["connection_down"]) + paths


def inner_bytes(layout: Layout) -> float:
    """Between replicas, primary and standbys. For one leaf a replica fetches its whole page."""
    pages = rate(layout, "leaf") + 1 / GIVEN["batch_s"]
    queries = total(layout, lambda route: trips(route) * GIVEN["trip_bytes"] + GIVEN["head_bytes"]
                    + cost(route, "up") + cost(route, "down"))
    return (queries + pages * GIVEN["leaves_a_page"] * GIVEN["leaf_bytes"]
            + wal_bytes(layout) * (GIVEN["database_copies"] - 1))


def rented_cores(layout: Layout) -> float:
    """Of all fleets; standbys are as large as their primary."""
    primary = layout.chips * database_cores(layout) / GIVEN["busy"]
    databases = GIVEN["database_copies"] * max(primary, GIVEN["database_cores_least"])
    return layout.fleets * databases + GIVEN["chips"] * replica_cores(layout) / GIVEN["busy"]


def dollars(layout: Layout) -> dict[str, float]:
    """For all chips in their first year, in which the disk is half as full as at its end."""
    chips = GIVEN["chips"]
    memory_mib = GIVEN["replica_base_mib"] + GIVEN["million_memory_mib"] * layout.chips / 1e6
    memory_gib = layout.fleets * (serving_replicas(layout) + 1) * memory_mib / 1024
    disk = GIVEN["enrolment_bytes"] + GIVEN["rewritten_bytes"] + stored_bytes() * YEAR_S / 2
    traffic = down_bytes(layout) * GIVEN["outward_gb"] + inner_bytes(layout) * GIVEN["inner_gb"]
    hourly = rented_cores(layout) * GIVEN["core_hour"] + memory_gib * GIVEN["gib_hour"]
    return {"machines": hourly * YEAR_S / 3600,
            "traffic": chips * traffic * YEAR_S / 1e9,
            "disks": chips * disk / 1e9 * GIVEN["database_copies"] * 12 * GIVEN["disk_gb_month"]}


def limits(layout: Layout) -> dict[str, float]:
    """The chips of one fleet at which each part is used up, however many replicas it has."""
    replicas = GIVEN["database_connections"] // GIVEN["connections_a_replica"]
    reading_s = (GIVEN["million_failover_s"] - GIVEN["lease_s"]) / 1e6
    return {
        f"Locks of {replicas:.0f} replicas (the database's maximum)":
            replicas / lock_share(layout),
        "Database cores": GIVEN["database_cores_most"] / database_cores(layout),
        "WAL throughput": GIVEN["database_wal_mb_s"] * 1e6 / wal_bytes(layout),
        "Disk space after a year": GIVEN["database_disk_tb"] * 1e12 / (stored_bytes() * YEAR_S),
        "Signing takes over an hour": GIVEN["batch_s"] / (signer_s() + draft_s(layout)),
        "Drafting blocks orders for 30 s": GIVEN["timeout_s"] / draft_s(layout),
        "Failover takes 30 s": (GIVEN["timeout_s"] - GIVEN["lease_s"]) / reading_s,
    }
