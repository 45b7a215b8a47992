# Ceph for hosts with podman. As in Ceph's own image, the user ceph has the id 167, and the mgr has cephadm.
ARG CEPH_IMAGE
FROM ${CEPH_IMAGE}
# Under Python 3.14, cephadm's module often fails to start its workers unless it forks them.
RUN set -eu; apt-get update; SYSTEMD_OFFLINE=1 apt-get install --yes ceph-mgr-cephadm; \
  apt-get clean; rm -rf /var/lib/apt/lists/*; \
  sed -i "s/^\( *\)self._worker_pool = multiprocessing/\1multiprocessing.set_start_method('fork', force=True)\n&/" \
    /usr/share/ceph/mgr/cephadm/module.py; \
  python3 -m compileall -qq /usr/share/ceph/mgr/cephadm; \
  groupmod --gid 167 ceph; usermod --uid 167 ceph; chown -R ceph:ceph /var/lib/ceph /var/log/ceph
ENV CEPH_VOLUME_ALLOW_LOOP_DEVICES=1
LABEL ceph=True
