"""Runs the shell blocks of a page of the manual, as its reader would, and compares the output that the page shows.

All blocks run in one shell, in an empty home directory. If the page has a table of machines, each machine has such a shell, and
the pages that the page lists as operations run afterwards on the same machines.

If setup/NAME.sh exists for the page NAME.md or its translation NAME.zh.md, each shell reads it first. It provides what the page lists as requirements, such
as a database server or a mock GPU driver, or calls `skip_guide REASON`.
"""
import argparse
import contextlib
import fcntl
import os
import pathlib
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

import machines
from page import SKIP_MARKS, Guide, PageError, Step, matches, read_guide
from shell import COMMAND_SECONDS, ROOT, Shell

RETRY_SECONDS = 50
SKIPPED = 77
OWN_NETWORK = "DAYMARK_GUIDE_NETWORK"


def run_step(step: Step, shell: Shell, may_fail: bool) -> tuple[bool, str]:
    """Returns whether the step did what the page shows, and its output."""
    deadline = time.monotonic() + (RETRY_SECONDS if "retry" in step.marks else 0)
    while True:
        output = shell.run(step.command, stop_at_error=not may_fail and step.command != "echo $?")
        passed = (shell.status == 0 or may_fail) and (step.shown is None or matches(step.shown, output))
        if passed or time.monotonic() >= deadline:
            return passed, output
        time.sleep(0.3)


def set_up(page: pathlib.Path, shell: Shell) -> None:
    setup = ROOT / "tests/guides/setup" / f"{page.stem.removesuffix('.zh')}.sh"
    if not setup.exists():
        return
    output = shell.run(f"skip_guide() {{ echo \"$1\" >\"$GUIDE_SCRATCH/skipped\"; exit; }}\n. '{setup}'", stop_at_error=True)
    if (shell.scratch / "skipped").exists():
        print(f"{page.name}: {(shell.scratch / 'skipped').read_text().strip()}")
        sys.exit(SKIPPED)
    if shell.status != 0:
        sys.exit(f"{setup} failed:\n{output}")


def run_steps(steps: list[Step], shells: dict[str, Shell], verbose: bool) -> int:
    """Returns the number of steps that passed. It stops at the first failure, because later steps build on it."""
    for number, step in enumerate(steps):
        shell = shells[step.machine]
        may_fail = [(later.machine, later.command) for later in steps[number + 1:number + 2]] == [(step.machine, "echo $?")]
        passed, output = run_step(step, shell, may_fail)
        if not passed:
            shown = "" if step.shown is None else "--- the page shows\n" + "\n".join(step.shown) + "\n"
            print(f"{step.page}:{step.line}: {step.command}\n{shown}--- it printed, with exit status {shell.status}\n{output}")
            return number
        if not step.hidden:
            with (shell.scratch / "history").open("a") as history:
                print(f"{step.machine}$", *step.command.split(), file=history)
        if verbose:
            print(f"{step.machine}$ {step.command}\n{output}", end="", flush=True)
    return len(steps)


@contextlib.contextmanager
def shells_for(guide: Guide, program_directory: pathlib.Path) -> Iterator[dict[str, Shell]]:
    """The shell of each machine. A page without machines has one shell, whose name is empty."""
    if guide.machines:
        if obstacle := machines.obstacle():
            print(obstacle)
            sys.exit(SKIPPED)
        machines.enter_sandbox()
        yield machines.start(guide.machines, program_directory)
        return
    enter_own_network()
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
        os.chmod(scratch, 0o711)  # Some servers run as another user.
        with contextlib.closing(Shell(pathlib.Path(scratch), program_directory)) as shell:
            yield {"": shell}


def enter_own_network() -> None:
    """Pages name fixed ports. Where the kernel allows it, each page gets a loopback interface of its own, apart from any fleet that the user runs."""
    if OWN_NETWORK in os.environ:
        set_interface_flags, up = 0x8914, 1  # SIOCSIFFLAGS, IFF_UP
        with socket.socket() as handle:
            fcntl.ioctl(handle, set_interface_flags, struct.pack("16sH22x", b"lo", up))
        return
    unshare = ["unshare", "--net", *([] if os.getuid() == 0 else ["--map-current-user", "--keep-caps"])]
    if subprocess.run([*unshare, "true"], stderr=subprocess.DEVNULL).returncode == 0:
        os.execvpe("unshare", [*unshare, sys.executable, "-B", *sys.argv], os.environ | {OWN_NETWORK: "1"})


def time_out(*_: object) -> None:
    raise TimeoutError(f"A command did not finish within {COMMAND_SECONDS} s.")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("page", type=pathlib.Path)
    parser.add_argument("--program-directory", type=pathlib.Path, default=ROOT / "build/dev/cmd/daymark")
    parser.add_argument("--verbose", action="store_true", help="print every command and its output")
    options = parser.parse_args()
    signal.signal(signal.SIGALRM, time_out)
    try:
        guide = read_guide(options.page)
    except PageError as error:
        sys.exit(str(error))
    steps = [step for step in guide.steps if not step.marks & SKIP_MARKS]
    with shells_for(guide, options.program_directory.resolve()) as shells:
        for shell in shells.values():
            set_up(options.page, shell)
        passed = run_steps(steps, shells, options.verbose)
        if guide.machines and passed < len(steps):
            print(machines.log_tails())
    failed = int(passed < len(steps) or not steps)
    print(f"{passed} passed, {failed} failed; {len(guide.steps) - len(steps)} need hardware or change the system")
    if results := os.environ.get("DAYMARK_RESULTS"):
        pathlib.Path(results, f"guide_{options.page.stem}.count").write_text(f"{passed} {failed} 0\n")
    return failed


if __name__ == "__main__":
    sys.exit(main())
