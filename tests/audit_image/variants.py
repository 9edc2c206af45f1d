"""Derives the inputs of altered boots from an approved image: variants.py IMAGE DIRECTORY"""
import struct
import sys
from pathlib import Path

from audit_image import initrd, measurements, medium, root
from audit_image.tools import run

IMITATE = """#!/bin/busybox sh
mount -t devtmpfs dev /dev
for command in /extend-*; do dd if=$command of=/dev/tpm0; done
busybox umount /dev
exec /init
"""


def imitating_initrd(uki: bytes, directory: Path) -> bytes:
    """The approved initrd, and a program /imitate that extends PCR 11 as the stub would have."""
    directory.mkdir()
    for position, digest in enumerate(measurements.events(uki)[11]):
        # TPM2_PCR_Extend with an empty password and one SHA-256 digest.
        command = bytes.fromhex("8002 00000041 00000182 0000000b 00000009 40000009 0000 00 0000 00000001 000b") + digest
        (directory / f"extend-{position}").write_bytes(command)
    (directory / "imitate").write_text(IMITATE)
    (directory / "imitate").chmod(0o755)
    approved = measurements.sections(uki)[".initrd"]
    return approved + bytes(-len(approved) % 4) + initrd.archive(directory)


def without_signature(module: bytes) -> bytes:
    trailer = struct.Struct(">8xI28s")
    signature_bytes, marker = trailer.unpack(module[-trailer.size:])
    assert marker == b"~Module signature appended~\n"
    return module[:-trailer.size - signature_bytes]


def main(image: Path, out: Path) -> None:
    out.mkdir()
    run("mcopy", "-i", f"{image}@@{medium.partition_offset(image, medium.BOOT_PARTITION)}", medium.BOOT_FILE, out / "uki.efi")
    uki = (out / "uki.efi").read_bytes()
    (out / "kernel").write_bytes(measurements.sections(uki)[".linux"])
    (out / "imitating-initrd").write_bytes(imitating_initrd(uki, out / "imitation"))

    file_system = medium.partition_offset(image, medium.ROOT_PARTITION) + root.BLOCK_BYTES
    changed = bytearray(image.read_bytes())
    changed[file_system + 2000 * root.BLOCK_BYTES] ^= 1
    (out / "changed-block.iso").write_bytes(changed)

    # Like a vendor's module, this one is unsigned and depends on one of Debian's.
    run("unsquashfs", "-offset", file_system, "-dest", out / "files", image, "lib/modules/*/ne2k_pci.ko")
    (out / "ne2k-pci.ko").write_bytes(without_signature(next(out.rglob("ne2k_pci.ko")).read_bytes()))


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
