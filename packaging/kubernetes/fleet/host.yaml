apiVersion: apps/v1
kind: DaemonSet
metadata: {name: host, namespace: daymark-hosts}
spec:
  # No surge: only one process at a time can use a governor's directory.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 10%, maxSurge: 0}
  selector:
    matchLabels: {app: host}
  template:
    metadata:
      labels: {app: host}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The gate signals the processes of a job whose permit ends.
      hostPID: true
      priorityClassName: system-node-critical
      nodeSelector: {daymark-host: pod}
      tolerations:
        - {operator: Exists}
      terminationGracePeriodSeconds: 60
      # Root without any capability: root owns the directory that the kubelet creates. Without fsGroup
      # the Secret's mode is also preserved.
      securityContext:
        runAsUser: 0
        runAsGroup: 0
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: join
          image: daymark
          command: [sh, /joining/join.sh, host]
          envFrom:
            - configMapRef: {name: settings}
          env: &environment
            - {name: DAYMARK_HOME, value: /var/lib/daymark}
            # NVIDIA's runtime then mounts its management library, and no GPU is taken from jobs.
            - {name: NVIDIA_VISIBLE_DEVICES, value: all}
            - {name: NVIDIA_DRIVER_CAPABILITIES, value: utility}
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: joining, mountPath: /joining, readOnly: true}
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: state, mountPath: /var/lib/daymark}
      containers:
        # The gate starts first, because a gate that the previous pod left closed must admit this pod.
        - name: gate
          image: daymark
          # Remove --observe to enforce the licences.
          args: [gate, enforce, --observe]
          env: *environment
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          # Only a privileged container is in the node's cgroup namespace.
          securityContext:
            privileged: true
            readOnlyRootFilesystem: true
            seccompProfile: {type: Unconfined}
          # The default path would create a file in the node's /dev.
          terminationMessagePath: /termination-log
          volumeMounts:
            - {name: devices, mountPath: /dev}
            - {name: state, mountPath: /var/lib/daymark}
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: cgroups, mountPath: /sys/fs/cgroup}
            - {name: bpf, mountPath: /sys/fs/bpf}
            - {name: run, mountPath: /run/daymark}
            - {name: pod-resources, mountPath: /var/lib/kubelet/pod-resources, readOnly: true}
            - {name: device-plugins, mountPath: /var/lib/kubelet/device-plugins, readOnly: true}
            - {name: pod-logs, mountPath: /var/log/pods, readOnly: true}
        - name: host
          image: daymark
          args: [host, run, "--figures=0.0.0.0:9400", --allow-public]
          env: *environment
          ports:
            - {name: figures, containerPort: 9400}
          readinessProbe:
            httpGet: {path: /healthz, port: figures}
          livenessProbe:
            httpGet: {path: /healthz, port: figures}
            timeoutSeconds: 5
            failureThreshold: 12
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 512Mi}
          securityContext: *confined
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: state, mountPath: /var/lib/daymark}
            # These tell the meter which pod holds each GPU, and its name.
            - {name: cgroups, mountPath: /sys/fs/cgroup, readOnly: true}
            - {name: device-plugins, mountPath: /var/lib/kubelet/device-plugins, readOnly: true}
            - {name: pod-logs, mountPath: /var/log/pods, readOnly: true}
      volumes:
        - {name: joining, configMap: {name: joining}}
        - {name: secret, secret: {secretName: host, defaultMode: 0400}}
        # The governors' keys and counters outlive every pod, and never leave their machine.
        - {name: state, hostPath: {path: /var/lib/daymark, type: DirectoryOrCreate}}
        - {name: run, emptyDir: {}}
        - {name: devices, hostPath: {path: /dev, type: Directory}}
        - {name: cgroups, hostPath: {path: /sys/fs/cgroup, type: Directory}}
        - {name: bpf, hostPath: {path: /sys/fs/bpf, type: Directory}}
        # A kubelet with another root directory must not keep the other containers from starting.
        - {name: pod-resources, hostPath: {path: /var/lib/kubelet/pod-resources, type: DirectoryOrCreate}}
        - {name: device-plugins, hostPath: {path: /var/lib/kubelet/device-plugins, type: DirectoryOrCreate}}
        - {name: pod-logs, hostPath: {path: /var/log/pods, type: Directory}}
