"""Builds the unified kernel image (UKI): systemd's EFI stub with the kernel, its command line and the initrd."""
import struct
from pathlib import Path

from .measurements import read_u32
from .root import Verity
from .tools import run

STUB = "usr/lib/systemd/boot/efi/linuxx64.efi.stub"
OS_RELEASE = b'ID=daymark-audit-image\nPRETTY_NAME="Daymark audit image"\n'
FIRST_SECTION_ADDRESS = 0x20000  # after the stub's own sections
TIME_OFFSET, CHECKSUM_OFFSET = 8, 88  # in the PE header
KERNEL_OPTIONS = [
    # The scripts print through the kernel log, which reaches both consoles.
    "console=ttyS0,115200 console=tty0 loglevel=3 printk.devkmsg=on printk.time=0",
    "intel_iommu=on iommu.passthrough=0 iommu.strict=1",
    # Nothing can replace the running kernel or dump its memory.
    "nohibernate sysctl.kernel.kexec_load_disabled=1 sysctl.kernel.sysrq=0 oops=panic panic=0",
    # The kernel stores nothing in the firmware, and does not count a random seed that the machine's owner could choose.
    "efi=noruntime erst_disable pstore.backend=none random.trust_bootloader=off",
    # These reduce what the network and the unprivileged reader of the settings can reach.
    "ipv6.disable_ipv6=1 sysctl.user.max_user_namespaces=0 sysctl.kernel.io_uring_disabled=2",
]


def command_line(verity: Verity, has_driver: bool) -> str:
    """Lockdown refuses a vendor's unsigned modules, so in an image with a driver, init turns it on after loading them."""
    lockdown = [] if has_driver else ["lockdown=confidentiality"]
    return " ".join([*KERNEL_OPTIONS, *lockdown, f"root_hash={verity.root_hash}", f"data_blocks={verity.data_blocks}", f"total_blocks={verity.total_blocks}"])


def write(stub: Path, kernel: bytes, options: str, initrd: bytes, out: Path) -> None:
    arguments, address = [], FIRST_SECTION_ADDRESS
    for name, content in {".osrel": OS_RELEASE, ".cmdline": options.encode(), ".initrd": initrd, ".linux": kernel}.items():
        out.with_suffix(name).write_bytes(content)
        arguments += [f"--add-section={name}={out.with_suffix(name)}", f"--change-section-vma={name}={address:#x}"]
        address += len(content) + -len(content) % 0x10000
    run("objcopy", *arguments, stub, out)
    # objcopy writes the current time into the header, and includes it in the checksum. Firmware needs neither.
    image = bytearray(out.read_bytes())
    for field in (TIME_OFFSET, CHECKSUM_OFFSET):
        struct.pack_into("<I", image, read_u32(image, 0x3c) + field, 0)
    out.write_bytes(image)
