---
DOCUMENTATION:
  name: mon_identity
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: Decide to which cluster mons belong
  description: Chooses the fsid and the keys for the role C(mon). The result is secret.
  positional: mons, given
  options:
    _input: {type: list, required: true, description: Pairs of a host and what the entry point C(identity_info) read.}
    mons: {type: list, required: true, description: All mons. Each has a C(host).}
    given: {type: dict, required: true, description: The user's C(fsid) and C(mon_key) and C(admin_key) if any.}
    new: {type: bool, description: The role's C(mon_new_cluster).}
    despite: {type: list, description: Other clusters that the hosts of a new one may have. By default any.}

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [['h', {'mons': [], 'formed': true, 'fsid': 'f', 'mon_key': 'm', 'admin_key': 'a'}]]
           | ceph_orchestrator.ceph.mon_identity([{'host': 'h'}], {}) }}

RETURN:
  _value:
    description: The identity, a host whose mon was in quorum, and the reasons why no mon may be set up.
    type: dict
    sample: {fsid: f, mon_key: m, admin_key: a, new: false, seed: h, problems: []}
