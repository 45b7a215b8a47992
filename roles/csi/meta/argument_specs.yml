---
argument_specs:
  main:
    short_description: Give Ceph's CSI drivers in Kubernetes their users and the cluster's mons
    description:
      - >-
        Writes the objects that Ceph's CSI drivers in Kubernetes get from Rook: the users C(client.csi-rbd-provisioner),
        C(client.csi-rbd-node), C(client.csi-cephfs-provisioner) and C(client.csi-cephfs-node) with Rook's caps, their
        Secrets C(rook-csi-*), and the ConfigMap C(rook-ceph-csi-config) with the mons. C(csi_users: false) removes the
        Secrets and makes no users. If Rook has replaced users to change their keys, the newest ones
        (C(client.csi-rbd-node.2)) are used. C(csi_key_type) sets the type of new keys. The role does not install the
        drivers. On bare hosts it does nothing.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      csi_users:
        description: Whether the drivers get users and Secrets.
        type: bool
        default: true
      csi_key_type:
        description:
          - The type of new keys. Any kernel can use C(aes). For C(aes256k) all nodes need Linux 7.0.
          - If it is empty, Ceph chooses. Ceph before 19.2.6 and 20.2.4 has only C(aes).
        type: str
        choices: [aes, aes256k, ""]
        default: ""
      csi_keys_renewed:
        description:
          - Whether to make newer users, such as C(client.csi-rbd-node.1), if the present users' keys have another type.
          - The present users stay, so that mounted volumes keep working.
        type: bool
        default: false
      csi_generation:
        description: The least generation of the users. 2 makes client.csi-rbd-node.2 if that user is older.
        type: int
        default: 0
      csi_retired:
        description: Older users that are removed when the Secrets have the newest ones.
        type: list
        elements: str
        default: []
      csi_ciphers:
        description:
          - Types of keys that the mons should accept. A type that a user still has stays accepted.
          - An empty list changes nothing.
        type: list
        elements: str
        choices: [aes, aes256k]
        default: []
      csi_record:
        description: A text that is stored with what the drivers read. Later runs compare it to notice changes.
        type: str
        default: ""
