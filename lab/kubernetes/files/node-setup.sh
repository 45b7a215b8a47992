#!/bin/sh
# Runs in a node before systemd starts: sets up its routes, containerd, kubelet and kube-proxy.
set -eu

# Route packets for pods on other nodes to these nodes.
echo 1 > /proc/sys/net/ipv4/ip_forward
while read -r subnet node; do
  ip route replace "$subnet" via "$node"
done < /lab/routes

install -d /etc/cni/net.d /etc/containerd
install -m 0644 /lab/cni.conflist /etc/cni/net.d/10-lab.conflist
here=/usr/local/lib/lab-kubernetes
install -m 0644 "$here/containerd.toml" /etc/containerd/config.toml
install -m 0644 "$here/kubelet.service" "$here/kube-proxy.service" /etc/systemd/system/
ln -sf ../kubelet.service ../kube-proxy.service /etc/systemd/system/multi-user.target.wants/
