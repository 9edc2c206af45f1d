"""Simulates the machines of a page. Each has its own network namespace on one bridge, host name and home directory.

A machine with an address in 10.0.0.0/24 is on a second bridge, behind the NAT of the machine named `gateway`. Each of the others
has the name NAME.example.org, and the gateway is also fleet.example.org.

Everything runs in a sandbox of namespaces. Its network has no route to the outside, its files are in memory, and the kernel
terminates its processes with the first one, so nothing is left to clean up however the test ends.
"""
import os
import pathlib
import subprocess
import sys

from shell import CLOCK_NOTICE, ROOT, Shell

IN_SANDBOX = "DAYMARK_GUIDE_SANDBOX"
SANDBOX = ["unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc"]
SCRATCH = pathlib.Path("/run/guide")
HOMES = SCRATCH / "machines"


def obstacle() -> str:
    """Why this computer cannot simulate machines, or nothing."""
    if IN_SANDBOX in os.environ:
        return ""
    if os.geteuid() != 0:
        return "This guide needs root, for network namespaces."
    trial = "mount -t tmpfs none /run && ip link add name switch type bridge && ip link add name one type veth peer name two"
    done = subprocess.run([*SANDBOX, "sh", "-c", trial], capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else f"This guide needs namespaces, a bridge and veth devices: {done.stderr.strip()}"


def enter_sandbox() -> None:
    """Restarts this program in the sandbox. The first process there is a shell, because it must reap the daemons that exit."""
    if IN_SANDBOX not in os.environ:
        init = ["bash", "-c", 'mount -t tmpfs none /run && "$@"; exit', "init"]
        os.execvpe("unshare", [*SANDBOX, *init, sys.executable, "-B", *sys.argv], os.environ | {IN_SANDBOX: "1"})


def is_private(address: str) -> bool:
    return address.startswith("10.")


def set_names(addresses: dict[str, str]) -> None:
    """Replaces the system's resolver in the sandbox. A page can edit the file $GUIDE_SCRATCH/hosts."""
    lines = [f"{address} {name}.example.org" for name, address in addresses.items() if not is_private(address)]
    if "gateway" in addresses:
        lines.append(f"{addresses['gateway']} fleet.example.org")
    for name, text in (("hosts", "\n".join(["127.0.0.1 localhost", *lines, ""])), ("nsswitch.conf", "hosts: files\n")):
        (SCRATCH / name).write_text(text)
        subprocess.run(["mount", "--bind", SCRATCH / name, f"/etc/{name}"], check=True)


def plug_in(shell: Shell, device: str, address: str) -> None:
    bridge = "private" if is_private(address) else "switch"
    subprocess.run(f"ip link add name {device}-{shell.bash.pid} master {bridge} up type veth peer name {device} netns {shell.bash.pid}".split(), check=True)
    run_or_exit(shell, f"ip address add {address}/24 dev {device}\nip link set {device} up")


def start(addresses: dict[str, str], program_directory: pathlib.Path) -> dict[str, Shell]:
    HOMES.mkdir(parents=True)
    (SCRATCH / "clock").write_text("0\n")
    set_names(addresses)
    for bridge in ("switch", "private"):
        subprocess.run(f"ip link add name {bridge} up type bridge".split(), check=True)
    shells = {}
    for name, address in addresses.items():
        (HOMES / name).mkdir()
        shell = shells[name] = Shell(SCRATCH, program_directory, name, ["unshare", "--net", "--uts", "--mount"])
        run_or_exit(shell, f'hostname {name}\nHOSTNAME={name}\nmount --bind {HOMES / name} "$HOME"\ncd\nip link set lo up\n'
                           f"export GUIDE_PROGRAM='{program_directory}/daymark' GUIDE_CLOCK={SCRATCH}/clock GUIDE_HOMES={HOMES}\n"
                           f"PATH='{ROOT}/tests/guides/bin':$PATH")
        plug_in(shell, "eth0", address)
        if is_private(address):
            run_or_exit(shell, "ip route add default via 10.0.0.1")
        if name == "gateway":
            plug_in(shell, "eth1", "10.0.0.1")
            run_or_exit(shell, "echo 1 >/proc/sys/net/ipv4/ip_forward\n"
                               "nft 'table ip nat { chain out { type nat hook postrouting priority srcnat; oifname eth0 masquerade; }; }'")
    return shells


def run_or_exit(shell: Shell, commands: str) -> None:
    output = shell.run(commands, stop_at_error=True)
    if shell.status != 0:
        sys.exit(f"The machine {shell.name} did not start:\n{output}")


def log_tails() -> str:
    """The last lines of every service's log, which are lost with the sandbox."""
    logs = sorted([*HOMES.glob("*/*.log"), *HOMES.glob("*/*/log/*.log")])
    return "\n".join(f"{log.relative_to(HOMES)}: {line}" for log in logs
                     for line in CLOCK_NOTICE.sub("", log.read_text(errors="replace")).splitlines()[-3:])
