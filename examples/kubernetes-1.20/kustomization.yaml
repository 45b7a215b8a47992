---
# deploy/ for Kubernetes 1.20 to 1.22, which refuse a CustomResourceDefinition with CEL rules.
# The kubectl of 1.20 knows only these older fields of kustomize.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
  - ../../deploy
patchesJson6902:
  - target:
      group: apiextensions.k8s.io
      version: v1
      kind: CustomResourceDefinition
      name: cephclusters.ceph.rook.io
    path: without-rules.yaml
  # This kustomize cannot remove an object, so each admission policy becomes an empty list.
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicy
      name: rook-ceph-daemons
    path: without-policy.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicyBinding
      name: rook-ceph-daemons
    path: without-binding.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicy
      name: rook-ceph-deletions
    path: without-policy.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicyBinding
      name: rook-ceph-deletions
    path: without-binding.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicy
      name: rook-ceph-installation
    path: without-policy.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicyBinding
      name: rook-ceph-installation
    path: without-binding.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicy
      name: rook-ceph-namespaces
    path: without-policy.yaml
  - target:
      group: admissionregistration.k8s.io
      version: v1
      kind: ValidatingAdmissionPolicyBinding
      name: rook-ceph-namespaces
    path: without-binding.yaml
