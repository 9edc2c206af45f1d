"""Adds up the results of a test run: count.py RESULTS_DIRECTORY.

CTest lists its entries in ctest.junit. For an entry NAME, a GoogleTest program leaves NAME.xml, and a script may leave NAME.count
with "passed failed skipped" and then one line for each skip's reason. An entry that left neither counts as one test.
"""
import collections
import dataclasses
import pathlib
import re
import sys
import xml.etree.ElementTree as xml

EXCERPT_LINES = 12
PROGRESS = re.compile(r"\[( RUN      |       OK |-{10})\]|Using configuration|$")
FAILURE = re.compile(r"^failed: |^FAILED |: Failure$|runtime error: |ERROR: |undefined reference|error: |^Traceback")


@dataclasses.dataclass
class Counts:
    passed: int = 0
    failed: int = 0
    skips: list[str] = dataclasses.field(default_factory=list)


def of_gtest(path: pathlib.Path) -> Counts:
    root = xml.parse(path).getroot()
    # The first line of a skip's message says where, the rest why.
    skips = [f'{path.stem}: {" ".join(skip.get("message", "").splitlines()[1:]) or "no reason given"}' for skip in root.iter("skipped")]
    failed = int(root.attrib["failures"]) + int(root.attrib["errors"])
    return Counts(int(root.attrib["tests"]) - failed - len(skips), failed, skips)


def of_script(path: pathlib.Path) -> Counts:
    first, *reasons = path.read_text().splitlines()
    passed, failed, _ = (int(number) for number in first.split())
    return Counts(passed, failed, reasons)


def excerpt(output: str) -> list[str]:
    """The first failure, which is usually the cause of the others, and the end of the output."""
    lines = [line for line in output.splitlines() if not PROGRESS.match(line)]
    first = next((number for number, line in enumerate(lines) if FAILURE.search(line)), len(lines))
    if len(lines) - first <= 2 * EXCERPT_LINES:
        return lines[-2 * EXCERPT_LINES:]
    return [*lines[first:first + EXCERPT_LINES], "…", *lines[-EXCERPT_LINES:]]


def of_entry(entry: xml.Element, results: pathlib.Path) -> Counts:
    name, output = entry.attrib["name"], entry.findtext("system-out", "")
    skipped = entry.find("skipped")
    if skipped is not None and skipped.get("message", "").startswith("SKIP_RETURN_CODE"):
        return Counts(skips=[output.strip().rpartition("\n")[2] or name])
    succeeded = entry.get("status") == "run"
    # A module's unit tests and a script may have the same name.
    is_gtest = "[==========]" in output
    path = results / (f"{name}.xml" if is_gtest else f"{name}.count")
    counts = (of_gtest if is_gtest else of_script)(path) if path.exists() else Counts(passed=int(succeeded))
    if not succeeded:
        counts.failed = max(counts.failed, 1)  # it crashed, timed out or did not start
        print(f"FAILED {name}", *(f"    {line[:200]}" for line in excerpt(output)), sep="\n")
    return counts


def main() -> int:
    results = pathlib.Path(sys.argv[1])
    if not (results / "ctest.junit").exists():
        print("CTest did not finish.")
        return 1
    entries = [of_entry(entry, results) for entry in xml.parse(results / "ctest.junit").iter("testcase")]
    skips = collections.Counter(skip for entry in entries for skip in entry.skips)
    for reason, count in sorted(skips.items()):
        print(f"skipped {count}: {reason}")
    failed = sum(entry.failed for entry in entries)
    print(f"{sum(entry.passed for entry in entries)} passed, {failed} failed, {skips.total()} skipped")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
