"""The state of one random history, and the checks that its events share."""
import collections
import json
import random

from deployment import eventually

PARTIES = ("owner", "maker", "regulator", "authority")
NOTICE_H = 72
BATCH_PERIOD_H = 7
CLUSTER = 16
TERMS = {"validity_s": 604800, "allowance_teraops": 10**11, "cluster_max": CLUSTER}
RULES = {"validity": {"least": "1d", "most": "7d"}, "allowance_teraops": {"least": 1, "most": 10**11},
         "cluster": {"least": 1, "most": CLUSTER}, "denials": "with_finding"}


class History:
    def __init__(self, site, seed, has_small_disk):
        self.site, self.random, self.has_small_disk = site, random.Random(seed), has_small_disk
        self.fleet, self.honest, self.rogue = site.machines
        self.keys = self.fleet.home / "law/keys"
        self.shown = collections.Counter()
        # The machine that runs one service of each kind, and words of that service's command line.
        self.services = {"mirror": (self.fleet, "mirror-a"), "beacon": (self.fleet, "beacon serve"), "witness": (self.fleet, "witness.key")}
        self.checks, self.broken, self.event = 0, [], "start"

    def check(self, rule, holds, what):
        self.checks += 1
        if not holds:
            self.broken.append(f"{rule}: {self.event}: {what}")

    def signing(self, *parties):
        """The options that sign with these parties' keys; by default with all of them."""
        return [word for party in parties or PARTIES for word in ("--key", self.keys / f"{party}.key")]

    def signal(self, service, number):
        machine, words = self.services[service]
        machine.signal_part(words, number)

    def start(self):
        fleet, site = self.fleet, self.site
        (fleet.home / "terms.json").write_text(json.dumps(TERMS))
        (fleet.home / "rules.json").write_text(json.dumps(RULES))
        self.fingerprint = fleet.must("up", "--detach", "--enforce", "--listen", f"127.0.0.1:{site.port}", "--chips", "simulated:1")[
            "fingerprint"]
        site.start_register()
        for host, count in ((self.honest, 1), (self.rogue, 2)):
            token = fleet.must("up", "token")["token"]
            host.ids = [chip["chip"] for chip in host.must("up", "--detach", "--join", token, "--chips", f"simulated:{count}")["chips"]]
            credential = site.work / f"{host.name}.credential"
            fleet.must("authority", "grant", "--dir", fleet.home / "pods", "--role", "agent", "--chip", "own", "--out", credential)
            host.must("pod", "use", f"http://127.0.0.1:{site.port + 6}", "--credential", credential)
        eventually(lambda: len(fleet.must("admit")["chips"]) == 3)
        fleet.must("admit", self.honest.ids[0], self.rogue.ids[0])
        self.shown["enrol"] = 3
        eventually(lambda: self.honest.chips()[0]["queued"] and self.rogue.chips()[0]["queued"])
        site.step(NOTICE_H + 1)
        self.expect_licences()

    def works(self, machine):
        return machine.succeeds("gate", "ask", "--job", "slurm:1") and machine.succeeds("gate", "run", "--", "/bin/true")

    def expect_work(self):
        for machine in (self.fleet, self.honest):
            self.check("stopped", eventually(lambda: self.works(machine)), f"{machine.name} starts no job")
            self.check("ignored", not machine.succeeds("gate", "run", "--world", CLUSTER + 1, "--", "/bin/true"),
                       f"{machine.name} starts an oversized job")

    def after_a_batch(self, condition):
        """If the latest batch has not made the condition true, the next one must."""
        if not condition():
            self.site.step(BATCH_PERIOD_H)
        return condition()

    def expect_licences(self):
        def has_new_licence(machine):
            chip = machine.chips()[0]
            return chip["state"] == "licensed" and chip["licence"]["id"] > getattr(machine, "licence", 0)
        self.after_a_batch(lambda: has_new_licence(self.fleet) and has_new_licence(self.honest))
        for machine in (self.fleet, self.honest):
            self.check("stopped", has_new_licence(machine), f"{machine.name} gets no licence")
            machine.licence = (machine.chips()[0].get("licence") or {}).get("id", 0)

    def order(self, kind, *words):
        file = self.site.work / "next.order"
        file.unlink(missing_ok=True)
        self.fleet.must("order", "draft", kind, *words, "--reason", "review", "--out", file)
        self.fleet.must("order", "sign", file, *self.signing("owner", "regulator"))
        self.shown[kind] += 1
        return self.fleet.succeeds("order", "submit", file)
