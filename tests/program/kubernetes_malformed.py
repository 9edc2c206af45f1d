"""Sends malformed requests to a running webhook, while other clients send good ones. Arguments: PORT CERTIFICATE"""
import concurrent.futures
import copy
import http.client
import json
import pathlib
import socket
import ssl
import sys
import threading
from collections.abc import Iterator
from typing import Any

PORT = int(sys.argv[1])
TLS = ssl.create_default_context(cafile=sys.argv[2])
VECTORS = pathlib.Path("tests/vectors/kubernetes")
REFUSED = (VECTORS / "1.34/create-job-train.json").read_bytes()
ALLOWED = (VECTORS / "1.20/create-pod-small.json").read_bytes()
Path = tuple[str | int, ...]


def connect() -> http.client.HTTPSConnection:
    connection = http.client.HTTPSConnection("127.0.0.1", PORT, context=TLS, timeout=40)
    connection.connect()
    return connection


def post(connection: http.client.HTTPSConnection, body: bytes) -> tuple[int, Any]:
    connection.request("POST", "/admit", body, {"Content-Type": "application/json"})
    response = connection.getresponse()
    return response.status, json.loads(response.read())


def send_good(done: threading.Event) -> None:
    """Uses one connection throughout, as the API server does, so that losing it is noticed too."""
    connection = connect()
    for _ in range(10_000):
        is_last = done.wait(0.02)
        for body, allowed in (REFUSED, False), (ALLOWED, True):
            status, answer = post(connection, body)
            assert status == 200 and answer["response"]["allowed"] == allowed, answer
            assert answer["response"]["uid"] == json.loads(body)["request"]["uid"], answer
        if is_last:
            return


def paths_in(value: Any, path: Path) -> Iterator[Path]:
    yield path
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield from paths_in(value[key], (*path, key))


def replaced(document: Any, path: Path, text: str) -> bytes:
    """The document with the JSON `text` at `path`."""
    parent = changed = copy.deepcopy(document)
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = "@HERE@"
    return json.dumps(changed).replace('"@HERE@"', text).encode()


def send_malformed() -> None:
    connection = connect()

    def expect_error(body: bytes, words: str) -> None:
        status, answer = post(connection, body)
        assert status == 400 and answer["kind"] == "Status" and words in answer["message"], (body[:200], words, answer)

    review = json.loads(REFUSED)
    for size in range(1, len(REFUSED.rstrip()), 97):
        expect_error(REFUSED[:size], "JSON")
    for body in b"\xff\xfe\x00", b'{"kind": "\xc3"}', REFUSED + b"{}", b'{"a": 1, "a": 2}', b"[" * 1_000_000, b'{"a":' * 200_000:
        expect_error(body, "JSON")
    spec = ("request", "object", "spec")
    containers = (*spec, "template", "spec", "containers")
    expect_error(replaced(review, spec, "[" * 500 + "]" * 500), "JSON")
    expect_error(replaced(review, (*spec, "parallelism"), "1e999"), "JSON")
    for text in "-1", "1.5", '"4"', "9" * 100:
        expect_error(replaced(review, (*spec, "parallelism"), text), "request.object.spec.parallelism")
    for text in '"many"', "-8", "[8]", '"' + "9" * 100_000 + '"':
        expect_error(replaced(review, (*containers, 0, "resources", "limits", "nvidia.com/gpu"), text), "limits.nvidia.com/gpu")
    expect_error(replaced(review, containers, "{}"), "must be a list")
    expect_error(replaced(review, containers, "[" + "{}," * 50_000 + "{}]"), "at most 10000 items")
    expect_error(replaced(review, ("request", "object"), "null"), "request.object")
    expect_error(replaced(review, ("request", "operation"), '"create"'), "must be CREATE")
    # A wrong type gives an error, unless the field is not read. It never lets the oversized Job pass.
    for path in paths_in(review["request"], ("request",)):
        if "managedFields" not in path:
            status, answer = post(connection, replaced(review, path, "[[1]]"))
            assert answer["message"].startswith("daymark: request") if status == 400 else not answer["response"]["allowed"], (path, answer)


def send_raw(data: bytes) -> ssl.SSLSocket:
    connection = TLS.wrap_socket(socket.create_connection(("127.0.0.1", PORT), timeout=40), server_hostname="127.0.0.1")
    connection.sendall(data)
    return connection


def main() -> None:
    head = b"POST /admit HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %s\r\n\r\n"
    # There are more stalled clients than the server has threads, at each stage of a request.
    stalled = [socket.create_connection(("127.0.0.1", PORT)) for _ in range(8)]
    stalled += [send_raw(data) for data in (b"POST /adm", head % b"1000" + b'{"kind"') for _ in range(8)]
    done = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        good = [pool.submit(send_good, done) for _ in range(2)]
        try:
            send_malformed()
            for data, status in (b"\x00garbage\r\n\r\n", b" 400 "), (head % b"-1", b" 400 "), (head % b"99999999999", b" 413 "):
                with send_raw(data) as connection:
                    assert status in connection.recv(100), data
            for client in stalled:
                client.close()
        finally:
            done.set()
        for result in good:
            result.result()


main()
