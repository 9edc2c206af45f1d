#!/usr/bin/env python3
"""Adds a release of NVIDIA's open driver to the table that `daymark audit host` reads.

If the table already has the release, the script checks that it agrees with the source tree.
Nothing in the tree is built or run. data/audit/nvidia-driver/README.md describes the table.
"""
import argparse
import csv
import re
import sys
from pathlib import Path

Key = tuple[str, int, str]  # kind, number, name
Release = dict[Key, str]

SHIPPED = Path(__file__).resolve().parents[1] / "data/audit/nvidia-driver/interface.csv"
KEY_COLUMNS = ["kind", "number", "name"]
NUMBER_FORMATS = {"call": "{}", "control": "0x{:08x}", "event": "0x{:04x}"}
# The first flag that is set decides. A control with none of them is for the kernel.
CALLERS = {"INTERNAL": "driver", "PRIVILEGED": "admin", "NON_PRIVILEGED": "any"}
FORWARDED = "ROUTE_TO_PHYSICAL"
ENUM_BOUNDS = {"NUM_FUNCTIONS", "FIRST_EVENT", "NUM_EVENTS"}
HEX = r"(0x[0-9a-fA-F]+)"


def read_source(path: Path) -> str:
    return path.read_text(encoding="utf-8", errors="replace")


def extract(pattern: str, text: str, path: Path, what: str) -> str:
    found = re.search(pattern, text, re.M)
    if not found:
        raise ValueError(f"{path}: {what} was not found. The format of this file may have changed.")
    return found[1]


def find_header(tree: Path, name: str) -> Path:
    """Searches for a header, because headers have moved between releases."""
    paths = list((tree / "src/nvidia").rglob(name))
    if len(paths) != 1:
        raise ValueError(f"{tree}: src/nvidia must contain one {name}, but has {len(paths)}.")
    return paths[0]


def read_controls(tree: Path) -> Release:
    # The values of the flags differ between releases.
    header = find_header(tree, "rmapi/control.h")
    bits = {flag: int(extract(rf"^#define\s+RMCTRL_FLAGS_{flag}\s+{HEX}", read_source(header), header, f"RMCTRL_FLAGS_{flag}"), 16)
            for flag in [*CALLERS, FORWARDED]}
    controls: Release = {}
    for path in sorted(tree.glob("src/nvidia/generated/*_nvoc.c")):
        text = read_source(path)
        arrays = re.findall(r"NVOC_EXPORTED_METHOD_DEF\s+\w+\[\w*\]\s*=\s*\{(.*?)^\};", text, re.S | re.M)
        methods = re.findall(r"\{(.*?)\}", "".join(arrays), re.S)
        if len(methods) != len(re.findall(r"\bmethodId\s*=", text)):
            raise ValueError(f"{path}: not every exported method could be read. The format of this file may have changed.")
        for method in methods:
            flags = int(extract(rf"/\*flags=\*/\s*{HEX}u?,", method, path, "the flags field of a method"), 16)
            number = int(extract(rf"/\*methodId=\*/\s*{HEX}u?,", method, path, "the number of a method"), 16)
            name = extract(r'/\*func=\*/\s*"(\w+)"', method, path, "the name of a method")
            caller = next((caller for flag, caller in CALLERS.items() if flags & bits[flag]), "kernel")
            controls["control", number, name] = caller + ("+fw" if flags & bits[FORWARDED] else "")
    return controls


def read_messages(tree: Path) -> Release:
    """Newer releases state each number. Older ones count on from the previous entry, like a C enum."""
    path = find_header(tree, "rpc_global_enums.h")
    text = re.sub(r"//[^\n]*|/\*.*?\*/", "", read_source(path), flags=re.S)
    messages: Release = {}
    for kind, macro, unit in ("call", "X", r"\w+,"), ("event", "E", ""):
        number = -1
        for line in re.findall(rf"^[ \t]*({macro}\s*\(.*)", text, re.M):
            entry = re.fullmatch(rf"{macro}\({unit}(\w+)(?:[,=]({HEX}|0|[1-9]\d*))?\)", "".join(line.split()))
            if not entry:
                raise ValueError(f"{path}: {line!r} could not be read. The format of this file may have changed.")
            number = int(entry[2], 0) if entry[2] else number + 1
            if entry[1] not in ENUM_BOUNDS:
                messages[kind, number, entry[1]] = "yes"
    return messages


def read_table(path: Path) -> dict[str, Release]:
    header, *rows = csv.reader(path.read_text(encoding="utf-8-sig", errors="replace").split("\n"))
    if header[:3] != KEY_COLUMNS:
        raise ValueError(f"{path}: the table must be comma-separated UTF-8 text that starts with kind,number,name.")
    table: dict[str, Release] = {version: {} for version in header[3:]}
    for line, row in enumerate(rows, 2):
        if any(row) and (len(row) != len(header) or row[0] not in NUMBER_FORMATS):
            raise ValueError(f"{path}:{line}: a row must be a call, control or event with {len(header)} cells.")
        for version, cell in zip(header[3:], row[3:]):
            if cell:
                table[version][row[0], int(row[1], 0), row[2]] = cell
    return table


def write_table(path: Path, table: dict[str, Release]) -> None:
    versions = sorted(table, key=lambda version: [int(part) for part in version.split(".")])
    rows = [KEY_COLUMNS + versions]
    for key in sorted({key for release in table.values() for key in release}):
        kind, number, name = key
        rows.append([kind, NUMBER_FORMATS[kind].format(number), name, *(table[version].get(key, "") for version in versions)])
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file, lineterminator="\n").writerows(rows)


def extend(tree: Path, table: dict[str, Release]) -> str:
    """Adds the tree's release to `table`, and returns a summary."""
    makefile = tree / "version.mk"
    version = extract(r"^NVIDIA_VERSION\s*=\s*(\d+(?:\.\d+)+)\s*$", read_source(makefile), makefile, "NVIDIA_VERSION")
    release = read_controls(tree) | read_messages(tree)
    counts = {kind: sum(key[0] == kind for key in release) for kind in NUMBER_FORMATS}
    summary = ", ".join(f"{count} {kind}s" for kind, count in counts.items())
    if 0 in counts.values():
        raise ValueError(f"{tree}: the source tree is incomplete. It has {summary}.")
    action = "Confirmed" if version in table else "Added"
    differing = sorted({key for key, _ in table.setdefault(version, release).items() ^ release.items()})
    if differing:
        raise ValueError(f"The table already has {version}, and {len(differing)} rows differ from {tree}, such as {differing[0][2]}.")
    return f"{action} {version}: {summary}"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("tree", type=Path, help="a checkout of NVIDIA/open-gpu-kernel-modules at a release tag")
    parser.add_argument("--table", type=Path, default=SHIPPED, help="the table to extend (default: Daymark's)")
    parser.add_argument("--out", type=Path, required=True, help="the file to write, which may be the same as --table")
    arguments = parser.parse_args()
    try:
        table = read_table(arguments.table)
        summary = extend(arguments.tree, table)
        write_table(arguments.out, table)
    except (OSError, ValueError, csv.Error) as error:
        sys.exit(f"{parser.prog}: {error}")
    print(summary)


if __name__ == "__main__":
    main()
