# Needs Kubernetes 1.28. On older clusters, remove matchConditions. Every pod is then checked.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: daymark-gate
webhooks:
  - name: accelerators.gate.daymark
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 5
    # If the webhook does not respond, Ignore admits the workload and Fail rejects it if it requests
    # GPUs. In both cases, `daymark gate enforce` still applies on the nodes.
    failurePolicy: Ignore
    clientConfig:
      service: {name: daymark-gate, namespace: daymark, path: /admit}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, daymark]}
    rules:
      - operations: [CREATE]
        apiGroups: [""]
        apiVersions: [v1]
        resources: [pods]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [apps]
        apiVersions: [v1]
        resources: [deployments, statefulsets, replicasets, daemonsets]
        scope: Namespaced
      - operations: [UPDATE]
        apiGroups: [apps]
        apiVersions: [v1]
        resources: [deployments/scale, statefulsets/scale, replicasets/scale]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [batch]
        apiVersions: [v1]
        resources: [jobs, cronjobs]
        scope: Namespaced
    matchConditions:
      # Device resource names contain a slash. Workloads without one never wait for this webhook.
      - name: asks-for-devices
        expression: >-
          has(request.subResource) && request.subResource == 'scale' ||
          [has(object.spec.jobTemplate) ? object.spec.jobTemplate.spec.template.spec :
          has(object.spec.template) ? object.spec.template.spec : object.spec].exists(pod,
          (pod.containers + (has(pod.initContainers) ? pod.initContainers : [])).exists(container,
          has(container.resources) && has(container.resources.limits) &&
          container.resources.limits.exists(name, name.contains('/'))))
