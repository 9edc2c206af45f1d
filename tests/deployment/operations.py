"""The everyday operations of a fleet, as events of a random history. Each works in a trial and in production."""
import json
import shutil

from deployment import eventually
from history import BATCH_PERIOD_H, NOTICE_H, PARTIES, History

HELPERS = ("witness",) * 3 + ("mirror",) * 2 + ("beacon",) * 4
HELPER_PORTS, MOVED_PORTS = 10, 25  # offsets from the site's first port


class Operations(History):
    def operations(self, include_slow):
        quick = [self.sign_proposal, self.decline_proposal, self.restore_from_backup, self.deny_and_restore, self.export_charter]
        slow = [self.go_to_production, self.retire_and_uninstall, self.replace_lost_key, self.change_address]
        return quick + slow if include_slow else quick

    def join(self, host):
        """Returns the IDs of the host's GPUs."""
        token = self.fleet.must("up", "token")["token"]
        return [chip["chip"] for chip in host.must("up", "--detach", "--join", token, "--chips", "simulated:1")["chips"]]

    def await_request(self, chip):
        eventually(lambda: any(waiting["chip"] == chip for waiting in self.fleet.must("admit")["chips"]))

    def new_host(self):
        """A joined host whose GPU is enrolled."""
        host = self.site.add_machine("host")
        host.ids = self.join(host)
        self.await_request(host.ids[0])
        self.fleet.must("admit", host.ids[0], *self.signing())
        self.shown["enrol"] += 1
        self.check("stopped", eventually(lambda: host.chips()[0]["state"] == "observing"), f"{host.name} does not get its enrolment")
        return host

    def expect_new_licence(self, host, chip):
        def newest():
            gpu = next((gpu for gpu in host.chips() if gpu["chip"] == chip), {})
            return max((gpu.get(name) or {}).get("id", 0) for name in ("licence", "queued"))
        before = newest()
        self.site.step(BATCH_PERIOD_H)
        self.check("stopped", self.after_a_batch(lambda: newest() > before), f"{host.name} gets no licence")

    def expect_released(self, host, chip):
        self.check("ignored", eventually(lambda: any(gpu["chip"] == chip and gpu["state"] == "released" for gpu in host.chips())),
                   f"a GPU of {host.name} is not released")

    def propose(self, party, kind, *words):
        answer = self.fleet.must("order", "draft", kind, *words, "--reason", "review", "--propose", *self.signing(party))
        self.check("blind", not answer["submitted"], f"one party submits a {kind} order")
        return answer["id"]

    def is_waiting_for(self, party, proposal):
        return any(item["id"] == proposal and item["for_me"] for item in self.fleet.must("inbox", *self.signing(party))["items"])

    def sign_in_inbox(self, party, proposal, kind):
        self.check("ignored", self.is_waiting_for(party, proposal), f"the inbox of {party} lacks a proposal")
        self.check("blind", self.fleet.must("inbox", "show", proposal, *self.signing(party))["kind"] == kind, "another order is shown")
        self.fleet.must("inbox", "sign", proposal, *self.signing(party))
        self.shown[kind] += 1

    def await_amendment(self):
        before = self.site.read("/charter")
        self.shown["amend"] += 1
        self.site.step(NOTICE_H - 1)
        self.check("stopped", self.site.read("/charter") == before, "an amendment takes effect early")
        self.expect_licences()
        self.site.step(2)
        self.check("ignored", self.site.read("/charter") != before, "an amendment does not take effect")

    def sign_proposal(self):
        """The signatures of a suspension are collected over some hours, although one party declines."""
        chip = self.honest.ids[0]
        first, declining, last = self.random.sample(PARTIES[:3], 3)
        proposal = self.propose(first, "suspend", "--chip", chip, "--for", "2d")
        self.fleet.must("inbox", "decline", proposal, *self.signing(declining))
        hours = self.random.randint(1, 6)
        self.site.step(hours)
        self.sign_in_inbox(last, proposal, "suspend")
        eventually(lambda: self.honest.chips()[0]["announced"])
        self.site.step(NOTICE_H - 1 - 2 * BATCH_PERIOD_H)
        self.expect_licences()
        self.expect_work()
        self.site.step(24 + 2 * BATCH_PERIOD_H + 2 - hours)
        self.check("ignored", eventually(lambda: not self.honest.succeeds("gate", "run", "--", "/bin/true")), "a suspended GPU works")
        self.check("stopped", self.honest.succeeds("gate", "ask", "--here", 0), "one suspended GPU refuses the jobs of other hosts")
        self.sign_in_inbox(declining, self.propose(last, "resume", "--chip", chip), "resume")

    def decline_proposal(self):
        """The check of the log at the end finds the suspension if it was submitted anyway."""
        proposal = self.propose("regulator", "suspend", "--for", "14d")
        for party in ("owner", "maker"):
            self.fleet.must("inbox", "decline", proposal, *self.signing(party))
            self.check("blind", not self.is_waiting_for(party, proposal), "a declined proposal still asks for a signature")

    def go_to_production(self):
        site, parties = self.site, self.site.work / "parties"
        for offset, kind in enumerate(HELPERS):
            machine = site.add_machine(kind)
            place = ["--location", f"{45 + offset},{offset}"] if kind == "beacon" else []
            machine.must("up", "--detach", "--join", self.fleet.must("up", "token", "--as", kind)["token"], "--as", kind,
                         "--listen", f"127.0.0.1:{site.port + HELPER_PORTS + offset}", *place)
            self.services[kind] = machine, "serve"
        for party in PARTIES:
            self.fleet.must("keygen", party, "--spare", "--out", parties)
        eventually(lambda: self.fleet.succeeds("up", "production", "--parties", parties, "--check"))
        self.fleet.must("up", "production", "--parties", parties, *self.signing())
        site.start_signer(parties / "authority.key", self.fleet.home / "parties/authority")
        self.await_amendment()
        self.keys = parties
        site.step(BATCH_PERIOD_H)  # The old keys stay until witnesses have seen an entry under the new charter.
        self.check("blind", eventually(lambda: not (self.fleet.home / "law/keys/owner.key").exists()), "the first machine keeps a party's key")

    def retire_and_uninstall(self):
        host = self.new_host()
        self.check("ignored", not host.succeeds("uninstall", "--yes"), "a host with an enrolled GPU is uninstalled")
        eventually(lambda: self.fleet.must("chip", "list", "--host", host.name)["items"])
        credential = host.credential("agent")
        self.fleet.must("chip", "retire", "--host", host.name, *self.signing())
        self.shown["release"] += 1
        self.expect_released(host, host.ids[0])
        self.check("ignored", eventually(lambda: self.site.http("/problems", credential)[0] == 401), "a retired host keeps its credential")
        host.must("uninstall", "--yes", "--discard-data")

    def deny_and_restore(self):
        chip, evidence = self.rogue.ids[0], self.site.work / "evidence"
        evidence.write_text("The GPU was moved.")
        self.fleet.must("chip", "deny", chip, "--rule", "It must stay on site.", "--evidence", evidence, "--answer", "Agreed.", *self.signing())
        self.site.step(BATCH_PERIOD_H)
        self.check("ignored", self.after_a_batch(lambda: self.rogue.chips()[0]["denial"]), "a denied GPU gets a licence")
        self.check("stopped", self.rogue.succeeds("gate", "run", "--chip", "gpu0", "--", "/bin/true"), "a denial stops a GPU at once")
        self.expect_licences()
        self.fleet.must("chip", "restore", chip, *self.signing())
        self.shown["resume"] += 1
        self.check("stopped", eventually(lambda: not self.rogue.chips()[0]["denial"]), "a restored GPU gets no licence at once")

    def restore_from_backup(self):
        """A host joins and a suspension is announced after the backup. Then the authority's directory is lost, or copied back."""
        directory = self.fleet.home / "authority"
        backup = self.fleet.must("authority", "backup")["backup"]
        host = self.new_host()
        self.order("suspend", "--chip", host.ids[0], "--for", "5d")
        suspension = self.fleet.must("chip", "show", host.ids[0])["suspension"]
        self.site.step(BATCH_PERIOD_H)
        self.expect_licences()
        host.must("down")
        self.fleet.must("down")
        shutil.rmtree(directory)
        by_hand = self.random.random() < 0.5
        if by_hand:
            shutil.copytree(backup, directory)
            self.fleet.run("up", "--detach")
            self.fleet.run("down")
        restored = self.fleet.must("authority", "restore", *([] if by_hand else [backup]), *self.signing("owner"))
        self.fleet.must("up", "--detach")
        self.check("stopped", eventually(lambda: json.loads(self.site.read("/healthz"))["log_size"] > restored["log_entries"]),
                   "a restored authority issues no batch")
        self.check("ignored", suspension and self.fleet.must("chip", "show", host.ids[0])["suspension"] == suspension,
                   "a suspension changes in a restore")
        self.join(host)
        self.site.step(BATCH_PERIOD_H)
        self.expect_licences()
        self.expect_new_licence(host, host.ids[0])
        host.must("down")

    def replace_lost_key(self):
        """The owner and the maker replace the regulator's key."""
        new, lost = self.site.work / "new-key", self.site.work / "lost.key"
        self.fleet.must("keygen", "regulator", "--out", new)
        shutil.move(self.keys / "regulator.key", lost)
        proposal = self.fleet.must("charter", "replace-key", "regulator", new / "regulator.pub", *self.signing("maker"))["proposal"]
        self.fleet.must("inbox", "sign", proposal, *self.signing("owner"))
        self.await_amendment()
        shutil.copy(new / "regulator.key", self.keys)
        self.check("ignored", not self.fleet.succeeds("order", "draft", "resume", "--reason", "lost", "--propose", "--key", lost,
                                                      *self.signing("owner")), "a replaced key still signs")
        self.check("stopped", self.order("resume"), "the new key cannot sign")

    def change_address(self):
        site = self.site
        address = f"127.0.0.1:{site.port + MOVED_PORTS}"
        self.fleet.must("up", "address", address)
        site.url = f"http://{address}"
        for machine in site.machines[1:]:
            if (machine.home / "law").exists():
                machine.must("up", "address", site.url)
        if site.signer:
            site.start_signer(self.keys / "authority.key", self.fleet.home / "parties/authority")
        self.check("ignored", self.order("resume"), "no order is logged at the new address")
        site.step(BATCH_PERIOD_H)
        self.expect_licences()

    def export_charter(self):
        file = self.site.work / "exported.charter"
        self.honest.must("charter", "export", file)
        self.check("blind", file.read_bytes() == self.site.read("/charter"), "the exported charter is not the one in force")
