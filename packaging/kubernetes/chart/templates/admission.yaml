{{- $webhook := .Values.webhook }}
{{- $caBundle := $webhook.caBundle | default "" | b64enc }}
{{- /* The schema does not check this, because its error would print the key. */}}
{{- with $webhook.caBundle }}
{{- if or (contains "PRIVATE KEY" .) (not (contains "-----BEGIN CERTIFICATE-----" .)) }}
{{- fail "webhook.caBundle must contain certificates in PEM format, and no private key." }}
{{- end }}
{{- end }}
{{- if $webhook.existingSecret }}
{{- if eq $webhook.existingSecret "daymark-gate-tls" }}
{{- fail "webhook.existingSecret must not be daymark-gate-tls. That is the chart's own Secret, which Helm would delete." }}
{{- end }}
{{- if not (or $caBundle $webhook.configurationAnnotations) }}
{{- fail "webhook.existingSecret needs webhook.caBundle or webhook.configurationAnnotations, so that the API server can trust the certificate." }}
{{- end }}
{{- else if $caBundle }}
{{- fail "webhook.caBundle needs webhook.existingSecret." }}
{{- else }}
{{- /* An upgrade keeps the certificate, so that the running webhook stays trusted. */ -}}
{{- $tls := (lookup "v1" "Secret" .Release.Namespace "daymark-gate-tls").data }}
{{- if not $tls }}
{{- $name := printf "daymark-gate.%s.svc" .Release.Namespace }}
{{- $new := genSelfSignedCert $name nil (list $name) 36500 }}
{{- $tls = dict "tls.crt" (b64enc $new.Cert) "tls.key" (b64enc $new.Key) }}
{{- end }}
{{- $caBundle = index $tls "tls.crt" }}
apiVersion: v1
kind: Secret
metadata:
  name: daymark-gate-tls
type: kubernetes.io/tls
data: {{ toJson $tls }}
{{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: daymark-gate
  {{- with $webhook.configurationAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
webhooks:
  - name: accelerators.gate.daymark
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 5
    # If the webhook does not respond, Ignore admits the workload and Fail rejects it if it requests
    # GPUs. In both cases, `daymark gate enforce` still applies on the nodes.
    failurePolicy: {{ .Values.webhook.failurePolicy }}
    clientConfig:
      service: {name: daymark-gate, namespace: {{ quote .Release.Namespace }}, path: /admit}
      {{- with $caBundle }}
      caBundle: {{ . }}
      {{- end }}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, {{ quote .Release.Namespace }}]}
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
      - operations: [CREATE]
        apiGroups: [resource.k8s.io]
        apiVersions: [v1, v1beta2, v1beta1]
        resources: [resourceclaims, resourceclaimtemplates]
        scope: Namespaced
      # Gangs. A rule for a kind that is not installed has no effect.
      - operations: [CREATE, UPDATE]
        apiGroups: [jobset.x-k8s.io]
        apiVersions: ["*"]
        resources: [jobsets]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [leaderworkerset.x-k8s.io]
        apiVersions: ["*"]
        resources: [leaderworkersets, leaderworkersets/scale]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [kubeflow.org]
        apiVersions: ["*"]
        resources: [pytorchjobs, pytorchjobs/scale, tfjobs, mpijobs, xgboostjobs, paddlejobs, jaxjobs]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [ray.io]
        apiVersions: ["*"]
        resources: [rayclusters, rayjobs, rayservices]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [batch.volcano.sh]
        apiVersions: ["*"]
        resources: [jobs]
        scope: Namespaced
      - operations: [CREATE, UPDATE]
        apiGroups: [scheduling.volcano.sh]
        apiVersions: ["*"]
        resources: [podgroups]
        scope: Namespaced
    matchConditions:
      # Device resource names contain a slash. Pods and built-in workloads with neither such a name
      # nor a claim never wait for this webhook.
      - name: asks-for-devices
        expression: >-
          has(request.subResource) && request.subResource == 'scale' ||
          !(request.resource.group in ['', 'apps', 'batch']) ||
          [has(object.spec.jobTemplate) ? object.spec.jobTemplate.spec.template.spec :
          has(object.spec.template) ? object.spec.template.spec : object.spec].exists(pod,
          has(pod.resourceClaims) ||
          (pod.containers + (has(pod.initContainers) ? pod.initContainers : [])).exists(container,
          has(container.resources) &&
          (has(container.resources.limits) && container.resources.limits.exists(name, name.contains('/')) ||
          has(container.resources.requests) && container.resources.requests.exists(name, name.contains('/')))))
