"""Builds the initrd, which finds the medium and verifies the root file system."""
import gzip
import os
from pathlib import Path

from .modules import Kernel
from .staging import Staging
from .tools import FILE_TIME, GUEST_SCRIPTS

MODULES = "sd_mod sr_mod usb_storage uas xhci_pci xhci_pci_renesas ehci_pci uhci_hcd ohci_pci loop dm_verity squashfs".split()


def padded(data: bytes) -> bytes:
    return data + bytes(-len(data) % 4)


def cpio_entry(inode: int, name: str, mode: int, content: bytes) -> bytes:
    terminated = name.encode() + b"\0"
    fields = inode, mode, 0, 0, 1, FILE_TIME, len(content), 0, 0, 0, 0, len(terminated), 0
    return padded(b"070701" + b"".join(b"%08x" % field for field in fields) + terminated) + padded(content)


def archive(directory: Path) -> bytes:
    """A compressed cpio archive in the format "newc", in which root owns every file."""
    entries = []
    for inode, path in enumerate(sorted(directory.rglob("*")), 1):
        content = os.fsencode(path.readlink()) if path.is_symlink() else b"" if path.is_dir() else path.read_bytes()
        entries.append(cpio_entry(inode, str(path.relative_to(directory)), path.lstat().st_mode, content))
    return gzip.compress(b"".join([*entries, cpio_entry(0, "TRAILER!!!", 0, b"")]), compresslevel=6, mtime=0)


def build(staging: Staging, kernel: Kernel) -> bytes:
    staging.add("init", GUEST_SCRIPTS / "initrd-init")
    staging.add_packaged("sbin/dmsetup")
    for position, module in enumerate(kernel.with_dependencies(MODULES)):
        staging.write(f"modules/{position:02}-{module.name}.ko", module.content)
    return archive(staging.directory)
