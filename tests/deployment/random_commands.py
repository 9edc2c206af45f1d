"""The single commands and faults that restrictions.py draws, with the values of their arguments. None of them tidies up.

Daymark may refuse a command for one of the reasons in REFUSALS. It must then change nothing, which the next comparison checks.
"""
import datetime
import json
import re
import shutil

from deployment import HOUR, eventually
from modelled_fleet import PLACES, PROGRAM_LISTS

COMMANDS = {}
GPUS, GPUS_OR_FLEET = (0, 1, 1), (0, 1, None)
TERMS = [("cluster_max", size) for size in (1, 2, 4, 8, 16, 64)] + [("allowance_teraops", amount) for amount in (1, 10**7, 10**9, 10**11)] + \
    [("validity_s", days * 86400) for days in (5, 7)] + [("link_megabytes_per_second", speed) for speed in (0, 1000, 50_000)] + \
    [("job_classes", mask) for mask in (0, 3, 6)] + [("program_root", names) for names in (None, None, *PROGRAM_LISTS)]
REFUSALS = ("could never take effect", "is already pending", "--lift-restrictions", "would change nothing", "End the case with",
            "locate_fence_amendment", "locate_fence_site", "has already been appealed", "order_bounds", "charter_stop_before_notice",
            "have not reported a governor")


def command(weight, needs_authority=True, **arguments):
    def register(function):
        COMMANDS[function.__name__] = {"run": function, "weight": weight, "needs_authority": needs_authority, "arguments": arguments}
        return function
    return register


def attempt(fleet, *words):
    """The answer, or None if the command is refused."""
    status, answer = fleet.hub.run(*words)
    if status != 0 and not re.search("|".join(REFUSALS), json.dumps(answer)):
        fleet.disagree(f"`{words[0]} {words[1]}` is refused without a known reason", answer)
    return answer if status == 0 else None


def pick(fleet, number):
    gpus = [gpu for gpu in fleet.gpus if not gpu.is_released]
    return gpus[number % len(gpus)]


def scope(fleet, gpu):
    return [] if gpu is None else ["--chip", pick(fleet, gpu).chip]


def in_days(fleet, days):
    return datetime.datetime.fromtimestamp(fleet.now() // 1000 + days * 86400, datetime.timezone.utc).strftime("%FT%TZ")


def submit(fleet, kind, *words):
    """Drafts, signs and submits an order. Returns the answer, or None if a step is refused."""
    file = fleet.site.work / "next.order"
    file.unlink(missing_ok=True)
    return attempt(fleet, "order", "draft", kind, *words, "--out", file) and \
        attempt(fleet, "order", "sign", file, *fleet.signing("owner", "maker")) and attempt(fleet, "order", "submit", file)


# Terms

@command(8, False, changes=[[term] for term in TERMS] + [[one, other] for one in TERMS[:6] for other in TERMS[12:15]], gpu=(None, None, None, 1))
def set_terms(fleet, changes, gpu):
    terms = fleet.terms if gpu is None else fleet.terms.setdefault("terms", {}).setdefault(pick(fleet, gpu).chip, {})
    for name, value in changes:
        terms[name] = fleet.lists[value]["program_root"] if name == "program_root" and value else value
        if value is None:
            del terms[name]
    fleet.write_terms()
    return True


@command(3, zone=(None, "CN", "CN", "US", "unreachable"))
def set_geofence(fleet, zone):
    """The zone is everything but a country. No GPU has the round trips that `unreachable` asks for."""
    file = fleet.site.work / "fence.json"
    file.unlink(missing_ok=True)
    if zone and not attempt(fleet, "fence", "compile", "--fleet", "--not-country", "US" if zone == "unreachable" else zone, "--out", file):
        return False
    fleet.terms.pop("fence", None)
    if zone:
        text = file.read_text()
        fleet.terms["fence"] = json.loads(re.sub(r'("rtt_us": *)\d+', r"\g<1>1", text) if zone == "unreachable" else text)
    fleet.zone = zone
    fleet.write_terms()
    return True


# Orders

@command(2, programs=PROGRAM_LISTS, days=(5, 12, 40))
def set_policy(fleet, programs, days):
    return submit(fleet, "policy", "--programs", fleet.lists[programs]["file"], "--until", in_days(fleet, days))


@command(5, gpu=GPUS_OR_FLEET, days=(1, 5, 14), delay_days=(0, 0, 0, 6))
def suspend(fleet, gpu, days, delay_days):
    """A governor can tell which of two suspensions began first only if the clock stops between their starts."""
    fleet.move_clock(HOUR // 4)
    fleet.catch_up()
    start = ["--not-before", in_days(fleet, delay_days)] if delay_days else []
    answer = submit(fleet, "suspend", *scope(fleet, gpu), "--for", f"{days}d", *start, "--reason", "review")
    if answer:
        fleet.suspension = answer["hash"], scope(fleet, gpu)
    return answer


@command(2, gpu=GPUS_OR_FLEET)
def resume(fleet, gpu):
    return submit(fleet, "resume", *scope(fleet, gpu), "--reason", "review")


@command(2)
def appeal(fleet):
    if not fleet.suspension:
        return False
    digest, chips = fleet.suspension
    answer = attempt(fleet, "order", "appeal", digest, "--text", "We object.", *fleet.signing("owner"))
    if answer:
        fleet.appeal = answer["hash"], chips
        fleet.appeals[answer["hash"]] = fleet.model.number(digest)
        fleet.orders.append(({"kind": "appeal", "id": fleet.model.number(digest), "logged": fleet.now()}, chips[1:]))
    return answer


@command(1)
def confirm(fleet):
    return fleet.appeal and submit(fleet, "suspend", *fleet.appeal[1], "--confirms", fleet.appeal[0], "--reason", "review")


@command(2, gpu=GPUS)
def deny(fleet, gpu):
    evidence = fleet.site.work / "evidence"
    evidence.write_text("The GPU was moved.")
    answer = attempt(fleet, "chip", "deny", pick(fleet, gpu).chip, "--rule", "It must stay on site.", "--evidence", evidence,
                     "--answer", "Agreed.", *fleet.signing())
    if answer and answer["state"] == "denied":
        fleet.add_finding(answer["finding"])
    return answer


@command(1, gpu=GPUS)
def restore_licence(fleet, gpu):
    answer = attempt(fleet, "chip", "restore", pick(fleet, gpu).chip, *fleet.signing()[:4] if fleet.charter[0] >= 3 else [])
    if answer and fleet.charter[0] < 3:
        fleet.end_case(pick(fleet, gpu).chip)
    return answer


# Amendments

@command(2, change=(["--bound", "notice=4d"], ["--bound", "notice=3d"], ["--bound", "grace=4d"], ["--bound", "suspension_longest=6d"],
                    ["--bound", "appeal=4d"], ["--emergency-hours", "4"], ["--silence", "lapse"], ["--silence", "extended_grace"]))
def amend(fleet, change):
    return attempt(fleet, "charter", "amend", fleet.site.work / "next.charter", *change, "--submit", *fleet.signing(option="--sign-with"))


@command(1, latest=(1, 1, 2))
def end_restriction(fleet, latest):
    if fleet.charter[0] < 3 or len(fleet.restrictions) < latest:
        return False
    return amend(fleet, ["--end-restriction", fleet.restrictions[-latest]])


@command(2)
def upgrade(fleet):
    return fleet.charter[0] < 3 and attempt(fleet, "charter", "upgrade", *fleet.signing())


@command(2, party=("owner", "maker", "regulator"))
def replace_key(fleet, party):
    directory = fleet.site.work / f"keys{len(fleet.keys)}"
    fleet.hub.must("keygen", party, "--out", directory)
    fleet.add_keys(directory)
    return attempt(fleet, "charter", "replace-key", party, directory / f"{party}.pub", *fleet.signing())


@command(1.5, place=tuple(PLACES), beacon=range(4))
def replace_beacon(fleet, place, beacon):
    if fleet.beacons_added == 3:
        return False
    fleet.beacons_added += 1
    known = {helper["name"] for helper in fleet.hub.must("admit")["helpers"]}
    fleet.join_helper("beacon", PLACES[place])
    eventually(lambda: {helper["name"] for helper in fleet.hub.must("admit")["helpers"]} - known)
    new = ({helper["name"] for helper in fleet.hub.must("admit")["helpers"]} - known).pop()
    return attempt(fleet, "admit", new, "--replace", fleet.charter[8][beacon % len(fleet.charter[8])][0], *fleet.signing())


# GPUs

@command(0.5, options=([], ["--lift-restrictions"]))
def replace_gpu(fleet, options):
    if not fleet.is_on(fleet.host):
        return False
    spares = [chip["chip"] for chip in fleet.statuses[fleet.host]["chips"] if chip["state"] == "unprovisioned"]
    return spares and attempt(fleet, "chip", "replace", fleet.gpus_on(fleet.host)[0].chip, spares[0], *options, *fleet.signing())


@command(1, lifts_restrictions=(True, False))
def reinstall_host(fleet, lifts_restrictions):
    if not fleet.is_on(fleet.host):
        return False
    old = {gpu.name: gpu.chip for gpu in fleet.gpus_on(fleet.host) if not gpu.is_released}
    fleet.host.must("uninstall", "--yes", "--discard-data")
    fleet.gpus = fleet.gpus_on(fleet.hub)
    for waiting in fleet.hub.must("admit")["chips"]:
        fleet.hub.must("admit", "--decline", waiting["chip"])
    new = fleet.join_host()
    fleet.has_backup_of_host = False
    if not lifts_restrictions and fleet.charter[0] >= 3:
        eventually(lambda: all(waiting["host"] for waiting in fleet.hub.must("admit")["chips"]))
        for name, chip in old.items():
            fleet.carry_over(chip, new[int(name[-1])])
            fleet.hub.must("admit", new[int(name[-1])], *fleet.signing())
            fleet.hub.must("chip", "retire", chip, "--lift-restrictions", *fleet.signing())
        return True
    return attempt(fleet, "chip", "reinstall", fleet.host.name, "--lift-restrictions", *fleet.signing())


# Faults

@command(1, False, hours=(5, 30, 100, 300))
def switch_off_host(fleet, hours):
    fleet.switch_off(fleet.host, hours)
    return True


@command(1, hours=(5, 50, 200, 300))
def switch_off_authority(fleet, hours):
    fleet.switch_off(fleet.hub, hours)
    return True


@command(0.7, False, hours=(0, -30, 3, 40 * 24))
def set_wrong_clock(fleet, hours):
    """The host restarts with a clock that is wrong by so much. A running governor would take the jump for time that has passed."""
    was_on = fleet.is_on(fleet.host)
    fleet.switch_off(fleet.host, 0)
    fleet.host.error_ms = hours * HOUR
    fleet.host.set_clock()
    if was_on:
        fleet.switch_on(fleet.host)
    return True


@command(1)
def back_up(fleet):
    fleet.backup, fleet.has_backup_of_host = fleet.hub.must("authority", "backup")["backup"], True
    return True


@command(0.7)
def restore_authority(fleet):
    """The authority's directory is lost, and is restored from the last backup. A host that joined after that must join again."""
    backup = fleet.backup or fleet.hub.must("authority", "backup")["backup"]
    fleet.switch_off(fleet.hub, 0)
    shutil.rmtree(fleet.hub.home / "authority")
    fleet.hub.must("authority", "restore", backup, *[word for key in fleet.keys.values() if key.stem == "owner" for word in ("--key", key)])
    fleet.switch_on(fleet.hub)
    if fleet.backup and not fleet.has_backup_of_host:
        fleet.switch_off(fleet.host, 0)
        del fleet.off_until[fleet.host]
        fleet.join_host()
    return True
