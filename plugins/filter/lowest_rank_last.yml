---
DOCUMENTATION:
  name: lowest_rank_last
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Let a new mon start after the others
  description:
    - Gives a command for the start of a new mon. If the mon has the lowest rank in the map, the command waits until
      all other mons can be reached, but at most ten seconds. Otherwise it ends at once. It never fails.
    - The first election of a new cluster is fastest if the mon of the lowest rank starts last.
  options:
    _input:
      description: Path of the map on the mon's host.
      type: path
      required: true
    mon:
      description: Name of the mon.
      type: str
      required: true
  positional: mon

EXAMPLES: |
  - name: Show the arguments after the script
    ansible.builtin.debug:
      msg: "{{ ('/run/ceph-mon.a.monmap' | ceph_orchestrator.ceph.lowest_rank_last('a'))[3:] }}"

RETURN:
  _value:
    description: The words of the command. The sample shows its arguments after the script.
    type: list
    elements: str
    sample: ["lowest-last", "a", "/run/ceph-mon.a.monmap", "10"]
