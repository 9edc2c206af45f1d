"""Predicts the SHA-256 PCRs after UEFI firmware has started a UKI with the stub of systemd 252."""
import hashlib
import struct
from collections.abc import Iterable
from typing import NamedTuple

MEASURED_SECTIONS = ".linux", ".osrel", ".cmdline", ".initrd"  # in the stub's order


class Section(NamedTuple):
    offset: int
    file_bytes: int
    memory_bytes: int
    name: str


def sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()


def read_u32(data: bytes, offset: int) -> int:
    return int.from_bytes(data[offset:offset + 4], "little")


def section_table(image: bytes) -> list[Section]:
    header = read_u32(image, 0x3c)
    count, optional_header_bytes = struct.unpack_from("<H12xH", image, header + 6)
    start = header + 24 + optional_header_bytes
    return sorted(Section(offset, file_bytes, memory_bytes, name.rstrip(b"\0").decode())
                  for name, memory_bytes, file_bytes, offset in struct.iter_unpack("<8sI4xII16x", image[start:start + 40 * count]))


def sections(image: bytes) -> dict[str, bytes]:
    return {section.name: image[section.offset:section.offset + section.memory_bytes] for section in section_table(image)}


def authenticode(image: bytes) -> bytes:
    """The digest of a PE32+ file without its checksum and signatures, as firmware measures it."""
    optional_header = read_u32(image, 0x3c) + 24
    checksum, certificate_entry = optional_header + 64, optional_header + 144
    hashed_bytes = read_u32(image, optional_header + 60)
    digest = hashlib.sha256(image[:checksum] + image[checksum + 4:certificate_entry] + image[certificate_entry + 8:hashed_bytes])
    for section in section_table(image):
        digest.update(image[section.offset:section.offset + section.file_bytes])
        hashed_bytes += section.file_bytes
    digest.update(image[hashed_bytes:len(image) - read_u32(image, certificate_entry + 4)])
    return digest.digest()


def events(uki: bytes) -> dict[int, list[bytes]]:
    """The digests that extend each PCR. The stub extends 12 and 13 only with what was added from outside the UKI."""
    parts = sections(uki)
    return {
        4: [sha256(b"Calling EFI Application from Boot Option"), sha256(bytes(4)), authenticode(uki), authenticode(parts[".linux"])],
        9: [sha256((parts[".cmdline"].decode() + "\0").encode("utf-16-le")), sha256(parts[".initrd"])],
        11: [sha256(data) for name in MEASURED_SECTIONS for data in (name.encode() + b"\0", parts[name])],
        12: [],
        13: [],
    }


def extend(digests: Iterable[bytes]) -> bytes:
    value = bytes(32)
    for digest in digests:
        value = sha256(value + digest)
    return value


def predict(uki: bytes) -> dict[str, str]:
    return {str(index): extend(digests).hex() for index, digests in events(uki).items()}
