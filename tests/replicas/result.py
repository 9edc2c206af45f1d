"""What a test counts and how it ends (tests/count.py)."""
import os
import shutil
import tempfile
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path


@dataclass
class Result:
    name: str  # as CTest knows it
    passed: int = 0
    failed: int = 0

    def expect(self, holds: bool, otherwise: str) -> None:
        self.expect_none([] if holds else [otherwise])

    def expect_none(self, findings: Iterable[str]) -> None:
        found = sorted(findings)
        for finding in found[:10]:
            print(f"FAILED: {finding}")
        self.passed += not found
        self.failed += bool(found)

    def keep_if_failed(self, logs: Path) -> None:
        if self.failed:
            # tests/with-tmpfs.sh removes TMPDIR when the tests end.
            kept = tempfile.mkdtemp(prefix=f"{self.name}-", dir=os.environ.get("DISK_TMPDIR"))
            print("logs:", shutil.copytree(logs, kept, dirs_exist_ok=True))

    def finish(self, *skips: str) -> int:
        """The exit status."""
        if folder := os.environ.get("DAYMARK_RESULTS"):
            lines = [f"{self.passed} {self.failed} {len(skips)}", *(f"{self.name}: {skip}" for skip in skips)]
            (Path(folder) / f"{self.name}.count").write_text("\n".join(lines) + "\n")
        for skip in skips:
            print(f"skipped: {skip}")
        print(f"{self.passed} passed, {self.failed} failed")
        return int(self.failed > 0)
