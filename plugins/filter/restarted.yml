---
DOCUMENTATION:
  name: restarted
  author: The ceph-orchestrator authors (@ceph-orchestrator)
  version_added: 0.1.0
  short_description: List mgr modules to restart
  description: Gives the modules in the form that M(ceph_orchestrator.ceph.ceph_mgr_module) takes.
  options:
    _input:
      description: The names of the modules.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show the result
    ansible.builtin.debug:
      msg: >-
        {{ ['dashboard'] | ceph_orchestrator.ceph.restarted }}

RETURN:
  _value:
    description: The modules.
    type: list
    elements: dict
    sample: [{name: dashboard, enabled: true, restart: true}]
