# The admission webhook (see docs/guides/kubernetes-webhook.md). First create tls.crt and tls.key here:
#   daymark gate webhook --self-signed . daymark-gate.daymark.svc
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: daymark
resources:
  - namespace.yaml
  - webhook.yaml
  - admission.yaml
images:
  - name: daymark
    newName: registry.example/daymark
    newTag: latest
# Keep the names fixed: the webhook reloads a renewed certificate, and kueue/ uses the settings.
generatorOptions: {disableNameSuffixHash: true}
configMapGenerator:
  - name: daymark-gate
    files: [gate.json]
secretGenerator:
  - name: daymark-gate-tls
    type: kubernetes.io/tls
    files: [tls.crt, tls.key]
replacements:
  - source: {kind: Secret, name: daymark-gate-tls, fieldPath: "data.[tls.crt]"}
    targets:
      - select: {kind: ValidatingWebhookConfiguration}
        fieldPaths: [webhooks.0.clientConfig.caBundle]
        options: {create: true}
