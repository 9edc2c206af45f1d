{{/*
`helm upgrade --reuse-values` takes the defaults from the installed chart instead of values.yaml. The templates must therefore work
without any value that an earlier chart lacks.
*/}}

{{/* The kernel gate's settings. The node service must be able to open the GPUs that it meters. */}}
{{- define "daymark.gateSettings" -}}
{{- $always := append (.Values.gate.settings.always | default list) (printf "%s/daymark-node-*" .Release.Namespace) -}}
{{- merge (dict "always" $always "kubelet" .Values.gate.kubeletDirectory) .Values.gate.settings | toJson -}}
{{- end }}

{{/* What the DaemonSets' pods have in common. They do not depend on the pod network. */}}
{{- define "daymark.nodePod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
hostNetwork: true
hostPID: true
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
tolerations:
  - {operator: Exists}
{{- end }}

{{- define "daymark.gateMounts" -}}
- {name: state, mountPath: /var/lib/daymark}
- {name: cgroups, mountPath: /sys/fs/cgroup}
- {name: bpf, mountPath: /sys/fs/bpf}
{{- end }}

{{- define "daymark.nodeVolumes" -}}
# The GPUs' keys and counters outlive every pod, and never leave their node.
- {name: state, hostPath: {path: /var/lib/daymark, type: DirectoryOrCreate}}
- {name: cgroups, hostPath: {path: /sys/fs/cgroup, type: Directory}}
{{- end }}

{{- define "daymark.gateVolumes" -}}
{{ include "daymark.nodeVolumes" . }}
- {name: bpf, hostPath: {path: /sys/fs/bpf, type: Directory}}
{{- end }}

{{- define "daymark.kubeletVolumes" -}}
- {name: device-plugins, hostPath: {path: {{ printf "%s/device-plugins" .Values.gate.kubeletDirectory | quote }}, type: Directory}}
- {name: pod-logs, hostPath: {path: /var/log/pods, type: Directory}}
{{- end }}

{{- define "daymark.nodeUpdates" -}}
# The old pod must end first, because only one process at a time can use its state.
updateStrategy:
  type: RollingUpdate
  rollingUpdate: {maxUnavailable: 10%, maxSurge: 0}
{{- end }}

{{/* The argument is a dictionary of further variables. */}}
{{- define "daymark.nodeEnvironment" -}}
- {name: DAYMARK_HOME, value: /var/lib/daymark}
- {name: DAYMARK_SERVICE, value: "1"}
- {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
{{- range $name, $value := . }}
- {name: {{ quote $name }}, value: {{ quote $value }}}
{{- end }}
{{- end }}

{{/* The argument is a list of a part's values, its default memory request and its default memory limit. */}}
{{- define "daymark.resources" -}}
{{- $default := dict "requests" (dict "cpu" "50m" "memory" (index . 1)) "limits" (dict "memory" (index . 2)) -}}
{{- (first .).resources | default $default | toJson -}}
{{- end }}

{{- define "daymark.metricsPort" -}}
{{- $option := regexFind `--metrics[= ](0\.0\.0\.0|\[::\]):[0-9]+` (join " " .Values.node.args) -}}
{{- regexFind "[0-9]+$" $option | required "podMonitor.enabled needs --metrics=0.0.0.0:PORT in node.args." -}}
{{- end }}
