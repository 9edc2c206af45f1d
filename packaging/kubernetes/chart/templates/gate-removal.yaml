{{- /*
The gate stays in the kernel when its pod ends, so that an upgrade does not open it. After `helm uninstall`, this DaemonSet removes it.
Helm cannot wait for a DaemonSet, so it leaves this one behind. The pre-install hook of the same name, which selects no node, deletes it
before a new installation starts.
*/ -}}
{{- range $hook := list "post-delete" "pre-install" }}
{{- $removes := eq $hook "post-delete" }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: daymark-gate-removal
  annotations:
    helm.sh/hook: {{ $hook }}
    helm.sh/hook-delete-policy: before-hook-creation{{ if not $removes }},hook-succeeded{{ end }}
spec:
  selector:
    matchLabels: {app: daymark-gate-removal}
  template:
    metadata:
      labels: {app: daymark-gate-removal}
    spec:
      {{- include "daymark.nodePod" $ | nindent 6 }}
      nodeSelector: {{ toJson (ternary $.Values.nodeSelector (dict "daymark-host" "none-of-them") $removes) }}
      initContainers:
        - name: remove
          image: {{ quote $.Values.image }}
          # The command fails until the gate's own pod has ended.
          command: [sh, -c, "until daymark gate enforce --off; do sleep 2; done"]
          env:
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
          securityContext: {privileged: true, readOnlyRootFilesystem: true}
          volumeMounts:
            {{- include "daymark.gateMounts" $ | nindent 12 }}
      # The pod is ready when the gate is gone.
      containers:
        - name: done
          image: {{ quote $.Values.image }}
          command: [sleep, infinity]
          securityContext:
            runAsUser: 65532
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      volumes:
        {{- include "daymark.gateVolumes" $ | nindent 8 }}
{{- end }}
