"""Adds a vendor's driver to the root file system."""
import re
from pathlib import Path

from .modules import Kernel
from .staging import LIBRARIES, Staging, is_x86_64_elf
from .tools import ImageError, run

ENTRIES = ("bin", "firmware", "lib", "modules", "start")


def check_layout(driver: Path) -> None:
    """Refuses files that would be left out, because their absence would show only on the audited machine."""
    if not driver.is_dir() or not any(driver.glob("lib/*")):
        raise ImageError(f"{driver} is not a driver directory. It needs the vendor's library, such as lib/libnvidia-ml.so.1.")
    for path in sorted(driver.iterdir()):
        if path.name not in ENTRIES:
            raise ImageError(f"{path} is not expected. A driver directory may contain only {', '.join(ENTRIES)}.")
    for path in sorted(driver.glob("lib/*")):
        if not path.is_file() or not is_x86_64_elf(path):
            raise ImageError(f"{path} is not a shared library for x86-64. Remove it.")


def soname_of(library: Path) -> str:
    found = re.search(r"^ +SONAME +([^/\s]+)$", run("objdump", "--private-headers", library.resolve()), re.M)
    return found[1] if found else library.name


def install(driver: Path, root: Staging, kernel: Kernel) -> list[str]:
    """Copies everything but the kernel modules, which it adds to `kernel` and whose names it returns."""
    files = {f"{LIBRARIES}/{soname_of(path)}": path for path in sorted(driver.glob("lib/*"))}
    # The vendor's libraries need each other, so all must be in place before their dependencies are looked up.
    for name, path in files.items():
        root.write(name, path.read_bytes())
    files |= {f"usr/bin/{path.name}": path for path in driver.glob("bin/*")}
    files |= {f"lib/{path.relative_to(driver)}": path for path in driver.glob("firmware/**/*") if not path.is_dir()}
    files |= {"etc/driver-start": path for path in driver.glob("start")}
    for name, path in files.items():
        root.add(name, path)
    return [kernel.add_module(path) for path in sorted(driver.glob("modules/*"))]
