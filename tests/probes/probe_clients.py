"""The probes that both mocks share, and the clients with which they measure.

The dig options follow eperd/evtdig.c of RIPE-NCC/ripe-atlas-software-probe. The curl options
follow src/command/handlers/http/undici.ts of jsdelivr/globalping-probe.
"""
import dataclasses
import ipaddress
import json
import pathlib
import re
import subprocess
import tempfile
import threading

import dns.flags
import dns.message
import dns.name
import dns.rcode
import dns.rdata

TEST_NETWORKS = [ipaddress.ip_network(text) for text in (
    "127.0.0.0/8", "::1/128", "192.0.2.0/24", "198.51.100.0/24", "203.0.113.0/24")]
# Concurrent clients would compete for the processor and disturb each other's timings.
ONE_CLIENT = threading.Lock()


@dataclasses.dataclass(frozen=True)
class Probe:
    """An offline probe is known to be disconnected. A silent one is listed but never reports."""
    id: int
    city: str
    country: str
    lat: float
    lon: float
    namespace: str = ""
    offline: bool = False
    silent: bool = False
    anchor: bool = False
    lacks_ip_version: bool = False  # It is listed, but has no address of the target's IP version.


class Refusal(Exception):
    """Ends a request with an error. The arguments are the status, the body and the headers."""


def load_probes(path):
    return [Probe(**entry) for entry in json.loads(pathlib.Path(path).read_text())]


def may_measure(target):
    """Accepts only loopback and documentation addresses. A name could resolve to anything."""
    try:
        return (isinstance(target, str) and "%" not in target
                and any(ipaddress.ip_address(target) in network for network in TEST_NETWORKS))
    except ValueError:
        return False


def between(low, high):
    return lambda value: type(value) is int and low <= value <= high


def matching(pattern):
    return lambda value: isinstance(value, str) and re.fullmatch(pattern, value) is not None


def of_type(kind):
    return lambda value: type(value) is kind


def faults(value, rules, required=(), path=()):
    """Yields (path, "missing" | "unknown" | "invalid") for each fault of a JSON object.

    A rule is either a predicate or, for a nested object, another dictionary of rules.
    """
    if not isinstance(value, dict):
        yield path, "invalid"
        return
    yield from (((*path, name), "missing") for name in required if name not in value)
    for name, item in value.items():
        if name not in rules:
            yield (*path, name), "unknown"
        elif isinstance(rules[name], dict):
            yield from faults(item, rules[name], (), (*path, name))
        elif not rules[name](item):
            yield (*path, name), "invalid"


def run(probe, target, command):
    if not may_measure(target):
        raise ValueError(f"{target} is not a test address")
    prefix = ["ip", "netns", "exec", probe.namespace] if probe.namespace else []
    with ONE_CLIENT:
        return subprocess.run(prefix + command, stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, errors="replace")


def rebuild_message(text):
    """Rebuilds the first message in text that dig printed with +unknownformat."""
    status, number, flags = re.search(r"status: (\w+), id: (\d+)\n;; flags:(.*?);", text).groups()
    message = dns.message.Message(int(number))
    message.flags = dns.flags.from_text(flags)
    if edns := re.search(r"; EDNS: version: (\d+), flags:(.*?);.* udp: (\d+)", text):
        message.use_edns(int(edns[1]), dns.flags.edns_from_text(edns[2]), int(edns[3]))
    message.set_rcode(dns.rcode.from_text(status))
    for title, lines in re.findall(r";; (\w+) SECTION:\n((?:.+\n)+)", text):
        section = getattr(message, title.lower())
        for name, ttl, rdclass, rdtype, data in re.findall(
                r"^;?(\S+)\s+(?:(\d+)\s+)?CLASS(\d+)\s+TYPE(\d+)[ \t]*(.*)", lines, re.M):
            rrset = message.find_rrset(section, dns.name.from_text(name), int(rdclass),
                                       int(rdtype), create=True, force_unique=True)
            if data:
                rrset.add(dns.rdata.from_text(int(rdclass), int(rdtype), data), int(ttl))
    return message


def dig(probe, target, arguments):
    """Asks once. Returns the query, the answer and the milliseconds, with None for any absent."""
    done = run(probe, target, ["dig", "-r", "-u", "+qr", "+tries=1", "+nocookie", "+noadflag",
                               "+ignore", "+noednsnegotiation", "+unknownformat", f"@{target}",
                               *arguments])
    if done.returncode not in (0, 9):  # Status 9 means that no server replied.
        raise RuntimeError(f"dig failed: {done.stderr}")
    sent, _, received = done.stdout.partition(";; Got answer:")
    query = rebuild_message(sent) if ";; Sending:" in sent else None
    if not received:
        return query, None, None
    microseconds = int(re.search(r"Query time: (\d+) usec", received)[1])
    return query, rebuild_message(received), microseconds / 1000


def curl(probe, target, port, scheme, path, arguments):
    """Sends one request. Returns curl's report, the last block of headers and the body."""
    host = f"[{target}]" if ":" in target else target
    with tempfile.TemporaryDirectory() as directory:
        head, body = pathlib.Path(directory, "head"), pathlib.Path(directory, "body")
        head.touch()
        body.touch()
        done = run(probe, target, [
            "curl", "--disable", "--silent", "--noproxy", "*", "--globoff", "--insecure",
            "--compressed", "--max-time", "10", "--write-out", "%{json}", "--dump-header",
            str(head), "--output", str(body), *arguments, f"{scheme}://{host}:{port}/{path}"])
        if not done.stdout:
            raise RuntimeError(f"curl failed: {done.stderr}")
        # Some versions of curl write the status of a failed request as 000, which is not JSON.
        report = json.loads(re.sub(r'":000\b', '":0', done.stdout))
        blocks = head.read_bytes().decode("latin-1").replace("\r\n", "\n").strip().split("\n\n")
        return report, blocks[-1], body.read_bytes()
