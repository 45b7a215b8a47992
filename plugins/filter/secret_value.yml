---
DOCUMENTATION:
  name: secret_value
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Give the value of a secret
  description: >-
    Finds the value by the secret's name and key. Without a secret it gives an empty text. Use it in
    tasks with C(no_log).
  positional: secrets
  options:
    _input:
      description: The secret's C(name) and C(key).
      type: dict
      required: true
    secrets:
      description: Secrets by their name, each with its values by their key.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'name': 'store', 'key': 'url'} | ceph_orchestrator.ceph.secret_value({'store': {'url': 'a'}}) }}

RETURN:
  _value:
    description: The value.
    type: str
    sample: a
