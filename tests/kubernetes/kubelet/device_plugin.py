#!/usr/bin/python3
"""A device plugin that offers mock GPUs to the kubelet as nvidia.com/gpu, by UUID: device_plugin.py FILE

Each line of FILE has a GPU's UUID and its device file. The plugin follows Kubernetes' device plugin API v1beta1
(k8s.io/kubelet/pkg/apis/deviceplugin/v1beta1/api.proto), whose messages are simple enough to encode without generated code. It
registers again when the kubelet restarts.
"""
import concurrent.futures
import pathlib
import sys
import time
from collections.abc import Iterator

import grpc  # type: ignore[import]

DIRECTORY = pathlib.Path("/var/lib/kubelet/device-plugins")
SOCKET = DIRECTORY / "mock-gpus.sock"
LENGTH_DELIMITED = 2


def field(number: int, value: str | bytes) -> bytes:
    """Encodes a string or an embedded message."""
    content = value.encode() if isinstance(value, str) else value
    out, length = [number << 3 | LENGTH_DELIMITED], len(content)
    while length > 127:
        out.append(length & 127 | 128)
        length >>= 7
    return bytes([*out, length]) + content


def repeated(message: bytes) -> Iterator[bytes]:
    """Decodes a message that has only one field, which is repeated and has the number 1."""
    stream = iter(message)
    for key in stream:
        if key != 1 << 3 | LENGTH_DELIMITED:
            raise ValueError(f"unexpected field {key >> 3}")
        length = 0
        for position, byte in enumerate(stream):
            length |= (byte & 127) << 7 * position
            if byte < 128:
                break
        yield bytes(next(stream) for _ in range(length))


def gpus() -> dict[str, str]:
    return {uuid: file for uuid, file in map(str.split, pathlib.Path(sys.argv[1]).read_text().splitlines())}


def list_and_watch(_: bytes, context: grpc.ServicerContext) -> Iterator[bytes]:
    listed = None
    while context.is_active():
        if listed != (present := gpus()):
            listed = present
            yield b"".join(field(1, field(1, uuid) + field(2, "Healthy")) for uuid in present)
        time.sleep(2)


def container_response(uuids: list[str]) -> bytes:
    variable = field(1, field(1, "NVIDIA_VISIBLE_DEVICES") + field(2, ",".join(uuids)))
    files = [gpus()[uuid] for uuid in uuids]
    return variable + b"".join(field(3, field(1, file) + field(2, file) + field(3, "rw")) for file in files)


def allocate(request: bytes, _: grpc.ServicerContext) -> bytes:
    return b"".join(field(1, container_response([uuid.decode() for uuid in repeated(container)])) for container in repeated(request))


def serve() -> None:
    """Returns when the kubelet removes the plugin's socket, as it does when it starts."""
    server = grpc.server(concurrent.futures.ThreadPoolExecutor(4))
    server.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("v1beta1.DevicePlugin", {
        "GetDevicePluginOptions": grpc.unary_unary_rpc_method_handler(lambda *_: b""),
        "ListAndWatch": grpc.unary_stream_rpc_method_handler(list_and_watch),
        "Allocate": grpc.unary_unary_rpc_method_handler(allocate),
    })])
    server.add_insecure_port(f"unix:{SOCKET}")
    server.start()
    try:
        with grpc.insecure_channel(f"unix:{DIRECTORY}/kubelet.sock") as channel:
            request = field(1, "v1beta1") + field(2, SOCKET.name) + field(3, "nvidia.com/gpu")
            channel.unary_unary("/v1beta1.Registration/Register")(request, timeout=60)
        while SOCKET.exists():
            time.sleep(2)
    except grpc.RpcError as error:
        print(f"The kubelet did not register the plugin: {error}", file=sys.stderr)
    server.stop(0).wait()


if __name__ == "__main__":
    while True:
        if (DIRECTORY / "kubelet.sock").exists():
            serve()
        time.sleep(0.5)
