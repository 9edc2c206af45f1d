"""A directory that collects the files of one of the image's file systems."""
import hashlib
import re
from collections.abc import Iterable
from pathlib import Path

from . import packages
from .tools import GUEST_SCRIPTS, ImageError, run

LIBRARIES = "usr/lib/x86_64-linux-gnu"
CXX_RUNTIME = "libstdc++.so.6"
# There is no /bin/sh, because the kernel would start it on the console if it could not start /init.
APPLETS = "awk cat dd grep head insmod ip losetup mount nsenter od sleep sort switch_root timeout tr udhcpc".split()


def is_x86_64_elf(path: Path) -> bool:
    with path.open("rb") as file:
        header = file.read(20)
    return header[:5] == b"\x7fELF\x02" and header[18:] == b"\x3e\0"


class Staging:
    """It starts with BusyBox and the mount points. No file keeps the owner, mode or time of its source."""

    def __init__(self, directory: Path, tree: Path) -> None:
        """`tree` contains the unpacked packages."""
        self.directory, self.tree = directory, tree
        self.host_libraries: dict[str, str] = {}  # the SHA-256 of each library that came from the build machine
        for name in ("dev", "etc", "mnt", "proc", "run", "sys"):
            (directory / name).mkdir(parents=True)
        self.add_packaged("bin/busybox", "lib64/ld-linux-x86-64.so.2")
        for applet in APPLETS:
            (directory / "bin" / applet).symlink_to("busybox")
        self.add("lib/daymark/common.sh", GUEST_SCRIPTS / "common.sh")

    def write(self, name: str, content: bytes) -> None:
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.unlink(missing_ok=True)
        path.write_bytes(content)
        path.chmod(0o755 if content.startswith((b"\x7fELF", b"#!")) else 0o644)

    def add(self, name: str, source: Path) -> None:
        """Copies a file, and the shared libraries that it is linked with."""
        self.write(name, source.read_bytes())
        if not is_x86_64_elf(source):
            return
        headers = run("objdump", "--private-headers", source.resolve())
        run_path = [Path(directory.replace("$ORIGIN", str(source.resolve().parent)))
                    for entry in re.findall(r"^ +R(?:UN)?PATH +(.+)$", headers, re.M) for directory in entry.split(":") if directory]
        for library in re.findall(r"^ +NEEDED +([^/\s]+)$", headers, re.M):
            self.add_library(library, run_path)
        self.require_cxx_runtime(re.findall(r" ((?:GLIBCXX|CXXABI)_[\d.]+)$", headers.partition("Version References:")[2], re.M))

    def require_cxx_runtime(self, versions: list[str]) -> None:
        """Replaces Debian's libstdc++ with this machine's if it lacks one of the symbol versions, as for a development build."""
        def suffices(library: Path) -> bool:
            return set(versions) <= set(run("objdump", "--private-headers", library).split())

        name = f"{LIBRARIES}/{CXX_RUNTIME}"
        if not versions or suffices(self.directory / name):
            return
        known = re.findall(rf"^\s{re.escape(CXX_RUNTIME)} \(libc6,x86-64.* => (.+)$", run("/sbin/ldconfig", "-p"), re.M)
        if not (source := next(filter(suffices, map(Path, known)), None)):
            raise ImageError(f"The program or the driver needs a newer {CXX_RUNTIME} than Debian 12 or this machine has. Install one.")
        self.host_libraries[CXX_RUNTIME] = hashlib.sha256(source.read_bytes()).hexdigest()
        self.add(name, source)

    def add_packaged(self, *names: str) -> None:
        for name in names:
            if not (source := packages.find(self.tree, name)):
                raise ImageError(f"No package contains /{name}. Name a new directory with --packages to download all packages again.")
            self.add(name, source)

    def add_library(self, soname: str, run_path: Iterable[Path] = ()) -> None:
        """Takes the library from the packages, from `run_path` as a release requires, or from the system as a development build does."""
        name = f"{LIBRARIES}/{soname}"
        if (self.directory / name).exists():
            return
        places = name, name.removeprefix("usr/")
        bundled = (directory / soname for directory in run_path if (directory / soname).is_file())
        if not (source := packages.find(self.tree, *places) or next(bundled, None)):
            if not (source := packages.find(Path("/"), *places)):
                raise ImageError(f"The program or the driver needs {soname}. Install it, or put it in the driver's lib directory.")
            self.host_libraries[soname] = hashlib.sha256(source.read_bytes()).hexdigest()
        self.add(name, source)
