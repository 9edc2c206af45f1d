"""Checks that the library gives each recording of a confidential VM its verdict and the command's JSON.

Usage: test_recordings.py LIBRARY PROGRAM RECORDINGS
"""
import datetime
import json
import pathlib
import subprocess
import sys
import tempfile

from verify import Verifier


def check(case, verifier, program, recordings):
    def paths(*keys):
        return [recordings / case[key] for key in keys if case.get(key)]

    files = [path.read_bytes() for path in paths("evidence", "gpus")]
    collateral = paths("collateral", "certificate", "crl")
    logs = paths("event_log")
    nonce = case.get("nonce") or ""
    as_of_ms = int(datetime.datetime.strptime(case["as_of"], "%Y-%m-%dT%H:%M:%S%z").timestamp()) * 1000
    result, text = verifier.evidence(files[0], as_of_ms, nonce=bytes.fromhex(nonce), more_evidence=files[1:],
                                     collateral=[path.read_bytes() for path in collateral], event_log=logs[0].read_bytes() if logs else b"")
    assert result == ["genuine", "refused", "undecided"].index(case["verdict"]), (case["name"], result, text)

    names = ["evidence", "evidence-2"][:len(files)]
    options = [f"--collateral={path}" for path in collateral] + [f"--event-log={path}" for path in logs] + (["--nonce", nonce] if nonce else [])
    with tempfile.TemporaryDirectory() as directory:
        for name, content in zip(names, files):
            pathlib.Path(directory, name).write_bytes(content)
        printed = subprocess.run([program, "evidence", "verify", *names, "--json", "--as-of", case["as_of"], *options],
                                 cwd=directory, stdout=subprocess.PIPE, check=False).stdout
    assert json.loads(text) == json.loads(printed), (case["name"], text, printed)


def main():
    library, program, recordings = (pathlib.Path(argument).resolve() for argument in sys.argv[1:])
    cases = json.loads((recordings / "cases.json").read_text())
    assert len(cases) >= 31
    for case in cases:
        check(case, Verifier(str(library)), program, recordings)
    print(f"capi: {len(cases)} recordings agree with the command")


if __name__ == "__main__":
    main()
