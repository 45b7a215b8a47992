---
namespace: ceph_orchestrator
name: ceph
version: 0.4.0
readme: README.md
authors:
  - The ceph-orchestrator authors
description: Roles and modules that build and keep Ceph clusters on hosts
# Galaxy asks for one; nothing else reads it. It has to be that of the place where a release is published.
repository: https://github.com/ceph-orchestrator/ceph-orchestrator
license:
  - Apache-2.0
tags: [ceph, storage, cluster]
build_ignore:
  # The Python package and what tests it; caches, labs and environments of developers.
  - ".*"
  - "*/.*"
  - "*/__pycache__"
  - "*.tar.gz"
  - Makefile
  - ansible.cfg
  - bench
  - build
  - deploy
  - dist
  - handbook
  - lab
  - mkdocs.yml
  - orchestrator
  - plugins/ruff.toml
  - pyproject.toml
  - site
  # Classes, claims and pods are of no use without Kubernetes.
  - examples/storage
  # All of the tests but what `ansible-test sanity` reads.
  - "tests/[!s]*"
  - "tests/s[!a]*"
