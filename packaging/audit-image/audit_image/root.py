"""Builds the root partition: a label, a SquashFS file system and its dm-verity hash tree."""
import dataclasses
from pathlib import Path

from . import driver, packages
from .modules import Kernel
from .staging import LIBRARIES, Staging
from .tools import GUEST_SCRIPTS, run

BLOCK_BYTES = 4096
# No driver for SATA, SAS or NVMe is included, so the image cannot reach the machine's internal disks.
MODULE_DIRECTORIES = ["crypto", "drivers/net/ethernet", "drivers/net/phy", "net/8021q"]
TPM_LIBRARIES = [f"libtss2-{name}.so.0" for name in ("esys", "mu", "rc", "tctildr", "tcti-device")]


@dataclasses.dataclass
class Verity:
    root_hash: str
    data_blocks: int
    total_blocks: int  # with the hash tree, but without the label


def add_modules(root: Staging, kernel: Kernel, names: list[str]) -> None:
    directory = f"lib/modules/{kernel.release}"
    modules = kernel.with_dependencies(names)
    for module in modules:
        root.write(f"{directory}/{module.name}.ko", module.content)
        for name in (f"lib/firmware/{firmware}" for firmware in module.info("firmware")):
            if not (root.directory / name).exists() and (source := packages.find(root.tree, name)):
                root.write(name, source.read_bytes())
    root.add_packaged(f"{directory}/modules.builtin", f"{directory}/modules.builtin.modinfo")
    # Without this list, depmod's output would depend on the order of directory entries.
    root.write(f"{directory}/modules.order", "".join(f"{module.name}.ko\n" for module in modules).encode())
    run("depmod", "--config", "/dev/null", "--basedir", root.directory, kernel.release)


def populate(root: Staging, kernel: Kernel, program: Path, driver_directory: Path | None) -> None:
    root.add("init", GUEST_SCRIPTS / "init")
    for name in ("dhcp-event", "network.sh", "read-settings", "settings.awk"):
        root.add(f"lib/daymark/{name}", GUEST_SCRIPTS / name)
    root.add("usr/bin/daymark", program)
    for library in [*TPM_LIBRARIES, "libgcc_s.so.1"]:  # glibc loads the last one when a thread is cancelled.
        root.add_library(library)
    # mtools converts file names from code page 850.
    root.add_packaged("sbin/modprobe", "usr/bin/mtype", f"{LIBRARIES}/gconv/IBM850.so", f"{LIBRARIES}/gconv/gconv-modules.d/gconv-modules-extra.conf")
    (root.directory / "var").mkdir()
    for link, target in {"etc/resolv.conf": "/run/resolv.conf", "tmp": "/run", "var/run": "/run"}.items():
        (root.directory / link).symlink_to(target)
    vendor_modules = driver.install(driver_directory, root, kernel) if driver_directory else []
    root.write("etc/driver-modules", "".join(f"{name}\n" for name in vendor_modules).encode())
    add_modules(root, kernel, [*kernel.names_below(MODULE_DIRECTORIES), "virtio_net", *vendor_modules])


def write_partition(directory: Path, out: Path) -> Verity:
    """The first block is the label, by which the initrd recognises its medium."""
    data, hashes, root_hash = (out.with_suffix(suffix) for suffix in (".squashfs", ".hashes", ".root-hash"))
    run("mksquashfs", directory, data, "-all-root", "-no-xattrs", "-comp", "zstd", "-Xcompression-level", 3, "-quiet", "-exit-on-error")
    run("veritysetup", "format", "--no-superblock", "--salt=-", "--hash=sha256", f"--data-block-size={BLOCK_BYTES}",
        f"--hash-block-size={BLOCK_BYTES}", f"--root-hash-file={root_hash}", data, hashes)
    out.write_bytes(root_hash.read_bytes().ljust(BLOCK_BYTES, b"\0") + data.read_bytes() + hashes.read_bytes())
    return Verity(root_hash.read_text(), data.stat().st_size // BLOCK_BYTES, out.stat().st_size // BLOCK_BYTES - 1)
