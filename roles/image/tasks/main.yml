---
- name: Pull, select or remove Ceph's image
  ceph_orchestrator.ceph.ceph_image:
    name: "{{ image_name }}"
    digest: "{{ image_digest }}"
    state: "{{ image_state }}"
    runtime: "{{ ceph_runtime | default(omit) }}"
    username: "{{ _image_secrets.registry.username | default(omit) }}"
    password: "{{ _image_secrets.registry.password | default(omit) }}"
    install: "{{ ceph_packages | default('') != 'unmanaged' }}"
  vars:
    # If the registry's Secret cannot be read, the pull is tried without a login. The plan reports the unreadable
    # Secret.
    _image_secrets: "{{ lookup('ceph_orchestrator.ceph.secrets', named_in='registry') }}"
