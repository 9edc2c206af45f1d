apiVersion: v1
kind: Namespace
metadata:
  name: daymark
  labels:
    # The gate reaches its node's governors through a directory on the node.
    pod-security.kubernetes.io/enforce: privileged
