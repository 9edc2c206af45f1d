apiVersion: v1
kind: Namespace
metadata:
  name: daymark-fleet
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
---
# A separate namespace, because no stricter level allows the hostPath directory for governor state.
apiVersion: v1
kind: Namespace
metadata:
  name: daymark-hosts
  labels:
    pod-security.kubernetes.io/enforce: privileged
