---
DOCUMENTATION:
  name: mon_host
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Write the option mon_host
  description: Joins the addresses of all mons, with both protocols for each mon.
  options:
    _input:
      description: Mons as the filter P(ceph_orchestrator.ceph.mon_members#filter) gives them.
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'store-1': '192.0.2.11', 'store-2': '192.0.2.12'}
          | ceph_orchestrator.ceph.mon_members | ceph_orchestrator.ceph.mon_host }}

RETURN:
  _value:
    description: The value of the option.
    type: str
    sample: "[v2:192.0.2.11:3300,v1:192.0.2.11:6789],[v2:192.0.2.12:3300,v1:192.0.2.12:6789]"
