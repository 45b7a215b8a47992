#!/bin/sh
# First process of a lab host: makes the container look like a separate machine, then starts systemd.
# /lab is the host's folder in the lab, read only.
set -eu

# Show only this host's disks. lsblk, udev and ceph-volume find disks in these two folders and in /dev.
# Without this, a privileged container would see all disks of the machine there.
mount --bind /lab/block /sys/block
mount --bind /lab/class-block /sys/class/block
"${0%/*}/disks.sh"

"${0%/*}/identity.sh"
"${0%/*}/containers.sh"

# systemd 258 and later need cgroup v2 alone, but this machine may have both v1 and v2. So make a v2
# group for this host, which the host sees as the root.
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mkdir -p "/sys/fs/cgroup/$LAB_CGROUP"
echo $$ > "/sys/fs/cgroup/$LAB_CGROUP/cgroup.procs"
# --lazy, because the lab may already be running its ready.sh here.
exec unshare --cgroup /bin/sh -euc '
  umount --lazy /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  exec /sbin/init
'
