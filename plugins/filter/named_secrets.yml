---
DOCUMENTATION:
  name: named_secrets
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Select the secrets that something refers to
  description: With it, a host gets no other secrets than those that its task needs.
  positional: secrets
  options:
    _input:
      description: Anything that has references of C(name) and C(key), at any depth.
      type: raw
      required: true
    secrets:
      description: Secrets by their name, each with its values by their key.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'login': {'name': 'store', 'key': 'url'}}]
          | ceph_orchestrator.ceph.named_secrets({'store': {'url': 'a', 'other': 'b'}}) }}

RETURN:
  _value:
    description: The secrets that are named and exist.
    type: dict
    sample: {store: {url: a}}
