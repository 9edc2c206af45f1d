{{- if (.Values.podMonitor).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: daymark-node-service
  labels: {{ toJson (.Values.podMonitor.labels | default dict) }}
spec:
  selector:
    matchLabels: {app: daymark-node-service}
  podMetricsEndpoints:
    - port: metrics
      relabelings:
        # Daymark's alert rules select the jobs whose names start with daymark.
        - {action: replace, targetLabel: job, replacement: daymark-node}
        # In Daymark's metrics, these labels name the pod that holds a GPU.
        - {action: labeldrop, regex: pod|namespace}
{{- end }}
