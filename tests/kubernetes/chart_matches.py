"""Checks that the Helm chart and the plain manifests in DIRECTORY agree on the webhook and the gate: chart_matches.py DIRECTORY"""
import pathlib
import subprocess
import sys

import yaml

from cluster import Object


def by_kind_and_name(text: str) -> dict[tuple[str, str], Object]:
    return {(one["kind"], one["metadata"]["name"]): one for one in yaml.safe_load_all(text) if one}


def gate_access(daemon_set: Object) -> Object:
    """What the gate's container can reach on its node."""
    pod = daemon_set["spec"]["template"]["spec"]
    gate = pod["containers"][0]
    paths = {volume["name"]: volume["hostPath"]["path"] for volume in pod["volumes"] if "hostPath" in volume}
    mounts = {mount["mountPath"]: (paths[mount["name"]], mount.get("readOnly")) for mount in gate["volumeMounts"] if mount["name"] in paths}
    return {"name": gate["name"], "hostPID": pod["hostPID"], "privileged": gate["securityContext"]["privileged"], "mounts": mounts}


def main(directory: pathlib.Path) -> None:
    command = ["helm", "template", str(directory / "chart"), "--namespace=daymark", "--set=enforce=true,image=daymark"]
    chart = by_kind_and_name(subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE).stdout)
    plain = by_kind_and_name("---\n".join((directory / name).read_text() for name in ("webhook.yaml", "admission.yaml")))

    # Only the chart has these, and it selects other nodes.
    del chart["ValidatingWebhookConfiguration", "daymark-gate"]["webhooks"][0]["clientConfig"]["caBundle"]
    template = chart["Deployment", "daymark-gate"]["spec"]["template"]
    del template["metadata"]["annotations"], template["spec"]["imagePullSecrets"], template["spec"]["initContainers"]
    template["spec"]["nodeSelector"] = {"daymark": "up"}
    different = [" ".join(key) for key, one in plain.items() if key[0] != "ResourceQuota" and chart.get(key) != one]

    if gate_access(chart["DaemonSet", "daymark-node"]) != gate_access(yaml.safe_load((directory / "fleet/host.yaml").read_text())):
        different.append("the gate's container")
    if different:
        sys.exit(f"The chart differs from the plain manifests in: {', '.join(different)}")


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
