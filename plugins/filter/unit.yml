---
DOCUMENTATION:
  name: unit
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Name the systemd unit of a daemon
  description: Gives the name that Ceph's packages use.
  positional: id
  options:
    _input:
      description: The type of the daemon.
      type: str
      required: true
    id:
      description: The id of the daemon.
      type: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ 'osd' | ceph_orchestrator.ceph.unit('7') }}

RETURN:
  _value:
    description: The name of the unit.
    type: str
    sample: ceph-osd@7.service
