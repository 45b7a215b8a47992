---
DOCUMENTATION:
  name: with_addrs
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Add the address vector to each mon
  description: Adds C(addrs) to each mon. If only an IP is given, the ports of both messengers are added.
  options:
    _input:
      description: Mons with C(address), or with C(addrs).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'id': 'a', 'address': 'fd00::1'}] | ceph_orchestrator.ceph.with_addrs }}

RETURN:
  _value:
    description: The mons.
    type: list
    elements: dict
    sample: [{id: a, address: "fd00::1", addrs: "[v2:[fd00::1]:3300,v1:[fd00::1]:6789]"}]
