---
DOCUMENTATION:
  name: named_daemons
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.4.0
  short_description: Split the names of daemons
  description: Gives the type and the id of each daemon.
  options:
    _input:
      description: The names of the daemons.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ ['osd.3'] | ceph_orchestrator.ceph.named_daemons }}

RETURN:
  _value:
    description: The daemons.
    type: list
    elements: dict
    sample: [{type: osd, id: "3"}]
