apiVersion: v1
kind: ConfigMap
metadata:
  name: daymark-gate
data:
  gate.json: {{ toJson .Values.webhook.settings | quote }}
---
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
  - {kind: ServiceAccount, name: daymark-gate, namespace: {{ quote .Release.Namespace }}}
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
  replicas: {{ .Values.webhook.replicas }}
  selector:
    matchLabels: {app: daymark-gate}
  template:
    metadata:
      labels: {app: daymark-gate}
      {{- $checksum := dict "checksum/settings" (toJson .Values.webhook.settings | sha256sum) }}
      annotations: {{ merge $checksum (.Values.webhook.annotations | default dict) | toJson }}
    spec:
      serviceAccountName: daymark-gate
      priorityClassName: system-cluster-critical
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      {{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
      # SELinux does not let an ordinary container read the node's files.
      securityContext:
        seLinuxOptions: {type: spc_t}
      {{- end }}
      # The webhook uses the installation of its node.
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations:
        - {operator: Exists, effect: NoSchedule}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: daymark-gate}
      # On a new node, the DaemonSet creates the installation first.
      initContainers:
        - name: wait
          image: {{ quote .Values.image }}
          command: [sh, -c, "until [ -e /var/lib/daymark/client/context.json ]; do sleep 1; done"]
          resources: &resources {{ include "daymark.resources" (list .Values.webhook "64Mi" "512Mi") }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL], add: [DAC_OVERRIDE]}
          volumeMounts:
            - {name: home, mountPath: /var/lib/daymark, readOnly: true}
      containers:
        - name: webhook
          image: {{ quote .Values.image }}
          args:
            - gate
            - webhook
            - --listen=0.0.0.0:8443
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            - --settings=/settings/gate.json
            {{- if not .Values.enforce }}
            - --observe
            {{- end }}
          env:
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
            {{- range $name, $value := .Values.env }}
            - {name: {{ quote $name }}, value: {{ quote $value }}}
            {{- end }}
          ports:
            - {name: webhook, containerPort: 8443}
          # The webhook is ready while it knows the fleet's limits. Liveness depends on nothing else.
          readinessProbe:
            httpGet: {path: /readyz, port: webhook, scheme: HTTPS}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /healthz, port: webhook, scheme: HTTPS}
            timeoutSeconds: 10
          resources: *resources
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
          secret: {secretName: {{ .Values.webhook.existingSecret | default "daymark-gate-tls" | quote }}, defaultMode: 0400}
        - name: settings
          configMap: {name: daymark-gate}
