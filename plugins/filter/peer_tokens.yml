---
DOCUMENTATION:
  name: peer_tokens
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Select the tokens of the peers for mirroring
  description: >-
    Lists the tokens that the peers of pools and filesystems name. A secret without a token is left out. Use it in
    tasks with C(no_log).
  positional: secrets
  options:
    _input:
      description: Pools and filesystems, each with C(peers) that name a C(secret).
      type: list
      elements: dict
      required: true
    secrets:
      description: Secrets by their name, each with C(token) and perhaps C(direction).
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'name': 'pool/images', 'peers': [{'secret': 'west'}]}]
          | ceph_orchestrator.ceph.peer_tokens({'west': {'token': 'a'}}) }}

RETURN:
  _value:
    description: The tokens.
    type: list
    elements: dict
    sample: [{secret: west, token: a, direction: ""}]
