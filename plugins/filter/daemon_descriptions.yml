---
DOCUMENTATION:
  name: daemon_descriptions
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Describe each daemon for the role daemon
  description: Fills a description once for each daemon, and adds its id and record.
  positional: description
  options:
    _input:
      description: The daemons, each with an C(id) and optionally a C(record).
      type: list
      elements: dict
      required: true
    description:
      description: What the daemons have in common.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'id': 3, 'record': 'f00'}]
          | ceph_orchestrator.ceph.daemon_descriptions({'type': 'osd', 'data': '/var/lib/ceph/osd/ceph-{id}'}) }}

RETURN:
  _value:
    description: The descriptions.
    type: list
    elements: dict
    sample: [{record: f00, type: osd, data: /var/lib/ceph/osd/ceph-3, id: "3"}]
