---
DOCUMENTATION:
  name: with_keys
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Add keys to keyrings
  description: >-
    Adds to each keyring its entity's key. The key is empty if there is none yet, as in check mode.
    Use it in tasks with C(no_log).
  positional: keys
  options:
    _input:
      description: Keyrings, each with an C(entity).
      type: list
      elements: dict
      required: true
    keys:
      description: Keys by entity, as M(ceph_orchestrator.ceph.ceph_auth) returns them.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'entity': 'mgr.a'}] | ceph_orchestrator.ceph.with_keys({'mgr.a': 'the key'}) }}

RETURN:
  _value:
    description: The keyrings with their keys.
    type: list
    elements: dict
    sample: [{entity: mgr.a, key: the key}]
