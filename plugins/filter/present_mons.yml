---
DOCUMENTATION:
  name: present_mons
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: List mons with their addresses
  description: Gives the named mons with their addresses, in the form that M(ceph_orchestrator.ceph.ceph_mon) takes.
  positional: names
  options:
    _input:
      description: Mons with C(name) and C(addrs).
      type: list
      elements: dict
      required: true
    names:
      description: The names of the mons to give.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'name': 'a', 'addrs': '[v2:192.0.2.1:3300]'}] | ceph_orchestrator.ceph.present_mons(['a']) }}

RETURN:
  _value:
    description: The mons.
    type: list
    elements: dict
    sample: [{name: a, state: present, addrs: "[v2:192.0.2.1:3300]"}]
