---
# The operator's account. It has the name that Rook uses.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-system
  namespace: rook-ceph
---
# What the operator may do in its own namespace. Nothing here counts in another one.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rook-ceph-system
  namespace: rook-ceph
rules:
  # It reads and watches the manifests. It updates only their finalizers.
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters]
    verbs: [get, list, watch, update]
  # Status and conditions.
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters/status]
    verbs: [update]
  # Some API servers ask for this right before an object may block the deletion of its owner.
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters/finalizers]
    verbs: [update]
  # Made by `make crds`: begin.
  # The operator makes what such objects describe, and sets their finalizers.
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
  # The operator makes what such objects describe, and sets their finalizers.
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims
    verbs: [get, list, update, watch]
  # It writes their status.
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
  # It writes their status.
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims/status
    verbs: [update]
  # Some API servers ask for this right before such an object may own others.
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
  # Some API servers ask for this right before such an object may own others.
  - apiGroups: [objectbucket.io]
    resources:
      - objectbucketclaims/finalizers
    verbs: [update]
  # Made by `make crds`: end.
  # Identity, keys and mon endpoints of the clusters.
  - apiGroups: [""]
    resources: [secrets, configmaps]
    verbs: [get, list, watch, create, update, delete]
  # The Services of mons and mgrs. Patch is for the Service of an external cluster.
  - apiGroups: [""]
    resources: [services]
    verbs: [get, list, watch, create, update, patch, delete]
  # Pods show which daemons run, and where. A pod is deleted to restart its daemon, or with its Job.
  # Before that, its successor is created as a dry run. Patch corrects the label mgr_role.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, patch, delete]
  # No pod is stopped whose successor would exceed a quota.
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [list]
  # Logs say why a daemon does not start.
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  # Ansible's tasks work on the disks of a node in the pod of its Job. Newer API servers also ask for
  # get, because the connection is a web socket.
  - apiGroups: [""]
    resources: [pods/exec]
    verbs: [get, create]
  # Each daemon is a Deployment.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, update, delete]
  # Jobs prepare disks, clear them, and find out which Ceph an image has.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list, create, delete]
  # Mons and OSDs may have their data on claims. Only a confirmed cleanupPolicy deletes one that has a volume.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, update, delete]
  # A CronJob removes old reports of crashes.
  - apiGroups: [batch]
    resources: [cronjobs]
    verbs: [get, list, watch, create, update, delete]
  # Disruption budgets limit how many daemons a drain may stop.
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, update, delete]
  # Clients can look up the addresses of the mons by DNS.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch, create, update, delete]
  # Ceph's CSI drivers read the cluster here, if their operator is installed.
  - apiGroups: [csi.ceph.io]
    resources: [cephconnections, clientprofiles]
    verbs: [get, list, create, update, delete]
  # It asks that operator for the drivers, if the installation says so.
  - apiGroups: [csi.ceph.io]
    resources: [drivers]
    verbs: [list, create]
  # The condition VolumesServed says whether the drivers run on the nodes.
  - apiGroups: [apps]
    resources: [daemonsets]
    verbs: [get]
  # Prometheus finds the metrics here, if its operator is installed.
  - apiGroups: [monitoring.coreos.com]
    resources: [servicemonitors]
    verbs: [get, list, watch, create, update, patch, delete]
  # Prometheus finds the alert rules here.
  - apiGroups: [monitoring.coreos.com]
    resources: [prometheusrules]
    verbs: [get, create, update, delete]
  # The addresses of the mgrs of an external cluster, whose Service has no pods.
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [get, create, patch, delete]
  # Only one replica works at a time.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
  # Events for `kubectl describe`. A repeated one is counted. Only Events say why a pod gets no volume.
  - apiGroups: [""]
    resources: [events]
    verbs: [create, get, list, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rook-ceph-system
  namespace: rook-ceph
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rook-ceph-system
subjects:
  - kind: ServiceAccount
    name: rook-ceph-system
    namespace: rook-ceph
---
# What the operator reads outside of namespaces. It changes nothing there.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: rook-ceph-system
rules:
  # Labels, taints, addresses and state of nodes say where daemons may run.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  # The pods of all namespaces say whether a node has room for a daemon's next pod.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
  # A cluster whose volumes are still there is not deleted. Mons prefer nodes with a free volume.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [list]
  # An object that is deleted with its namespace keeps its data.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # So does one that is deleted with its definition.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: rook-ceph-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: rook-ceph-system
subjects:
  - kind: ServiceAccount
    name: rook-ceph-system
    namespace: rook-ceph
