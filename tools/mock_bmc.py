#!/usr/bin/env python3
"""Runs mock BMCs of servers with eight H20 GPUs on loopback ports, for trying `daymark audit answer --bmcs`.

It writes these files to DIRECTORY, the last one when the BMCs are ready: shipping.csv (the GPUs), root.pem (the test root that their
signatures lead to), tls-ca.pem, credentials.csv and bmcs.csv. It runs until it is stopped, and then prints the number of open sessions.
To simulate a firmware update of all ERoTs, write any new text to the file erot-version in DIRECTORY.

The resources follow those that NVIDIA published of a DGX H100 (NVIDIA/libredfish). Sessions, paging and tasks follow the Redfish
specification (DSP0266), NVIDIA/bmcweb and NVIDIA/nv-redfish. The reports follow SPDM 1.1 (DSP0274). No real report of a GPU's ERoT is
public, so the measurements are invented in the layout that NVIDIA documents for other ERoTs.
"""
import argparse
import asyncio
import base64
import dataclasses
import datetime
import hashlib
import ipaddress
import json
import lzma
import os
import pathlib
import resource
import secrets
import signal
import ssl
import struct
import sys
import time
import uuid
from typing import Any, cast

try:
    from cryptography import x509
    from cryptography.hazmat.primitives import hashes, serialization
    from cryptography.hazmat.primitives.asymmetric import ec, utils
except ImportError:
    # Only the system's Python sees the module that apt installs, and another Python may come first in PATH.
    SYSTEM_PYTHON = "/usr/bin/python3"
    if sys.executable == SYSTEM_PYTHON or not os.path.exists(SYSTEM_PYTHON):
        raise
    os.execv(SYSTEM_PYTHON, [SYSTEM_PYTHON, *sys.argv])

Json = dict[str, Any]
Response = tuple[int, dict[str, str], Json | bytes]

ROOT = "/redfish/v1"
SESSIONS = ROOT + "/SessionService/Sessions"
INTEGRITY = ROOT + "/ComponentIntegrity"
ACTION = "#ComponentIntegrity.SPDMGetSignedMeasurements"
PAGE_SIZE = 10
OTHER_COMPONENTS = ["BIOS_0", "BMC_0", "BMC_1", "FPGA_0", "NVSwitch_0", "NVSwitch_1", "NVSwitch_2", "NVSwitch_3", "PCIeSwitch_0"]
# The servers take turns with these ways to deliver the result of an action.
TASK_STYLES = ["monitor names result", "task names result", "monitor returns result", "no task"]
FAULTS = {
    "hang": "never responds",
    "nonsense": "responds with something that is not JSON",
    "endless-pages": "has a collection whose pages never end",
    "no-attestation": "has no ComponentIntegrity",
    "busy": "first responds to every action with status 503",
    "tls12": "has only TLS 1.2, and closes the connection after every response",
    "stuck-task": "never finishes the first GPU's task",
    "failed-task": "aborts the first GPU's task",
    "replay": "returns an old report for the first GPU",
    "changed-report": "changes one byte in the first GPU's report",
    "switch": "lets the ERoT of an NVSwitch sign for the first GPU",
    "one-key": "lets the second GPU's ERoT sign for the first GPU too",
    "odd-firmware": "has other firmware on the first GPU",
    "empty-link": "does not say which GPU the first ERoT protects",
    "expired": "has a TLS certificate that expired in 2021",
}


@dataclasses.dataclass
class Identity:
    key: ec.EllipticCurvePrivateKeyWithSerialization
    name: x509.Name
    chain: str  # PEM, with the root first, as on Hopper boards.


def certify(name: str, issuer: Identity | None, leaf_name: x509.GeneralName | None = None, curve: ec.EllipticCurve = ec.SECP384R1(),
            last_year: int = 9999) -> Identity:
    key = cast(ec.EllipticCurvePrivateKeyWithSerialization, ec.generate_private_key(curve))
    subject = x509.Name([x509.NameAttribute(x509.NameOID.ORGANIZATION_NAME, "Daymark test"), x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
    issuer = issuer or Identity(key, subject, "")
    is_ca = leaf_name is None
    builder = (x509.CertificateBuilder().subject_name(subject).issuer_name(issuer.name).public_key(key.public_key())
               .serial_number(x509.random_serial_number())
               .not_valid_before(datetime.datetime(2020, 1, 1)).not_valid_after(datetime.datetime(last_year, 12, 31))
               .add_extension(x509.KeyUsage(not is_ca, False, False, False, False, is_ca, False, False, False), critical=True))
    builder = builder.add_extension(x509.SubjectAlternativeName([leaf_name]) if leaf_name else x509.BasicConstraints(True, None), critical=is_ca)
    return Identity(key, subject, issuer.chain + builder.sign(issuer.key, hashes.SHA384()).public_bytes(serialization.Encoding.PEM).decode())


def new_signer(provisioner: Identity, is_erot: bool) -> Identity:
    info = (("Microchip:CEC173x-S1:" if is_erot else "NVIDIA:GB100:") + secrets.token_hex(8).upper()).encode()
    dmtf_name = x509.OtherName(x509.ObjectIdentifier("1.3.6.1.4.1.412.274.1"), bytes([0x0C, len(info)]) + info)
    boot_rom = certify("CEC173x-S1 BROM CA" if is_erot else "GB100 A01 FSP BROM", provisioner)
    return certify("CEC173x-S1 FMC LF" if is_erot else "GB100 A01 FSP FMC LF", boot_rom, dmtf_name)


def sign_measurements(signer: Identity, nonce: bytes, fault: str, version: bytes) -> bytes:
    """Returns GET_MEASUREMENTS for all indices, followed by the signed MEASUREMENTS response."""
    values = {index: (0x01, hashlib.sha384(bytes([index]) + version).digest()) for index in range(1, 65)}
    values[1] = (0x83, b"\0\0\0\1")
    values[2] = (0x82, b"NVS" if fault == "switch" else b"GPU")
    values[26] = (0x82, hashlib.sha256(signer.chain.encode()).digest()[:8])  # Like a serial number, it differs on every device.
    if fault == "odd-firmware":
        values[9] = (0x01, hashlib.sha384(b"other firmware").digest())
    record = b"".join(struct.pack("<BBHBH", index, 1, len(value) + 3, kind, len(value)) + value for index, (kind, value) in values.items())
    request = b"\x11\xE0\x01\xFF" + (bytes(32) if fault == "replay" else nonce) + b"\0"
    message = request + b"\x11\x60\0\0" + bytes([len(values)]) + len(record).to_bytes(3, "little") + record + os.urandom(32) + b"\0\0"
    r, s = utils.decode_dss_signature(signer.key.sign(message, ec.ECDSA(hashes.SHA384())))
    if fault == "changed-report":
        message = message[:-40] + bytes([message[-40] ^ 1]) + message[-39:]
    return message + r.to_bytes(48, "big") + s.to_bytes(48, "big")


def link(path: str) -> Json:
    return {"@odata.id": path}


def integrity_resource(name: str, protected: str) -> Json:
    certificate = link(f"{ROOT}/Chassis/{name}/Certificates/CertChain")
    return {"Id": name, "ComponentIntegrityEnabled": True, "ComponentIntegrityType": "SPDM", "TargetComponentURI": f"{ROOT}/Chassis/{name}",
            "Actions": {ACTION: {"target": f"{INTEGRITY}/{name}/Actions/SPDMGetSignedMeasurements"}},
            "Links": {"ComponentsProtected": [link(protected)]},
            "SPDM": {"IdentityAuthentication": {"ResponderAuthentication": {"ComponentCertificate": certificate}}}}


def h20_resources(server: int) -> dict[str, Json]:
    names = sorted(OTHER_COMPONENTS + [f"GPU_SXM_{slot}" for slot in range(1, 9)])
    out = {INTEGRITY: {"Members": [link(f"{INTEGRITY}/HGX_ERoT_{name}") for name in names]}}
    for slot in range(1, 9):
        processor, serial = f"{ROOT}/Systems/HGX_Baseboard_0/Processors/GPU_SXM_{slot}", f"16520{server:05}00{slot}"
        gpu: Json = {"Id": f"GPU_SXM_{slot}", "ProcessorType": "GPU", "Model": "NVIDIA H20", "SerialNumber": serial,
                     "FirmwareVersion": "96.00.99.00.1D", "UUID": str(uuid.uuid5(uuid.NAMESPACE_OID, serial)), "Status": {"State": "Enabled"}}
        out |= {processor: gpu, f"{INTEGRITY}/HGX_ERoT_GPU_SXM_{slot}": integrity_resource(f"HGX_ERoT_GPU_SXM_{slot}", processor)}
    return out


def read_resources(file: pathlib.Path) -> dict[str, Json]:
    return cast(dict[str, Json], json.loads(lzma.decompress(file.read_bytes()) if file.suffix == ".xz" else file.read_bytes()))


def error(status: int, message: str, headers: dict[str, str] | None = None) -> Response:
    return status, headers or {}, {"error": {"code": "Base.1.18.GeneralError", "message": message}}


class Bmc:
    def __init__(self, number: int, options: argparse.Namespace, provisioner: Identity, password: str) -> None:
        self.name = f"node{number}"
        self.options, self.password = options, password
        self.fault = dict(options.fault).get(number, "")
        self.style = TASK_STYLES[(number - 1) % len(TASK_STYLES)]
        self.sessions: dict[str, str] = {}
        self.tasks: dict[str, tuple[float, str, str]] = {}  # When each task ends, its final state, and the path of its result.
        self.attempted: set[str] = set()
        self.signers: dict[str, Identity] = {}
        self.resources = read_resources(options.resources) if options.resources else h20_resources(number)
        self.is_recording = ROOT in self.resources
        if not self.is_recording:
            self.add_server(number)
        self.certificates: dict[str, str] = {}  # The path of the certificate for each action.
        self.add_signers(provisioner)
        if self.fault == "no-attestation":
            self.resources[ROOT].pop("ComponentIntegrity", None)
            self.resources.pop(INTEGRITY, None)

    def add_server(self, number: int) -> None:
        """Adds what a server has besides the resources of its GPUs."""
        board = ROOT + "/Systems/HGX_Baseboard_0"
        processors = [link(path) for path, one in self.resources.items() if "ProcessorType" in one]
        self.resources |= {
            ROOT: {"RedfishVersion": "1.17.0", "Systems": link(ROOT + "/Systems"), "ComponentIntegrity": link(INTEGRITY),
                   "Links": {"Sessions": link(SESSIONS)}},
            ROOT + "/Systems": {"Members": [link(ROOT + "/Systems/Server"), link(board)]},
            ROOT + "/Systems/Server": {"SerialNumber": f"SRV{number:05}"},
            board: {"SerialNumber": None, "Processors": link(board + "/Processors")},
            board + "/Processors": {"Members": processors}}
        for path in (member["@odata.id"] for member in self.resources[INTEGRITY]["Members"]):
            name = path.rsplit("/", 1)[1]
            self.resources.setdefault(path, integrity_resource(name, f"{ROOT}/Chassis/{name}"))

    def add_signers(self, provisioner: Identity) -> None:
        """Gives each GPU a test key. A recording keeps its certificates, and the result of the action names the test certificate."""
        for path in (member["@odata.id"] for member in self.resources.get(INTEGRITY, {}).get("Members", [])):
            name, component = path.rsplit("/", 1)[1], self.resources.get(path, {})
            if "GPU" not in name or ACTION not in component.get("Actions", {}):
                continue
            if self.fault == "empty-link" and not self.signers:
                component["Links"]["ComponentsProtected"] = []
            is_copy = self.fault == "one-key" and len(self.signers) == 1
            signer = next(iter(self.signers.values())) if is_copy else new_signer(provisioner, "ERoT" in name)
            action = component["Actions"][ACTION]["target"]
            self.signers[action] = signer
            self.certificates[action] = f"{ROOT}/Chassis/{name}/Certificates/" + ("TestChain" if self.is_recording else "CertChain")
            self.resources[self.certificates[action]] = {"CertificateType": "PEMchain", "CertificateString": signer.chain}

    def respond(self, method: str, target: str, headers: dict[str, str], body: Json) -> Response:
        path, _, query = target.partition("?")
        path = path.rstrip("/")
        if self.fault == "nonsense":
            return 200, {}, b"<html>\x1b[2J\xff"
        if method == "POST" and not headers.get("content-type", "").startswith("application/json"):
            return error(415, "The media type is not supported.")
        if (method, path) == ("POST", SESSIONS):
            return self.log_in(body)
        if path != ROOT and headers.get("x-auth-token") not in self.sessions.values():
            return error(401, "There is no valid session.")
        if method == "DELETE" and self.sessions.pop(path, ""):
            return 204, {}, b""
        if method == "POST" and path in self.signers:
            return self.start_task(path, body)
        if method == "GET" and path.removesuffix("/Monitor") in self.tasks:
            return self.poll(path)
        if method != "GET" or path not in self.resources:
            return error(404, "The resource was not found.")
        return 200, {}, self.resources[path] if self.is_recording else self.page(path, int(query.removeprefix("$skip=") or 0))

    def log_in(self, body: Json) -> Response:
        if body != {"UserName": "auditor", "Password": self.password}:
            return error(401, "The user name or password is wrong.")
        path = f"{SESSIONS}/{secrets.token_hex(5)}"
        self.sessions[path] = secrets.token_hex(16)
        return 201, {"X-Auth-Token": self.sessions[path], "Location": path}, link(path)

    def page(self, path: str, skip: int) -> Json:
        out: Json = link(path) | self.resources[path]
        if members := out.get("Members"):
            out |= {"Members": members[skip:skip + PAGE_SIZE], "Members@odata.count": len(members)}
            if skip + PAGE_SIZE < len(members) or self.fault == "endless-pages":
                out["Members@odata.nextLink"] = f"{path}?$skip={skip + PAGE_SIZE}"
        return out

    def start_task(self, action: str, body: Json) -> Response:
        if len(body.get("Nonce", "")) != 64 or not set(body) <= {"Nonce", "SlotId", "MeasurementIndices"}:
            return error(400, "A parameter of the action is not valid.")
        if self.fault == "busy" and action not in self.attempted:
            self.attempted.add(action)
            return error(503, "The service is temporarily unavailable.", {"Retry-After": "0"})
        fault = self.fault if action == next(iter(self.signers)) else ""
        update = self.options.directory / "erot-version"
        report = sign_measurements(self.signers[action], bytes.fromhex(body["Nonce"]), fault, update.read_bytes() if update.exists() else b"")
        self.resources[action + "/data"] = {"SignedMeasurements": base64.b64encode(report).decode(), "Version": "1.1.0",
                                            "HashingAlgorithm": "TPM_ALG_SHA_384", "SigningAlgorithm": "TPM_ALG_ECDSA_ECC_NIST_P384"}
        if self.is_recording:
            self.resources[action + "/data"]["Certificate"] = link(self.certificates[action])
        if self.style == "no task" and not fault.endswith("-task"):
            return 200, {}, self.resources[action + "/data"]
        task = f"{ROOT}/TaskService/Tasks/{len(self.tasks)}"
        state = {"stuck-task": "Running", "failed-task": "Aborted"}.get(fault, "Completed")
        self.tasks[task] = (time.monotonic() + 0.5, state, action + "/data")
        return self.poll(task if self.style == "task names result" else task + "/Monitor")

    def poll(self, path: str) -> Response:
        task = path.removesuffix("/Monitor")
        end, state, result = self.tasks[task]
        state = state if time.monotonic() > end else "Running"
        body = link(task) | {"@odata.type": "#Task.v1_4_3.Task", "TaskState": state}
        if path == task:
            return 200, {}, body | {"Payload": {"HttpHeaders": ["Accept: */*"] + (["Location: " + result] if state == "Completed" else [])}}
        if state == "Running":
            return 202, {"Location": path, "Retry-After": str(self.options.retry_after)}, body
        if self.style == "monitor returns result":
            return (200, {}, self.resources[result]) if state == "Completed" else error(500, "The SPDM request failed.")
        return 204, {"Location": result} if state == "Completed" else {}, b""

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while not writer.is_closing():
                request, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
                headers = {name.lower(): value.strip() for name, _, value in (line.partition(":") for line in lines)}
                body = json.loads(await reader.readexactly(int(headers.get("content-length", 0))) or b"{}")
                if self.fault == "hang":
                    continue
                await asyncio.sleep(self.options.latency_ms / 1000)
                method, target, _ = request.split()
                self.send(writer, self.respond(method, target, headers, body))
        except (asyncio.IncompleteReadError, asyncio.CancelledError, OSError, ValueError):
            writer.close()

    def send(self, writer: asyncio.StreamWriter, response: Response) -> None:
        status, headers, body = response
        content = body if isinstance(body, bytes) else json.dumps(body).encode()
        headers |= {"Content-Type": "application/json", "Content-Length": str(len(content)), "OData-Version": "4.0"}
        headers |= {"Connection": "close"} if self.fault == "tls12" else {}
        head = f"HTTP/1.1 {status} Mock\r\n" + "".join(f"{name}: {value}\r\n" for name, value in headers.items())
        writer.write(head.encode() + b"\r\n" + content)
        if self.fault == "tls12":
            writer.close()


def write_secret(path: pathlib.Path, text: str) -> None:
    path.unlink(missing_ok=True)
    path.touch(0o600)
    path.write_text(text)


def tls_contexts(directory: pathlib.Path) -> dict[str, ssl.SSLContext]:
    """Returns the usual context under an empty name, and those of the faults."""
    authority = certify("Mock BMC CA", None, curve=ec.SECP256R1())
    (directory / "tls-ca.pem").write_text(authority.chain)
    contexts = {fault: ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER) for fault in ("", "tls12", "expired")}
    for fault, context in contexts.items():
        server = certify("Mock BMC", authority, x509.IPAddress(ipaddress.ip_address("127.0.0.1")), ec.SECP256R1(), 2021 if fault == "expired" else 9999)
        key = server.key.private_bytes(serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()).decode()
        write_secret(directory / "tls.key", key + server.chain.removeprefix(authority.chain))
        context.load_cert_chain(directory / "tls.key")
    (directory / "tls.key").unlink()
    contexts["tls12"].maximum_version = ssl.TLSVersion.TLSv1_2
    return contexts


async def run(options: argparse.Namespace) -> None:
    directory: pathlib.Path = options.directory
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "bmcs.csv").unlink(missing_ok=True)
    root, password = certify("Test Device Identity CA", None), secrets.token_hex(12)
    provisioner = certify("Test provisioner", certify("Test eROT Identity CA", root))
    bmcs = [Bmc(number, options, provisioner, password) for number in range(1, options.servers + 1)]
    contexts = tls_contexts(directory)
    servers = [await asyncio.start_server(bmc.serve, "127.0.0.1", 0, ssl=contexts.get(bmc.fault, contexts[""])) for bmc in bmcs]
    stop = asyncio.Event()
    for number in signal.SIGINT, signal.SIGTERM:
        asyncio.get_running_loop().add_signal_handler(number, stop.set)
    gpus = [one for bmc in bmcs for path, one in bmc.resources.items()
            if one.get("SerialNumber") and (one.get("ProcessorType") == "GPU" or "/Chassis/1/PCIeDevices/GPU" in path)]
    (directory / "shipping.csv").write_text("Serial,Model\n" + "".join(f"{gpu['SerialNumber']},{gpu.get('Model', '')}\n" for gpu in gpus))
    (directory / "root.pem").write_text(root.chain)
    write_secret(directory / "credentials.csv", f"User,Password\nauditor,{password}\n")
    rows = "".join(f"127.0.0.1:{server.sockets[0].getsockname()[1]},{bmc.name}\n" for bmc, server in zip(bmcs, servers))
    (directory / "bmcs.part").write_text("BMC,Host\n" + rows)
    (directory / "bmcs.part").rename(directory / "bmcs.csv")
    await stop.wait()
    (directory / "bmcs.csv").unlink(missing_ok=True)
    print("open sessions:", sum(len(bmc.sessions) for bmc in bmcs))


def server_and_fault(text: str) -> tuple[int, str]:
    number, _, fault = text.partition("=")
    if fault not in FAULTS:
        raise argparse.ArgumentTypeError(f"use SERVER=FAULT, such as 3=hang, with one of these faults: {', '.join(FAULTS)}")
    return int(number), fault


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     epilog="faults:\n" + "".join(f"  {name:16}The BMC {text}.\n" for name, text in FAULTS.items()))
    parser.add_argument("directory", type=pathlib.Path)
    parser.add_argument("--servers", type=int, default=8, help="number of servers (default: 8)")
    parser.add_argument("--latency-ms", type=int, default=0, help="delay before every response")
    parser.add_argument("--retry-after", type=int, default=1, help="seconds that clients are asked to wait for a task (default: 1)")
    parser.add_argument("--fault", type=server_and_fault, action="append", default=[], metavar="SERVER=FAULT", help="for example, 3=hang")
    parser.add_argument("--resources", type=pathlib.Path, help="serve a real BMC's resources, from a JSON object whose keys are their paths")
    open_files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (open_files, open_files))
    asyncio.run(run(parser.parse_args()))


if __name__ == "__main__":
    main()
