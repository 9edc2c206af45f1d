"""Runs external tools in a fixed environment, so that their output depends only on their input."""
import os
import shutil
import subprocess
from collections.abc import Iterable
from pathlib import Path

GUEST_SCRIPTS = Path(__file__).resolve().parents[1] / "guest"
FILE_TIME = 1704067200  # 2024-01-01. FAT cannot store the Unix epoch.
SEARCH_PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
PACKAGE_OF_TOOL = {"apt-get": "apt", "cpio": "cpio", "depmod": "kmod", "mcopy": "mtools", "mksquashfs": "squashfs-tools", "objcopy": "binutils",
                   "veritysetup": "cryptsetup-bin", "xorriso": "xorriso"}


class ImageError(Exception):
    """A failure whose message tells the user what to do."""


def require(tools: Iterable[str]) -> None:
    if missing := [PACKAGE_OF_TOOL[tool] for tool in tools if not shutil.which(tool, path=SEARCH_PATH)]:
        raise ImageError(f"Some tools are missing. On Debian 12, install them with: apt-get install {' '.join(missing)}")


def run(*command: str | int | Path, stdin: str = "") -> str:
    """Returns the standard output, or raises ImageError with the tool's own message."""
    environment = {name: value for name, value in os.environ.items() if name.lower().endswith("_proxy")}
    environment |= {"PATH": SEARCH_PATH, "LC_ALL": "C", "TZ": "UTC", "SOURCE_DATE_EPOCH": str(FILE_TIME)}
    done = subprocess.run([str(word) for word in command], env=environment, input=stdin, capture_output=True, errors="replace")
    if done.returncode != 0:
        raise ImageError(f"{command[0]} failed:\n{(done.stderr or done.stdout)[-2000:].strip()}")
    return done.stdout


def versions() -> dict[str, str]:
    """The installed versions of the packages that can affect the bytes of an image."""
    names = {*PACKAGE_OF_TOOL.values(), "libisofs6*", "libzstd1", "zlib1g"} - {"apt"}
    rows = [line.split() for line in run("dpkg-query", "--show", "--showformat=${Package} ${Version}\n", *sorted(names)).splitlines()]
    return {row[0]: row[1] for row in rows if len(row) == 2}
