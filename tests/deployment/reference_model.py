"""The reference model (src/host/daymark/entitlement), and its input as read from the signed bytes in docs/spec."""
import json
import subprocess

from cbor_items import decode

UNLIMITED = 2**32 - 1
PEAK_TERAOPS_PER_S = 989  # of the simulated H100
ORDER_KINDS = {3: "policy", 5: "suspend", 6: "resume", 8: "amend", 9: "release"}
BOUNDS = ("notice", "grace", "suspension_longest", "suspension_budget", "appeal", "licence_longest", "renewal", "time_age")


class Model:
    def __init__(self, program):
        self.process = subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.numbers = {None: 0, bytes(32): 0}

    def close(self):
        self.process.communicate()

    def number(self, value):
        """The model knows hashes, lists of programs and geofences by number."""
        return self.numbers.setdefault(value, len(self.numbers))

    def ask(self, request):
        print(json.dumps({**request, "peak_per_second": PEAK_TERAOPS_PER_S}), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def rules(self, charter):
        fields = decode(charter)[0]
        action, lapsed_longest, sunset = fields[11]
        return {"edition": fields[0], "on_silence": action, "lapsed_longest": lapsed_longest * 1000,
                "sunset": sunset * 1000, **{name: span * 1000 for name, span in zip(BOUNDS, fields[10])}}

    def order_event(self, digest, message, logged):
        """The event and the chip IDs that it names, or None for an enrolment or a batch. No IDs means the whole fleet."""
        envelope, _, _, content = decode(message)[0]
        payload = decode(decode(envelope)[0][2])[0]
        if payload[1] not in ORDER_KINDS:
            return None
        event = {"kind": ORDER_KINDS[payload[1]], "id": self.number(digest), "logged": logged, "issued": payload[6] * 1000,
                 "not_before": payload[8] * 1000, "until": payload[9] * 1000}
        if event["kind"] == "amend":
            named = b"".join(decode(content)[0][14:])
            ends = [self.number(named[start:start + 32].hex()) for start in range(0, len(named), 32)]
            return {**event, "rules": self.rules(content), "ends": ends}, []
        fields = decode(content)[0]
        if event["kind"] == "policy":
            return {**event, "programs": [self.number(program) for _, program in fields[1]]}, []
        if event["kind"] == "resume" and event["until"]:
            event["kind"] = "restoration"
        if len(fields) > 3:
            event.update(kind="confirm", appeal=fields[3].hex())
        return {**event, "is_for_fleet": not fields[0]}, [target[0].hex() for target in fields[0]]

    def finding_event(self, digest, file, logged):
        """The event, and the chip ID that the finding names."""
        notice, _, decided = decode(decode(file)[0][4])[0][:3]
        return {"kind": "finding", "id": self.number(digest), "logged": logged, "issued": decided * 1000}, [decode(notice)[0][2].hex()]

    def leaf_event(self, leaf, logged):
        if leaf[1] == 1:
            return {"kind": "denial", "id": self.number(leaf[19][1].hex()), "logged": logged}
        cluster, link, fence, programs, level, classes = leaf[12:18]
        terms = [1, cluster, link or UNLIMITED, level, classes or UNLIMITED, self.number(programs), self.number(fence and repr(fence))]
        return {"kind": "licence", "logged": logged, "not_before": leaf[9] * 1000, "until": leaf[10] * 1000, "teraops": leaf[11],
                "terms": terms}
