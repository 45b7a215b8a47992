---
# One message for each disk that the module ceph_osd_disk refused to wipe. The filter `filled` replaces `{path}` and
# `{reason}` by those fields of each disk.
_cleanup_problems: "{{ _cleanup_disks.refused | default([]) | ceph_orchestrator.ceph.filled('{path}: {reason}') }}"
