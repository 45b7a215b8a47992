---
DOCUMENTATION:
  name: placed_mgrs
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: List the existing mgrs, and name new ones
  description: A host keeps its mgrs. A host without one gets a name that no host and no user has.
  positional: group
  options:
    _input:
      description: The results of a loop over hosts with M(ceph_orchestrator.ceph.ceph_members_info).
      type: list
      elements: dict
      required: true
    group:
      description: The hosts that should have a mgr.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'item': 'new'}, {'item': 'old', 'mgrs': [{'id': 'a'}]}]
           | ceph_orchestrator.ceph.placed_mgrs(['new', 'old']) }}

RETURN:
  _value:
    description: The mgrs of each host that has answered.
    type: dict
    sample: {new: [{id: b}], old: [{id: a}]}
