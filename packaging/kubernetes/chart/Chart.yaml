apiVersion: v2
name: daymark
description: Meters the GPUs of a cluster, and enforces their licences with a kernel gate and an admission webhook
version: 0.2.0
appVersion: 0.2.0
kubeVersion: ">=1.28.0-0"
