---
DOCUMENTATION:
  name: booting
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Say after which epoch each OSD must come up
  description: >-
    Adds C(booted_after) to each OSD, as M(ceph_orchestrator.ceph.ceph_ready_info) needs it. For an OSD that
    was restarted this is the epoch of its last boot, for any other one it is -1.
  positional: restarted, booted
  options:
    _input:
      description: OSDs, each with an C(id).
      type: list
      elements: dict
      required: true
    restarted:
      description: Names of the OSDs that were restarted.
      type: list
      elements: str
      default: []
    booted:
      description: Epochs by OSD number, as M(ceph_orchestrator.ceph.ceph_osd_ok_to_stop_info) returns them.
      type: dict
      default: {}

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'id': 26}, {'id': 27}] | ceph_orchestrator.ceph.booting(['osd.26'], {'26': 117}) }}

RETURN:
  _value:
    description: The OSDs with their epochs.
    type: list
    elements: dict
    sample: [{id: 26, booted_after: 117}, {id: 27, booted_after: -1}]
