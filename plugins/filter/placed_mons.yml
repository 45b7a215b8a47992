---
DOCUMENTATION:
  name: placed_mons
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: List the existing mons, and name new ones
  description: >-
    Mons of the monmap keep their names and addresses. Each other host that has answered gets a mon
    with a free name.
  positional: group, fsid, networks
  options:
    _input:
      description: The results of a loop over hosts with M(ceph_orchestrator.ceph.ceph_members_info).
      type: list
      elements: dict
      required: true
    group:
      description: Maps each host that should have a mon to its C(ansible_host), which may be empty.
      type: dict
      required: true
    fsid:
      description: The cluster's fsid. Without it, hosts of several clusters are refused.
      type: str
      default: ""
    networks:
      description: The public networks, for hosts whose address is not in the inventory.
      type: str
      default: ""

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'item': 'store-1', 'addresses': ['192.0.2.11']}]
           | ceph_orchestrator.ceph.placed_mons({'store-1': ''}) }}

RETURN:
  _value:
    description: The mons, and a host on which cluster commands can run.
    type: dict
    sample:
      mons: [{name: a, host: store-1, address: 192.0.2.11}]
      admin_host: store-1
