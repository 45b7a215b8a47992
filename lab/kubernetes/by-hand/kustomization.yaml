---
# deploy/ for the lab, with an operator that does nothing. Ansible's tasks run in its pod.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../deploy
patches:
  - path: operator.yaml
