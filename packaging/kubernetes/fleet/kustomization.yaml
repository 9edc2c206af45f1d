# Deploys a fleet. docs/guides/deploy-on-kubernetes.md explains how to create the generators' files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespaces.yaml
  - authority.yaml
  - witness.yaml
  - mirror.yaml
  - beacon.yaml
  - host.yaml
images:
  - name: daymark
    newName: registry.example/daymark
    newTag: latest
# Each name gets the hash of its content: pods read these once, so a change has to replace them.
configMapGenerator:
  - {name: settings, namespace: daymark-fleet, envs: [fleet.env]}
  - {name: settings, namespace: daymark-hosts, envs: [fleet.env]}
  - {name: authority, namespace: daymark-fleet, files: [fleet.charter, terms.json, store-ca.pem]}
  - {name: joining, namespace: daymark-fleet, files: [join.sh, fleet.charter]}
  - {name: joining, namespace: daymark-hosts, files: [join.sh, fleet.charter, maker.pub]}
secretGenerator:
  - name: authority
    namespace: daymark-fleet
    files: [secrets/log.key, secrets/tls.pem, secrets/tls.key, secrets/pgpass]
  - name: witness
    namespace: daymark-fleet
    files: [secrets/witness-0.key, secrets/witness-1.key, secrets/witness-2.key]
  - name: mirror
    namespace: daymark-fleet
    files: [secrets/mirror-0.key, secrets/mirror-1.key]
  - name: beacon
    namespace: daymark-fleet
    files: [secrets/beacon.key, agent.cred=secrets/beacon.cred]
  - name: host
    namespace: daymark-hosts
    files: [agent.cred=secrets/host.cred]
