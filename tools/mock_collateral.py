#!/usr/bin/python3
"""Serves recorded collateral on one loopback port, like Intel's PCCS, AMD's KDS, and NVIDIA's RIM and OCSP services.

It prints its URL once it listens, and logs each request to stderr. It always has the RIMs and OCSP responses of the
sample H100. The requests follow NVIDIA's API documentation and the clients nvtrust, snpguest, go-tdx-guest and dcap-qvl.
"""

import argparse
import base64
import collections
import dataclasses
import hashlib
import http.server
import json
import pathlib
import ssl
import sys
import urllib.parse
import warnings

from cryptography import x509
from cryptography.x509 import ocsp

SAMPLE = pathlib.Path(__file__).resolve().parent.parent / "data/evidence/nvidia/h100-550.90.07"
SAMPLE_RIMS = [("NV_GPU_DRIVER_GH100_550.90.07", SAMPLE / "rim-driver.xml"),
               ("NV_GPU_VBIOS_1010_0200_882_96009F0001", SAMPLE / "rim-vbios.xml")]
AMD_OID = "1.3.6.1.4.1.3704.1."
AMD_PARAMETERS = {"blSPL": "3.1", "teeSPL": "3.2", "snpSPL": "3.3", "ucodeSPL": "3.8", "fmcSPL": "3.9"}
OCSP_UNAUTHORIZED = bytes.fromhex("30030a0106")


@dataclasses.dataclass
class Reply:
    body: bytes = b""
    headers: dict[str, str] = dataclasses.field(default_factory=dict)
    status: int = 200


Routes = dict[str, Reply]


def canonical(target: str) -> str:
    """Ignores the order of the parameters, and letter case and leading zeros in their values."""
    path, _, query = target.partition("?")
    return path + str(sorted((name, value.lower().lstrip("0")) for name, value in urllib.parse.parse_qsl(query)))


def intel_routes(file: pathlib.Path) -> Routes:
    saved = json.loads(file.read_bytes())

    def reply(name: str, body: bytes, header: str) -> Reply:
        return Reply(body, {header: urllib.parse.quote(saved[name + "_issuer_chain"], safe="")})

    def signed(name: str, member: str, header: str) -> Reply:
        return reply(name, f'{{"{member}":{saved[name]},"signature":"{saved[name + "_signature"]}"}}'.encode(), header)

    crl = bytes.fromhex(saved["pck_crl"])
    ca = "processor" if b"Processor CA" in crl else "platform"
    fmspc = json.loads(saved["tcb_info"])["fmspc"]
    return {f"/tdx/certification/v4/tcb?fmspc={fmspc}": signed("tcb_info", "tcbInfo", "TCB-Info-Issuer-Chain"),
            "/tdx/certification/v4/qe/identity": signed("qe_identity", "enclaveIdentity", "SGX-Enclave-Identity-Issuer-Chain"),
            f"/sgx/certification/v4/pckcrl?ca={ca}&encoding=der": reply("pck_crl", crl, "SGX-PCK-CRL-Issuer-Chain"),
            "/sgx/certification/v4/rootcacrl": Reply(saved["root_ca_crl"].encode()),
            "/IntelSGXRootCA.der": Reply(bytes.fromhex(saved["root_ca_crl"]))}


def amd_routes(file: pathlib.Path) -> Routes:
    content = file.read_bytes()
    der = base64.b64decode(content.split(b"-----")[2]) if content.startswith(b"-----") else content
    product = next(name for name in ("Milan", "Genoa", "Turin") if f"-{name}".encode() in der)
    if file.suffix == ".crl":
        return {f"/{kind}/v1/{product}/crl": Reply(der) for kind in ("vcek", "vlek")}
    values = {one.oid.dotted_string.removeprefix(AMD_OID): one.value.public_bytes()
              for one in x509.load_der_x509_certificate(der).extensions}
    query = {name: values[oid][-1] for name, oid in AMD_PARAMETERS.items() if oid in values}
    return {f"/vcek/v1/{product}/{values['4'].hex()}?{urllib.parse.urlencode(query)}": Reply(der)}


def ocsp_route(message: ocsp.OCSPRequest | ocsp.OCSPResponse) -> str:
    return f"ocsp/{message.hash_algorithm.name}/{message.issuer_name_hash.hex()}/{message.issuer_key_hash.hex()}/{message.serial_number}"


def load_routes(options: argparse.Namespace) -> Routes:
    routes: Routes = {}
    for file in options.intel:
        routes |= intel_routes(file)
    for file in options.amd:
        routes |= amd_routes(file)
    for name, file in SAMPLE_RIMS + options.rim:
        xml = pathlib.Path(file).read_bytes()
        document = {"id": name, "rim": base64.b64encode(xml).decode(), "sha256": hashlib.sha256(xml).hexdigest()}
        routes["/v1/rim/" + name] = Reply(json.dumps(document).encode(), {"Content-Type": "application/json"})
    for file in sorted(SAMPLE.glob("ocsp/*.b64")):
        der = base64.b64decode(file.read_bytes())
        routes[ocsp_route(ocsp.load_der_ocsp_response(der))] = Reply(der, {"Content-Type": "application/ocsp-response"})
    return {canonical(target): reply for target, reply in routes.items()}


class Handler(http.server.BaseHTTPRequestHandler):
    options: argparse.Namespace
    routes: Routes
    counts: collections.Counter[str] = collections.Counter()

    def do_GET(self) -> None:
        self.respond(self.path, Reply(status=404))

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path != "/" or self.headers["Content-Type"] != "application/ocsp-request":
            self.send_error(400)
        else:
            self.respond(ocsp_route(ocsp.load_der_ocsp_request(body)), Reply(OCSP_UNAUTHORIZED))

    def choose(self, target: str, unknown: Reply) -> Reply:
        given = self.headers["Authorization"]
        needs_key = self.options.key and target.startswith(("ocsp/", "/v1/rim/"))
        if given != (f"Bearer {self.options.key}" if needs_key else None):
            return Reply(f"Not accepted: {given}".encode(), status=401)
        self.counts[target] += 1
        if self.options.retry_after is not None and self.counts[target] == 1:
            return Reply(headers={"Retry-After": self.options.retry_after}, status=429)
        if any(part in target for part in self.options.lacks):
            return unknown
        reply = self.routes.get(canonical(target), unknown)
        for old, new in self.options.replace:
            reply = dataclasses.replace(reply, body=reply.body.replace(old.encode(), new.encode()))
        return reply

    def respond(self, target: str, unknown: Reply) -> None:
        reply = self.choose(target, unknown)
        print(reply.status, target, file=sys.stderr, flush=True)
        self.send_response_only(reply.status)
        for name, value in (reply.headers | {"Content-Length": str(len(reply.body))}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(reply.body)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--port", type=int, default=0, help="default: any free port")
    parser.add_argument("--intel", type=pathlib.Path, nargs="+", default=[], help="collateral in the JSON of dcap-qvl")
    parser.add_argument("--amd", type=pathlib.Path, nargs="+", default=[], help="VCEKs, and revocation lists named *.crl")
    parser.add_argument("--rim", nargs=2, action="append", default=[], metavar=("ID", "FILE"))
    parser.add_argument("--key", help="the service key that NVIDIA's services require")
    parser.add_argument("--tls", metavar="PEM", help="serve TLS 1.2 with this key and certificate")
    parser.add_argument("--retry-after", metavar="SECONDS", help="answer the first request for each document with status 429")
    parser.add_argument("--lacks", nargs="+", default=[], metavar="TEXT", help="omit the documents whose paths contain this")
    parser.add_argument("--replace", nargs=2, action="append", default=[], metavar=("OLD", "NEW"), help="alter the responses")
    options = Handler.options = parser.parse_args()
    warnings.simplefilter("ignore")  # A VCEK has the serial number 0, which RFC 5280 forbids.
    Handler.routes = load_routes(options)
    server = http.server.HTTPServer(("127.0.0.1", options.port), Handler)
    if options.tls:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.maximum_version = ssl.TLSVersion.TLSv1_2
        context.load_cert_chain(options.tls)
        server.socket = context.wrap_socket(server.socket, server_side=True)
    print(f"{'https' if options.tls else 'http'}://127.0.0.1:{server.server_port}", flush=True)
    server.serve_forever()


if __name__ == "__main__":
    main()
