#!/usr/bin/python3
"""Compares a dossier of twelve monthly stocktakes with a dossier of one, and prints lines of JSON.

The records come from mock BMCs of servers with eight GPUs, whose ERoTs get a firmware update every quarter.
"""
import argparse
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time

MOCK = pathlib.Path(__file__).resolve().parents[1] / "tools/mock_bmc.py"
MONTHS = 12
MONTH_MS = 30 * 86_400_000


def write_record(command: list[str], directory: pathlib.Path, month: int) -> None:
    (directory / "clock").write_text(f"{month * MONTH_MS}\n")
    (directory / "erot-version").write_text(str(month // 3))
    challenge = f"{month}.challenge"
    for arguments in (["new", "--list", "shipping.csv", "--window", "1h", "--out", challenge],
                      ["answer", challenge, "--bmcs", "bmcs.csv", "--credentials", "credentials.csv", "--tls-ca", "tls-ca.pem", "--out", "answers"],
                      ["judge", challenge, "answers", "--simulation-root", "root.pem", "--record", f"all/{month}.record"]):
        subprocess.run([*command, "stocktake", *arguments], cwd=directory, check=True, stdout=subprocess.DEVNULL)
    shutil.rmtree(directory / "answers")


def make_dossier(command: list[str], directory: pathlib.Path, evidence: str, gpus: int) -> tuple[float, float]:
    """Returns the processor seconds and the peak memory in MB."""
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen([*command, "dossier", "--form", "h20-buyers", "--from", evidence, "--simulation-root", "root.pem",
                                    "--max-age", "400d", "--out", f"{evidence}.html", "--json"], cwd=directory, stdout=output)
        usage = os.wait4(process.pid, 0)[2]
        output.seek(0)
        lines = [line for clause in json.load(output)["clauses"] for line in clause["lines"] if line["proof"] in ("stocktake", "same-firmware")]
    if not lines or any(line["basis"]["proved"] != gpus for line in lines):
        sys.exit("The dossier does not prove every GPU.")
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1000


def print_figure(name: str, what: str, unit: str, goal: float | None, value: float) -> None:
    print(json.dumps({"id": f"dossier.{name}", "what": what, "unit": unit, "goal": goal, "value": value, "samples": 1}))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--servers", type=int, default=1250)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        command = [os.path.abspath(shutil.which(options.program) or options.program), "--clock-file", str(directory / "clock")]
        for evidence in "all", "one":
            (directory / evidence).mkdir()
        with subprocess.Popen([MOCK, directory, "--servers", str(options.servers), "--retry-after", "1"], stdout=subprocess.DEVNULL) as mock:
            try:
                while not (directory / "bmcs.csv").exists() and mock.poll() is None:
                    time.sleep(0.1)
                for month in range(MONTHS):
                    write_record(command, directory, month)
            finally:
                mock.terminate()
        os.link(directory / f"all/{MONTHS - 1}.record", directory / "one/last.record")
        gpus = 8 * options.servers
        one_seconds, _ = make_dossier(command, directory, "one", gpus)
        all_seconds, megabytes = make_dossier(command, directory, "all", gpus)
    print_figure("seconds", f"dossier of one stocktake of {gpus} GPUs, processor time", "s", None, one_seconds)
    print_figure("times", f"  {MONTHS} stocktakes, in multiples of that", "times", 15, all_seconds / one_seconds)
    print_figure("memory", "  their peak memory", "MB", 500, megabytes)


if __name__ == "__main__":
    main()
