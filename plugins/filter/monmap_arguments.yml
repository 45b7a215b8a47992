---
DOCUMENTATION:
  name: monmap_arguments
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Write arguments for monmaptool
  description: Gives the arguments with which C(monmaptool) adds these mons to a map.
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
        {{ {'store-1': '192.0.2.11'} | ceph_orchestrator.ceph.mon_members | ceph_orchestrator.ceph.monmap_arguments }}

RETURN:
  _value:
    description: The arguments.
    type: list
    elements: str
    sample: ["--addv", "a", "[v2:192.0.2.11:3300,v1:192.0.2.11:6789]"]
