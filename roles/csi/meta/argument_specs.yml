---
argument_specs:
  main:
    short_description: Create the users of Ceph's CSI drivers in Kubernetes, and publish the mons' addresses to them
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
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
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
          - Whether to create a new generation of the users, such as C(client.csi-rbd-node.1), if the current users'
            keys are not of the type C(csi_key_type).
          - The current users are not deleted, so that mounted volumes keep working.
        type: bool
        default: false
      csi_generation:
        description: The minimum generation of the users. For example, 2 creates client.csi-rbd-node.2 unless that or a
          later generation exists.
        type: int
        default: 0
      csi_retired:
        description: Users of older generations to delete, after the Secrets have been updated to the newest generation.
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
        description: A hash of the desired configuration, stored with the drivers' ConfigMap. Later runs compare it to
          detect changes.
        type: str
        default: ""
