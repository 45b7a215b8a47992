#!/bin/sh
# Runs in a guest. `add NAME SIZE` gives it a SCSI disk with two paths, and so /dev/mapper/NAME.
# The disk is the file /var/lib/lab-multipath/NAME behind the kernel's own SCSI target. It comes back at each
# boot, with the size that the file has then.
set -eu
files=/var/lib/lab-multipath
target=/sys/kernel/config/target

serial() {
  printf %s "$1" | md5sum | cut -c 1-25
}

attach() {
  modprobe -a target_core_file tcm_loop sd_mod dm_multipath dm_service_time
  # At boot, the unit of another disk may mount it at the same moment.
  mount -t configfs configfs /sys/kernel/config 2> /dev/null || mountpoint -q /sys/kernel/config
  disk=$target/core/fileio_0/$1
  mkdir -p "$disk"
  echo "fd_dev_name=$files/$1,fd_dev_size=$(stat -c %s "$files/$1")" > "$disk/control"
  echo 1 > "$disk/enable"
  serial "$1" > "$disk/wwn/vpd_unit_serial"
  for path in 1 2; do
    port=$target/loopback/naa.6001405$(serial "$1" | cut -c 1-8)$path/tpgt_1
    mkdir -p "$port/lun/lun_0"
    echo "naa.60014050000000a$path" > "$port/nexus"
    ln -s "$disk" "$port/lun/lun_0/port"
  done
  udevadm wait --timeout=120 --settle "/dev/mapper/$1" 2> /dev/null ||
    timeout 120 sh -c "until [ -b /dev/mapper/$1 ]; do sleep 1; done"
}

add() {
  mkdir -p $files /etc/multipath/conf.d
  truncate --size "$2" "$files/$1"
  printf 'defaults {\n find_multipaths no\n}\nblacklist {\n devnode "^ubd"\n}\n' > /etc/multipath.conf
  printf 'multipaths {\n multipath {\n  wwid 36001405%s\n  alias %s\n }\n}\n' "$(serial "$1")" "$1" \
    > "/etc/multipath/conf.d/$1.conf"
  cat > /etc/systemd/system/lab-multipath@.service << UNIT
[Unit]
After=multipathd.service
Before=remote-fs-pre.target
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh $0 attach %i
[Install]
WantedBy=multi-user.target
UNIT
  systemctl restart multipathd
  systemctl enable --quiet --now "lab-multipath@$1"
  sync
}

case $1 in
  add) add "$2" "$3" ;;
  attach) attach "$2" ;;
esac
