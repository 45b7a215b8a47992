---
# The operator and the CSI drivers. Apply it with --server-side: docs/kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
images:
  - name: localhost/ceph-orchestrator
    newName: localhost/ceph-orchestrator  # write your own image here
resources:
  - ../../deploy
components:
  - ../../deploy/csi  # leave this out if you have the drivers, or need no volumes
  # - ../../deploy/without-policies  # add this before Kubernetes 1.30
