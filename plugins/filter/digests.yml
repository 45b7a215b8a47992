---
DOCUMENTATION:
  name: digests
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Replace secrets by digests
  description: Replaces each value by its SHA-256 digest. This shows a change without showing the value.
  options:
    _input:
      description: Secrets by their name, each with its values by their key.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ {'store': {'password': 'secret'}} | ceph_orchestrator.ceph.digests }}

RETURN:
  _value:
    description: The digests, by name and key.
    type: dict
    sample:
      store:
        password: sha256:2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b
