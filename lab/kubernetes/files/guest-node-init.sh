#!/bin/sh
# First process of a node with its own kernel. Sets its name and address, then starts systemd.
set -eu
export PATH=/usr/sbin:/usr/bin
mount -t proc proc /proc
mount -t sysfs sysfs /sys
mount -t tmpfs -o mode=0755 none /run
mount -t hostfs none /host
mount --make-rshared /
for word in $(cat /proc/cmdline); do
  case $word in
    lab.host=*) name=${word#*=} ;;
    lab.address=*) address=${word#*=} ;;
    lab.gateway=*) gateway=${word#*=} ;;
  esac
done
echo "$name" > /etc/hostname
modprobe --all dm_crypt loop overlay veth
ip link set lo up
ip link set vec0 up
ip address replace "$address" dev vec0
ip route replace default via "$gateway"

# The kubelet does not start unless it finds the speed of the processor.
{ cat /proc/cpuinfo; printf 'cpu MHz\t\t: 2000.000\n'; } > /run/cpuinfo
mount --bind /run/cpuinfo /proc/cpuinfo

/usr/local/lib/lab-kubernetes/node-setup.sh
ctr oci spec > /etc/containerd/base-spec.json
# This kernel has no iptables. A route leads to another node, which translates the addresses of Services.
rm /etc/systemd/system/multi-user.target.wants/kube-proxy.service
exec /sbin/init
