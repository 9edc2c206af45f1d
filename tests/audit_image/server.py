#!/usr/bin/python3
"""Boots an audit image on a simulated GPU server (QEMU, OVMF and swtpm), and prints its serial console.

It switches the server off when the image stops or starts to retry. The server gets its address by DHCP in 10.0.2.0/24, and reaches
this machine's addresses through the gateway 10.0.2.2, which also stands for 127.0.0.1. Arguments after -- are passed to QEMU.
"""
import argparse
import contextlib
import os
import re
import socket
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from pathlib import Path

FIRMWARE = Path("/usr/share/OVMF")
LAST_LINE = re.compile("The audit image has stopped|Still waiting|end Kernel panic|No bootable option|UEFI Interactive Shell")
TERMINAL_CODES = re.compile(r"\x1b\[[0-9;=?]*[A-Za-z]")
BOOT_SECONDS = 600


@contextlib.contextmanager
def tpm(state: Path, control: Path) -> Iterator[list[str]]:
    """Runs a TPM that keeps its keys in `state`, and yields QEMU's arguments for it."""
    if not state.exists():
        state.mkdir()
        subprocess.run(["swtpm_setup", "--tpm2", "--tpmstate", state, "--pcr-banks", "sha256"], check=True, stdout=subprocess.DEVNULL)
    with socket.create_server(str(control), family=socket.AF_UNIX) as listener:
        process = subprocess.Popen(["swtpm", "socket", "--tpm2", "--tpmstate", f"dir={state}", "--ctrl", f"type=unixio,fd={listener.fileno()}"],
                                   pass_fds=[listener.fileno()])
    try:
        yield ["-chardev", f"socket,id=tpm,path={control}", "-tpmdev", "emulator,id=tpm,chardev=tpm", "-device", "tpm-tis,tpmdev=tpm"]
    finally:
        process.terminate()
        process.wait()


def hardware(options: argparse.Namespace) -> list[str]:
    devices = [] if options.no_iommu else ["intel-iommu"]
    devices += ["VGA", "qemu-xhci", "usb-bot,id=usb", f"scsi-{'cd' if options.cd else 'hd'},bus=usb.0,drive=medium,bootindex=1"]
    devices += [] if options.no_network else ["virtio-net-pci,netdev=net,romfile="]
    devices += [f"mock-h20,addr={0x10 + index:x}" for index in range(options.gpus)]
    return ["-machine", "q35", "-accel", "tcg", "-cpu", "qemu64,+rdrand", "-m", "1024", "-nodefaults", "-no-reboot", "-display", "none",
            "-smbios", f"type=1,serial={options.server.name}", "-smbios", f"type=3,serial={options.server.name}",
            "-drive", f"if=pflash,format=raw,readonly=on,file={FIRMWARE}/OVMF_CODE_4M.fd",
            "-drive", f"if=pflash,format=raw,snapshot=on,file={FIRMWARE}/OVMF_VARS_4M.fd",
            "-drive", f"if=none,id=medium,format=raw,readonly=on,file={options.image}",
            *([] if options.no_network else ["-netdev", "user,id=net,ipv6=off"]),
            *(word for device in devices for word in ("-device", device))]


def switch_off(monitor: Path, screenshot: Path) -> None:
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(str(monitor))
        connection.sendall(f'screendump "{screenshot}" -f png\nquit\n'.encode())
        while connection.recv(4096):
            pass


def boot(arguments: list[str], scratch: Path, screenshot: Path, attempts: int) -> bool:
    """Returns whether the console reached one of the last lines in time."""
    subprocess.run(["cc", "-shared", "-fPIC", "-o", scratch / "mock_h20.so", Path(__file__).resolve().with_name("mock_h20.c")], check=True)
    qemu = subprocess.Popen(["qemu-system-x86_64", *arguments, "-serial", "stdio", "-monitor", f"unix:{scratch}/monitor,server=on,wait=off"],
                            env=os.environ | {"LD_PRELOAD": str(scratch / "mock_h20.so")},
                            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, errors="replace")
    deadline = threading.Timer(BOOT_SECONDS, qemu.kill)
    deadline.start()
    try:
        for line in qemu.stdout or []:
            print(TERMINAL_CODES.sub("", line), end="", flush=True)
            attempts -= line.startswith("Trying again in")
            if attempts == 0 or LAST_LINE.search(line):
                switch_off(scratch / "monitor", screenshot)
                return True
        return False
    finally:
        deadline.cancel()
        qemu.kill()
        qemu.wait()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", type=Path, help="directory for the server's TPM and screen.png; its name is the server's serial number")
    parser.add_argument("image", type=Path)
    parser.add_argument("--cd", action="store_true", help="attach the image as a USB CD-ROM, as a BMC does, and not as a USB stick")
    parser.add_argument("--gpus", type=int, default=8, help="number of H20 GPUs on the PCI bus (default: 8)")
    parser.add_argument("--attempts", type=int, default=1, help="number of failed attempts after which to switch off (default: 1)")
    for part in ("TPM", "IOMMU", "network"):
        parser.add_argument(f"--no-{part.lower()}", action="store_true", help=f"leave out the {part}")
    own = sys.argv.index("--") if "--" in sys.argv else len(sys.argv)
    options = parser.parse_args(sys.argv[1:own])
    options.server.mkdir(parents=True, exist_ok=True)
    with contextlib.ExitStack() as stack:
        scratch = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        tpm_arguments = [] if options.no_tpm else stack.enter_context(tpm(options.server.resolve() / "tpm", scratch / "tpm"))
        if not boot([*hardware(options), *tpm_arguments, *sys.argv[own + 1:]], scratch, options.server / "screen.png", options.attempts):
            sys.exit(f"QEMU ended early, or the image did not finish within {BOOT_SECONDS} seconds.")


if __name__ == "__main__":
    main()
