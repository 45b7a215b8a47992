---
# Adds Ceph's CSI drivers: docs/volumes.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - operator
patches:
  - target: {kind: ConfigMap, name: rook-ceph-operator-config}
    patch: |
      - {op: add, path: /data/CEPH_ORCHESTRATOR_CREATE_DRIVERS, value: "true"}
