#!/bin/sh
# Runs in a guest before network and udev start. Sets its host name, keys, disk names and address.
set -eu
for word in $(cat /proc/cmdline); do
  case $word in
    lab.host=*) name=${word#*=} ;;
    lab.address=*) address=${word#*=} ;;
    lab.gateway=*) gateway=${word#*=} ;;
  esac
done
echo "$name" > /etc/hostname
echo "$name" > /proc/sys/kernel/hostname
cat /host/etc/hosts > /etc/hosts
install -m 0644 /lab/disks.rules /etc/udev/rules.d/99-lab-disks.rules
/usr/local/lib/lab/identity.sh
/usr/local/lib/lab/containers.sh
ip link set lo up
ip link set vec0 up
ip address replace "$address" dev vec0
ip route replace default via "$gateway"
