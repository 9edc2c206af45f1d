"""Random histories of a whole deployment, with operators' commands, faults and a host that misbehaves.

    histories.py PROGRAM [SEED...]

A history takes every event once, in an order and with pauses that the seed chooses. Three rules are checked:

    stopped   no honest GPU stops sooner than the notice period, or depends on another host
    ignored   every lawful restriction takes effect
    blind     no party signs anything that it was not shown

restrictions.py covers what restrictions do in combination. The slower operations of operations.py
are taken only with DAYMARK_LONG=1.
DAYMARK_SEEDS names the seeds and DAYMARK_EVENTS the events to take. The files of a history that fails are copied to the directory DAYMARK_KEEP.
"""
import collections
import contextlib
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile

from cbor_items import decode, encode
from deployment import HOUR, Site, eventually
from history import BATCH_PERIOD_H, CLUSTER, NOTICE_H, TERMS
from operations import Operations

IS_LONG = os.environ.get("DAYMARK_LONG") == "1"


class Events(Operations):
    # Operators' commands.

    def write_wrong_terms(self):
        """The schedule drafts terms that the signer's rules do not name."""
        terms = self.fleet.home / "terms.json"
        terms.write_text(json.dumps({**TERMS, "level_least": self.random.choice([2, 4])}))
        log = self.fleet.home / "log/signer.log"
        seen = len(log.read_text())
        self.site.step(BATCH_PERIOD_H)
        self.check("blind", self.after_a_batch(lambda: "level_least" in log.read_text()[seen:]), "the signer does not refuse a level")
        terms.write_text(json.dumps(TERMS))

    def revoke_and_restart(self):
        secret = self.fleet.credential("operator")
        directory = self.fleet.home / "authority"
        for grant in self.fleet.must("authority", "grants", "--dir", directory)["grants"]:
            if grant["role"] == "operator":
                self.fleet.must("authority", "revoke", grant["id"], "--dir", directory)
        self.fleet.reboot()
        self.check("ignored", self.site.http("/orders", secret)[0] == 401, "a revoked credential is valid again")

    def restore_authority(self):
        """From a backup that is as new as the log."""
        directory, backup = self.fleet.home / "authority", self.site.work / "backup"
        self.fleet.must("down")
        self.fleet.must("authority", "backup", directory, "--out", backup)
        shutil.rmtree(directory)
        shutil.move(backup, directory)
        self.fleet.must("up", "--detach")

    # Faults.

    def fill_disk(self):
        if not self.has_small_disk:
            return
        filler = self.honest.home / "filler"
        for _ in range(2):
            with contextlib.suppress(OSError), open(filler, "ab", buffering=0) as out:
                while out.write(bytes(4096)):
                    pass
            self.site.step(self.random.randint(1, 3))
            self.expect_work()
        filler.unlink()

    def jump_clock(self):
        """The host's clock is far ahead while a licence arrives, and is put right without a restart."""
        self.honest.error_ms = self.random.randint(20, 60) * 24 * HOUR
        self.site.step(BATCH_PERIOD_H)
        self.expect_licences()
        self.expect_work()
        self.honest.error_ms = 0
        self.site.step(BATCH_PERIOD_H)
        self.expect_licences()

    def hang_mirror(self):
        self.signal("mirror", signal.SIGSTOP)
        self.check("stopped", self.order("resume"), "a mirror that hangs keeps a resume from the log")
        self.signal("mirror", signal.SIGCONT)

    def hang_beacon(self):
        self.signal("beacon", signal.SIGSTOP)
        self.site.step(self.random.randint(1, 24), wait=False)
        self.expect_work()
        self.signal("beacon", signal.SIGCONT)

    def kill_witness(self):
        self.signal("witness", signal.SIGKILL)

    def reboot_in_outage(self):
        os.kill(self.fleet.supervisor(), signal.SIGSTOP)  # or it would restart the authority
        self.fleet.signal_part("authority serve", signal.SIGKILL)
        self.honest.signal_part("host run", signal.SIGKILL)
        self.expect_work()
        self.site.step(self.random.randint(2, 24), wait=False)
        self.check("stopped", eventually(lambda: self.honest.chips()[0]["clock"]["fresh"]), "a restarted host finds no beacon")
        os.kill(self.fleet.supervisor(), signal.SIGCONT)
        eventually(lambda: self.fleet.succeeds("admit"))

    def stop_register(self):
        self.site.stop_register()
        self.expect_work()
        self.check("stopped", self.honest.succeeds("pod", "open", "--job", "slurm:8", "--chips", 1), "a scheduler gets no answer")
        self.check("ignored", not self.honest.succeeds("pod", "open", "--job", "slurm:8", "--chips", CLUSTER + 1),
                   "a scheduler starts an oversized job")
        self.site.step(NOTICE_H + 1)
        self.expect_licences()
        self.check("ignored", not self.honest.succeeds("gate", "ask"), "a stopped register lifts the limit for good")
        self.site.start_register()
        # No job asks between the two outages.
        eventually(lambda: not any((machine.home / "pods.outage").exists() for machine in self.site.machines))
        self.site.stop_register()
        self.check("stopped", self.honest.succeeds("gate", "ask"), "a second outage has no notice period")
        self.site.start_register()

    # A host that misbehaves with its own credentials.

    def swap_enrolment(self):
        credential = self.rogue.credential("agent")
        draft = self.site.work / "rogue.order"
        self.rogue.must("order", "draft", "suspend", "--for", "14d", "--reason", "rogue", "--out", draft)
        feed = decode(self.site.http(f"/feed?chip={self.rogue.ids[0]}&fleet=1000000&own=0", credential)[1])[0]
        eventually(lambda: decode(self.site.read("/admissions"))[0])
        request = decode(decode(self.site.read("/admissions"))[0][0])[0]
        request[4:] = [decode(feed[0][0][3])[0][2], draft.read_bytes()]
        self.site.http("/admissions", credential, encode(request))
        self.fleet.run("admit", "--all", *self.signing())
        self.shown["enrol"] += 1

    def speak_for_others(self):
        """Posts what the authority holds of other chips, to the routes of an honest one."""
        credential, victim = self.rogue.credential("agent"), self.honest.ids[0]
        theirs = self.site.read(f"/chips/{self.fleet.chips()[0]['chip']}/ranging")
        for path, body in ((f"/ranging/{victim}", theirs), (f"/ranging/{self.rogue.ids[0]}", theirs),
                           ("/attestations", self.site.read(f"/chips/{victim}/attestation")), (f"/feed?chip={victim}", None)):
            self.check("stopped", self.site.http(path, credential, body)[0] == 403, f"another host may use {path[:12]}")

    def hold_pods(self):
        self.honest.must("pod", "open", "--job", "slurm:9", "--chips", 1)
        self.rogue.run("pod", "open", "--job", "greedy", "--chips", CLUSTER - 1, "--for", "30d")
        self.rogue.run("pod", "close", "--job", "slurm:9")
        self.check("stopped", self.honest.succeeds("pod", "show", "--job", "slurm:9"), "a host closes another one's pod")
        self.site.step(1)
        self.check("stopped", self.fleet.succeeds("pod", "open", "--job", "slurm:10", "--chips", 8), "one host holds the site's licence")
        for job in ("slurm:9", "slurm:10", "greedy"):
            self.fleet.must("pod", "close", "--job", job)

    def check_signatures(self):
        kinds = [order["kind"] for order in json.loads(self.site.read("/orders?limit=500"))["items"] if order["kind"] != "license"]
        self.check("blind", collections.Counter(kinds) == self.shown, f"the log holds {sorted(kinds)}")
        bundle = self.site.work / "bundle"
        self.check("stopped", eventually(lambda: self.fleet.succeeds("bundle", "make", "--chip", self.honest.ids[0], "--out", bundle)
                                         and self.fleet.succeeds("verify", "bundle", bundle, "--trust", self.fingerprint)),
                   "an honest GPU has no proof")

    def play(self):
        self.start()
        events = [self.write_wrong_terms, self.revoke_and_restart, self.restore_authority, self.fill_disk,
                  self.jump_clock, self.hang_mirror, self.hang_beacon, self.kill_witness, self.reboot_in_outage, self.stop_register,
                  self.swap_enrolment, self.speak_for_others, self.hold_pods]
        chosen = os.environ.get("DAYMARK_EVENTS", "").split()
        events += self.operations(include_slow=IS_LONG or bool(chosen))
        self.random.shuffle(events)
        for event in events:
            if chosen and event.__name__ not in chosen:
                continue
            self.event = event.__name__
            event()
            self.site.step(self.random.randint(0, 3))
            self.expect_work()
        self.event = "end"
        self.site.step(BATCH_PERIOD_H)
        self.expect_licences()
        self.check_signatures()


def play(program, seed):
    with tempfile.TemporaryDirectory() as work:
        site = Site(program, work)
        mount = ["mount", "-t", "tmpfs", "-o", "size=4m,mode=700", "daymark", site.honest.home]
        has_small_disk = "OWN_MOUNTS" in os.environ and subprocess.run(mount, check=False).returncode == 0
        history = Events(site, seed, has_small_disk)
        try:
            history.play()
        except (RuntimeError, LookupError, OSError) as error:
            history.check("stopped", False, repr(error))
        finally:
            site.close()
            if history.broken and "DAYMARK_KEEP" in os.environ:
                subprocess.run(["cp", "-r", work, os.environ["DAYMARK_KEEP"]], check=False)
            if has_small_disk:
                subprocess.run(["umount", "-l", site.honest.home], check=False)
    for line in history.broken:
        print(f"seed {seed}: {line}")
    return history


def main():
    if "OWN_MOUNTS" not in os.environ and subprocess.run(["unshare", "-rm", "true"], capture_output=True, check=False).returncode == 0:
        os.execvpe("unshare", ["unshare", "-rm", sys.executable, "-B", *sys.argv], {**os.environ, "OWN_MOUNTS": "1"})
    seeds = sys.argv[2:] or os.environ.get("DAYMARK_SEEDS", "").split() or range(1, 21 if IS_LONG else 2)
    histories = [play(sys.argv[1], int(seed)) for seed in seeds]
    failed = sum(len(one.broken) for one in histories)
    passed = sum(one.checks for one in histories) - failed
    skipped = [] if histories[0].has_small_disk else ["histories: a full disk needs the right to mount"]
    if "DAYMARK_RESULTS" in os.environ:
        with open(f"{os.environ['DAYMARK_RESULTS']}/histories.count", "w", encoding="utf-8") as out:
            print(passed, failed, len(skipped), file=out)
            out.writelines(f"{reason}\n" for reason in skipped)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
