---
DOCUMENTATION:
  name: classed
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Add to each OSD the options of its device class
  description: The class is the one in the cluster, else the wanted one, else C(hdd) or C(ssd) by the kind of disk.
  positional: classes, known
  options:
    _input:
      description: OSDs with C(id), C(device_class) and C(rotational).
      type: list
      elements: dict
      required: true
    classes:
      description: The options to add, by class. The empty name stands for all other classes.
      type: dict
      required: true
    known:
      description: The classes in the cluster, by OSD number.
      type: dict
      default: {}

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ [{'id': 1, 'rotational': true}, {'id': 2}]
           | ceph_orchestrator.ceph.classed({'': {'record': 'x'}, 'ssd': {'record': 'y'}}) }}

RETURN:
  _value:
    description: The OSDs with the added options.
    type: list
    elements: dict
    sample: [{id: 1, rotational: true, record: x}, {id: 2, record: y}]
