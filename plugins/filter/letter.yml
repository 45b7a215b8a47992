---
DOCUMENTATION:
  name: letter
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: Name a daemon by its position
  description: Gives the same letters as Rook, C(a) to C(z), then C(aa), C(ab) and so on.
  options:
    _input:
      description: The position, counted from 0.
      type: int
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ 26 | ceph_orchestrator.ceph.letter }}

RETURN:
  _value:
    description: The name.
    type: str
    sample: aa
