---
DOCUMENTATION:
  name: with_secrets
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Put secrets into settings
  description: >-
    Gives each setting its value. If a setting refers to a secret, that is the value of the secret. Use it in tasks
    with C(no_log).
  positional: secrets
  options:
    _input:
      description: Settings, each with a C(value) or with a C(secret) of C(name) and C(key).
      type: list
      elements: dict
      required: true
    secrets:
      description: Secrets by their name, each with its values by their key.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'name': 'url', 'secret': {'name': 'store', 'key': 'url'}}]
          | ceph_orchestrator.ceph.with_secrets({'store': {'url': 'a'}}) }}

RETURN:
  _value:
    description: The settings.
    type: list
    elements: dict
    sample: [{name: url, secret: true, value: a}]
