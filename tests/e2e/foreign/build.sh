#!/bin/bash
# Builds parts of a cluster on this host with plain commands, as an admin or ceph-ansible leaves them.
#
# Usage: build.sh PART [ARGUMENT]…   (one of the functions below)
set -euo pipefail
export CEPH_VOLUME_ALLOW_LOOP_DEVICES=1
name=$(hostname --short)

# conf FSID MON_ADDRESS. Option names have spaces, as in ceph-ansible's template.
conf() {
  cat > /etc/ceph/ceph.conf <<END
# Please do not change this file directly since it is managed by Ansible and will be overwritten
[global]
fsid = $1
mon initial members = ceph-1
osd pool default crush rule = -1
mon host = [v2:$2:3300,v1:$2:6789]
public network = ${2%.*}.0/24
auth allow insecure global id reclaim = false
mon data avail warn = 1
mon allow pool size one = true
mon warn on pool no redundancy = false
osd pool default size = 1
osd pool default pg num = 1
osd pool default pg autoscale mode = off

[osd]
osd memory target = 939524096
osd mclock skip benchmark = true
osd max scrubs = 2  ; more slow the clients down
END
  chown ceph:ceph /etc/ceph/ceph.conf
}

# conf_by_hand FSID MON_ADDRESS. As after Ceph's manual deployment: root owns it, and the mon has no ports.
conf_by_hand() {
  cat > /etc/ceph/ceph.conf <<END
[global]
	fsid = $1
	mon_host = $2
	auth_cluster_required = cephx
	auth_service_required = cephx
	auth_client_required = cephx
	# one machine for now
	osd_pool_default_size = 1
	osd_pool_default_pg_num = 1
	osd_pool_default_pg_autoscale_mode = off
	mon_allow_pool_size_one = true
	mon_data_avail_warn = 1
	osd_mclock_skip_benchmark = true

[mon.$name]
	host = $name

[osd.0]
	osd_memory_target = 939524096
END
}

# mon FSID ADDRESS
mon() {
  local admin=/etc/ceph/ceph.client.admin.keyring
  ceph-authtool --create-keyring $admin --gen-key --name client.admin \
    --cap mon 'allow *' --cap osd 'allow *' --cap mds 'allow' --cap mgr 'allow *'
  ceph-authtool --create-keyring /tmp/keys --gen-key --name mon. --cap mon 'allow *' --import-keyring $admin
  monmaptool --create --fsid "$1" --addv "$name" "[v2:$2:3300,v1:$2:6789]" /tmp/monmap
  chown ceph:ceph $admin /tmp/keys
  chmod 640 $admin
  install -d -o ceph -g ceph "/var/lib/ceph/mon/ceph-$name"
  ceph-mon --setuser ceph --setgroup ceph --mkfs --id "$name" --monmap /tmp/monmap --keyring /tmp/keys
  rm /tmp/keys /tmp/monmap
  systemctl enable --now "ceph-mon@$name"
}

# keyring FOLDER USER CAPS…
keyring() {
  install -d "$1"
  ceph auth get-or-create "${@:2}" -o "$1/keyring"
  chown -R ceph:ceph "$1"
  chmod 640 "$1/keyring"
}

mgr() {
  keyring "/var/lib/ceph/mgr/ceph-$name" "mgr.$name" mon 'allow *' osd 'allow *' mds 'allow *'
  systemctl enable --now "ceph-mgr@$name"
}

prepare_for_osds() {
  ceph auth get client.bootstrap-osd -o /var/lib/ceph/bootstrap-osd/ceph.keyring
  mkdir -p /etc/systemd/system/ceph-osd@.service.d
  printf '[Service]\nNice=1\n' > /etc/systemd/system/ceph-osd@.service.d/ceph-osd-systemd-overrides.conf
}

# Ceph has no unit that prepares raw OSDs at boot, so an admin writes one.
boot_unit() {
  cat > /etc/systemd/system/osd-disk.service <<END
[Unit]
Before=ceph-osd@0.service ceph-osd@1.service
[Service]
Type=oneshot
ExecStart=/bin/sh -c 'until chown ceph:ceph /dev/disk/by-id/lab-disk-a; do sleep 1; done'
[Install]
WantedBy=ceph-osd@0.service ceph-osd@1.service
END
  systemctl enable osd-disk
}

raw_osd() {
  prepare_for_osds
  boot_unit
  ceph-volume raw prepare --bluestore --no-tmpfs --data "$(readlink -f /dev/disk/by-id/lab-disk-a)"
  for folder in /var/lib/ceph/osd/ceph-*; do systemctl enable --now "ceph-osd@${folder##*-}"; done
}

lvm_osd() {
  prepare_for_osds
  ceph-volume lvm create --bluestore --data "$(readlink -f /dev/disk/by-id/lab-disk-a)"
}

# As with ceph-ansible's lvm_volumes and dmcrypt: data and database in the admin's groups, the WAL on a partition.
own_volumes_osd() {
  local fast
  fast=$(readlink -f /dev/disk/by-id/lab-disk-c)
  sgdisk --new 1:0:+512M --new 2:0:+2G "$fast"
  udevadm settle
  mapfile -t parts < <(lsblk --noheadings --list --paths --output NAME "$fast")
  vgcreate data-vg /dev/disk/by-id/lab-disk-b
  lvcreate --extents 100%FREE --name data-lv1 data-vg
  vgcreate db-vg "${parts[2]}"
  lvcreate --size 1G --name osd-db-1 db-vg
  ceph-volume lvm create --bluestore --dmcrypt --data data-vg/data-lv1 --block.db db-vg/osd-db-1 --block.wal "${parts[1]}"
}

# OSDs of this host get their CRUSH location from a program.
hook() {
  printf '#!/bin/sh\necho root=default rack=r2 host=shelf-7\n' > /usr/local/bin/crush-hook
  chmod 755 /usr/local/bin/crush-hook
  echo 'crush location hook = /usr/local/bin/crush-hook' >> /etc/ceph/ceph.conf
}

filesystem() {
  keyring "/var/lib/ceph/mds/ceph-$name" "mds.$name" mon 'allow profile mds' osd 'allow rwx' mds 'allow'
  ceph osd pool create cephfs_metadata
  ceph osd pool create cephfs_data
  ceph fs new cephfs cephfs_metadata cephfs_data
  systemctl enable --now "ceph-mds@$name"
}

# gateway ADDRESS
gateway() {
  local id="rgw.$name.rgw0"
  keyring "/var/lib/ceph/radosgw/ceph-$id" "client.$id" mon 'allow rw' osd 'allow rwx'
  cat >> /etc/ceph/ceph.conf <<END

[client.$id]
host = $name
keyring = /var/lib/ceph/radosgw/ceph-$id/keyring
log file = /var/log/ceph/ceph-rgw-$name.rgw0.log
rgw frontends = beast endpoint=$1:8080
rgw thread pool size = 16
END
  systemctl add-wants ceph-radosgw.target "ceph-radosgw@$id"
  systemctl enable ceph-radosgw.target
  systemctl start "ceph-radosgw@$id"
}

# What an admin sets up over the years.
habits() {
  ceph osd crush add-bucket r1 rack root=default
  ceph osd crush move ceph-1 rack=r1
  ceph osd crush reweight osd.0 0.004
  ceph config set osd osd_scrub_begin_hour 22
  ceph osd pool create cinder_volumes
  ceph osd pool application enable cinder_volumes rbd
  ceph osd pool set-quota cinder_volumes max_objects 1000000
  ceph auth add client.Cinder_1 mon 'profile rbd' osd 'profile rbd pool=cinder_volumes'
}

# cephadm_mon FSID ADDRESS. Folder and unit are cephadm's; the host's program stands for its container.
cephadm_mon() {
  local data="/var/lib/ceph/$1/mon.$name"
  local mon="/usr/bin/ceph-mon --conf $data/config --id $name --mon-data $data"
  mkdir -p "$data"
  ceph-authtool --create-keyring /tmp/keys --gen-key --name mon. --cap mon 'allow *'
  monmaptool --create --fsid "$1" --addv "$name" "[v2:$2:3300,v1:$2:6789]" /tmp/monmap
  ceph-mon --conf /dev/null --log-to-file=false --id "$name" --mon-data "$data" --mkfs --monmap /tmp/monmap --keyring /tmp/keys
  rm /tmp/keys /tmp/monmap
  printf '[global]\nfsid = %s\nlog_to_file = false\nmon_cluster_log_to_file = false\n' "$1" > "$data/config"
  printf '[Service]\nExecStart=%s -f\n[Install]\nWantedBy=multi-user.target\n' "$mon" > "/etc/systemd/system/ceph-$1@.service"
  systemctl enable --now "ceph-$1@mon.$name"
}

# remove_cephadm_mon FSID
remove_cephadm_mon() {
  systemctl disable --now "ceph-$1@mon.$name"
  rm -r "/var/lib/ceph/${1:?}" "/etc/systemd/system/ceph-$1@.service"
}

"$@"
