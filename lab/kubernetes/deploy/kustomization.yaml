---
# deploy/ as the nodes of the lab need it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../../deploy
patches:
  - path: operator-config.yaml
  # The example's daemons request no CPU. On a busy machine, a pod that does would starve the
  # daemons of its node while it waits for them.
  - target: {kind: Deployment|DaemonSet}
    patch: |-
      - op: remove
        path: /spec/template/spec/containers/0/resources/requests/cpu
