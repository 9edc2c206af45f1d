"""Orders, batches and renewal requests, each sent once; what is acknowledged goes into the ledger."""
import hashlib
import json
import os

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

import cbor
import formats
from fleet import Chip
from stage import Stage
from web import Answer, Server

TERMS = {"validity_s": 86400, "allowance_teraops": 1000000}
TAG_SIGN1 = 18


def suspension(stage: Stage, chip: Chip, server: Server) -> bytes:
    """A signed order file. It binds after a day's notice. One at a time for each chip."""
    file = chip.folder.with_suffix(".order")
    stage.daymark("order", "draft", "suspend", *stage.access("signer", server), "--chip", chip.id, "--reason", "rehearsal",
                  "--for", "48h", "--expires", "7d", "--out", file, timeout_s=stage.patience_s)
    stage.daymark("order", "sign", file, "--key", stage.key("owner"), "--key", stage.key("maker"), "--charter", stage.charter)
    return file.read_bytes()


def batch(stage: Stage, server: Server) -> bytes:
    """A signed order file with licences for all chips that asked. One at a time."""
    terms, file = stage.work / "terms.json", stage.work / "batch.order"
    terms.write_text(json.dumps(TERMS))
    stage.daymark("order", "batch", terms, *stage.access("operator", server), "--out", file, timeout_s=3 * stage.patience_s)
    stage.daymark("order", "sign", file, "--key", stage.key("authority"), *stage.access("signer", server), timeout_s=3 * stage.patience_s)
    return file.read_bytes()


def submit(stage: Stage, order: bytes, server: Server, timeout_s: float | None = None) -> Answer:
    answer = server.ask("/orders", stage.bearer("signer"), order, timeout_s or stage.patience_s)
    if answer.status == 200:
        stage.ledger.note(formats.Order(answer.json()["hash"], answer.json()["index"]))
    elif answer.decisive:
        stage.ledger.note_surprise(f"{server} refused an order: {answer}")
    return answer


def renewal_request(chip: Chip, counter: int) -> bytes:
    """As the chip would sign it, with a fresh nonce: a governor draws a new one only after each licence."""
    lines = dict(line.split() for line in (chip.folder / "chip.key").read_text().splitlines())
    key = Ed25519PrivateKey.from_private_bytes(bytes.fromhex(lines["sign"]))
    key_id = hashlib.sha256(key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)).digest()[:8]
    header = cbor.encode({1: -8, 4: key_id})
    payload = cbor.encode([1, bytes.fromhex(chip.id), os.urandom(32), 0, bytes(32), 0, bytes(32), bytes(32), counter, 0])
    signature = key.sign(cbor.encode(["Signature1", header, b"daymark renewal v1", payload]))
    return cbor.head(cbor.TAG, TAG_SIGN1) + cbor.encode([header, {}, payload, signature])


def renew(stage: Stage, chip: Chip, request: bytes, server: Server) -> Answer:
    """Through POST /sync, as a host sends it."""
    body = cbor.encode([0, bytes(16), [], [], [[1, bytes.fromhex(chip.id), request]]])
    answer = server.ask("/sync", stage.bearer("agent"), body, stage.patience_s)
    if answer.status == 404:
        return renew_at_older_release(stage, request, server)
    if answer.status == 200 and cbor.decode(answer.body)[0] == [[0, 0]]:
        stage.ledger.note(formats.renewal_of(request))
    elif answer.decisive:
        stage.ledger.note_surprise(f"{server} refused a renewal: {answer}")
    return answer


def renew_at_older_release(stage: Stage, request: bytes, server: Server) -> Answer:
    answer = server.ask("/renewals", stage.bearer("agent"), request, stage.patience_s)
    if answer.status == 200:
        stage.ledger.note(formats.renewal_of(request)._replace(hash=answer.json()["request"]))
    elif answer.decisive:
        stage.ledger.note_surprise(f"{server} refused a renewal: {answer}")
    return answer
