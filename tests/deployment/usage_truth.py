"""Runs random jobs on several hosts, and compares their statement with what really happened: usage_truth.py PROGRAM MOCKS [SEED...]

The jobs share GPUs, use MIG instances, are requeued and miss their epilogs. Hosts restart, join, die and are retired. The statement is
for the day on which Berlin changes to summer time. $DAYMARK_SEEDS also lists seeds.
"""
import collections
import contextlib
import dataclasses
import datetime
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import time

from deployment import eventually, reserve_ports

ACCOUNTS = ("biology", "chemistry", "climate", "physics")
HOUR = 3600
# A host joins, stops and starts within a command, so those moments are known only to this many seconds.
SLACK = 20


@dataclasses.dataclass
class Job:
    number: int
    account: str
    gpu: int
    slices: int  # 0 for the whole GPU


class Host:
    """GPU 0 of the host "mig" is divided into MIG instances."""

    def __init__(self, fleet, name, gpus):
        self.fleet, self.name, self.gpus, self.jobs = fleet, name, gpus, {}
        self.root = fleet.work / name
        self.is_running = self.is_in_fleet = False
        (self.root / "jobs").mkdir(parents=True)
        # The mock's energy counter would follow the real clock. While it stands still, the meter uses the power.
        cards = (f"gpu\nname NVIDIA H100 80GB HBM3\nuuid GPU-{name}{gpu}\nserial {name}{gpu}\nwatts 360\njoules 0\nbusy 80\n"
                 for gpu in range(gpus))
        (self.root / "gpus").write_text("".join(cards))

    def run(self, *words):
        """The exit status and the JSON answer."""
        environment = {**os.environ, "DAYMARK_HOME": str(self.root / "home"), "DAYMARK_HOST_NAME": self.name, "DAYMARK_TPM": "none",
                       "DAYMARK_JOBS": str(self.root / "jobs"), "DAYMARK_FAKE_NVML": str(self.root / "gpus"),
                       "DAYMARK_SYSFS": str(self.root / "sys"), "LD_LIBRARY_PATH": self.fleet.mocks}
        command = [self.fleet.program, "--clock-file", self.fleet.clock, "--json", *words]
        done = subprocess.run(list(map(str, command)), env=environment, cwd=self.fleet.work, capture_output=True, text=True, check=False)
        return done.returncode, json.loads(done.stdout) if done.stdout else done.stderr

    def must(self, *words):
        status, answer = self.run(*words)
        if status != 0:
            raise RuntimeError(f"{self.name}: daymark {words}: {answer}")
        return answer

    def cgroup(self, job):
        return self.root / f"sys/fs/cgroup/system.slice/slurmstepd.scope/job_{job.number}"

    def start(self, job):
        self.jobs[job.number] = job
        self.cgroup(job).mkdir(parents=True, exist_ok=True)
        lines = [f"SLURM_JOB_ID={job.number}", f"SLURM_JOB_ACCOUNT={job.account}", f"SLURM_JOB_GPUS={job.gpu}"]
        if job.slices:
            lines += [f"DAYMARK_DEVICES=GPU-{self.name}0", f"DAYMARK_MIG=GPU-{self.name}0={job.slices}g.10gb"]
        (self.root / "draft").write_text("\n".join(lines) + "\n")
        (self.root / "draft").replace(self.root / f"jobs/slurm-{job.number}")

    def end(self, job, has_epilog):
        del self.jobs[job.number]
        self.cgroup(job).rmdir()
        if has_epilog:
            (self.root / f"jobs/slurm-{job.number}").unlink()

    def shares(self):
        """Each job with its fraction of a GPU."""
        sharers = collections.Counter(job.gpu for job in self.jobs.values())
        return [(job, job.slices / 7 if job.slices else 1 / sharers[job.gpu]) for job in self.jobs.values()]

    def kill(self):
        supervisor = int((self.root / "home/process").read_text())
        os.kill(supervisor, signal.SIGSTOP)
        subprocess.run(["pkill", "-KILL", "-P", str(supervisor)], check=False)
        os.kill(supervisor, signal.SIGKILL)
        shutil.rmtree(self.root / "home")
        self.is_running = False


class Fleet:
    def __init__(self, program, mocks, work, seed):
        self.program, self.mocks, self.work, self.draw = program, mocks, pathlib.Path(work), random.Random(seed)
        march_31 = datetime.datetime(datetime.datetime.now(datetime.timezone.utc).year + 1, 3, 31, tzinfo=datetime.timezone.utc)
        sunday = march_31 - datetime.timedelta(days=(march_31.weekday() + 1) % 7)
        self.date, self.begin, self.end = sunday.date().isoformat(), sunday.timestamp() - HOUR, sunday.timestamp() + 22 * HOUR
        self.clock = self.work / "clock"
        self.clock.write_text(f"{int((self.begin - HOUR - time.time()) * 1000)}\n")
        self.port, self.reservation = reserve_ports(5)
        self.hosts = [Host(self, "hub", 1)]
        self.hub = self.hosts[0]
        self.counted, self.last_job = self.now(), 0
        self.seconds, self.at_risk, self.runs = collections.Counter(), collections.Counter(), collections.Counter()

    def now(self):
        return time.time() + int(self.clock.read_text()) / 1000

    def count(self, at_risk=False):
        """Adds the time since the last call to the truth. Time at risk is metered, but may never reach the authority."""
        start, self.counted = self.counted, self.now()
        span = max(0, min(self.counted, self.end) - max(start, self.begin))
        for host in filter(lambda host: host.is_in_fleet, self.hosts):
            self.seconds["in fleet"] += span * host.gpus
            self.seconds["unmetered"] += 0 if host.is_running else span * host.gpus
            risk = self.at_risk if at_risk and host.name == "doomed" else collections.Counter()
            risk["all"] += span * host.gpus
            for job, fraction in host.shares() if host.is_running else []:
                self.seconds[job.account] += span * fraction
                risk[job.account] += span * fraction

    def advance(self, seconds):
        self.count()
        self.hub.must("clock", "advance", "0s")
        self.hub.must("clock", "advance", f"{seconds}s")
        self.count()

    def join(self, name, gpus):
        host = Host(self, name, gpus)
        self.hosts.append(host)
        host.must("up", "--detach", "--chips", "detect", "--join", self.hub.must("up", "token")["token"])

        def is_admitted():
            self.hub.run("admit", "--all")
            return all(chip["state"] == "observing" for chip in host.must("status")["chips"])
        if not eventually(is_admitted):
            raise RuntimeError(f"{name} was not admitted")
        self.count()
        host.is_running = host.is_in_fleet = True
        return host

    def change_jobs(self, host):
        for job in list(host.jobs.values()):
            fate = self.draw.random()
            if fate < 0.3:
                host.end(job, has_epilog=fate < 0.2)
            elif fate < 0.4:
                host.start(dataclasses.replace(job, account=self.draw.choice(ACCOUNTS)))
                self.runs[host.jobs[job.number].account] += 1
        for gpu in range(host.gpus):
            slices = self.draw.randint(1, 4) if (host.name, gpu) == ("mig", 0) else 0
            if self.draw.random() < 0.6 and slices + sum(job.slices for job in host.jobs.values()) <= 7:
                self.last_job += 1
                host.start(Job(self.last_job, self.draw.choice(ACCOUNTS), gpu, slices))
                self.runs[host.jobs[self.last_job].account] += 1

    def work_for(self, hours):
        until = self.now() + hours * HOUR
        while self.now() < until:
            for host in filter(lambda host: host.is_running and host.is_in_fleet, self.hosts):
                self.change_jobs(host)
            self.advance(self.draw.randint(5 * 60, 2 * HOUR))

    def stop_for(self, host, hours):
        host.must("down")
        self.count()
        host.is_running = False
        self.work_for(hours)
        host.must("up", "--detach")
        self.count()
        host.is_running = True

    def let_die(self, host):
        """The clock moves by its file here, because `clock advance` makes hosts send everything at once."""
        before = host.must("usage", "report")["total"]["chip_seconds"]
        self.count()
        (self.work / "next").write_text(f"{int(self.clock.read_text()) + 45 * 60_000}\n")
        (self.work / "next").replace(self.clock)
        eventually(lambda: host.must("usage", "report")["total"]["chip_seconds"] > before + 40 * 60, seconds=3)
        self.count(at_risk=True)
        host.kill()

    def retire(self, host):
        self.hub.must("chip", "retire", "--host", host.name, "--reason", "A test retires it.")
        self.count()
        host.is_in_fleet = False

    def play(self):
        self.hub.must("up", "--detach", "--chips", "detect", "--listen", f"127.0.0.1:{self.port}")
        self.count()
        self.hub.is_running = self.hub.is_in_fleet = True
        mig, doomed = self.join("mig", 2), self.join("doomed", 1)
        self.work_for(self.draw.uniform(2, 3))
        self.stop_for(mig, self.draw.uniform(0.5, 2))
        self.let_die(doomed)
        self.work_for(1)
        late = self.join("late", 1)
        self.retire(doomed)
        self.stop_for(self.draw.choice([mig, late]), 0)
        self.work_for(self.draw.uniform(1, 2))
        self.retire(late)
        self.work_for((self.end - self.now()) / HOUR + 0.1)
        self.join("april", 1)

    def close(self):
        for host in self.hosts:
            if (host.root / "home/process").exists():
                host.run("down")
        self.reservation.close()


def checks(fleet):
    """Yields each claim about the statements, and whether it holds."""
    period = ("--from", fleet.date, "--to", fleet.date, "--time-zone", "Europe/Berlin")
    status, statement = fleet.hub.run("usage", "statement", *period, "--out", "fleet")
    if "lines" not in statement:
        raise RuntimeError(statement)
    billed = {line["account"]: line["gpu_seconds"] for line in statement["lines"] if line["state"] == "allocated"}
    unfinished = [gap["gpu"] for gap in statement["gaps"] if gap["unfinished"]]
    yield f"only the dead host is unfinished: {unfinished}", unfinished == ["doomed/gpu0"] and status == 3 and not statement["complete"]
    yield f"the host that joined later is not missing: {statement['fleet']['gpus']} GPUs", statement["fleet"]["gpus"] == 5
    in_fleet = sum(statement["time"].values())
    yield f"the time in the fleet is {fleet.seconds['in fleet']:.0f} s: {in_fleet}", abs(in_fleet - fleet.seconds["in fleet"]) <= 3 * SLACK
    yield "the lines add up to it", abs(sum(line["gpu_seconds"] for line in statement["lines"]) - in_fleet) < 0.1
    lost = statement["time"]["unmetered_seconds"] - fleet.seconds["unmetered"]
    yield f"no more than the dead host's last hour is lost: {lost:.0f} s", -5 * SLACK <= lost <= fleet.at_risk["all"] + 120 + 5 * SLACK
    fingerprint = json.loads((fleet.hub.root / "home/client/context.json").read_text())["fingerprint"]
    customer = Host(fleet, "customer", 0)
    for account in ACCOUNTS:
        missing, allowed = fleet.seconds[account] - billed.get(account, 0), 60 * fleet.runs[account]
        yield f"{account} is right: {missing:.0f} s are missing", -allowed <= missing <= allowed + min(fleet.at_risk[account], lost)
        fleet.hub.run("usage", "statement", *period, "--account", account, "--out", account)
        own = customer.run("usage", "check", f"{account}.proof", "--trust", fingerprint)[1]
        yield f"{account} verifies its hours", own["result"] == "verified" and own["time"]["allocated_seconds"] == billed.get(account, 0)
        yield f"{account} has the fleet's entry in the log", own["log"]["index"] == statement["log"]["index"]
        proof = (fleet.work / f"{account}.proof").read_bytes()
        yield f"{account} learns no other account", all(other.encode() not in proof for other in ACCOUNTS if other != account)
        yield f"{account} has its share of the energy", abs(own["joules"] - 360 * billed.get(account, 0)) <= 0.01 * own["joules"]


def main(program, mocks, *seeds):
    results = []
    for seed in seeds or os.environ.get("DAYMARK_SEEDS", "1").split():
        with tempfile.TemporaryDirectory() as work, contextlib.closing(Fleet(os.path.abspath(program), mocks, work, seed)) as fleet:
            fleet.play()
            for claim, holds in checks(fleet):
                results.append(holds)
                print(f"seed {seed}: {'ok' if holds else 'FAILED'}: {claim}")
    if "DAYMARK_RESULTS" in os.environ:
        pathlib.Path(os.environ["DAYMARK_RESULTS"], "usage_truth.count").write_text(f"{sum(results)} {results.count(False)} 0\n")
    print(f"{sum(results)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
