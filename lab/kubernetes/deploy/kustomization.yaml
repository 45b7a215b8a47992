---
# deploy/ as the nodes of the lab need it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../../deploy
patches:
  - path: operator-config.yaml
