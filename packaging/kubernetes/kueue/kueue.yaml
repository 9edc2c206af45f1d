# Requires Kueue 0.15 or newer. Add the check to each ClusterQueue that it should guard:
#   spec: {admissionChecksStrategy: {admissionChecks: [{name: daymark}]}}
apiVersion: kueue.x-k8s.io/v1beta2
kind: AdmissionCheck
metadata:
  name: daymark
spec:
  controllerName: daymark/gate
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: daymark-gate-kueue
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daymark-gate-kueue
rules:
  - apiGroups: [kueue.x-k8s.io]
    resources: [workloads]
    verbs: [get, list, watch]
  - apiGroups: [kueue.x-k8s.io]
    resources: [workloads/status]
    verbs: [patch]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims, resourceclaimtemplates, deviceclasses]
    verbs: [get]
  - apiGroups: [kueue.x-k8s.io]
    resources: [admissionchecks]
    resourceNames: [daymark]
    verbs: [get]
  - apiGroups: [kueue.x-k8s.io]
    resources: [admissionchecks/status]
    resourceNames: [daymark]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daymark-gate-kueue
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daymark-gate-kueue
subjects:
  - {kind: ServiceAccount, name: daymark-gate-kueue, namespace: daymark}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: daymark-gate-kueue
spec:
  selector:
    matchLabels: {app: daymark-gate-kueue}
  template:
    metadata:
      labels: {app: daymark-gate-kueue}
    spec:
      serviceAccountName: daymark-gate-kueue
      nodeSelector: {daymark: up}
      tolerations:
        - {operator: Exists, effect: NoSchedule}
      containers:
        - name: kueue
          image: daymark
          args: [gate, kueue, --settings=/settings/gate.json]
          env:
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
          resources:
            requests: {cpu: 20m, memory: 64Mi}
            limits: {memory: 1Gi}
          # The governors' sockets are accessible only to their owner and root.
          securityContext:
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL], add: [DAC_OVERRIDE]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: home, mountPath: /var/lib/daymark, readOnly: true}
            - {name: settings, mountPath: /settings, readOnly: true}
      volumes:
        - name: settings
          configMap: {name: daymark-gate}
        - name: home
          hostPath: {path: /var/lib/daymark, type: Directory}
