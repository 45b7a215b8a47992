#!/bin/sh
# First process of a host with its own kernel (a guest): starts User-mode Linux, which takes over the
# network address of this container. The arguments are the guest's disks.
set -eu
address=$(ip -4 -o address show dev eth0 | awk '{print $4}')
gateway=$(ip -4 route show default | awk '{print $3}')
mac=$(cat /sys/class/net/eth0/address)
ip address flush dev eth0
ip link set eth0 down
ip link set eth0 address "06${mac#02}"
ip link add br0 type bridge
ip tuntap add tap0 mode tap
for link in eth0 tap0; do
  ip link set "$link" master br0
  ip link set "$link" up
done
ip link set br0 up

# It keeps its memory in an executable file. Podman's /dev/shm doesn't allow that, /run does.
export TMPDIR=/run
exec /guest/linux umid=guest uml_dir=/run mem=2G seccomp=on con=null con0=null,fd:1 \
  ubda=/root.cow,/guest/root.img root=/dev/ubda rw "$@" \
  "vec0:transport=tap,ifname=tap0,depth=128,gro=1,mac=$mac" \
  "lab.host=$(hostname)" "lab.address=$address" "lab.gateway=$gateway"
