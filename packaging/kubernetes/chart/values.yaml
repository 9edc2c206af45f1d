# Each example is a complete values file.

# The image that build-image made, and the Secrets for its registry.
# Example: {image: "registry.example/daymark:v1", imagePullSecrets: [{name: registry}]}
image: registry.example/daymark:latest
imagePullSecrets: []

# While this is false, the gate stays open and the webhook only warns, whatever the licences say.
enforce: false

# The Secret that has a join token for each node, under the node's name. Without one, each node is a fleet of its own.
# Example: {joinSecret: daymark-tokens}
joinSecret: ""

# More environment variables for all parts.
# Example: {env: {HTTPS_PROXY: "http://proxy.example:3128", NO_PROXY: "127.0.0.1,.svc"}}
env: {}

# The nodes with GPUs. Helm adds your labels to the default, unless you set that to null.
# Example: {nodeSelector: {daymark-host: null, nvidia.com/gpu.present: "true"}}
nodeSelector:
  daymark-host: pod

gpuOperator:
  # Whether NVIDIA's GPU Operator may stop the node service to upgrade the driver or change the MIG layout. The gate keeps running.
  # Example: {gpuOperator: {enabled: true}}
  enabled: false
  # The node label with which it does so. Operators before 26.7 do not set the default one.
  # Example: {gpuOperator: {enabled: true, label: nvidia.com/gpu.deploy.device-plugin}}
  label: nvidia.com/gpu.deploy.client

# The node service, which meters the GPUs and holds their licences.
node:
  # The runtime class that mounts the vendor's management library, if it is not the default.
  # Example: {node: {runtimeClassName: nvidia}}
  runtimeClassName: ""
  # The pod's annotations. In the GPU Operator's NRI mode, this one replaces the runtime class.
  # Example: {node: {annotations: {nvidia.cdi.k8s.io/container.service: management.nvidia.com/gpu=all}}}
  annotations: {}
  # More options for `daymark up`.
  # Example: {node: {args: ["--metrics=0.0.0.0:9400"]}}
  args: []
  # Directories of the node to mount read-only at the same path.
  # Example: {node: {hostPaths: [/opt/rocm]}, env: {LD_LIBRARY_PATH: /opt/rocm/lib}}
  # Example: {node: {hostPaths: [/usr/local/Ascend/driver]}}
  hostPaths: []
  # If this is empty, the container requests 50m of CPU and 128Mi of memory, and is limited to 1Gi.
  # Example: {node: {resources: {requests: {cpu: 200m, memory: 256Mi}, limits: {memory: 2Gi}}}}
  resources: {}

# The kernel gate.
gate:
  # Example: {gate: {kubeletDirectory: /var/lib/k0s/kubelet}}
  kubeletDirectory: /var/lib/kubelet
  # The gate's gate.json. The chart adds its own pods to `always`, and sets `kubelet`.
  # Example: {gate: {settings: {always: ["monitoring/dcgm-*"], permit: 4h}}}
  settings: {}
  # Example: {gate: {annotations: {example.com/team: platform}}}
  annotations: {}
  # If this is empty, the container requests 50m of CPU and 64Mi of memory, and is limited to 512Mi.
  # Example: {gate: {resources: {requests: {cpu: 100m, memory: 96Mi}}}}
  resources: {}

webhook:
  replicas: 2
  failurePolicy: Ignore
  # The webhook's gate.json.
  # Example: {webhook: {settings: {resources: {example.com/half-npu: 0.5}, exempt_namespaces: [ci]}}}
  settings:
    resources: {}
    exempt_namespaces: []
  # A TLS Secret for the name daymark-gate.NAMESPACE.svc. Without one, the chart creates a key. With one, you must also either put the
  # certificate of its CA (PEM) in caBundle, or annotate the ValidatingWebhookConfiguration so that a controller adds it.
  # Example: {webhook: {existingSecret: webhook-tls, configurationAnnotations: {cert-manager.io/inject-ca-from: daymark/webhook}}}
  existingSecret: ""
  caBundle: ""
  configurationAnnotations: {}
  # Example: {webhook: {annotations: {linkerd.io/inject: disabled}}}
  annotations: {}
  # The defaults are the same as for the gate.
  # Example: {webhook: {resources: {limits: {cpu: 500m, memory: 768Mi}}}}
  resources: {}

# A PodMonitor for the Prometheus Operator, and the labels by which your Prometheus selects it. It needs --metrics in node.args.
# Example: {podMonitor: {enabled: true, labels: {release: prometheus}}, node: {args: ["--metrics=0.0.0.0:9410", --job-labels=on]}}
podMonitor:
  enabled: false
  labels: {}
