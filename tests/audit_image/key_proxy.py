"""Presents a listed endorsement key together with the signing key of another TPM: key_proxy.py ADDRESS PORT COLLECTOR_PORT LISTED_ANSWER

Each attempt of the image has the endorsement key replaced in the next message of the credential activation.
"""
import http.client
import http.server
import re
import sys
from pathlib import Path

# The end of the TCG's template for an RSA endorsement key, followed by the modulus.
ENDORSEMENT_KEY = re.compile(re.escape(bytes.fromhex("0006 0080 0043 0010 0800 00000000 0100")) + b".{256}", re.S)
LISTED_KEY: bytes = ENDORSEMENT_KEY.findall(Path(sys.argv[4]).read_bytes())[0]
MESSAGES = ["request /credential", "request /activation", "reply /activation"]


class Proxy(http.server.BaseHTTPRequestHandler):
    attempt = -1

    def altered(self, direction: str, body: bytes) -> bytes:
        return ENDORSEMENT_KEY.sub(lambda _: LISTED_KEY, body) if f"{direction} {self.path}" == MESSAGES[self.attempt] else body

    def forward(self) -> None:
        Proxy.attempt += self.path == "/challenge"
        collector = http.client.HTTPConnection(sys.argv[1], int(sys.argv[3]))
        collector.request(self.command, self.path, self.altered("request", self.rfile.read(int(self.headers.get("Content-Length", 0)))))
        reply = collector.getresponse()
        body = self.altered("reply", reply.read())
        self.send_response(reply.status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = forward


http.server.HTTPServer((sys.argv[1], int(sys.argv[2])), Proxy).serve_forever()
