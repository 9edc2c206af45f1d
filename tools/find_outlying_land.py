#!/usr/bin/env python3
"""Prints data/borders/countries.margins.json, with the islands and towns that the borders omit.

Usage: find_outlying_land.py WORLD_ATLAS_DIRECTORY CITIES15000.TXT

The directory is the unpacked npm package world-atlas. The script needs Debian's python3-shapely and iso-codes.
"""
import collections
import itertools
import json
import math
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from shapely import geometry, ops, prepared  # type: ignore

Place = tuple[float, float]  # Longitude and latitude.
OUTER_KM = 50
INNER_KM = 6
KM_PER_DEGREE = 111.2
# The borders draw these territories as parts of other countries.
PARENTS = {"BQ": "NL", "GF": "FR", "GP": "FR", "MQ": "FR", "RE": "FR", "SJ": "NO", "YT": "FR"}
# Neither source has Matsu, Dongyin, Wuqiu or Pratas.
OTHER_ISLANDS = {"TW": [(119.93, 26.16), (120.49, 26.37), (119.45, 24.99), (116.72, 20.70)]}


def distance_km(a: Place, b: Place) -> float:
    return KM_PER_DEGREE * math.hypot(a[1] - b[1], (a[0] - b[0]) * math.cos(math.radians(a[1])))


def read_borders() -> dict[str, Any]:
    rings = collections.defaultdict(list)
    for line in (Path(__file__).parents[1] / "data/borders/countries.txt").read_text().splitlines()[1:-1]:
        fields = line.split()
        if fields[0] == "country":
            code = fields[1]
            continue
        east, north = (list(itertools.accumulate(int(step) / 1e5 for step in fields[first::2])) for first in (1, 2))
        # A ring may continue beyond the 180th meridian.
        for turn in [0, -360, 360] if max(abs(x) for x in east) > 179 else [0]:
            rings[code].append(geometry.Polygon(zip((x + turn for x in east), north)).buffer(0))
    return {code: ops.unary_union(polygons) for code, polygons in rings.items()}


def towns(file: Path) -> Iterator[tuple[str, Place]]:
    for row in (line.split("\t") for line in file.read_text().splitlines()):
        yield PARENTS.get(row[8], row[8]), (float(row[5]), float(row[4]))


def finer_vertices(directory: Path) -> Iterator[tuple[str, Place]]:
    codes = {one["numeric"]: one["alpha_2"] for one in json.loads(Path("/usr/share/iso-codes/json/iso_3166-1.json").read_text())["3166-1"]}
    atlas = json.loads((directory / "countries-10m.json").read_text())
    (x_scale, y_scale), (x_start, y_start) = atlas["transform"]["scale"], atlas["transform"]["translate"]
    for country in atlas["objects"]["countries"]["geometries"]:
        if codes.get(country.get("id"), "AQ") == "AQ":
            continue
        polygons = [country["arcs"]] if country["type"] == "Polygon" else country["arcs"]
        for index in (index for polygon in polygons for index in polygon[0]):
            for x, y in zip(*map(itertools.accumulate, zip(*atlas["arcs"][max(index, ~index)]))):
                yield codes[country["id"]], (x * x_scale + x_start, y * y_scale + y_start)


def main() -> None:
    borders = read_borders()
    outlying: dict[str, list[Place]] = collections.defaultdict(list, OTHER_ISLANDS)
    # Half of the outer margin is left for land that the finer data omits too.
    for places, km in (towns(Path(sys.argv[2])), INNER_KM), (finer_vertices(Path(sys.argv[1])), OUTER_KM / 2):
        near = {code: prepared.prep(area.buffer(km / KM_PER_DEGREE)) for code, area in borders.items()}
        for code, place in places:
            if code in near and near[code].contains(geometry.Point(place)):
                continue
            if all(distance_km(place, other) > km for other in outlying[code]):
                outlying[code].append(place)
    rows = ",\n".join(f'    "{code}": {json.dumps([f"{y:.2f},{x:.2f}" for x, y in places])}' for code, places in sorted(outlying.items()))
    print(f'{{\n  "outer_km": {OUTER_KM},\n  "inner_km": {INNER_KM},\n  "outlying": {{\n{rows}\n  }}\n}}')


if __name__ == "__main__":
    main()
