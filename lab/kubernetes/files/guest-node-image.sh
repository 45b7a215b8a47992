#!/bin/sh
# Runs in a throw-away container of the nodes' image. Writes the kernel and the disk of a guest node into /out.
# /newest has the files of the lab's other guests. /out/images.tar has the images for pods.
set -eu
apt-get -q -o Acquire::Check-Valid-Until=false update
apt-get -q install --yes --no-install-recommends e2fsprogs
debugfs -R 'rdump /usr/lib/uml/modules /usr/lib' /newest/root.img
cp /newest/linux /out/linux

# A guest would need minutes to unpack the images.
containerd --log-level error &
ctr --namespace k8s.io --connect-timeout 120s images import /out/images.tar
kill $!
wait

# The guest sees the files of its container in /host.
mkdir /host
for folder in /lab /usr/local/lib/kubernetes /usr/local/lib/lab-kubernetes; do
  ln -s "/host$folder" "$folder"
done
cp /files/guest-node-init.sh /lab-init
echo '/dev/root / ext4 defaults 0 0' > /etc/fstab

# Without the marks of a container, systemd starts udev.
rm -f /.dockerenv
mkdir /mnt/root
mount --bind / /mnt/root
mount --bind /var/lib/containerd /mnt/root/var/lib/containerd
mount -t tmpfs -o mode=0755 none /mnt/root/run
mke2fs -q -t ext4 -E lazy_itable_init=0 -d /mnt/root /out/root.img 10G
