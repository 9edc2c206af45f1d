# GKE starts pods of these priority classes outside kube-system only if a quota names the classes.
apiVersion: v1
kind: ResourceQuota
metadata: {name: daymark-critical-pods}
spec:
  hard: {pods: "100000"}
  scopeSelector:
    matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [system-node-critical, system-cluster-critical]}
