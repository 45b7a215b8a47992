"""Creates and manages Ceph clusters from Rook's manifests.

Two programs start the work: `workstation`, behind the commands of `cli`, and the operator in
`controller`. Both repeat the round of `reconcile`:

1. read: manifests from `stores` and facts from `ansible`, into the types of `model`
2. plan: the cluster in `planning`, its resources in `kinds`, programs beside Ceph in `addons`
3. run: the first step, with `ansible`
4. report: `status`, which `console` prints and `report` makes a page of

What a step does is outside of this package: in `playbooks/`, `roles/`, and the modules of
`plugins/`. So are the pods of daemons, in `plugins/module_utils/kubernetes/pods/`.
"""

__version__ = "0.4.0"
