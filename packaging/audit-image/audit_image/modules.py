"""Selects kernel modules together with the modules that they depend on."""
import dataclasses
import lzma
import re
from collections.abc import Iterable
from pathlib import Path

from .tools import ImageError


def name_of(path: Path) -> str:
    return path.name.split(".")[0].replace("-", "_")


@dataclasses.dataclass
class Module:
    name: str
    content: bytes  # uncompressed, with Debian's signature if it has one

    @staticmethod
    def read(path: Path) -> "Module":
        return Module(name_of(path), lzma.decompress(path.read_bytes()) if path.suffix == ".xz" else path.read_bytes())

    def info(self, field: str) -> list[str]:
        """The values that modinfo shows for `field`."""
        return [value.decode() for value in re.findall(field.encode() + rb"=([ -~]+)\0", self.content)]


class Kernel:
    """The kernel in a tree of unpacked packages."""

    def __init__(self, tree: Path) -> None:
        images = list(tree.glob("boot/vmlinuz-*"))
        if len(images) != 1:
            raise ImageError(f"The packages must contain one kernel, but contain {len(images)}. Name a new directory with --packages.")
        self.image = images[0]
        self.release = self.image.name.removeprefix("vmlinuz-")
        self.directory = tree / "lib/modules" / self.release
        self.paths = {name_of(path): path for path in self.directory.rglob("*.ko*")}

    def add_module(self, path: Path) -> str:
        """Adds a vendor's module, which replaces Debian's module of that name. Returns the name."""
        module = Module.read(path)
        built_for = [magic.split()[0] for magic in module.info("vermagic")]
        if self.release not in built_for:
            raise ImageError(f"{path} was not built for the image's kernel. Build it with linux-headers-{self.release}.")
        self.paths[module.name] = path
        return module.name

    def names_below(self, directories: Iterable[str]) -> list[str]:
        return sorted(name_of(path) for directory in directories for path in (self.directory / "kernel" / directory).rglob("*.ko*"))

    def with_dependencies(self, names: Iterable[str]) -> list[Module]:
        """Each module comes after those that it needs."""
        ordered: dict[str, Module] = {}

        def visit(name: str) -> None:
            if name in ordered:
                return
            if name not in self.paths:
                raise ImageError(f"The kernel module {name} is needed, but neither Linux {self.release} nor the driver has it.")
            module = Module.read(self.paths[name])
            for dependency in re.findall(r"[\w-]+", ",".join(module.info("depends"))):
                visit(dependency.replace("-", "_"))
            ordered[name] = module

        for name in names:
            visit(name)
        return list(ordered.values())
