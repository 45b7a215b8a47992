---
DOCUMENTATION:
  name: owned_by_nobody
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Mark settings that a new cluster starts with
  description: Adds C(owned) with the value false. The orchestrator then never removes these settings.
  options:
    _input:
      description: The settings.
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'name': 'osd_pool_default_size'}] | ceph_orchestrator.ceph.owned_by_nobody }}

RETURN:
  _value:
    description: The settings.
    type: list
    elements: dict
    sample: [{name: osd_pool_default_size, owned: false}]
