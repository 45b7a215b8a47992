#!/bin/sh
# First process of a node: makes the container look like a separate machine, then starts systemd. /lab
# is the node's folder in the lab, read only.
set -eu

# Mounts of a pod must be visible to other pods of this node, but not outside of the node.
mount --make-rshared /

# With cgroup v1, podman mounts the machine's whole hierarchy of systemd over the node's own. There the
# kubelet would take the pods of other nodes for orphans, and try to remove their groups every 2 s.
if grep -q ' /\.\.[./]* /sys/fs/cgroup/systemd ' /proc/self/mountinfo; then
  umount --lazy /sys/fs/cgroup/systemd
fi

# Show only this node's disks. Pods have their own sysfs, so base-spec.json below does the same.
mount --bind /lab/block /sys/block
mount --bind /lab/class-block /sys/class/block
/usr/local/lib/lab/disks.sh

/usr/local/lib/lab-kubernetes/node-setup.sh

# Packets that are not for pods leave with this node's address.
iptables --table nat --append POSTROUTING --source "$LAB_PODS" ! --destination "$LAB_PODS" --jump MASQUERADE
iptables --policy FORWARD ACCEPT

ctr oci spec | jq '.mounts += [
  {type: "bind", source: "/lab/block", destination: "/sys/block", options: ["rbind", "ro"]},
  {type: "bind", source: "/lab/class-block", destination: "/sys/class/block", options: ["rbind", "ro"]}
]' > /etc/containerd/base-spec.json
exec /sbin/init
