apiVersion: v1
kind: ServiceAccount
metadata:
  name: daymark-gate
---
# The webhook looks up the object that is being scaled, the claims of a pod, and the gang it is in.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: daymark-gate
rules:
  - apiGroups: [apps]
    resources: [deployments, statefulsets, replicasets]
    verbs: [get]
  - apiGroups: [resource.k8s.io]
    resources: [resourceclaims, resourceclaimtemplates, deviceclasses]
    verbs: [get]
  - apiGroups: [jobset.x-k8s.io]
    resources: [jobsets]
    verbs: [get]
  - apiGroups: [leaderworkerset.x-k8s.io]
    resources: [leaderworkersets]
    verbs: [get]
  - apiGroups: [kubeflow.org]
    resources: [pytorchjobs, tfjobs, mpijobs, xgboostjobs, paddlejobs, jaxjobs]
    verbs: [get]
  - apiGroups: [ray.io]
    resources: [rayclusters]
    verbs: [get]
  - apiGroups: [batch.volcano.sh]
    resources: [jobs]
    verbs: [get]
  - apiGroups: [scheduling.volcano.sh]
    resources: [podgroups]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: daymark-gate
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: daymark-gate
subjects:
  - {kind: ServiceAccount, name: daymark-gate, namespace: daymark}
---
# GKE starts pods of the critical priority classes outside kube-system only if a quota covers them.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: daymark-gate-critical-pods
spec:
  hard: {pods: "100"}
  scopeSelector:
    matchExpressions:
      - {scopeName: PriorityClass, operator: In, values: [system-cluster-critical]}
---
apiVersion: v1
kind: Service
metadata:
  name: daymark-gate
spec:
  selector: {app: daymark-gate}
  ports:
    - {port: 443, targetPort: webhook}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: daymark-gate
spec:
  replicas: 2
  selector:
    matchLabels: {app: daymark-gate}
  template:
    metadata:
      labels: {app: daymark-gate}
    spec:
      serviceAccountName: daymark-gate
      priorityClassName: system-cluster-critical
      # Label the nodes that run `daymark up`: kubectl label node NAME daymark=up
      nodeSelector: {daymark: up}
      tolerations:
        - {operator: Exists, effect: NoSchedule}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: daymark-gate}
      containers:
        - name: webhook
          image: daymark
          args:
            - gate
            - webhook
            - --listen=0.0.0.0:8443
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            - --settings=/settings/gate.json
          env:
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
          ports:
            - {name: webhook, containerPort: 8443}
          # The webhook is ready while it knows the fleet's limits. Liveness depends on nothing else.
          readinessProbe:
            httpGet: {path: /readyz, port: webhook, scheme: HTTPS}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /healthz, port: webhook, scheme: HTTPS}
            timeoutSeconds: 10
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          # The governors' sockets are accessible only to their owner and root.
          securityContext:
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL], add: [DAC_OVERRIDE]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: home, mountPath: /var/lib/daymark, readOnly: true}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: settings, mountPath: /settings, readOnly: true}
      volumes:
        - name: home
          hostPath: {path: /var/lib/daymark, type: Directory}
        - name: tls
          secret: {secretName: daymark-gate-tls, defaultMode: 0400}
        - name: settings
          configMap: {name: daymark-gate}
