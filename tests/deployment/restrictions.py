"""Gives a real fleet random commands and faults for 90 simulated days, and compares every GPU with the reference model after each step.

A failure prints its seed and the shortest sequence of steps that was found to fail in the same way, which --replay accepts.
"""
import argparse
import collections
import concurrent.futures
import json
import os
import random
import subprocess
import sys
import tempfile
import time

from comparison import MINUTE, Comparison
from deployment import HOUR, Site
from modelled_fleet import ModelledFleet
from random_commands import COMMANDS
from reference_model import Model

CHARTERS = ("trial", "production", "owner-controlled")
FIRST_EDITIONS = {"trial": 3, "production": 3, "owner-controlled": 2}  # A drawn command upgrades the last one.
DAYS = 90
WAITS_H = (2, 7, 20, 40, 70, 110, 160)
LONGEST_MOVE = 44 * HOUR  # less than the age at which signed time expires


def draw(seed, charter):
    """The steps depend on the seed alone, so that any of them can be left out."""
    chance, steps, hours = random.Random(f"{seed} {charter}"), [], 0
    while hours < DAYS * 24:
        for name in chance.choices(list(COMMANDS), [one["weight"] for one in COMMANDS.values()], k=chance.randint(1, 2)):
            steps.append([name, {argument: chance.choice(values) for argument, values in COMMANDS[name]["arguments"].items()}])
        steps.append(["wait", {"hours": chance.choice(WAITS_H)}])
        hours += steps[-1][1]["hours"]
    return steps


class Run:
    def __init__(self, fleet, keeps_going):
        self.fleet, self.keeps_going = fleet, keeps_going
        self.comparison = Comparison(fleet, random.Random(0))
        self.accepted, self.first = collections.Counter(), {}  # for each kind of disagreement, its step and details
        self.step = 0

    def check(self):
        self.fleet.catch_up()
        self.comparison.compare()
        for kind, detail in self.fleet.disagreements:
            self.first.setdefault(kind, (self.step, detail))
        self.fleet.disagreements.clear()

    def is_over(self):
        return self.first and not self.keeps_going

    def wait(self, hours):
        """Stops just after each change that the model predicts, and just before some."""
        fleet = self.fleet
        end = fleet.now() + hours * HOUR
        while (now := fleet.now()) < end and not self.is_over():
            stops = [end, now + LONGEST_MOVE, *fleet.off_until.values()]
            if self.comparison.next_change:
                change, state = self.comparison.next_change
                # A governor would count as grace the whole move in which a suspension ends.
                is_early = change - now > 10 * MINUTE and (state == "suspended" or self.comparison.random.random() < 0.3)
                stops.append(change + (-3 if is_early else 3) * MINUTE)
            fleet.move_clock(max(min(stops) - now, 1000))
            for machine in [machine for machine, until in fleet.off_until.items() if until <= fleet.now()]:
                fleet.switch_on(machine)
            self.check()

    def play(self, charter, edition, steps, is_verbose):
        self.fleet.start(charter, edition)
        self.check()
        for self.step, (name, arguments) in enumerate(steps, 1):
            if self.is_over():
                break
            is_done = True
            if name == "wait":
                self.wait(**arguments)
            else:
                is_possible = self.fleet.is_on(self.fleet.hub) or not COMMANDS[name]["needs_authority"]
                is_done = is_possible and COMMANDS[name]["run"](self.fleet, **arguments)
                self.accepted[name] += bool(is_done)
                if is_possible:
                    self.check()
            if is_verbose:
                states = [chip["state"] for status in self.fleet.statuses.values() for chip in status["chips"]]
                print(f"{charter}, step {self.step}, day {self.fleet.site.now_ms / 24 / HOUR:.1f}:", name, arguments,
                      "" if is_done else "(refused)", *states, flush=True)


def play(options, charter, steps):
    with tempfile.TemporaryDirectory() as work:
        site, model = Site(options.program, work), Model(options.model)
        run = Run(ModelledFleet(site, model, options.verbose > 1), options.keep_going)
        try:
            run.play(charter, options.edition or FIRST_EDITIONS[charter], steps, options.verbose)
        except (RuntimeError, LookupError, OSError) as error:
            run.first.setdefault("a command that must work fails", (run.step, repr(error)))
        finally:
            run.fleet.stop_beacon()
            site.close()
            model.close()
            if run.first and "DAYMARK_KEEP" in os.environ:
                subprocess.run(["cp", "-r", work, os.environ["DAYMARK_KEEP"]], check=False)
    return run


def shorten(steps, fails_at, deadline):
    """Leaves out ever smaller parts. `fails_at` returns the number of the step that fails, or None."""
    size = max(len(steps) // 2, 1)
    while size and time.monotonic() < deadline:
        start, length = 0, len(steps)
        while start < len(steps) and time.monotonic() < deadline:
            shorter = steps[:start] + steps[start + size:]
            if (step := fails_at(shorter)) is None:
                start += size
            else:
                steps = shorter[:step]
        if size > 1 or len(steps) == length:
            size //= 2
    return steps


def report(options, seed, charter, steps, run):
    for kind, (step, detail) in run.first.items():
        print(f"seed {seed}, {charter}, step {step}: {kind}: {detail}", flush=True)
    for kind, (step, _) in list(run.first.items())[:1]:
        shortest = shorten(steps[:step], lambda shorter: play(options, charter, shorter).first.get(kind, [None])[0],
                           time.monotonic() + options.shorten_for)
        print(f"The shortest sequence found: --charter {charter} --replay '{json.dumps(shortest)}'", flush=True)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("model", help="the program built from model_program.cc")
    parser.add_argument("seeds", nargs="*", default=os.environ.get("DAYMARK_SEEDS", "1").split())
    parser.add_argument("--charter", choices=CHARTERS, help="run only this charter")
    parser.add_argument("--replay", type=json.loads, metavar="STEPS", help="run these steps instead of random ones")
    parser.add_argument("--edition", type=int, choices=(2, 3), help="start every fleet with this edition")
    parser.add_argument("--keep-going", action="store_true", help="report the first disagreement of each kind")
    parser.add_argument("--shorten-for", type=float, default=600, metavar="SECONDS", help="how long to look for a shorter sequence")
    parser.add_argument("--verbose", "-v", action="count", default=0, help="print each step; if given twice, also what each GPU receives")
    return parser.parse_args()


def main():
    options, checks, failed = parse_options(), 0, 0
    for seed in options.seeds:
        sequences = {charter: options.replay or draw(seed, charter) for charter in ([options.charter] if options.charter else CHARTERS)}
        with concurrent.futures.ThreadPoolExecutor() as pool:
            runs = list(pool.map(lambda item: play(options, *item), sequences.items()))
        for (charter, steps), run in zip(sequences.items(), runs):
            print(f"seed {seed}, {charter}: {run.accepted.total()} commands were accepted, and GPUs were {', '.join(sorted(run.comparison.states))}")
            report(options, seed, charter, steps, run)
            checks, failed = checks + run.comparison.checks, failed + len(run.first)
    if "DAYMARK_RESULTS" in os.environ:
        with open(f"{os.environ['DAYMARK_RESULTS']}/restrictions.count", "w", encoding="utf-8") as out:
            print(checks - failed, failed, 0, file=out)
    print(f"{checks - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
