"""A real host service behind the balancer. It reaches the authorities through POST /sync."""
import base64
import hashlib
import json
import os

import cbor
import clients
from fleet import Chip
from load import PATIENCE_S
from processes import wait_for
from stage import Stage


class Host:
    def __init__(self, stage: Stage) -> None:
        """Joins the fleet with one GPU. The credential "admin" must exist."""
        self._stage = stage
        directory = stage.work / "host"
        stage.processes.start("host", stage.command("up", "--dir", directory, "--join", self._token(), "--chips", "simulated:1"))
        operator = stage.access("operator", stage.balancer)
        wait_for("the host's GPU to ask for enrolment", lambda: bool(stage.daymark("admit", *operator)["chips"]))
        admitted = stage.daymark("admit", "--all", *operator, *(f"--key={stage.key(name)}" for name in ("maker", "owner", "authority")))
        self._gpu = Chip(admitted["chips"][0]["chip"], stage.work / "host-gpu")

    def check_round_trip(self) -> None:
        """A new order reaches the GPU, and its receipt is stored."""
        stage = self._stage
        order = wait_for("a draft", lambda: clients.suspension(stage, self._gpu, stage.balancer), PATIENCE_S)
        logged = json.loads(wait_for("an order", lambda: clients.submit(stage, order, stage.balancer).content(), PATIENCE_S))
        wait_for("the host's receipt", lambda: bytes.fromhex(logged["hash"]) in self._receipts(), PATIENCE_S)

    def _receipts(self) -> bytes:
        return self._stage.balancer.ask(f"/chips/{self._gpu.id}/receipts", self._stage.bearer("auditor")).content()

    def _token(self) -> str:
        stage, secret = self._stage, os.urandom(32)
        grant = json.dumps({"role": "newcomer", "sha256": hashlib.sha256(secret).hexdigest()})
        stage.balancer.ask("/grants", stage.bearer("admin"), grant.encode()).content()
        charter = hashlib.sha256(stage.charter.read_bytes()).digest()
        return "daymark-join-" + base64.b64encode(cbor.encode([stage.balancer.url, b"", charter, secret])).decode()
