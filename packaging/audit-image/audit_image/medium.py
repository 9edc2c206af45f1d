"""Writes the hybrid ISO file. Its partitions are the ISO 9660 volume, the EFI system partition, the settings and the root."""
import shutil
import struct
from pathlib import Path

from .tools import FILE_TIME, GUEST_SCRIPTS, ImageError, run

BOOT_PARTITION, SETTINGS_PARTITION, ROOT_PARTITION = 2, 3, 4  # The guest's scripts have the same numbers.
SECTOR_BYTES = 512
VOLUME_NAME = "DAYMARK_AUDIT"
VOLUME_NAME_OFFSET = 0x8028
BOOT_FILE = "::EFI/BOOT/BOOTX64.EFI"


def format_fat(out: Path, mebibytes: int, label: str) -> None:
    run("mformat", "-i", out, "-C", "-t", mebibytes, "-h", 64, "-s", 32, "-N", f"{mebibytes:08x}", "-v", label, "::")


def write(uki: Path, root: Path, scratch: Path, out: Path) -> None:
    boot, settings = scratch / "boot.fat", scratch / "settings.fat"
    format_fat(boot, uki.stat().st_size // 2**20 + 2, "EFI")
    run("mmd", "-i", boot, "::EFI", "::EFI/BOOT")
    run("mcopy", "-i", boot, uki, BOOT_FILE)
    format_fat(settings, 1, "DAYMARK")
    run("mcopy", "-i", settings, GUEST_SCRIPTS / "settings.txt", "::settings.txt")
    (scratch / "volume").mkdir()
    # With -partition_offset, the size of the volume includes the appended partitions, so tools that copy a CD keep them.
    run("xorriso", "-no_rc", "-as", "mkisofs", "-r", "-V", VOLUME_NAME, "-partition_offset", 16, "-iso_mbr_part_type", "0x83",
        "-append_partition", BOOT_PARTITION, "0xef", boot, "-append_partition", SETTINGS_PARTITION, "0x01", settings,
        "-append_partition", ROOT_PARTITION, "0xda", root, "-e", f"--interval:appended_partition_{BOOT_PARTITION}:all::", "-no-emul-boot",
        "--set_all_file_dates", f"={FILE_TIME}", "-o", out, scratch / "volume")


def partition_offset(image: Path, number: int) -> int:
    """The position of a partition in bytes. Raises ImageError unless the file is a complete audit image."""
    with image.open("rb") as file:
        head = file.read(VOLUME_NAME_OFFSET + 32)
    if head[VOLUME_NAME_OFFSET:].rstrip() != VOLUME_NAME.encode():
        raise ImageError(f"{image} is not an audit image. Create one with: daymark-audit-image build")
    table = list(struct.iter_unpack("<8xII", head[446:510]))
    if max(start + sectors for start, sectors in table) * SECTOR_BYTES > image.stat().st_size:
        raise ImageError(f"{image} is incomplete. Copy it again.")
    return int(table[number - 1][0]) * SECTOR_BYTES


def copy_with_settings(image: Path, settings: Path, out: Path) -> None:
    offset = partition_offset(image, SETTINGS_PARTITION)
    shutil.copyfile(image, out)
    run("mcopy", "-o", "-i", f"{out}@@{offset}", settings, "::settings.txt")
