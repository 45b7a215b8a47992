#!/bin/sh
# Run in a throw-away container of a lab's image: makes of it the disk of a guest, and the kernel that
# boots it, both into /out.
set -eu
apt-get -q -o Acquire::Check-Valid-Until=false update
DEBIAN_FRONTEND=noninteractive apt-get -q install --yes --no-install-recommends \
  e2fsprogs multipath-tools user-mode-linux
apt-get clean
rm -rf /var/lib/apt/lists/*
version=$(ls /usr/lib/uml/modules)
mkdir -p /usr/lib/modules
ln -s "../uml/modules/$version" "/usr/lib/modules/$version"
depmod "$version"

# Masked because hosts share the machine's kernel; a guest has its own.
for unit in lvm2-monitor systemd-modules-load systemd-sysctl; do
  rm "/etc/systemd/system/$unit.service"
done
printf 'dm_mod\ndm_crypt\n' > /etc/modules-load.d/lab.conf
# Modules that a guest can do without, and that cost time.
for unit in modprobe@configfs.service modprobe@drm.service modprobe@efi_pstore.service \
  modprobe@fuse.service sys-fs-fuse-connections.mount; do
  ln -sf /dev/null "/etc/systemd/system/$unit"
done
# LVM and cryptsetup look for /dev/mapper/control, which is no block device.
sed -i 's/subsystem-match=block$/& --subsystem-match=misc/' \
  /etc/systemd/system/systemd-udev-trigger.service.d/lab.conf

# The guest sees the files of its container, and so what the lab gives every host.
mkdir /host
rmdir /lab /usr/local/lib/lab 2> /dev/null || true
ln -s /host/lab /lab
ln -s /host/usr/local/lib/lab /usr/local/lib/lab
cat > /etc/systemd/system/lab.service <<'UNIT'
[Unit]
DefaultDependencies=no
After=systemd-remount-fs.service
Before=systemd-udevd.service network-pre.target ssh.service sysinit.target
Wants=network-pre.target
[Service]
Type=oneshot
RemainAfterExit=yes
StandardError=journal+console
ExecStart=mount -t hostfs none /host
ExecStart=/usr/local/lib/lab/guest-boot.sh
UNIT
mkdir -p /etc/systemd/system/sysinit.target.wants
ln -s ../lab.service /etc/systemd/system/sysinit.target.wants/lab.service
echo '/dev/root / ext4 defaults 0 0' > /etc/fstab

# By these marks of a container systemd would take the guest for one, and leave out multipathd and
# others. One in /run is a mount point here, which only a mount above it keeps off the disk.
rm -f /.dockerenv
mkdir /mnt/root
mount --bind / /mnt/root
mount -t tmpfs -o mode=0755 none /mnt/root/run
mke2fs -q -t ext4 -E lazy_itable_init=0 -d /mnt/root /out/root.img 6G
cp /usr/bin/linux.uml /out/linux
