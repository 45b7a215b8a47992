---
DOCUMENTATION:
  name: crush_location
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Refuse a CRUSH location that Ceph cannot read
  description: With such a location in ceph.conf, OSDs would not start.
  options:
    _input:
      description: Pairs of C(key=value), or an empty text.
      type: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ 'root=default host=store-1' | ceph_orchestrator.ceph.crush_location }}

RETURN:
  _value:
    description: The same text.
    type: str
    sample: root=default host=store-1
