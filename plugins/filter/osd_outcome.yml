---
DOCUMENTATION:
  name: osd_outcome
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Report the problems of a host's OSDs after their start
  description: Compares the work of the role C(osd) with what Ceph reports.
  options:
    _input: {type: dict, required: true, description: The result of the filter C(osd_work).}
    mapped: {type: list, description: The C(osds) from M(ceph_orchestrator.ceph.ceph_ready_info).}
    missing: {type: list, description: What that module has waited for in vain.}
    why: {type: str, description: What the supervisor says about these OSDs.}
    refused: {type: list, description: Devices that got no OSD. Each has a C(path) and a C(reason).}
    class_update: {type: bool, description: The role's C(osd_class_update).}

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'run': [], 'unknown': []}
           | ceph_orchestrator.ceph.osd_outcome(refused=[{'path': 'sdb', 'reason': 'busy'}]) }}

RETURN:
  _value:
    description: OSDs that are not up, OSDs that need their device class, and the reasons to fail.
    type: dict
    sample: {down: [], reclassed: [], problems: ["sdb: busy"]}
