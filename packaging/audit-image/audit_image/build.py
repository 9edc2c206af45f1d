"""Turns packages, the daymark program and an optional driver into an image and its description."""
import hashlib
from pathlib import Path
from typing import Any

from . import initrd, measurements, medium, packages, root, tools, uki
from .modules import Kernel
from .staging import Staging


def build_image(package_directory: Path, program: Path, driver: Path | None, scratch: Path, out: Path) -> dict[str, Any]:
    """Writes the image to `out`, and returns the document that `daymark audit new --audit-image` reads."""
    tree, root_partition, boot_file = scratch / "tree", scratch / "root.img", scratch / "uki.efi"
    versions = packages.unpack(package_directory, tree)
    kernel = Kernel(tree)
    initrd_content = initrd.build(Staging(scratch / "initrd", tree), kernel)
    staging = Staging(scratch / "files", tree)
    root.populate(staging, kernel, program, driver)
    command_line = uki.command_line(root.write_partition(staging.directory, root_partition), driver is not None)
    uki.write(tree / uki.STUB, kernel.image.read_bytes(), command_line, initrd_content, boot_file)
    medium.write(boot_file, root_partition, scratch, out)
    return {
        "banks": {"SHA256": measurements.predict(boot_file.read_bytes())},
        "has_driver": driver is not None,
        "image_sha256": hashlib.sha256(out.read_bytes()).hexdigest(),
        "program_sha256": hashlib.sha256(program.read_bytes()).hexdigest(),
        "kernel": kernel.release,
        "command_line": command_line,
        "packages": versions,
        "tools": tools.versions(),
        "host_libraries": dict(sorted(staging.host_libraries.items())),
    }
