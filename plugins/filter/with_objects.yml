---
DOCUMENTATION:
  name: with_objects
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  short_description: Add to keyrings the Kubernetes objects that own them
  version_added: 0.1.0
  description:
    - Adds to each entry the C(object) of the daemon with the same list index, if it has one. In Kubernetes, this is
      the object that the daemon belongs to, such as a CephFilesystem.
  positional: daemons
  options:
    _input:
      description: The entries, such as keyrings.
      type: list
      elements: dict
      required: true
    daemons:
      description: The daemons, in the same order.
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Tell who owns the keyring of an MDS
    ansible.builtin.debug:
      msg: >-
        {{ [{'entity': 'mds.files-a'}]
           | ceph_orchestrator.ceph.with_objects([{'object': {'kind': 'CephFilesystem', 'name': 'files'}}]) }}

RETURN:
  _value:
    description: The same entries with C(object).
    type: list
    elements: dict
    sample: [{entity: mds.files-a, object: {kind: CephFilesystem, name: files}}]
