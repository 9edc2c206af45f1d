"""The objects that a kustomization made, and the pods that their controllers would make of them."""
import base64
import dataclasses
import pathlib
from typing import Any

import yaml

Object = dict[str, Any]


@dataclasses.dataclass(frozen=True)
class Pod:
    name: str
    namespace: str
    address: str
    labels: dict[str, str]
    spec: Object
    claims: list[str]
    subdomain: str | None


def only(given: Object, known: str) -> None:
    """A field that is passed over would let the test pass on what a cluster runs otherwise."""
    if unknown := set(given) - set(known.split()):
        raise SystemExit(f"this node does not know {', '.join(sorted(unknown))}")


def without_gate(spec: Object) -> Object:
    """The gate would guard the cgroups of the machine that runs the test. tests/cluster/kubernetes runs it in a virtual machine."""
    kept = {name: value for name, value in spec.items() if name != "hostPID"}
    return kept | {"containers": [container for container in spec["containers"] if container["name"] != "gate"]}


class Cluster:
    def __init__(self, rendered: pathlib.Path) -> None:
        self.objects: list[Object] = list(yaml.safe_load_all(rendered.read_text()))
        self.pods: dict[str, Pod] = {}
        for workload in self.of_kind("Deployment", "StatefulSet", "DaemonSet"):
            for ordinal in range(workload["spec"].get("replicas", 1)):
                self.add_pod(workload, ordinal)

    def of_kind(self, *kinds: str) -> list[Object]:
        return [one for one in self.objects if one["kind"] in kinds]

    def add_pod(self, workload: Object, ordinal: int) -> None:
        spec, metadata = workload["spec"], workload["metadata"]
        name = f"{metadata['name']}-{ordinal}"
        self.pods[name] = Pod(
            name=name,
            namespace=metadata["namespace"],
            address=f"192.0.2.{10 + len(self.pods)}",
            labels=spec["template"]["metadata"]["labels"],
            spec=without_gate(spec["template"]["spec"]),
            claims=[claim["metadata"]["name"] for claim in spec.get("volumeClaimTemplates", [])],
            subdomain=spec.get("serviceName"),
        )

    def content(self, kind: str, namespace: str, name: str) -> dict[str, bytes]:
        """Of a ConfigMap or Secret."""
        for one in self.of_kind(kind):
            if (one["metadata"]["namespace"], one["metadata"]["name"]) != (namespace, name):
                continue
            coded = one["data"] if kind == "Secret" else one.get("binaryData", {})
            plain = {key: text.encode() for key, text in one.get("data", {}).items()}
            return plain | {key: base64.b64decode(text) for key, text in coded.items()}
        raise SystemExit(f"no {kind} {name} in {namespace}")

    def names_of(self, pod: Pod) -> list[str]:
        """Those that lead to a pod once it is ready."""
        names = []
        for service in self.of_kind("Service"):
            name, namespace = service["metadata"]["name"], service["metadata"]["namespace"]
            selects = service["spec"]["selector"].items() <= pod.labels.items()
            if namespace != pod.namespace or not selects:
                continue
            for port in service["spec"]["ports"]:
                if port["port"] != port_number(pod, port["targetPort"]):
                    raise SystemExit(f"{name}: this node translates no ports")
            own = f"{pod.name}." if pod.subdomain == name else ""
            names.append(f"{own}{name}.{namespace}.svc")
        return names


def port_number(pod: Pod, name: str) -> int:
    ports = [port for container in pod.spec["containers"] for port in container.get("ports", [])]
    return int({port["name"]: port["containerPort"] for port in ports}[name])
