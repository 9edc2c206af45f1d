"""Whether the manifests in FOLDER name each other, the program's options and the gate's names rightly."""
import pathlib
import re
import subprocess
import sys

import yaml

folder = pathlib.Path(sys.argv[1])
wrong = []


def expect(true, what):
    if not true:
        wrong.append(what)


def documents(path):
    return [one for one in yaml.safe_load_all(path.read_text()) if one]


def of(objects, kind):
    return {one["metadata"]["name"]: one for one in objects if one["kind"] == kind}


def check_deployment(name, spec, objects, generated):
    pod = spec["template"]["spec"]
    labels = spec["template"]["metadata"]["labels"]
    expect(spec["selector"]["matchLabels"].items() <= labels.items(), f"{name}: its selector misses its pods")
    expect(pod["serviceAccountName"] in of(objects, "ServiceAccount"), f"{name}: no such service account")
    volumes = {volume["name"]: volume for volume in pod["volumes"]}
    for volume in volumes.values():
        named = volume.get("secret", {}).get("secretName") or volume.get("configMap", {}).get("name")
        expect(named is None or named in generated, f"{name}: nothing makes {named}")
    for container in pod["containers"]:
        expect({mount["name"] for mount in container["volumeMounts"]} == set(volumes), f"{name}: volumes and mounts differ")
        command = [word for word in container["args"] if not word.startswith("--")]
        options = subprocess.run(["daymark", *command, "--help"], capture_output=True, text=True, check=True).stdout
        for word in container["args"]:
            if word.startswith("--"):
                expect(re.search(re.escape(word.split("=")[0]) + r"\b", options), f"{name}: {command} has no {word}")
        files = {file for made in generated.values() for file in made}
        for word in container["args"]:
            if "=/" in word:
                expect(word.rsplit("/", 1)[1] in files, f"{name}: {word} is in no volume")


def check_webhook(webhook, objects, namespace, comment):
    service = webhook["clientConfig"]["service"]
    expect(service["namespace"] == namespace, "the webhook's service is in another namespace")
    found = of(objects, "Service").get(service["name"])
    expect(found, "the webhook names no service")
    expect(f"{service['name']}.{namespace}.svc" in comment, "the certificate is made for another name")
    port = found["spec"]["ports"][0]
    deployment = of(objects, "Deployment")[service["name"]]["spec"]["template"]
    expect(found["spec"]["selector"].items() <= deployment["metadata"]["labels"].items(), "the service finds no pod")
    container = deployment["spec"]["containers"][0]
    numbers = {one["name"]: one["containerPort"] for one in container["ports"]}
    expect(port["port"] == service.get("port", 443), "the service has another port")
    expect(any(word.endswith(f":{numbers[port['targetPort']]}") for word in container["args"]), "the pod listens elsewhere")
    expect(webhook["sideEffects"] == "None" and webhook["admissionReviewVersions"] == ["v1"], "form of reviews")
    exempt = webhook["namespaceSelector"]["matchExpressions"][0]
    expect(exempt["operator"] == "NotIn" and {"kube-system", namespace} <= set(exempt["values"]), "it could lock itself out")
    asked = {resource for rule in webhook["rules"] for resource in rule["resources"] if "/" not in resource}
    expect(asked >= {"pods", "deployments", "statefulsets", "replicasets", "daemonsets", "jobs", "cronjobs"}, "kinds")
    probes = [container[probe]["httpGet"]["path"] for probe in ("readinessProbe", "livenessProbe")]
    expect(probes == ["/readyz", "/healthz"], "an outage of another service must not restart the webhook")
    source = (folder.parents[1] / "src/site/daymark/gate/kubernetes/gpu_demand.cc").read_text()
    gangs = set(re.findall(r'\{"([a-z.-]+)", "[A-Z]\w+", "(\w+)"', source))
    for what, rules in ("rule", webhook["rules"]), ("right", of(objects, "ClusterRole")[service["name"]]["rules"]):
        listed = {(group, resource) for rule in rules for group in rule["apiGroups"] for resource in rule["resources"]}
        expect(gangs and gangs <= listed, f"no {what} for {gangs - listed}")


def check_roles(objects, namespace):
    role = of(objects, "ClusterRole")
    for binding in of(objects, "ClusterRoleBinding").values():
        expect(binding["roleRef"]["name"] in role, "the binding names no role")
        expect(binding["subjects"][0]["name"] in of(objects, "ServiceAccount"), "the binding names nobody")
        expect(binding["subjects"][0]["namespace"] == namespace, "the binding names another namespace")
    for rule in [rule for one in role.values() for rule in one["rules"]]:
        expect("*" not in rule["verbs"] + rule["resources"], "a rule for everything")


def check_kueue(objects):
    name, found = next(iter(of(objects, "AdmissionCheck").items()))
    source = (folder.parents[1] / "src/site/daymark/gate/kubernetes/kueue.h").read_text()
    expect(f'"{found["spec"]["controllerName"]}"' in source, "the check names another controller")
    for rule in next(iter(of(objects, "ClusterRole").values()))["rules"]:
        if "admissionchecks" in rule["resources"][0]:
            expect(rule["resourceNames"] == [name], "the role is for another check")


everything, generated = [], {}
for file in (folder / "kustomization.yaml", folder / "kueue/kustomization.yaml"):
    settings = documents(file)[0]
    generated |= {made["name"]: made["files"] for key in ("configMapGenerator", "secretGenerator") for made in settings.get(key, [])}
    objects = [one for name in settings["resources"] for one in documents(file.parent / name)]
    everything += [(one["kind"], one["metadata"]["name"]) for one in objects]
    images = {image["name"] for image in settings["images"]}
    for name, deployment in of(objects, "Deployment").items():
        check_deployment(name, deployment["spec"], objects, generated)
        expect({one["image"] for one in deployment["spec"]["template"]["spec"]["containers"]} <= images, f"{name}: image")
    for configuration in of(objects, "ValidatingWebhookConfiguration").values():
        expect(settings["namespace"] in of(objects, "Namespace"), "nobody makes the namespace")
        check_webhook(configuration["webhooks"][0], objects, settings["namespace"], file.read_text())
    check_roles(objects, settings["namespace"])
    if of(objects, "AdmissionCheck"):
        check_kueue(objects)
expect(len(everything) == len(set(everything)) and len(everything) > 8, "objects twice, or missing")
print("\n".join(wrong))
sys.exit(1 if wrong else 0)
