# The controller for a Kueue admission check. Apply ../kustomization.yaml first, because this uses
# its namespace and settings.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: daymark
resources: [kueue.yaml]
images:
  - name: daymark
    newName: registry.example/daymark
    newTag: latest
