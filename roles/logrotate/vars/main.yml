---
# Where our rules for Ceph's logs are written. Ceph's packages have rules for the same logs.
# - With logrotate 3.21 or newer: in the shared folder, with the option ignoreduplicates.
# - An older one would report an error each day, for that option or for the duplicate logs. So the rules are in a
#   private file, which the host's own rotation does not read.
_logrotate_shared_path: /etc/logrotate.d/00-ceph-orchestrator
_logrotate_private_path: /var/lib/ceph-orchestrator/logrotate.conf
# The first version number in the output of `logrotate --version`. Without one, we assume a new logrotate.
_logrotate_version: >-
  {{ (_logrotate_version_output.stdout | default('') ~ _logrotate_version_output.stderr | default(''))
     | regex_search('(?<![0-9])[0-9]+[.][0-9]+') | default('3.21', true) }}
_logrotate_has_ignoreduplicates: "{{ _logrotate_version is version('3.21', '>=') }}"
_logrotate_path: "{{ _logrotate_shared_path if _logrotate_has_ignoreduplicates else _logrotate_private_path }}"

_logrotate_daemons: [ceph-mon, ceph-mgr, ceph-mds, ceph-osd, ceph-fuse, radosgw, rbd-mirror, cephfs-mirror]

# The file's name makes it the first to be read. With ignoreduplicates logrotate then ignores the packaged rules for the
# same logs, so no log is rotated twice. The packaged file is not changed. An older logrotate uses the packaged rules
# too. Both share one state file, so a log that was already rotated today is left alone.
_logrotate_rules: |
  # Written by the role ceph_orchestrator.ceph.logrotate: changes by hand are overwritten.
  /var/log/ceph/*.log {
      rotate 7
      {{ logrotate_periodicity }}
      maxsize {{ logrotate_max_size_mb }}M
      {{ 'ignoreduplicates' if _logrotate_has_ignoreduplicates else '' }}
      compress
      sharedscripts
      postrotate
          killall -q -1 {{ _logrotate_daemons | join(' ') }} ||
              pkill -1 -x "{{ _logrotate_daemons | join('|') }}" || true
      endscript
      missingok
      notifempty
      su root ceph
  }

# The description from which the role `daemon` runs logrotate every 900 seconds, as Rook does. The host's own timer runs
# once a day, which is too late for a limit of size.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_logrotate_service:
  name: logrotate
  state: "{{ logrotate_state }}"
  record: "{{ logrotate_record }}"
  command: [/usr/sbin/logrotate, "{{ _logrotate_path }}"]
  every: 900
  program: logrotate
  resources: "{{ logrotate_resources }}"
  files:
    - path: "{{ _logrotate_path }}"
      content: "{{ _logrotate_rules }}"
