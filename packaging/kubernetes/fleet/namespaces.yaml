apiVersion: v1
kind: Namespace
metadata:
  name: daymark-fleet
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
---
# A separate namespace, because no stricter level allows the gate or the node's directories.
apiVersion: v1
kind: Namespace
metadata:
  name: daymark-hosts
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
# GKE starts pods of this priority class outside kube-system only if a quota names the class.
apiVersion: v1
kind: ResourceQuota
metadata: {name: critical-pods, namespace: daymark-hosts}
spec:
  hard: {pods: "100000"}
  scopeSelector:
    matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [system-node-critical]}
