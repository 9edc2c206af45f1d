"""Heads, entries, requests and receipts, read by docs/spec alone: the program is not its own judge."""
import base64
import hashlib
from collections.abc import Iterable, Iterator
from typing import NamedTuple

import cbor


class Head(NamedTuple):
    size: int
    root: bytes


class Order(NamedTuple):
    hash: str
    place: int  # its index in the log


class Renewal(NamedTuple):
    chip: str
    counter: int
    hash: str


class Receipt(NamedTuple):
    chip: str
    order: str
    counter: int


def head_of(checkpoint: bytes) -> Head:
    _, size, root = checkpoint.split(b"\n")[:3]
    return Head(int(size), base64.b64decode(root))


def head_shown(add_checkpoint: bytes) -> Head:
    """Of a request to a witness."""
    return head_of(add_checkpoint.split(b"\n\n", 1)[1])


def entries_of(bundle: bytes) -> Iterator[bytes]:
    at = 0
    while at < len(bundle):
        end = at + 2 + int.from_bytes(bundle[at:at + 2], "big")
        yield bundle[at + 2:end]
        at = end


def roots_of(entries: Iterable[bytes]) -> list[bytes]:
    """The root at each size, from 0 on (RFC 6962)."""
    roots = [_sha256(b"")]
    peaks: list[bytes] = []
    for size, entry in enumerate(entries, 1):
        peaks.append(_sha256(b"\0" + entry))
        while len(peaks) > size.bit_count():
            peaks[-2:] = [_sha256(b"\1" + peaks[-2] + peaks[-1])]
        root = peaks[-1]
        for peak in reversed(peaks[:-1]):
            root = _sha256(b"\1" + peak + root)
        roots.append(root)
    return roots


def order_hash(entry: bytes) -> str:
    return _sha256(b"daymark order v1\0" + _payload(entry)).hex()


def batch_of(entry: bytes) -> tuple[str, int] | None:
    """Root and number of leaves, where it is a batch of licences."""
    order = cbor.decode(_payload(entry))
    return None if order[12] is None else (order[12].hex(), order[10])


def renewal_of(signed: bytes) -> Renewal:
    request = cbor.decode(_payload(signed))
    return Renewal(request[1].hex(), request[8], _sha256(b"daymark request v1\0" + signed).hex())


def receipt_of(signed: bytes) -> Receipt:
    receipt = cbor.decode(_payload(signed))
    return Receipt(receipt[1].hex(), receipt[2].hex(), receipt[11])


def _payload(cose: bytes) -> bytes:
    return bytes(cbor.decode(cose)[2])


def _sha256(data: bytes) -> bytes:
    return hashlib.sha256(data).digest()
