---
# The operator, for clusters in any namespace: docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
images:
  - name: localhost/ceph-orchestrator
    newName: localhost/ceph-orchestrator  # write your own image here
resources:
  - ../../deploy
components:
  - ../../deploy/all-namespaces
  # - ../../deploy/without-policies  # add this before Kubernetes 1.30
