{{- $kubelet := .Values.gate.kubeletDirectory -}}
apiVersion: v1
kind: ConfigMap
metadata: {name: daymark-node}
data:
  gate.json: {{ include "daymark.gateSettings" . | quote }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: daymark-node}
spec:
  # No surge: only one process at a time can use the state directory.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 10%, maxSurge: 0}
  selector:
    matchLabels: {app: daymark-node}
  template:
    metadata:
      labels: {app: daymark-node}
      annotations:
        kubectl.kubernetes.io/default-container: gate
        # The gate reads its settings only when it starts.
        checksum/settings: {{ include "daymark.gateSettings" . | sha256sum | quote }}
    spec:
      {{- include "daymark.nodePod" . | nindent 6 }}
      dnsPolicy: ClusterFirstWithHostNet
      priorityClassName: system-node-critical
      nodeSelector: {{ toJson .Values.nodeSelector }}
      {{- with .Values.node.runtimeClassName }}
      runtimeClassName: {{ quote . }}
      {{- end }}
      terminationGracePeriodSeconds: 60
      containers:
        # The gate starts first, because a gate that the previous pod left closed must admit this pod.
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
          env: &environment
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
            - {name: DAYMARK_SERVICE, value: "1"}
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            # NVIDIA's runtime then mounts its management library, and no GPU is taken from jobs.
            - {name: NVIDIA_VISIBLE_DEVICES, value: all}
            - {name: NVIDIA_DRIVER_CAPABILITIES, value: utility}
            {{- range $name, $value := .Values.env }}
            - {name: {{ quote $name }}, value: {{ quote $value }}}
            {{- end }}
          # The socket exists once the gate is attached.
          startupProbe:
            exec: {command: [sh, -c, "[ -S /run/daymark/jobs/gate.sock ]"]}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 120
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          # Only a privileged container is in the node's cgroup namespace, and has the GPUs' device files.
          securityContext: &privileged
            privileged: true
            readOnlyRootFilesystem: true
          volumeMounts:
            {{- include "daymark.gateMounts" . | nindent 12 }}
            - {name: run, mountPath: /run/daymark}
            - {name: settings, mountPath: /settings, readOnly: true}
            - {name: pod-resources, mountPath: {{ printf "%s/pod-resources" $kubelet | quote }}, readOnly: true}
            - {name: device-plugins, mountPath: {{ printf "%s/device-plugins" $kubelet | quote }}, readOnly: true}
            - {name: pod-logs, mountPath: /var/log/pods, readOnly: true}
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
          env: *environment
          startupProbe:
            exec: {command: [sh, -c, "[ -S /var/lib/daymark/host.sock ]"]}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 120
          resources:
            requests: {cpu: 50m, memory: 128Mi}
            limits: {memory: 1Gi}
          securityContext: *privileged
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
        {{- include "daymark.gateVolumes" . | nindent 8 }}
        - {name: run, emptyDir: {}}
        - {name: temporary, emptyDir: {}}
        - {name: settings, configMap: {name: daymark-node}}
        - {name: pod-resources, hostPath: {path: {{ printf "%s/pod-resources" $kubelet | quote }}, type: Directory}}
        - {name: device-plugins, hostPath: {path: {{ printf "%s/device-plugins" $kubelet | quote }}, type: Directory}}
        - {name: pod-logs, hostPath: {path: /var/log/pods, type: Directory}}
        {{- with .Values.joinSecret }}
        - {name: tokens, secret: {secretName: {{ quote . }}, defaultMode: 0400}}
        {{- end }}
        {{- range $index, $path := .Values.node.hostPaths }}
        - {name: vendor-{{ $index }}, hostPath: {path: {{ quote $path }}}}
        {{- end }}
