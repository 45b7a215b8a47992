---
# The manifests in CEPH_MANIFESTS, applied by `orchestrator run`. A scenario with other hosts can use this file as a
# second base; see docs/molecule.md.
driver:
  lab: ["--disks", "2"]
platforms:
  - name: ceph-1
  - name: ceph-2
  - name: ceph-3
ansible:
  playbooks:
    create: ${CEPH_MOLECULE_SHARED:-../shared}/../manifests/create.yml
    prepare: ${CEPH_MOLECULE_SHARED:-../shared}/../manifests/prepare.yml
    converge: ${CEPH_MOLECULE_SHARED:-../shared}/../manifests/converge.yml
    verify: ${CEPH_MOLECULE_SHARED:-../shared}/../manifests/verify.yml
    destroy: ${CEPH_MOLECULE_SHARED:-../shared}/../manifests/destroy.yml
scenario:
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - idempotence
    - verify
    - destroy
