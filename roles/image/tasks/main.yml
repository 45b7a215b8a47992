---
- name: Get, choose or remove Ceph's image
  ceph_orchestrator.ceph.ceph_image:
    name: "{{ image_name }}"
    digest: "{{ image_digest }}"
    state: "{{ image_state }}"
    runtime: "{{ ceph_runtime | default(omit) }}"
    username: "{{ _image_secrets.registry.username | default(omit) }}"
    password: "{{ _image_secrets.registry.password | default(omit) }}"
    install: "{{ ceph_packages | default('') != 'unmanaged' }}"
  vars:
    # If it cannot be read, the pull is tried without a login, and the plan says why.
    _image_secrets: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in='registry') }}"
