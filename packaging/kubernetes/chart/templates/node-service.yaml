{{- $operator := .Values.gpuOperator | default dict -}}
{{- $nodes := deepCopy .Values.nodeSelector -}}
{{- if $operator.enabled -}}
{{- /* The Operator waits only for pods that have its label in their nodeSelector, so an affinity would not do. */ -}}
{{- $label := $operator.label | default "nvidia.com/gpu.deploy.client" -}}
{{- if hasKey $nodes $label -}}
{{- fail (printf "Remove %s from nodeSelector, or the GPU Operator will stop the gate too." $label) -}}
{{- end -}}
{{- $_ := set $nodes $label "true" -}}
{{- end -}}
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daymark-node-service}
spec:
  {{- include "daymark.nodeUpdates" . | nindent 2 }}
  selector:
    matchLabels: {app: daymark-node-service}
  template:
    metadata:
      labels: {app: daymark-node-service}
      annotations: {{ merge (dict "kubectl.kubernetes.io/default-container" "service") (.Values.node.annotations | default dict) | toJson }}
    spec:
      {{- include "daymark.nodePod" . | nindent 6 }}
      dnsPolicy: ClusterFirstWithHostNet
      priorityClassName: system-node-critical
      nodeSelector: {{ toJson $nodes }}
      {{- with .Values.node.runtimeClassName }}
      runtimeClassName: {{ quote . }}
      {{- end }}
      terminationGracePeriodSeconds: 60
      initContainers:
        - name: wait
          image: {{ quote .Values.image }}
          command:
            - sh
            - -c
            - |
              {{- .Files.Get "wait-for-node.sh" | nindent 14 }}
            - wait
            {{- if $operator.enabled }}
            # The Operator restores its label before it installs the driver. A container that started then would never get the library.
            - /run/nvidia/validations/toolkit-ready
            {{- end }}
          env:
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
            - {name: NVIDIA_VISIBLE_DEVICES, value: void}
          resources: &resources {{ include "daymark.resources" (list .Values.node "128Mi" "1Gi") }}
          securityContext: {privileged: true, readOnlyRootFilesystem: true}
          volumeMounts:
            - {name: state, mountPath: /var/lib/daymark, readOnly: true}
            {{- if $operator.enabled }}
            - {name: validations, mountPath: /run/nvidia/validations, readOnly: true}
            {{- end }}
      containers:
        - name: service
          image: {{ quote .Values.image }}
          args:
            - up
            {{- if .Values.joinSecret }}
            - --join=/tokens/$(NODE_NAME)
            {{- end }}
            {{- range .Values.node.args }}
            - {{ quote . }}
            {{- end }}
          # With these variables, NVIDIA's runtime mounts its management library, and no GPU is taken from jobs.
          env:
            {{- $nvidia := dict "NVIDIA_VISIBLE_DEVICES" "all" "NVIDIA_DRIVER_CAPABILITIES" "utility" }}
            {{- include "daymark.nodeEnvironment" (mergeOverwrite $nvidia (.Values.env | default dict)) | nindent 12 }}
          {{- if (.Values.podMonitor).enabled }}
          ports:
            - {name: metrics, containerPort: {{ include "daymark.metricsPort" . }}}
          {{- end }}
          startupProbe:
            exec: {command: [sh, -c, "[ -S /var/lib/daymark/host.sock ]"]}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 120
          resources: *resources
          # Only a privileged container is in the node's cgroup namespace, and has the GPUs' device files.
          securityContext: {privileged: true, readOnlyRootFilesystem: true}
          volumeMounts:
            - {name: state, mountPath: /var/lib/daymark}
            - {name: cgroups, mountPath: /sys/fs/cgroup, readOnly: true}
            - {name: temporary, mountPath: /tmp}
            # These tell the meter which pod holds each GPU, and its name.
            - {name: device-plugins, mountPath: /var/lib/kubelet/device-plugins, readOnly: true}
            - {name: pod-logs, mountPath: /var/log/pods, readOnly: true}
            {{- if .Values.joinSecret }}
            - {name: tokens, mountPath: /tokens, readOnly: true}
            {{- end }}
            {{- range $index, $path := .Values.node.hostPaths }}
            - {name: vendor-{{ $index }}, mountPath: {{ quote $path }}, readOnly: true}
            {{- end }}
      volumes:
        {{- include "daymark.nodeVolumes" . | nindent 8 }}
        {{- include "daymark.kubeletVolumes" . | nindent 8 }}
        - {name: temporary, emptyDir: {}}
        {{- if $operator.enabled }}
        - {name: validations, hostPath: {path: /run/nvidia/validations, type: DirectoryOrCreate}}
        {{- end }}
        {{- with .Values.joinSecret }}
        - {name: tokens, secret: {secretName: {{ quote . }}, defaultMode: 0400}}
        {{- end }}
        {{- range $index, $path := .Values.node.hostPaths }}
        - {name: vendor-{{ $index }}, hostPath: {path: {{ quote $path }}}}
        {{- end }}
