---
# Leaves out what must stay as Rook has installed it. docs/from-rook.md has the steps.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: CustomResourceDefinition}
    path: leave-out.yaml
  # Your settings.
  - target: {kind: ConfigMap, name: rook-ceph-operator-config}
    path: leave-out.yaml
  # Rook's sidecar in the pods of the mgrs needs more rights than ours.
  - target: {kind: Role, name: rook-ceph-mgr}
    path: leave-out.yaml
