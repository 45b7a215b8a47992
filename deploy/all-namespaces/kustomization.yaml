---
# Lets one operator look after the clusters of all namespaces. It can then read all Secrets.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - rbac.yaml
patches:
  - target: {kind: ConfigMap, name: rook-ceph-operator-config}
    patch: |-
      - {op: add, path: /data/ROOK_CURRENT_NAMESPACE_ONLY, value: "false"}
