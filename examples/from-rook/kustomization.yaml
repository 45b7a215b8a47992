---
# The operator, in place of Rook's: docs/from-rook.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
images:
  - name: localhost/ceph-orchestrator
    newName: localhost/ceph-orchestrator  # write your own image here
resources:
  - ../../deploy
components:
  - ../../deploy/all-namespaces
  - ../../deploy/from-rook
  # - ../../deploy/without-policies  # add this before Kubernetes 1.30
