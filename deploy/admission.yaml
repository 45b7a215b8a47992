---
# Limits the accounts of rbac/daemons.yaml to their own objects, which a Role cannot do.
# It needs Kubernetes 1.30, so kustomization.yaml does not list it.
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
