"""Sends workloads through a real API server to the webhook and the Kueue controller. kubernetes_api_server.sh prepares DIRECTORY."""
import base64
import copy
import json
import pathlib
import ssl
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from typing import Any

import yaml

Object = dict[str, Any]
WORK = pathlib.Path(sys.argv[1])
MANIFESTS = pathlib.Path("packaging/kubernetes")
SERVER = "https://127.0.0.1:6443"
LIMIT = 8
KUEUE = "kueue.x-k8s.io/v1beta2"
CLUSTER_WIDE = {"Namespace", "ClusterRole", "ClusterRoleBinding", "CustomResourceDefinition", "ValidatingWebhookConfiguration", "DeviceClass",
                "AdmissionCheck"}
SCALED = {"PyTorchJob": ".spec.pytorchReplicaSpecs.Worker.replicas", "LeaderWorkerSet": ".spec.replicas"}
EXAMPLES: list[Object] = json.loads(pathlib.Path("tests/vectors/kubernetes/workloads.json").read_text())
failures: list[str] = []


def call(method: str, path: str, body: Object | None = None) -> tuple[int, Object]:
    headers = {"Authorization": "Bearer " + (WORK / "admin.token").read_text().strip(),
               "Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
    request = urllib.request.Request(SERVER + path, None if body is None else json.dumps(body).encode(), headers, method=method)
    try:
        with urllib.request.urlopen(request, context=ssl.create_default_context(cafile=WORK / "api/apiserver.crt"), timeout=30) as response:
            text = response.read()
            warnings = [line for line in response.headers.get_all("Warning", []) if "daymark" in line]
            return response.status, (json.loads(text) if text.startswith(b"{") else {}) | {"warnings": warnings}
    except urllib.error.HTTPError as error:
        return error.code, {"message": error.read().decode()}


def wait_for(what: str, condition: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 120
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except OSError:
            pass
        time.sleep(0.1)
    sys.exit("\n".join([*failures, f"timed out: {what}"]))


def plural(kind: str) -> str:
    return kind.lower() + ("es" if kind.endswith("s") else "s")


def collection(one: Object, namespace: str = "ml") -> str:
    api: str = "/api/v1" if one["apiVersion"] == "v1" else "/apis/" + one["apiVersion"]
    return api + ("" if one["kind"] in CLUSTER_WIDE else f"/namespaces/{namespace}") + "/" + plural(one["kind"])


def create(one: Object, namespace: str = "ml") -> None:
    status, answer = call("POST", collection(one, namespace) + "?fieldValidation=Strict", one)
    if status != 201:
        sys.exit(f"{one['kind']} {one['metadata']['name']}: {status} {answer}")


def define(api: str, kind: str) -> None:
    """Creates a custom resource that stores any fields."""
    group, version = api.split("/")
    scale = {"scale": {"specReplicasPath": SCALED[kind], "statusReplicasPath": ".status.replicas"}} if kind in SCALED else {}
    served = {"name": version, "served": True, "storage": True, "subresources": {"status": {}} | scale,
              "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}}
    create({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": f"{plural(kind)}.{group}"},
            "spec": {"group": group, "names": {"kind": kind, "plural": plural(kind)}, "versions": [served],
                     "scope": "Cluster" if kind in CLUSTER_WIDE else "Namespaced"}})
    wait_for(kind, lambda: call("GET", collection({"apiVersion": api, "kind": kind}))[0] == 200)


def start(command: str, account: str, *options: str) -> "subprocess.Popen[bytes]":
    """Starts `daymark gate COMMAND` with the rights of a service account from the manifests."""
    token = WORK / f"{account}.token"
    token.touch(0o600)
    token.write_text(call("POST", f"/api/v1/namespaces/daymark/serviceaccounts/{account}/token", {"spec": {}})[1]["status"]["token"])
    with open(WORK / f"{command}.log", "wb") as log:
        return subprocess.Popen(["daymark", "gate", command, "--api-server", SERVER, "--token-file", str(token),
                                 "--ca-file", str(WORK / "api/apiserver.crt"), *options], stdout=log, stderr=log)


def example(kind: str, name: str) -> Object:
    found: Object = next(one["object"] for one in EXAMPLES if (one["object"]["kind"], one["object"]["metadata"]["name"]) == (kind, name))
    return found


def try_copy(one: Object) -> tuple[int, Object]:
    renamed = copy.deepcopy(one)
    renamed["metadata"]["name"] += "-copy"
    return call("POST", collection(one) + "?dryRun=All", renamed)


def expect(what: str, result: tuple[int, Object], gpus: int) -> None:
    status, answer = result
    is_right = status == 403 and f"requests {gpus} GPUs" in answer["message"] if gpus > LIMIT else status < 300 and not answer["warnings"]
    if not is_right:
        failures.append(f"{what}: expected {gpus} GPUs, got {status} {answer.get('message') or answer['warnings']}")


def expect_change(kind: str, name: str, spec: Object, gpus: int) -> None:
    """`name` may end with a subresource."""
    path = f"{collection(example(kind, name.split('/')[0]))}/{name}"
    expect(f"{kind} {name} with {spec}", call("PATCH", path, {"spec": spec}), gpus)


def install() -> None:
    """The examples are stored before the webhook is registered, so that even gangs that are too large exist."""
    wait_for("the API server", lambda: call("GET", "/readyz")[0] == 200)
    kinds = {(one["object"]["apiVersion"], one["object"]["kind"]) for one in EXAMPLES} | {(KUEUE, "Workload"), (KUEUE, "AdmissionCheck")}
    for api, kind in kinds:
        if "." in api and not api.startswith("resource.k8s.io/"):
            define(api, kind)
    create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "ml", "labels": {"resource.kubernetes.io/admin-access": "true"}}})
    for file in "namespace.yaml", "webhook.yaml", "kueue/kueue.yaml":
        for one in yaml.safe_load_all((MANIFESTS / file).read_text()):
            create(one, "daymark")
    for one in EXAMPLES:
        create(one["object"])
    configuration = yaml.safe_load((MANIFESTS / "admission.yaml").read_text())
    # With Ignore, an error in a match condition would go unnoticed.
    configuration["webhooks"][0] |= {"failurePolicy": "Fail", "clientConfig": {
        "url": "https://127.0.0.1:8443/admit", "caBundle": base64.b64encode((WORK / "tls/tls.crt").read_bytes()).decode()}}
    create(configuration)


def check_changes() -> None:
    expect_change("Deployment", "servers/scale", {"replicas": 100}, 1)
    expect_change("Deployment", "large/scale", {"replicas": 0}, 0)
    expect_change("Deployment", "large/scale", {"replicas": 1}, 9)
    expect_change("Job", "queued", {"suspend": False}, 12)
    expect_change("Job", "train", {"parallelism": 0}, 0)
    expect_change("JobSet", "queued", {"suspend": False}, 17)
    expect_change("JobSet", "set", {"ttlSecondsAfterFinished": 60}, 0)
    expect_change("PyTorchJob", "queued", {"runPolicy": {"suspend": False}}, 16)
    expect_change("PyTorchJob", "elastic/scale", {"replicas": 3}, 12)
    expect_change("RayJob", "queued", {"suspend": False}, 14)
    expect_change("LeaderWorkerSet", "groups/scale", {"replicas": 50}, 8)
    expect_change("LeaderWorkerSet", "groups", {"leaderWorkerTemplate": {"size": 3}}, 12)


def check_kueue() -> None:
    """Each pod claims a node's eight GPUs from a template, which the controller must be allowed to read."""
    controller = start("kueue", "daymark-gate-kueue")
    for pods, state in (1, "Ready"), (2, "Rejected"):
        workload: Object = {"apiVersion": KUEUE, "kind": "Workload", "metadata": {"name": f"pods-{pods}"},
                            "spec": {"podSets": [{"name": "main", "count": pods, "template": example("Job", "per-pod")["spec"]["template"]}]}}
        create(workload)
        path = f"{collection(workload)}/pods-{pods}"
        call("PATCH", path + "/status", {"status": {"conditions": [{"type": "QuotaReserved", "status": "True"}],
                                                    "admissionChecks": [{"name": "daymark", "state": "Pending"}]}})
        wait_for(f"Kueue's check is {state}", lambda: str(call("GET", path)[1]["status"]["admissionChecks"][0]["state"]) == state)
    controller.terminate()


def main() -> None:
    install()
    webhook = start("webhook", "daymark-gate", "--tls-certificate", str(WORK / "tls/tls.crt"), "--tls-key", str(WORK / "tls/tls.key"))
    wait_for("the webhook refuses", lambda: try_copy(example("Job", "train"))[0] == 403)
    for one in EXAMPLES:
        expect(one["why"], try_copy(one["object"]), one["gpus"])
    check_changes()
    check_kueue()
    webhook.terminate()
    webhook.wait()
    expect("a pod without devices does not need the webhook", try_copy(example("Pod", "set-helper")), 0)
    if try_copy(example("Pod", "orphan"))[0] != 500:
        failures.append("a pod with GPUs was not sent to the webhook")
    sys.exit("\n".join(failures) or None)


main()
