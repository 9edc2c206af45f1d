"""Build and configure a bootable image that answers a stocktake, even on a machine whose administrator you do not trust."""
import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from . import driver, medium, packages, tools
from .build import build_image
from .staging import is_x86_64_elf
from .tools import ImageError

SETTINGS = {
    "collector": ("URL", "address of `daymark audit collect`, such as http://192.0.2.10:4470"),
    "address": ("ADDRESS/PREFIX", "static IPv4 address, such as 192.0.2.20/24 (default: DHCP)"),
    "gateway": ("ADDRESS", "default gateway for a static address"),
    "dns": ("ADDRESS", "DNS server (default: from DHCP)"),
    "interface": ("MAC", "MAC address or name of the network port (default: each port that has a link)"),
    "vlan": ("ID", "VLAN ID (default: untagged)"),
}


def check_output(out: Path) -> None:
    if out.suffix.lower() not in (".iso", ".img") or (out.exists() and not out.is_file()):
        raise ImageError(f"--out must name a file that ends with .iso or .img, and not {out}.")
    if not out.parent.is_dir() or not os.access(out.parent, os.W_OK):
        raise ImageError(f"The directory {out.parent} does not exist or is not writable. Choose another --out.")


def find_program(given: str | None) -> Path:
    candidates = [given] if given else [str(Path(sys.argv[0]).with_name("daymark"))]
    found = next((Path(name) for name in [*candidates, shutil.which(given or "daymark")] if name and Path(name).is_file()), None)
    if not found or not is_x86_64_elf(found):
        raise ImageError(f"{found or given or 'daymark'} is missing or is not a program for x86-64. Name the daymark program with --program.")
    return found


def build(options: argparse.Namespace, scratch: Path) -> None:
    program = find_program(options.program)
    if options.driver:
        driver.check_layout(options.driver)
    tools.require(tools.PACKAGE_OF_TOOL)
    directory = options.packages or options.out.with_suffix(".packages")
    if not any(directory.glob("*.deb")):
        print(f"Downloading Debian's packages into {directory}.", flush=True)
        packages.download(directory, options.mirror, options.security_mirror, scratch / "apt")
    print(f"Building the image from {program} and the packages in {directory}.", flush=True)
    description = build_image(directory, program, options.driver, scratch, scratch / "image.iso")
    shutil.move(scratch / "image.iso", options.out)
    description_file = options.out.with_suffix(".json")
    description_file.write_text(json.dumps(description, indent=2) + "\n")
    if libraries := description["host_libraries"]:
        print(f"The image includes {len(libraries)} libraries from this machine, which an identical build also needs.")
    print(f"Wrote {options.out} ({options.out.stat().st_size / 1e6:.0f} MB, Linux {description['kernel']}).")
    print(f"Wrote {description_file} with the expected measurements:")
    for index, value in description["banks"]["SHA256"].items():
        print(f"  PCR {index + ':':3} {value}")


def configure(options: argparse.Namespace, scratch: Path) -> None:
    tools.require(["mcopy"])
    text = os.fsencode("".join(f"{name} = {value}\r\n" for name in SETTINGS if (value := getattr(options, name)) is not None))
    # The image's own reader checks the values, so that a mistake shows before a server is restarted.
    checked = subprocess.run(["sh", tools.GUEST_SCRIPTS / "read-settings"], input=text, stdout=subprocess.PIPE)
    if checked.returncode != 0:
        raise ImageError(checked.stdout.decode().strip().rpartition("\n")[2])
    (scratch / "settings.txt").write_bytes(text)
    medium.copy_with_settings(options.image, scratch / "settings.txt", scratch / "image.iso")
    shutil.move(scratch / "image.iso", options.out)
    print(f"Wrote {options.out}. Its measurements are the same as those of {options.image}.")


def parser() -> argparse.ArgumentParser:
    top = argparse.ArgumentParser(prog="daymark-audit-image", description=__doc__)
    commands = top.add_subparsers(required=True)
    command = commands.add_parser("build", help="build the image from Debian's packages, and print its expected measurements")
    command.set_defaults(action=build)
    command.add_argument("--out", type=Path, required=True, metavar="NAME.iso", help="image to write; its measurements go to NAME.json")
    command.add_argument("--program", metavar="FILE", help="daymark program for x86-64 (default: the installed one)")
    command.add_argument("--driver", type=Path, metavar="DIR", help=f"GPU driver to include: a directory with {', '.join(driver.ENTRIES)}")
    command.add_argument("--packages", type=Path, metavar="DIR",
                         help="packages to build from, which are downloaded if the directory has none (default: NAME.packages)")
    command.add_argument("--mirror", metavar="URL", help="Debian mirror (default: apt's)")
    command.add_argument("--security-mirror", metavar="URL", help="mirror of Debian's security updates (default: apt's)")
    command = commands.add_parser("configure", help="write the collector's address and network settings into a copy of an image")
    command.set_defaults(action=configure)
    command.add_argument("image", type=Path, help="image to copy; all of its settings are replaced")
    command.add_argument("--out", type=Path, required=True, metavar="NAME.iso", help="copy to write")
    for name, (placeholder, text) in SETTINGS.items():
        command.add_argument(f"--{name}", required=name == "collector", metavar=placeholder, help=text)
    return top


def main() -> int:
    options = parser().parse_args()
    os.umask(0o022)  # The modes of directories are part of the image.
    try:
        check_output(options.out)
        with tempfile.TemporaryDirectory(prefix="daymark-audit-image-") as scratch:
            os.chmod(scratch, 0o711)  # If root runs apt, it downloads as another user.
            options.action(options, Path(scratch))
    except (ImageError, OSError) as error:
        message = f"{error.filename}: {error.strerror}." if isinstance(error, OSError) and error.filename else error
        print(f"daymark-audit-image: {message}", file=sys.stderr)
        return 3
    except KeyboardInterrupt:
        return 130
    return 0
