---
# Admission policies need Kubernetes 1.30, so kustomization.yaml does not list this file.
# This one limits the accounts of rbac/daemons.yaml to their own objects, which a Role cannot do.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: rook-ceph-daemons
spec:
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: rook-ceph
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [configmaps, pods, secrets]
  matchConditions:
    - name: daemons
      expression: >-
        ['rook-discover', 'rook-ceph-osd', 'rook-ceph-mgr'].exists(account,
        request.userInfo.username == 'system:serviceaccount:' + request.namespace + ':' + account)
  validations:
    - message: the discovery of disks writes only the ConfigMaps local-device-*
      expression: >-
        !request.userInfo.username.endsWith(':rook-discover')
        || object.metadata.name.startsWith('local-device-')
    - message: an OSD writes only the Secrets rook-ceph-osd-encryption-key-*
      expression: >-
        request.kind.kind != 'Secret' || !request.userInfo.username.endsWith(':rook-ceph-osd')
        || object.metadata.name.startsWith('rook-ceph-osd-encryption-key-')
    - message: a mgr changes only the metadata of the pods of mgrs
      expression: >-
        request.kind.kind != 'Pod'
        || (object.metadata.name.startsWith('rook-ceph-mgr-') && object.spec == oldObject.spec)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: rook-ceph-daemons
spec:
  policyName: rook-ceph-daemons
  validationActions: [Deny]
---
# In a foreground deletion, Kubernetes removes the daemons first and asks no finalizer.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: rook-ceph-deletions
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [ceph.rook.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: ["*"]
  variables:
    - name: asked
      expression: >-
        request.options != null && has(request.options.propagationPolicy) ? request.options.propagationPolicy : ''
    - name: finalizers
      expression: "has(oldObject.metadata.finalizers) ? oldObject.metadata.finalizers : []"
  validations:
    - message: >-
        a foreground deletion would remove Ceph's daemons and keys before the operator has checked that nothing
        needs them; use --cascade=background, or PrunePropagationPolicy=background in Argo CD
      expression: >-
        !variables.finalizers.exists(name, name.endsWith('ceph.rook.io'))
        || (variables.asked == '' ? !('foregroundDeletion' in variables.finalizers) : variables.asked != 'Foreground')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: rook-ceph-deletions
spec:
  policyName: rook-ceph-deletions
  validationActions: [Deny]
