"""Downloads and unpacks Debian's packages. It needs no root, and runs none of their scripts."""
import hashlib
import shutil
from pathlib import Path

from .tools import ImageError, run

KEYRING = Path("/usr/share/keyrings/debian-archive-keyring.gpg")
# tiny-initramfs is unused. It is the smallest package that satisfies the kernel's dependency.
WANTED = """linux-image-6.12-amd64 tiny-initramfs systemd-boot-efi busybox kmod dmsetup mtools libstdc++6
    libtss2-esys-3.0.2-0 libtss2-rc0 libtss2-tctildr0 libtss2-tcti-device0
    firmware-bnx2 firmware-bnx2x firmware-misc-nonfree firmware-qlogic""".split()


def system_mirror(label: str) -> str:
    mirrors = run("apt-get", "indextargets", "--format", "$(REPO_URI)", "Created-By: Packages", f"Label: {label}").split()
    if not mirrors:
        raise ImageError(f"apt knows no mirror of {label}. Run apt-get update, or pass --mirror and --security-mirror.")
    return mirrors[0]


def download(directory: Path, mirror: str | None, security_mirror: str | None, scratch: Path) -> None:
    """Saves the current packages and their dependencies in `directory`. apt verifies Debian's signatures."""
    if not KEYRING.exists():
        raise ImageError("Debian's signing keys are missing. Install them with: apt-get install debian-archive-keyring")
    for name in ("lists/partial", "archives/partial", "empty"):
        (scratch / name).mkdir(parents=True)
    (scratch / "status").touch()
    suites = {"bookworm": mirror or system_mirror("Debian"), "bookworm-security": security_mirror or system_mirror("Debian-Security")}
    (scratch / "sources.list").write_text(
        "".join(f"deb [arch=amd64 signed-by={KEYRING}] {url} {suite} main non-free-firmware\n" for suite, url in suites.items()))
    options = {"Dir::State": scratch, "Dir::State::status": scratch / "status", "Dir::Cache": scratch,
               "Dir::Etc::SourceList": scratch / "sources.list", "Dir::Etc::SourceParts": scratch / "empty",
               "Dir::Etc::Preferences": scratch / "none", "Dir::Etc::PreferencesParts": scratch / "empty",
               "APT::Architecture": "amd64", "APT::Default-Release": "bookworm*", "Acquire::Languages": "none"}
    apt = ["apt-get", "-qq", *(f"-o{name}={value}" for name, value in options.items())]
    run(*apt, "update", "--error-on=any")
    run(*apt, "install", "--download-only", "--no-install-recommends", *WANTED)
    directory.mkdir(parents=True, exist_ok=True)
    for package in scratch.glob("archives/*.deb"):
        shutil.move(package, directory)


def unpack(directory: Path, tree: Path) -> dict[str, dict[str, str]]:
    """Unpacks every package of `directory` into `tree`, and returns their versions and hashes by name."""
    found = {}
    for package in sorted(directory.resolve().glob("*.deb")):
        name, version = run("dpkg-deb", "--show", "--showformat=${Package} ${Version}", package).split()
        if name in found:
            raise ImageError(f"{directory} has two versions of {name}. Remove one.")
        found[name] = {"version": version, "sha256": hashlib.sha256(package.read_bytes()).hexdigest()}
        run("dpkg-deb", "--extract", package, tree)
    if missing := [name for name in WANTED if name not in found]:
        raise ImageError(f"{directory} lacks the package {missing[0]}. Name a new directory with --packages to download all packages again.")
    return found


def find(tree: Path, *names: str) -> Path | None:
    """The first of these files that exists. An absolute link is followed within `tree`, and not into the build machine's files."""
    for name in names:
        path = tree / name
        while path.is_symlink():
            target = path.readlink()
            path = tree / target.relative_to("/") if target.is_absolute() else path.parent / target
        if path.is_file():
            return path
    return None
