#!/bin/sh
# First process of a node: makes the container look like a separate machine, then starts systemd. /lab
# is the node's folder in the lab, read only.
set -eu

# Mounts of a pod must be visible to other pods of this node, but not outside of the node.
mount --make-rshared /

# Show only this node's disks. Pods have their own sysfs, so base-spec.json below does the same.
mount --bind /lab/block /sys/block
mount --bind /lab/class-block /sys/class/block
/usr/local/lib/lab/disks.sh

# Route packets for pods on other nodes to these nodes. All others leave with this node's address.
echo 1 > /proc/sys/net/ipv4/ip_forward
while read -r subnet node; do
  ip route replace "$subnet" via "$node"
done < /lab/routes
iptables --table nat --append POSTROUTING --source "$LAB_PODS" ! --destination "$LAB_PODS" --jump MASQUERADE
iptables --policy FORWARD ACCEPT

install -d /etc/cni/net.d /etc/containerd
install -m 0644 /lab/cni.conflist /etc/cni/net.d/10-lab.conflist
here=/usr/local/lib/lab-kubernetes
install -m 0644 "$here/containerd.toml" /etc/containerd/config.toml
ctr oci spec | jq '.mounts += [
  {type: "bind", source: "/lab/block", destination: "/sys/block", options: ["rbind", "ro"]},
  {type: "bind", source: "/lab/class-block", destination: "/sys/class/block", options: ["rbind", "ro"]}
]' > /etc/containerd/base-spec.json
install -m 0644 "$here/kubelet.service" "$here/kube-proxy.service" /etc/systemd/system/
ln -sf ../kubelet.service ../kube-proxy.service /etc/systemd/system/multi-user.target.wants/
exec /sbin/init
