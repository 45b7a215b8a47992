---
# What the operator watches in all namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rook-ceph-all-namespaces
rules:
  - {apiGroups: [ceph.rook.io], resources: ["*"], verbs: [list, watch]}
  - {apiGroups: [objectbucket.io], resources: [objectbucketclaims], verbs: [list, watch]}
  - {apiGroups: [""], resources: [secrets, configmaps, services, persistentvolumeclaims], verbs: [list, watch]}
  - {apiGroups: [apps], resources: [deployments], verbs: [list, watch]}
  - {apiGroups: [batch], resources: [cronjobs], verbs: [list, watch]}
  - {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [monitoring.coreos.com], resources: [servicemonitors], verbs: [list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rook-ceph-all-namespaces
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rook-ceph-all-namespaces
subjects:
  - kind: ServiceAccount
    name: rook-ceph-system
    namespace: rook-ceph
---
# The Role of ../rbac/operator.yaml. It counts only where it is bound, as by the chart rook-ceph-cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rook-ceph-cluster-mgmt
rules:
  # Made by `make crds`: begin.
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters]
    verbs: [get, list, watch, update]
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters/status]
    verbs: [update]
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters/finalizers]
    verbs: [update]
  - apiGroups: [ceph.rook.io]
    resources:
      - cephblockpoolradosnamespaces
      - cephblockpools
      - cephbucketnotifications
      - cephbuckettopics
      - cephclients
      - cephcosidrivers
      - cephfilesystemmirrors
      - cephfilesystems
      - cephfilesystemsubvolumegroups
      - cephnfses
      - cephnvmeofgateways
      - cephobjectrealms
      - cephobjectstoreaccounts
      - cephobjectstores
      - cephobjectstoreusers
      - cephobjectzonegroups
      - cephobjectzones
      - cephrbdmirrors
    verbs: [get, list, update, watch]
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims
    verbs: [get, list, update, watch]
  - apiGroups: [ceph.rook.io]
    resources:
      - cephblockpoolradosnamespaces/status
      - cephblockpools/status
      - cephbucketnotifications/status
      - cephbuckettopics/status
      - cephclients/status
      - cephcosidrivers/status
      - cephfilesystemmirrors/status
      - cephfilesystems/status
      - cephfilesystemsubvolumegroups/status
      - cephnfses/status
      - cephnvmeofgateways/status
      - cephobjectrealms/status
      - cephobjectstoreaccounts/status
      - cephobjectstores/status
      - cephobjectstoreusers/status
      - cephobjectzonegroups/status
      - cephobjectzones/status
      - cephrbdmirrors/status
    verbs: [update]
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims/status
    verbs: [update]
  - apiGroups: [ceph.rook.io]
    resources:
      - cephblockpoolradosnamespaces/finalizers
      - cephblockpools/finalizers
      - cephbucketnotifications/finalizers
      - cephbuckettopics/finalizers
      - cephclients/finalizers
      - cephcosidrivers/finalizers
      - cephfilesystemmirrors/finalizers
      - cephfilesystems/finalizers
      - cephfilesystemsubvolumegroups/finalizers
      - cephnfses/finalizers
      - cephnvmeofgateways/finalizers
      - cephobjectrealms/finalizers
      - cephobjectstoreaccounts/finalizers
      - cephobjectstores/finalizers
      - cephobjectstoreusers/finalizers
      - cephobjectzonegroups/finalizers
      - cephobjectzones/finalizers
      - cephrbdmirrors/finalizers
    verbs: [update]
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims/finalizers
    verbs: [update]
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list, create, delete]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, update, delete]
  - apiGroups: [csi.ceph.io]
    resources: [cephconnections, clientprofiles]
    verbs: [get, list, create, update, delete]
  - apiGroups: [csi.ceph.io]
    resources: [drivers]
    verbs: [list, create]
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [get]
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheusrules]
    verbs: [get, create, update, delete]
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [get, create, patch, delete]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  - apiGroups: [""]
    resources: [events]
    verbs: [create, get, list, patch]
  # Made by `make crds`: end.
