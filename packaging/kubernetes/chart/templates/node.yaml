{{- $kubelet := .Values.gate.kubeletDirectory -}}
apiVersion: v1
kind: ConfigMap
metadata: {name: daymark-node}
data:
  gate.json: {{ include "daymark.gateSettings" . | quote }}
---
# The gate has its own pod, which needs neither the GPU driver nor its container runtime, so that it can stay while they are replaced.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daymark-node}
spec:
  {{- include "daymark.nodeUpdates" . | nindent 2 }}
  selector:
    matchLabels: {app: daymark-node}
  template:
    metadata:
      labels: {app: daymark-node}
      # The gate reads its settings only when it starts.
      {{- $checksum := dict "checksum/settings" (include "daymark.gateSettings" . | sha256sum) }}
      annotations: {{ merge $checksum (.Values.gate.annotations | default dict) | toJson }}
    spec:
      {{- include "daymark.nodePod" . | nindent 6 }}
      dnsPolicy: ClusterFirstWithHostNet
      priorityClassName: system-node-critical
      nodeSelector: {{ toJson .Values.nodeSelector }}
      terminationGracePeriodSeconds: 60
      containers:
        - name: gate
          image: {{ quote .Values.image }}
          command:
            - sh
            - -c
            - until [ -e "$DAYMARK_HOME/client/context.json" ]; do sleep 1; done; exec daymark gate enforce "$@"
            - gate
          args:
            - --settings=/settings/gate.json
            {{- if not .Values.enforce }}
            - --observe
            {{- end }}
          env:
            {{- include "daymark.nodeEnvironment" (merge (dict "NVIDIA_VISIBLE_DEVICES" "void") (.Values.env | default dict)) | nindent 12 }}
          # The socket exists once the gate is attached.
          startupProbe:
            exec: {command: [sh, -c, "[ -S /run/daymark/jobs/gate.sock ]"]}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 120
          resources: {{ include "daymark.resources" (list .Values.gate "64Mi" "512Mi") }}
          # Only a privileged container is in the node's cgroup namespace.
          securityContext: {privileged: true, readOnlyRootFilesystem: true}
          # The default path would create a file in the node's /dev.
          terminationMessagePath: /termination-log
          volumeMounts:
            {{- include "daymark.gateMounts" . | nindent 12 }}
            # The container's own /dev would lack the files of a driver that is loaded later.
            - {name: devices, mountPath: /dev}
            - {name: run, mountPath: /run/daymark}
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: pod-resources, mountPath: {{ printf "%s/pod-resources" $kubelet | quote }}, readOnly: true}
            - {name: device-plugins, mountPath: {{ printf "%s/device-plugins" $kubelet | quote }}, readOnly: true}
            - {name: pod-logs, mountPath: /var/log/pods, readOnly: true}
      volumes:
        {{- include "daymark.gateVolumes" . | nindent 8 }}
        {{- include "daymark.kubeletVolumes" . | nindent 8 }}
        - {name: devices, hostPath: {path: /dev, type: Directory}}
        - {name: run, emptyDir: {}}
        - {name: settings, configMap: {name: daymark-node}}
        - {name: pod-resources, hostPath: {path: {{ printf "%s/pod-resources" $kubelet | quote }}, type: Directory}}
