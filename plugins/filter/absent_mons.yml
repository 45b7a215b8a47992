---
DOCUMENTATION:
  name: absent_mons
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: List mons to remove from the monmap
  description: Gives the mons in the form that M(ceph_orchestrator.ceph.ceph_mon) takes.
  options:
    _input:
      description: The names of the mons.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ ['d'] | ceph_orchestrator.ceph.absent_mons }}

RETURN:
  _value:
    description: The mons.
    type: list
    elements: dict
    sample: [{name: d, state: absent}]
