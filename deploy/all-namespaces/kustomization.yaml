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
  # A policy cannot look for CephClusters in all namespaces, so it guards the CRDs until it is deleted.
  - target: {kind: ValidatingAdmissionPolicy, name: rook-ceph-installation}
    patch: |-
      - {op: remove, path: /spec/paramKind}
  - target: {kind: ValidatingAdmissionPolicyBinding, name: rook-ceph-installation}
    patch: |-
      - {op: remove, path: /spec/paramRef}
