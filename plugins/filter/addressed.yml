---
DOCUMENTATION:
  name: addressed
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Give mons their addresses
  description: Adds an address to each mon that has none, such as the address of its Service in Kubernetes.
  positional: known
  options:
    _input:
      description: Mons with C(id) and C(address).
      type: list
      elements: dict
      required: true
    known:
      description: The addresses to add, by the mon's id.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'id': 'a', 'address': ''}] | ceph_orchestrator.ceph.addressed({'a': {'address': '10.96.0.11'}}) }}

RETURN:
  _value:
    description: The mons.
    type: list
    elements: dict
    sample: [{id: a, address: 10.96.0.11}]
