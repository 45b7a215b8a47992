---
DOCUMENTATION:
  name: filled
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Fill a template once for each instance
  description: Replaces C({id}) and other placeholders in the template by the instance's values.
  positional: template
  options:
    _input:
      description: The instances.
      type: list
      elements: dict
      required: true
    template:
      description: The template. It is a text, or a dictionary that may contain further dictionaries and lists.
      type: raw
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'id': 'a'}, {'id': 'b'}] | ceph_orchestrator.ceph.filled({'entity': 'mgr.{id}'}) }}

RETURN:
  _value:
    description: The filled templates.
    type: list
    elements: raw
    sample: [{entity: mgr.a}, {entity: mgr.b}]
