---
DOCUMENTATION:
  name: absent_users
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: List users to remove
  description: Gives the users in the form that M(ceph_orchestrator.ceph.ceph_auth) takes.
  options:
    _input:
      description: The entities.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ ['client.old'] | ceph_orchestrator.ceph.absent_users }}

RETURN:
  _value:
    description: The users.
    type: list
    elements: dict
    sample: [{entity: client.old, state: absent}]
