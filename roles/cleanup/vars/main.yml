---
# One text for each disk that was not wiped.
_cleanup_problems: "{{ _cleanup_disks.refused | default([]) | ceph_orchestrator.ceph.filled('{path}: {reason}') }}"
