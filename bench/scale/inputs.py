"""The values of inputs.toml by name, and the layouts that are compared."""
import pathlib
import tomllib
from typing import NamedTuple


def read(path: pathlib.Path) -> dict[str, float]:
    """A value in a nested table gets the table's name as a prefix: `feed.wal`, `trips.feed`."""
    ways = tomllib.loads(path.read_text())
    entries = [entry for way in ways.values() for group in way.values() for entry in group.items()]
    out: dict[str, float] = {}
    for name, value in entries:
        if isinstance(value, dict):
            out |= {f"{name}.{part}": figure for part, figure in value.items()}
        else:
            out[name] = value
    return out


GIVEN = read(pathlib.Path(__file__).with_name("inputs.toml"))


class Layout(NamedTuple):
    name: str
    fleets: int  # each with a charter, a log and a database
    poll_s: float
    standby_ms: float  # round trip from the primary to the standby that commits wait for
    replica_ms: tuple[float, ...]  # to the primary, from each region that has replicas

    @property
    def chips(self) -> float:
        """Of one fleet."""
        return GIVEN["chips"] / self.fleets


NEAR = GIVEN["near_ms"]
SPREAD = Layout("spread", 1, 60, GIVEN["second_ms"], (NEAR, GIVEN["second_ms"], GIVEN["third_ms"]))
CENTRAL = Layout("central", 1, 60, NEAR, (NEAR,))
SPLIT = Layout("split", 30, 600, NEAR, (NEAR,))
GUARDED = Layout("guarded", 30, 600, GIVEN["neighbour_ms"], (NEAR,))
LAYOUTS = (SPREAD, CENTRAL, SPLIT, GUARDED)
