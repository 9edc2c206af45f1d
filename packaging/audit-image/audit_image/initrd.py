"""Builds the initrd, which finds the medium and verifies the root file system."""
import gzip
import os
import tempfile
from pathlib import Path

from .modules import Kernel
from .staging import Staging
from .tools import FILE_TIME, GUEST_SCRIPTS, run

MODULES = "sd_mod sr_mod usb_storage uas xhci_pci xhci_pci_renesas ehci_pci uhci_hcd ohci_pci loop dm_verity squashfs".split()


def archive(directory: Path) -> bytes:
    """Resets the times of the files, and returns them as a compressed cpio archive in which root owns them."""
    paths = sorted(directory.rglob("*"))
    for path in paths:
        os.utime(path, (FILE_TIME, FILE_TIME), follow_symlinks=False)
    with tempfile.NamedTemporaryFile() as out:
        run("cpio", "--create", "--format=newc", "--reproducible", "--owner=+0:+0", "--null", "--directory", directory,
            "--force-local", "--file", out.name, stdin="".join(f"{path.relative_to(directory)}\0" for path in paths))
        return gzip.compress(out.read(), compresslevel=6, mtime=0)


def build(staging: Staging, kernel: Kernel) -> bytes:
    staging.add("init", GUEST_SCRIPTS / "initrd-init")
    staging.add_packaged("sbin/dmsetup")
    for position, module in enumerate(kernel.with_dependencies(MODULES)):
        staging.write(f"modules/{position:02}-{module.name}.ko", module.content)
    return archive(staging.directory)
