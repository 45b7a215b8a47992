"""`orchestrator discover`: reports the disks of a node to the operator, from a pod on that node."""

import os

import click

from orchestrator.cli.common import ending
from orchestrator.model.formats import durations

DEFAULT_INTERVAL = "60m"


@click.command()
@click.option(
    "--interval",
    default=DEFAULT_INTERVAL,
    envvar="ROOK_DISCOVER_DEVICES_INTERVAL",
    show_default=True,
    show_envvar=True,
    help="Look at all disks again after this time, even if nothing has changed.",
)
@click.option("--node", required=True, envvar="NODE_NAME", show_envvar=True, help="This node.")
@click.option(
    "--namespace",
    required=True,
    envvar="POD_NAMESPACE",
    show_envvar=True,
    help="The namespace of the ConfigMap.",
)
@ending.report_user_errors
def discover(interval: str, node: str, namespace: str) -> None:
    """Report the node's disks in the ConfigMap local-device-<node>, until SIGTERM.

    A new or removed disk is reported within seconds, and the operator acts on it. This command
    opens no device. It only needs to read /sys and /run/udev.
    """
    from orchestrator.ansible.kubernetes import discovery_program

    seconds = float(durations.seconds(interval) or durations.seconds(DEFAULT_INTERVAL))
    command, environment = discovery_program.program(seconds)
    variables = {**environment, "NODE_NAME": node, "POD_NAMESPACE": namespace}
    os.execve(command[0], command, variables)  # noqa: S606 - the program replaces this process
