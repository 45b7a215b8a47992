---
DOCUMENTATION:
  name: osd_work
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Sort a host's OSDs by what they need
  description: Makes the lists that the role C(osd) carries out.
  options:
    _input: {type: list, required: true, description: The OSDs from M(ceph_orchestrator.ceph.ceph_osd).}
    ignored: {type: list, description: The role's C(osd_ignored_uuids).}
    restarts: {type: list, description: The role's C(osd_restarts).}
    rekeyed: {type: list, description: The role's C(osd_rekeyed).}
    renewed: {type: list, description: The role's C(osd_renewed).}
    unknown: {type: list, description: The C(unknown_osds) from M(ceph_orchestrator.ceph.ceph_ready_info).}
    kept: {type: list, description: The C(daemons) that the role C(daemon) has reported.}

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [] | ceph_orchestrator.ceph.osd_work }}

RETURN:
  _value:
    description: The lists. C(told) and C(restarted) have names, the others have OSDs.
    type: dict
    sample: {stopped: [], unknown: [], rekeyed: [], told: [], weighted: [], run: [], forced: [], restarted: []}
