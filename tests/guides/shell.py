"""The shell in which the commands of a page run."""
import contextlib
import os
import pathlib
import re
import signal
import subprocess
from collections.abc import Sequence

ROOT = pathlib.Path(__file__).resolve().parents[2]
COMMAND_SECONDS = int(os.environ.get("DAYMARK_GUIDE_SECONDS", 180))
# Named machines share a simulated clock, which the reader's machines do not have.
CLOCK_NOTICE = re.compile(r"^daymark: simulation: the clock is stepped by .*\n", re.M)


class Shell:
    """One bash, so that variables, the directory and background jobs last from step to step."""

    def __init__(self, scratch: pathlib.Path, program_directory: pathlib.Path, name: str = "", launcher: Sequence[str] = ()) -> None:
        """`launcher` is a command that starts bash, and `name` distinguishes the shells that share a scratch directory."""
        self.scratch, self.home, self.name, self.steps, self.status = scratch, scratch / "home", name, 0, 0
        self.home.mkdir(exist_ok=True)
        environment = {name: value for name, value in os.environ.items()
                       if name == "DAYMARK_VECTORS" or not name.startswith(("DAYMARK_", "LC_"))}
        environment |= {"HOME": str(self.home), "PATH": f"{program_directory}:{os.environ['PATH']}", "LANG": "C.UTF-8",
                        "GUIDE_SOURCE": str(ROOT), "GUIDE_BUILD": str(program_directory.parents[1]), "GUIDE_SCRATCH": str(scratch)}
        self.bash = subprocess.Popen([*launcher, "bash"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=self.home, env=environment)

    def run(self, command: str, stop_at_error: bool) -> str:
        """Returns what the command printed, and sets `status`. Before that, `$?` is the status of the previous command."""
        assert self.bash.stdin and self.bash.stdout
        self.steps += 1
        script, output = (self.scratch / f"step-{self.name}-{self.steps}.{ending}" for ending in ("sh", "out"))
        guard = "trap 'guide_status=$?; trap - ERR; return $guide_status' ERR" if stop_at_error else f"(exit {self.status})"
        script.write_text(f"{guard}\n{command}\nguide_status=$?\ntrap - ERR\nreturn $guide_status\n")
        print(f". '{script}' >'{output}' 2>&1 </dev/null; echo $?", file=self.bash.stdin, flush=True)
        signal.alarm(COMMAND_SECONDS)
        self.status = int(self.bash.stdout.readline() or 255)
        signal.alarm(0)
        printed = output.read_text(errors="replace").replace(str(self.home), "~")
        return CLOCK_NOTICE.sub("", printed) if self.name else printed

    def close(self) -> None:
        """Lets the shell run its EXIT trap, then kills whatever the page left running, daemons included."""
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.bash.communicate(timeout=30)
        mark = f"GUIDE_SCRATCH={self.scratch}\0".encode()
        for environment in pathlib.Path("/proc").glob("[0-9]*/environ"):
            with contextlib.suppress(OSError):
                if mark in environment.read_bytes():
                    os.kill(int(environment.parent.name), signal.SIGKILL)
