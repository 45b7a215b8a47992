---
# Admission policies need Kubernetes 1.30. The component without-policies leaves them out.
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
      - apiGroups: [objectbucket.io]
        apiVersions: [v1alpha1]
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
        !variables.finalizers.exists(name, name.endsWith('ceph.rook.io') || name == 'objectbucket.io/finalizer')
        || (variables.asked == '' ? !('foregroundDeletion' in variables.finalizers) : variables.asked != 'Foreground')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: rook-ceph-deletions
spec:
  policyName: rook-ceph-deletions
  validationActions: [Deny]
---
# This policy and the next count once for each CephCluster, so they refuse nothing if there is none.
# They ignore failures: without the CRD of CephCluster, they would refuse every such deletion.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: rook-ceph-namespaces
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: ceph.rook.io/v1, kind: CephCluster}
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [namespaces]
  validations:
    - message: >-
        the namespace has a CephCluster, whose daemons and keys would go with it; delete the
        CephCluster first, as docs/uninstall.md says
      expression: has(oldObject.metadata.deletionTimestamp)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: rook-ceph-namespaces
spec:
  policyName: rook-ceph-namespaces
  paramRef: {selector: {}, parameterNotFoundAction: Allow}
  validationActions: [Deny]
---
# A CRD takes all its objects along, and a daemon's pod cannot start again without its account.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: rook-ceph-installation
spec:
  failurePolicy: Ignore
  paramKind: {apiVersion: ceph.rook.io/v1, kind: CephCluster}
  matchConstraints:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: rook-ceph
    resourceRules:
      - apiGroups: [apiextensions.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [customresourcedefinitions]
      - apiGroups: ["", rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [serviceaccounts, roles, rolebindings]
        resourceNames: [rook-ceph-default, rook-ceph-mgr, rook-ceph-nvmeof, rook-ceph-osd, rook-ceph-rgw]
  matchConditions:
    - name: ours
      expression: >-
        request.kind.kind != 'CustomResourceDefinition'
        || oldObject.spec.group in ['ceph.rook.io', 'objectbucket.io']
  validations:
    - message: >-
        the objects or daemons of a CephCluster depend on it; docs/uninstall.md says how to remove
        the cluster and this policy first
      expression: has(oldObject.metadata.deletionTimestamp)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: rook-ceph-installation
spec:
  policyName: rook-ceph-installation
  paramRef:
    namespace: rook-ceph
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
