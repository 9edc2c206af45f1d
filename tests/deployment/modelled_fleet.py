"""A real fleet together with the history that the reference model needs for each of its GPUs."""
import dataclasses
import datetime
import hashlib
import json
import shutil
import subprocess
import time

from cbor_items import decode
from deployment import HOUR, eventually
from reference_model import UNLIMITED

PARTIES = ("owner", "maker", "regulator", "authority")
HELPERS = ("witness",) * 3 + ("mirror",) * 2 + ("beacon",) * 4
PLACES = {"Singapore": (1.35, 103.82), "Shanghai": (31.23, 121.47)}
PROGRAMS = {"true": ["/bin/true"], "sleep": ["/bin/sleep", "0"]}
PROGRAM_LISTS = ("true", "sleep", "true+sleep")
LEDGER_CLAIM = -70005
RULES = {"validity": {"least": "1d", "most": "7d"}, "allowance_teraops": {"least": 1, "most": 10**11}, "cluster": {"least": 1, "most": 64},
         "link_megabytes_per_second": {"least": 0, "most": 900_000}, "programs": "any", "job_classes": "any", "fence": "any",
         "denials": "with_finding"}


def milliseconds(rfc3339):
    return int(datetime.datetime.fromisoformat(rfc3339.replace("Z", "+00:00")).timestamp() * 1000)


def order_hash(envelope):
    return hashlib.sha256(b"daymark order v1\0" + decode(envelope)[0][2]).hexdigest()


@dataclasses.dataclass
class Gpu:
    chip: str
    name: str
    machine: object
    events: list = dataclasses.field(default_factory=list)  # not yet sent to the model
    orders_seen: int = 0
    last_leaf: int = 0
    last_request: bytes = b""
    heard_at: int = 0  # when its last leaf arrived, or when it last could not get one
    used: int = 0
    most_work: int = 0  # in one step. It is not known whether the work came before or after a step's other events.
    renewed_at: int = 0
    not_inside: list = dataclasses.field(default_factory=list)
    grace_lost: int = 0  # at most, in restarts
    is_released: bool = False


class ModelledFleet:
    def __init__(self, site, model, is_tracing):
        self.site, self.model, self.hub, self.host, self.is_tracing = site, model, site.fleet, site.honest, is_tracing
        self.gpus, self.statuses, self.disagreements = [], {}, []
        self.orders, self.logged_at, self.orders_read = [], {}, 0  # the events with their GPUs; each entry's time by hash
        self.appeals, self.zones, self.lists, self.keys = {}, {}, {}, {}
        self.off_until = {}  # the machines that are switched off
        self.terms, self.zone, self.terms_changed_at = {"validity_s": 604800, "allowance_teraops": 10**11, "cluster_max": 16}, None, 0
        self.beacon = self.first_rules = self.charter = None
        self.suspension = self.appeal = self.backup = None  # the latest of each
        self.restrictions = []  # the hashes of the suspensions, policies and findings
        self.next_port, self.beacons_added, self.has_backup_of_host = site.port + 10, 0, True

    def now(self):
        return int(time.time() * 1000) + self.site.now_ms

    def disagree(self, kind, detail):
        self.disagreements.append((kind, f"day {self.site.now_ms / 24 / HOUR:.1f}: {detail}"))

    # Setting up

    def start(self, charter, edition):
        self.write_terms()
        (self.hub.home / "rules.json").write_text(json.dumps(RULES))
        profile = ["--profile", charter] if charter == "owner-controlled" else []
        self.hub.must("up", "--detach", "--enforce", "--listen", f"127.0.0.1:{self.site.port}", "--chips", "simulated:1", *profile,
                      "--edition", edition, "--location", "{},{}".format(*PLACES["Singapore"]))
        self.first_rules = self.model.rules(self.site.read("/charter"))
        self.add_keys(shutil.copytree(self.hub.home / "law/keys", self.site.work / "keys"))
        for names in PROGRAM_LISTS:
            file = self.site.work / f"{names}.list"
            self.lists[names] = {"file": file, **self.hub.must("gate", "approve", *(PROGRAMS[name][0] for name in names.split("+")),
                                                               "--out", file)}
        self.read_log()
        self.hub.must("admit", self.join_host()[0], *self.signing())
        if charter == "production":
            self.go_to_production()

    def add_keys(self, directory):
        for file in directory.glob("*.pub"):
            if file.stem in PARTIES:
                self.keys[bytes.fromhex(file.read_text().split("sign ")[1].split()[0])] = file.with_suffix(".key")

    def signing(self, *parties, option="--key"):
        """The options that sign with the keys that these parties have in the current charter; by default with all of them."""
        current = {party[0]: party[2] for party in self.charter[4]}
        return [word for party in parties or PARTIES for word in (option, self.keys[current[party]])]

    def join_host(self):
        """The chip IDs of the host's two GPUs, once both wait for admission or are enrolled."""
        token = self.hub.must("up", "token")["token"]
        chips = self.host.must("up", "--detach", "--join", token, "--chips", "simulated:2")["chips"]
        known = {gpu.chip for gpu in self.gpus}
        ids = [chip["chip"] for chip in chips]
        eventually(lambda: set(ids) <= known | {waiting["chip"] for waiting in self.hub.must("admit")["chips"]})
        return ids

    def join_helper(self, kind, place=None):
        machine = self.site.add_machine(kind)
        self.next_port += 1
        location = ["--location", f"{place[0] + self.next_port % 10 / 100},{place[1]}"] if place else []
        machine.must("up", "--detach", "--join", self.hub.must("up", "token", "--as", kind)["token"], "--as", kind,
                     "--listen", f"127.0.0.1:{self.next_port}", *location)
        return machine

    def go_to_production(self):
        parties = self.site.work / "parties"
        for kind in HELPERS:
            self.join_helper(kind, PLACES["Singapore"] if kind == "beacon" else None)
        for party in PARTIES:
            self.hub.must("keygen", party, "--spare", "--out", parties)
        self.add_keys(parties)
        eventually(lambda: self.hub.succeeds("up", "production", "--parties", parties, "--check"))
        self.hub.must("up", "production", "--parties", parties, *self.signing())
        self.site.start_signer(parties / "authority.key", self.hub.home / "parties/authority")

    def write_terms(self):
        new = self.hub.home / "terms.new"
        new.write_text(json.dumps(self.terms))
        new.replace(self.hub.home / "terms.json")
        self.terms_changed_at = self.now()

    # Machines and time

    def is_on(self, machine):
        return machine not in self.off_until

    def switch_off(self, machine, hours):
        """While the first machine is off, its beacon runs by itself, so that the other host still has signed time."""
        if not self.is_on(machine):
            return
        machine.must("down")
        self.off_until[machine] = self.now() + int(hours * HOUR)
        for gpu in self.gpus_on(machine):
            self.add_circumstances(gpu, self.now(), is_on=False, knows_time=False)
            gpu.grace_lost += HOUR
        key = machine.home / "law/keys/beacon.key"
        if machine is self.hub and hours and key.exists():
            words = machine.command("beacon", "serve", "--key", key, "--location", "{},{}".format(*PLACES["Singapore"]),
                                    "--listen", f"127.0.0.1:{self.site.port + 4}")
            self.beacon = subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def switch_on(self, machine):
        if machine is self.hub:
            self.stop_beacon()
        machine.must("up", "--detach")
        del self.off_until[machine]

    def stop_beacon(self):
        if self.beacon:
            self.beacon.terminate()
            self.beacon.wait()
        self.beacon = None

    def move_clock(self, span):
        """Within one move, no GPU gets signed time."""
        time_age = self.charter[10][7] * 1000
        for gpu in self.gpus:
            if span > time_age and self.is_on(gpu.machine):
                self.add_circumstances(gpu, self.now() + time_age, is_on=True, knows_time=False)
        self.site.step(span / HOUR, wait=False)

    # The history

    def gpus_on(self, machine):
        return [gpu for gpu in self.gpus if gpu.machine is machine]

    def add_circumstances(self, gpu, time_ms, is_on, knows_time):
        gpu.events.append({"kind": "circumstances", "received": time_ms, "is_on": is_on, "knows_time": knows_time,
                           "not_inside": gpu.not_inside})

    def catch_up(self):
        """Waits for the services, and records what was signed and what each GPU has received, measured and used."""
        self.hub.must("clock", "advance", "0s", "--timeout", "200s")
        if self.is_on(self.hub):
            self.read_log()
        self.statuses = {machine: machine.run("status")[1] for machine in (self.hub, self.host) if self.is_on(machine)}
        for machine, status in self.statuses.items():
            for chip in status["chips"]:
                if chip["state"] != "unprovisioned":
                    used = self.teraops_used(machine, chip)
                    self.record(self.gpu_of(machine, chip, used), chip, used)
        for gpu in self.gpus:
            if not self.is_on(self.hub) or not self.is_on(gpu.machine):
                gpu.heard_at = self.now()

    def teraops_used(self, machine, chip):
        """The total of the GPU's ledger. Its attestation is much quicker to get than a report."""
        if self.is_on(self.hub):
            code, attestation = self.site.http(f"/chips/{chip['chip']}/attestation", self.hub.credential("operator"))
            if code == 200:
                claims = decode(decode(attestation)[0][2])[0]
                return claims[claims.index(LEDGER_CLAIM) + 1][2][1]
        lines = machine.run("usage", "report", "--by", "chip")[1].get("lines", [])
        return sum(int(line["flop_high"]) // 10**12 for line in lines if line["chip"] == chip["name"])

    def gpu_of(self, machine, chip, used):
        if all(gpu.chip != chip["chip"] for gpu in self.gpus):
            self.gpus.append(Gpu(chip["chip"], chip["name"], machine, used=used, heard_at=self.now()))
        return next(gpu for gpu in self.gpus if gpu.chip == chip["chip"])

    def read_log(self):
        self.charter = decode(self.site.read("/charter"))[0]
        while items := json.loads(self.site.read(f"/orders?after={self.orders_read}&limit=500"))["items"]:
            for item in items:
                if not item["logged_at"]:
                    return
                self.orders_read += 1
                self.logged_at[item["hash"]] = milliseconds(item["logged_at"])
                if item["kind"] in ("suspend", "policy"):
                    self.restrictions.append(item["hash"])
                if item["kind"] not in ("license", "enrol"):
                    message = self.site.read(f"/orders/{item['hash']}/message")
                    self.orders.append(self.model.order_event(item["hash"], message, self.logged_at[item["hash"]]))

    def add_finding(self, digest):
        """Call it before the log is read again, so that the events stay in the order of the log."""
        if digest in self.restrictions:
            return
        self.restrictions.append(digest)
        logged = next(item["logged_at"] for item in json.loads(self.site.read("/findings?limit=500"))["items"] if item["hash"] == digest)
        self.orders.append(self.model.finding_event(digest, decode(self.site.read(f"/findings/{digest}"))[0][0], milliseconds(logged)))

    def end_case(self, chip):
        """Before the third edition, the operator's restoration is not in the log."""
        self.orders.append(({"kind": "restoration", "issued": self.now(), "logged": self.now()}, [chip]))

    def carry_over(self, old, new):
        """What has named the old chip ID also applies to the new one. An enrolment omits a suspension that was lifted or replaced."""
        named = [(event, chips) for event, chips in self.orders if old in chips]
        ended_before = max((event["issued"] for event, _ in named if event["kind"] in ("suspend", "resume")), default=0)
        for event, chips in named:
            if event["kind"] != "suspend" or event["issued"] >= ended_before:
                chips.append(new)

    def record(self, gpu, status, used):
        now = self.now()
        work = max(used - gpu.used, 0)
        gpu.used, gpu.most_work = gpu.used + work, max(gpu.most_work, work)
        gpu.events.append({"kind": "work", "received": now, "teraops": work})
        gpu.not_inside = self.missed_geofences(gpu, status)
        self.add_circumstances(gpu, now, is_on=True, knows_time=status["clock"]["fresh"])
        if not self.is_on(self.hub):
            return
        for event, chips in self.orders[gpu.orders_seen:]:
            if not chips or gpu.chip in chips:
                appealed = {"id": self.appeals[event["appeal"]]} if "appeal" in event else {}
                gpu.events.append({**event, **appealed, "received": now})
                gpu.is_released |= event["kind"] == "release"
        gpu.orders_seen = len(self.orders)
        if not gpu.is_released:
            self.record_leaves(gpu, status, now)

    def new_leaves(self, gpu):
        """The leaves that the authority has issued since the last one that the GPU took, each with the hash of its batch."""
        def fetch(path):
            code, body = self.site.http(f"/leaves/{gpu.chip}{path}", self.hub.credential("operator"))
            message, leaf = decode(body)[0][:2] if code == 200 else (None, None)
            return leaf and (decode(leaf)[0], order_hash(message[0]))
        newest = fetch("")
        if not newest or newest[0][3] <= gpu.last_leaf:
            return []
        return [*filter(None, (fetch(f"/{number}") for number in range(gpu.last_leaf + 1, newest[0][3]))), newest]

    def record_leaves(self, gpu, status, now):
        """Several batches may answer one request of a GPU, and it takes only one of their leaves."""
        newest_licence = max((status[name] or {}).get("id", 0) for name in ("licence", "queued"))
        taken, is_denied = {}, status["denial"] or self.charter[0] >= 3  # The third edition shows only the finding.
        for leaf, batch in self.new_leaves(gpu):
            is_denial = leaf[1] == 1 and any(leaf[19][1])
            if leaf[4] != gpu.last_request and (leaf[3] <= newest_licence and (is_denial or leaf[1] == 0) or is_denial and is_denied):
                taken[leaf[4]] = leaf, batch
        for leaf, batch in taken.values():
            gpu.last_leaf, gpu.last_request, gpu.heard_at = leaf[3], leaf[4], now
            if batch not in self.logged_at:
                self.read_log()
            event = self.model.leaf_event(leaf, self.logged_at[batch])
            gpu.events.append({**event, "received": now})
            if event["kind"] == "licence":
                gpu.renewed_at = event["logged"]
                self.check_terms(gpu, leaf, event)

    def check_terms(self, gpu, leaf, event):
        """A licence must say what the terms file said when it was drafted."""
        if leaf[14]:
            self.zones.setdefault(event["terms"][-1], self.zone)
        if event["not_before"] < self.terms_changed_at:
            return
        asked = {**self.terms, **self.terms.get("terms", {}).get(gpu.chip, {})}
        signed = {"validity_s": leaf[10] - leaf[9], "allowance_teraops": leaf[11], "cluster_max": leaf[12],
                  "link_megabytes_per_second": leaf[13], "program_root": any(leaf[15]) and leaf[15].hex(), "job_classes": leaf[17] % UNLIMITED}
        for name, value in signed.items():
            if value != asked.get(name, 0):
                self.disagree(f"a licence has another {name} than the terms", f"{value} instead of {asked.get(name)}")
        if bool(leaf[14]) != ("fence" in asked):
            self.disagree("a licence has another geofence than the terms", f"{gpu.name} has {leaf[14]}")

    def missed_geofences(self, gpu, status):
        """All machines are next to each other, so the GPUs are where the beacons are. Delay may keep a GPU from showing that."""
        elsewhere = sum(beacon[3] < (PLACES["Shanghai"][0] - 1) * 10**7 for beacon in self.charter[8])
        missed = {"CN", "unreachable"} if elsewhere <= self.charter[9] else {"unreachable"}
        numbers = {number for number, zone in self.zones.items() if zone in missed}
        if status["fence"] in ("outside", "stale"):
            numbers |= set(self.zones)
        return sorted(numbers)

    def ask_model(self, gpu, back, ahead):
        now, events, gpu.events = self.now(), gpu.events, []
        for event in events if self.is_tracing else []:
            if event["kind"] not in ("work", "circumstances"):
                print(f"  day {self.site.now_ms / 24 / HOUR:.2f}: {gpu.machine.name}/{gpu.name} received", event)
        return self.model.ask({"gpu": gpu.chip, "rules": self.first_rules, "events": events, "from": now - back, "now": now, "to": now + ahead})
