---
# Leaves out the admission policies, for Kubernetes 1.23 to 1.29. List it as the last component.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {group: admissionregistration.k8s.io, kind: ValidatingAdmissionPolicy.*}
    patch: '{"$patch": delete, apiVersion: v1, kind: Any, metadata: {name: any}}'
