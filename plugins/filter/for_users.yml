---
DOCUMENTATION:
  name: for_users
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Put the keys of users into Secrets
  description:
    - Replaces the names of users in the C(keys) of Secrets by the keys of these users. Use it in tasks with C(no_log).
    - If a user has several keys, a Secret names one of them as C(alice/access_key).
    - A Secret is left out if one of its users has no key, because this user could not be made.
  positional: keys
  options:
    _input:
      description: The Secrets, for the module M(ceph_orchestrator.ceph.ceph_kubernetes_secret).
      type: list
      elements: dict
      required: true
    keys:
      description: Keys by user, as M(ceph_orchestrator.ceph.ceph_auth) returns them.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'name': 'app', 'keys': {'userKey': 'client.app'}}, {'name': 'new', 'keys': {'userKey': 'client.new'}}]
           | ceph_orchestrator.ceph.for_users({'client.app': 'the key'}) }}

RETURN:
  _value:
    description: The Secrets with the keys of their users.
    type: list
    elements: dict
    sample: [{name: app, keys: {userKey: the key}}]
