"""Compares each GPU's status and its gate's answers with the reference model."""
import functools
import hashlib
import itertools
import pathlib

from deployment import HOUR
from modelled_fleet import PROGRAMS
from reference_model import UNLIMITED

MINUTE = 60_000
HORIZON = 200 * HOUR
LARGEST_JOB = 5000


@functools.cache
def digest_of(program):
    return hashlib.sha256(pathlib.Path(PROGRAMS[program][0]).read_bytes()).digest()


def tolerance(gpu, before, after):
    """A signed time is exact. Grace, a lapse and a suspension's budget are counted by the GPU, from when it notices them."""
    states = {before["state"], after["state"]}
    is_counted = "lapsed" in states or states == {"grace", "observing"} or before["state"] == "suspended"
    return 20 * MINUTE + gpu.grace_lost if is_counted else MINUTE


def possible_steps(gpu, steps, now):
    """The model's steps that may hold now, the most likely first."""
    found = []
    for number, step in enumerate(steps):
        following = steps[number + 1] if number + 1 < len(steps) else None
        has_begun = number == 0 or step["from"] - tolerance(gpu, steps[number - 1], step) <= now
        if has_begun and (not following or now <= following["from"] + tolerance(gpu, step, following)):
            found.append(step)
    return sorted(found, key=lambda step: (step["from"] > now, abs(now - step["from"])))


class Comparison:
    def __init__(self, fleet, random):
        self.fleet, self.random = fleet, random
        self.checks, self.states = 0, set()
        self.next_change = None  # its time, and the state until then

    def compare(self):
        fleet, changes = self.fleet, []
        for machine, status in fleet.statuses.items():
            chips = {chip["chip"]: chip for chip in status["chips"]}
            for gpu in fleet.gpus_on(machine):
                answer = fleet.ask_model(gpu, HOUR + gpu.grace_lost, HORIZON)
                changes += [(after["from"], before["state"]) for before, after in itertools.pairwise(answer["steps"]) if after["from"] > fleet.now()]
                self.compare_gpu(gpu, chips[gpu.chip], answer)
            self.compare_problems(machine, status)
        self.next_change = min(changes, default=None)

    def compare_gpu(self, gpu, status, answer):
        now = self.fleet.now()
        steps = possible_steps(gpu, answer["steps"], now)
        jobs = [(job, self.starts(gpu, job)) for job in self.jobs_for(steps[0])]
        found = min((self.differences(gpu, status, jobs, step) for step in steps), key=len)
        if status["licence"] and not gpu.is_released:
            left = int(status["licence"]["allowance_teraops"]) - int(status["licence"]["used_teraops"])
            if abs(left - answer["allowance_left"]) > 2 * gpu.most_work + gpu.last_leaf:
                found.append(("the allowance left differs", f"{left} instead of {answer['allowance_left']}"))
        if not gpu.is_released and now - gpu.heard_at > 100 * HOUR:
            found.append(("neither licences nor denials arrive", f"for {(now - gpu.heard_at) // HOUR} hours"))
        self.checks += 1
        self.states.add(steps[0]["state"])
        for kind, detail in found:
            expected = ", ".join(f"{name} {value}" for name, value in steps[0].items() if value and value != UNLIMITED and name != "from")
            self.fleet.disagree(kind, f"{gpu.machine.name}/{gpu.name}: {detail}; the model has {expected}")

    def jobs_for(self, step):
        """A job at the limits, and one that is beyond a limit unless there is none."""
        classes = [number for number in range(4) if step["job_classes"] >> number & 1]
        programs = [name for name in PROGRAMS if self.approves(step, name)] or list(PROGRAMS)
        within = {"world": min(step["cluster"], LARGEST_JOB), "class": self.random.choice(classes), "program": self.random.choice(programs)}
        beyond = [{**within, "world": within["world"] + 1}] if step["cluster"] != UNLIMITED else []
        beyond += [{**within, "class": number} for number in range(4) if number not in classes][:1]
        beyond += [{**within, "program": name} for name in PROGRAMS if name not in programs]
        return [within, *self.random.sample(beyond, min(1, len(beyond)))]

    def starts(self, gpu, job):
        lists = [word for one in self.fleet.lists.values() for word in ("--programs", one["file"])]
        return gpu.machine.succeeds("gate", "run", "--chip", gpu.name, "--gpus", 1, "--world", job["world"], "--class", job["class"], *lists,
                                    "--", *PROGRAMS[job["program"]])

    def approves(self, step, program):
        number = self.fleet.model.number
        lists = {0} | {number(bytes.fromhex(one["program_root"])) for one in self.fleet.lists.values() if program in one["programs"]}
        in_policy = step["policy_programs"] is None or number(digest_of(program)) in step["policy_programs"]
        return in_policy and not lists.isdisjoint([step["list"], *step["added_lists"]])

    def differences(self, gpu, status, jobs, step):
        if status["state"] != step["state"]:
            return [(f"a GPU is {status['state']} instead of {step['state']} ({step['cause']})", f"its reason is {status['reason']}")]
        found = []
        if step["state"] in ("licensed", "grace"):
            if status["licence"]["cluster_max"] != step["cluster"]:
                found.append(("status shows another cluster limit", status["licence"]["cluster_max"]))
            if status["licence"]["fenced"] != bool(step["geofence"]):
                found.append(("status shows another geofence", status["licence"]["fenced"]))
        for job, has_started in jobs:
            is_within = job["world"] <= step["cluster"] and step["job_classes"] >> job["class"] & 1 and self.approves(step, job["program"])
            if has_started != bool(step["may_work"] and is_within):
                found.append((f"the gate {'starts a job beyond' if has_started else 'refuses a job within'} the limits", job))
        return found

    def compare_problems(self, machine, status):
        fleet = self.fleet
        gpus = [gpu for gpu in fleet.gpus_on(machine) if not gpu.is_released]
        if any("less time than the notice period" in problem["text"] for problem in status["problems"]):
            # The authority must not issue this geofence under a charter whose notice period is longer than its grace period.
            for gpu in fleet.gpus:
                gpu.heard_at = fleet.now()
        elif fleet.is_on(fleet.hub) and all(fleet.now() - gpu.renewed_at < HOUR for gpu in gpus):
            for problem in status["problems"]:
                if problem["check"] == "licences":
                    fleet.disagree("a licence is reported as a problem just after its renewal", problem["text"])
