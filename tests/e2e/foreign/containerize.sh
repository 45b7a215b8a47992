#!/bin/bash
# Turns the packaged daemons of this host into containers in the manner of ceph-ansible: units with the
# packages' names, data in the packages' folders, and an OSD whose files only its container sees.
set -euo pipefail
image=$1
apt-get update
apt-get install --yes podman catatonit
podman pull --quiet "$image"
units=$(systemctl list-units --plain --no-legend --state=running 'ceph-*@*' | cut -d' ' -f1)
systemctl disable --now $units ceph-crash
rm -rf /etc/systemd/system/ceph-*.service.d /var/lib/ceph-orchestrator /usr/local/libexec/* /var/lib/ceph/osd/*/*
sed -i -e '/^#/d' -e 's/^mon_host/mon host/' /etc/ceph/ceph.conf
chown -R 167:167 /var/lib/ceph /var/log/ceph /run/ceph
for type in mon mgr osd; do
  first=true
  [ $type != osd ] || first='ceph-volume raw activate --no-systemd --osd-id %i'
  cat > /etc/systemd/system/ceph-$type@.service <<UNIT
[Service]
Type=forking
KillMode=none
PIDFile=/run/%n-pid
ExecStartPre=-/usr/bin/podman rm -f ceph-$type-%i
ExecStart=/usr/bin/podman run -d --rm --init --name ceph-$type-%i --conmon-pidfile /run/%n-pid --net=host --privileged \
  -v /dev:/dev -v /sys:/sys -v /run/udev:/run/udev -v /etc/ceph:/etc/ceph -v /var/lib/ceph:/var/lib/ceph \
  -v /run/ceph:/run/ceph -e CONTAINER_IMAGE=$image $image \
  sh -c '$first; exec ceph-$type -f -i %i --setuser ceph --setgroup ceph'
ExecStop=-/usr/bin/podman stop ceph-$type-%i
[Install]
WantedBy=ceph.target
UNIT
done
systemctl enable --now $units
