#!/usr/bin/python3
"""Times `daymark audit answer --bmcs` against mock BMCs that delay every response by 200 ms, and prints lines of JSON.

One BMC hangs and one returns nonsense. The mock runs on the same machine and signs every report, so it takes part of the CPU time.
"""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time

MOCK = pathlib.Path(__file__).resolve().parents[1] / "tools/mock_bmc.py"


def query(program: str, directory: pathlib.Path, rows: list[str], expected_problems: dict[str, str]) -> tuple[float, float, float]:
    """Returns the seconds until the last answer was written, the seconds until the command ended, and its peak memory in MB."""
    (directory / "chosen.csv").write_text("BMC,Host\n" + "".join(rows))
    answers = pathlib.Path(tempfile.mkdtemp(dir=directory))
    with tempfile.TemporaryFile() as output:
        start = time.time()
        process = subprocess.Popen([program, "stocktake", "answer", "audit.challenge", "--bmcs", "chosen.csv", "--credentials", "credentials.csv",
                                    "--tls-ca", "tls-ca.pem", "--out", answers, "--timeout", "55s", "--json"], cwd=directory, stdout=output)
        usage = os.wait4(process.pid, 0)[2]
        end = time.time()
        output.seek(0)
        results = json.load(output)["bmcs"]
    problems = {one["host"]: one["problems"][0]["name"] for one in results if one["problems"]}
    if problems != expected_problems or sum(one["reports"] for one in results) != 8 * (len(rows) - len(problems)):
        sys.exit(f"Some BMCs did not answer as expected: {problems}")
    return max(file.stat().st_mtime for file in answers.iterdir()) - start, end - start, usage.ru_maxrss * 1024 / 1e6


def measure(program: str, directory: pathlib.Path) -> None:
    subprocess.run([program, "stocktake", "new", "--list", "shipping.csv", "--window", "1h", "--out", "audit.challenge"],
                   cwd=directory, check=True, stdout=subprocess.DEVNULL)
    rows = (directory / "bmcs.csv").read_text().splitlines(keepends=True)[1:]
    _, one_s, _ = query(program, directory, rows[4:5], {})
    last_s, all_s, megabytes = query(program, directory, rows[2:], {})
    last_with_faults_s, _, _ = query(program, directory, rows, {"node1": "bmc_timeout", "node2": "redfish_malformed"})
    for name, what, unit, value, goal in [
            ("time", f"querying {len(rows) - 2:,} BMCs with 200 ms of latency", "s", all_s, 60),
            ("growth", "  relative to one BMC", "times", all_s / one_s, None),
            ("faults", "  time to the last answer with two faulty BMCs, relative to none", "times", last_with_faults_s / last_s, 1.2),
            ("memory", "  peak memory", "MB", megabytes, None)]:
        print(json.dumps({"id": f"bmcs.{name}", "what": what, "unit": unit, "value": round(value, 2), "goal": goal, "samples": 1}))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="the daymark program, by name or absolute path")
    parser.add_argument("--bmcs", type=int, default=1000, help="number of healthy BMCs; at least 3")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name, subprocess.Popen(
            [MOCK, name, f"--servers={options.bmcs + 2}", "--latency-ms=200", "--fault=1=hang", "--fault=2=nonsense"], stdout=subprocess.DEVNULL) as mock:
        try:
            while not pathlib.Path(name, "bmcs.csv").exists() and mock.poll() is None:
                time.sleep(0.2)
            measure(options.program, pathlib.Path(name))
        finally:
            mock.terminate()


if __name__ == "__main__":
    main()
