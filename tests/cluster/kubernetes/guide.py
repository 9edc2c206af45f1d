"""Runs the blocks of a guide that need a cluster, one section at a time, in one shell: guide.py PAGE PROGRAM_DIRECTORY

Each line of standard input is a heading. The answer on standard output is `passed` or `failed`, and the commands and their output go to
standard error. An empty line passes if every section with such blocks has been run.
"""
import contextlib
import pathlib
import signal
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "guides"))
import page  # noqa: E402
import run  # noqa: E402
import shell  # noqa: E402


def sections_of(path: pathlib.Path) -> dict[str, list[page.Step]]:
    lines = path.read_text().splitlines()
    sections: dict[str, list[page.Step]] = {}
    for step in page.read_guide(path).steps:
        if "needs-hardware" in step.marks:
            heading = next(line for line in reversed(lines[:step.line]) if line.startswith("## "))
            sections.setdefault(heading.removeprefix("## "), []).append(step)
    return sections


def main(path: str, program_directory: str) -> None:
    # The node is emulated.
    shell.COMMAND_SECONDS = run.RETRY_SECONDS = 900
    signal.signal(signal.SIGALRM, run.time_out)
    sections = sections_of(pathlib.Path(path))
    # A shell with a name leaves the notices about the simulated clock out of the output.
    with tempfile.TemporaryDirectory() as scratch, \
            contextlib.closing(shell.Shell(pathlib.Path(scratch), pathlib.Path(program_directory), "node")) as reader:
        for heading in map(str.strip, sys.stdin):
            steps = sections.pop(heading) if heading else []
            with contextlib.redirect_stdout(sys.stderr):
                passed = run.run_steps(steps, {"": reader}, verbose=True) == len(steps) if heading else not sections
            print("passed" if passed else "failed", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
