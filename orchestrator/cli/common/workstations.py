"""Builds the Workstation object that runs a command, either on hosts or in Kubernetes."""

import click

from orchestrator.cli.common import kubernetes, passwords, reading
from orchestrator.cli.common.options import Target
from orchestrator.console.progress import ProgressView
from orchestrator.workstation import on_hosts


def build_workstation(
    target: Target,
    view: ProgressView,
    *,
    preview: bool = False,
    warn: bool = True,
    reads_secrets: bool = True,
) -> on_hosts.Workstation:
    """Build the Workstation for the command's options, either for hosts or for Kubernetes.

    With `preview=True`, the manifest file may differ from the CephCluster in Kubernetes. On hosts,
    `preview` is ignored.

    Two options apply only to hosts. `warn` prints the manifest's warnings. `reads_secrets=False`
    overrides the Ansible variable `ceph_secrets` with an empty mapping.
    """
    if kubernetes.is_targeted(target):
        kubernetes.refuse_options_for_hosts(target)
        return kubernetes.build_workstation(target, view, preview=preview)
    if target.manifest is None:
        raise click.UsageError(
            "Missing option '-f' / '--filename'. Or go into the folder that `init` has written. "
            "For Kubernetes, give --kubeconfig."
        )
    if not target.inventories:
        raise click.UsageError("Missing option '-i' / '--inventory'.")
    manifest = reading.manifest(target.manifest, target.name, warn=warn)
    entered_passwords = passwords.prompt_for_passwords(target.password_options)
    return on_hosts.build_workstation(
        manifest,
        target.inventories,
        reading.state_directory(),
        view,
        entered_passwords,
        reads_secrets=reads_secrets,
        head_start=target.head_start,  # an Ansible process that is already gathering facts
    )
