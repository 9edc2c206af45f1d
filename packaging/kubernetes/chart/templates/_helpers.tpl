{{/* The kernel gate's settings. The node service must be able to open the GPUs that it meters. */}}
{{- define "daymark.gateSettings" -}}
{{- $always := append (.Values.gate.settings.always | default list) (printf "%s/daymark-node-*" .Release.Namespace) -}}
{{- merge (dict "always" $always "kubelet" .Values.gate.kubeletDirectory) .Values.gate.settings | toJson -}}
{{- end }}

{{/* What the pods that run or remove the gate have in common. They do not depend on the pod network. */}}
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

{{- define "daymark.gateVolumes" -}}
# The GPUs' keys and counters outlive every pod, and never leave their node.
- {name: state, hostPath: {path: /var/lib/daymark, type: DirectoryOrCreate}}
- {name: cgroups, hostPath: {path: /sys/fs/cgroup, type: Directory}}
- {name: bpf, hostPath: {path: /sys/fs/bpf, type: Directory}}
{{- end }}
