---
DOCUMENTATION:
  name: mon_members
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Complete a list of mons
  description: >-
    Adds to each mon its id and Ceph's own form of its addresses. The mons of a mapping are named
    C(a), C(b) and so on.
  options:
    _input:
      description: >-
        A mapping of hosts to addresses, or a list of mons with C(name) and either C(address) or
        C(addrs).
      type: raw
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'store-1': '192.0.2.11'} | ceph_orchestrator.ceph.mon_members }}

RETURN:
  _value:
    description: The mons.
    type: list
    elements: dict
    sample:
      - name: a
        host: store-1
        address: 192.0.2.11
        id: a
        addrs: "[v2:192.0.2.11:3300,v1:192.0.2.11:6789]"
