---
DOCUMENTATION:
  name: tcp_ports
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.2.0
  short_description: List the ports of daemons
  description: Gives the ports in the form that M(ceph_orchestrator.ceph.ceph_firewall) takes.
  options:
    _input: {type: list, required: true, description: Daemons with C(port) and C(more_ports) or with C(addrs).}

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'port': 80, 'more_ports': [443]}, {'addrs': 'v2:[::1]:3301'}] | ceph_orchestrator.ceph.tcp_ports }}

RETURN:
  _value:
    description: The ports.
    type: list
    sample: [80/tcp, 443/tcp, 3301/tcp]
