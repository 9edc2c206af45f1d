# The image that build-image made.
image: registry.example/daymark:latest
imagePullSecrets: []

# While this is false, the gate stays open and the webhook only warns, whatever the licences say.
enforce: false

# The Secret that has a join token for each node, under the node's name. Without one, each node is a fleet of its own.
joinSecret: ""

# More environment variables for all parts, such as HTTPS_PROXY, NO_PROXY or LD_LIBRARY_PATH.
env: {}

# The nodes with GPUs.
nodeSelector:
  daymark-host: pod

node:
  # The runtime class that mounts the vendor's management library, such as nvidia, if it is not the default.
  runtimeClassName: ""
  # More options for `daymark up`, such as --metrics=0.0.0.0:9400.
  args: []
  # Directories of the node to mount read-only at the same path, such as /opt/rocm or /usr/local/Ascend/driver.
  hostPaths: []

gate:
  kubeletDirectory: /var/lib/kubelet
  # The kernel gate's gate.json. The chart adds its own pods to `always`, and sets `kubelet`.
  settings: {}

webhook:
  replicas: 2
  failurePolicy: Ignore
  # The webhook's gate.json.
  settings:
    resources: {}
    exempt_namespaces: []
