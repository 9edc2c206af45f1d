"""Runs the shell blocks of one page of the manual, as its reader would, and compares the output that the page shows.

All blocks run in one shell, in an empty home directory. If setup/NAME.sh exists for the page NAME.md, that shell reads it first. It
provides what the page lists as requirements, such as a database server or a mock GPU driver, or calls `skip_guide REASON`.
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

from page import SKIP_MARKS, PageError, Step, matches, steps_of

ROOT = pathlib.Path(__file__).resolve().parents[2]
RETRY_SECONDS = 50
COMMAND_SECONDS = 180
SKIPPED = 77
OWN_NETWORK = "DAYMARK_GUIDE_NETWORK"


class Shell:
    """One bash, so that variables, the directory and background jobs last from step to step."""

    def __init__(self, scratch: pathlib.Path, program_directory: pathlib.Path) -> None:
        self.scratch, self.home, self.steps, self.status = scratch, scratch / "home", 0, 0
        self.home.mkdir()
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("DAYMARK_", "LC_"))}
        environment |= {"HOME": str(self.home), "PATH": f"{program_directory}:{os.environ['PATH']}", "LANG": "C.UTF-8",
                        "GUIDE_SOURCE": str(ROOT), "GUIDE_BUILD": str(program_directory.parents[1]), "GUIDE_SCRATCH": str(scratch)}
        self.bash = subprocess.Popen(["bash"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=self.home, env=environment)

    def run(self, command: str, stop_at_error: bool) -> str:
        """Returns what the command printed, and sets `status`. Before that, `$?` is the status of the previous command."""
        assert self.bash.stdin and self.bash.stdout
        self.steps += 1
        script, output = self.scratch / f"step-{self.steps}.sh", self.scratch / f"step-{self.steps}.out"
        guard = "trap 'guide_status=$?; trap - ERR; return $guide_status' ERR" if stop_at_error else f"(exit {self.status})"
        script.write_text(f"{guard}\n{command}\nguide_status=$?\ntrap - ERR\nreturn $guide_status\n")
        print(f". '{script}' >'{output}' 2>&1 </dev/null; echo $?", file=self.bash.stdin, flush=True)
        signal.alarm(COMMAND_SECONDS)
        self.status = int(self.bash.stdout.readline() or 255)
        signal.alarm(0)
        return output.read_text(errors="replace").replace(str(self.home), "~")

    def close(self) -> None:
        """Lets the shell run its EXIT trap, then kills whatever the page left running, daemons included."""
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.bash.communicate(timeout=30)
        mark = f"GUIDE_SCRATCH={self.scratch}\0".encode()
        for environment in pathlib.Path("/proc").glob("[0-9]*/environ"):
            with contextlib.suppress(OSError):
                if mark in environment.read_bytes():
                    os.kill(int(environment.parent.name), signal.SIGKILL)


def failure_of(step: Step, shell: Shell, may_fail: bool) -> str:
    """Runs the step, and returns what is wrong with its result, or nothing."""
    deadline = time.monotonic() + (RETRY_SECONDS if "retry" in step.marks else 0)
    while True:
        output = shell.run(step.command, stop_at_error=not may_fail and step.command != "echo $?")
        if (shell.status == 0 or may_fail) and (step.shown is None or matches(step.shown, output)):
            return ""
        if time.monotonic() >= deadline:
            shown = "" if step.shown is None else "--- the page shows\n" + "\n".join(step.shown) + "\n"
            return f"{step.command}\n{shown}--- it printed, with exit status {shell.status}\n{output}"
        time.sleep(0.3)


def set_up(page: pathlib.Path, shell: Shell) -> None:
    setup = ROOT / "tests/guides/setup" / f"{page.stem}.sh"
    if not setup.exists():
        return
    output = shell.run(f"skip_guide() {{ echo \"$1\" >\"$GUIDE_SCRATCH/skipped\"; exit; }}\n. '{setup}'", stop_at_error=True)
    if (shell.scratch / "skipped").exists():
        print(f"{page.name}: {(shell.scratch / 'skipped').read_text().strip()}")
        sys.exit(SKIPPED)
    if shell.status != 0:
        sys.exit(f"{setup} failed:\n{output}")


def run_steps(page: pathlib.Path, steps: list[Step], shell: Shell, verbose: bool) -> int:
    """Returns the number of steps that passed. It stops at the first failure, because later steps build on it."""
    for number, step in enumerate(steps):
        may_fail = [later.command for later in steps[number + 1:number + 2]] == ["echo $?"]
        if failure := failure_of(step, shell, may_fail):
            print(f"{page}:{step.line}: {failure}")
            return number
        if verbose:
            print(f"$ {step.command}\n{(shell.scratch / f'step-{shell.steps}.out').read_text()}", end="", flush=True)
    return len(steps)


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
    enter_own_network()
    signal.signal(signal.SIGALRM, time_out)
    try:
        everything = list(steps_of(options.page.read_text()))
    except PageError as error:
        sys.exit(f"{options.page}:{error}")
    steps = [step for step in everything if not step.marks & SKIP_MARKS]
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as scratch:
        os.chmod(scratch, 0o711)  # Some servers run as another user.
        with contextlib.closing(Shell(pathlib.Path(scratch), options.program_directory.resolve())) as shell:
            set_up(options.page, shell)
            passed = run_steps(options.page, steps, shell, options.verbose)
    failed = int(passed < len(steps) or not steps)
    print(f"{passed} passed, {failed} failed; {len(everything) - len(steps)} need hardware or change the system")
    if results := os.environ.get("DAYMARK_RESULTS"):
        pathlib.Path(results, f"guide_{options.page.stem}.count").write_text(f"{passed} {failed} 0\n")
    return failed


if __name__ == "__main__":
    sys.exit(main())
