---
# For mons and all pods without rights of their own. They get no token, as they never use the API.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-default
  namespace: rook-ceph
automountServiceAccountToken: false
---
# For the gateways of object stores. They need no rights.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-rgw
  namespace: rook-ceph
automountServiceAccountToken: false
---
# For OSDs and the Jobs that prepare their disks. Only the containers that handle the key of an
# encrypted OSD on claims get a token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-osd
  namespace: rook-ceph
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rook-ceph-osd
  namespace: rook-ceph
rules:
  # An encrypted OSD reads and rotates its key, or reads the token for its key store.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rook-ceph-osd
  namespace: rook-ceph
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rook-ceph-osd
subjects:
  - kind: ServiceAccount
    name: rook-ceph-osd
    namespace: rook-ceph
---
# For the Job that finds out which Ceph an image has. The operator reads its log.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-cmd-reporter
  namespace: rook-ceph
automountServiceAccountToken: false
---
# For mgrs. A container in each pod sets the label mgr_role, which names the active one.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-mgr
  namespace: rook-ceph
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rook-ceph-mgr
  namespace: rook-ceph
rules:
  # A pod labels itself. Those that an older operator made use patch for it.
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, update, patch]
  # Rook's sidecar reads the CephCluster before it changes the label.
  - apiGroups: [ceph.rook.io]
    resources: [cephclusters]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rook-ceph-mgr
  namespace: rook-ceph
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rook-ceph-mgr
subjects:
  - kind: ServiceAccount
    name: rook-ceph-mgr
    namespace: rook-ceph
---
# For the discovery of disks. One pod on each node writes the ConfigMap of this node.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-discover
  namespace: rook-ceph
---
# The operator writes the rules: they name the ConfigMap local-device-<node> of each node, and no other.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rook-discover
  namespace: rook-ceph
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rook-ceph-system-discovery
  namespace: rook-ceph
rules:
  # The operator keeps the names in that Role.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [roles]
    resourceNames: [rook-discover]
    verbs: [get, update]
  # Kubernetes lets it grant only the rights that it has itself.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rook-ceph-system-discovery
  namespace: rook-ceph
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rook-ceph-system-discovery
subjects:
  - kind: ServiceAccount
    name: rook-ceph-system
    namespace: rook-ceph
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rook-discover
  namespace: rook-ceph
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rook-discover
subjects:
  - kind: ServiceAccount
    name: rook-discover
    namespace: rook-ceph
---
# For NVMe-oF gateways. They need no rights.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rook-ceph-nvmeof
  namespace: rook-ceph
automountServiceAccountToken: false
