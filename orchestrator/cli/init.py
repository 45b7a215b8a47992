"""`orchestrator init`: checks hosts, and writes a folder with their inventory and manifests."""

import os
import re
import shlex
import sys
from pathlib import Path
from typing import NoReturn

import click

from orchestrator.cli.common import ending, options, passwords
from orchestrator.cli.common.folder import SCHEMA, schema
from orchestrator.console.output import echo, echo_line
from orchestrator.workstation.init import INVENTORY, MANIFESTS

_HOST = re.compile(
    r"(?:([\w.-]{1,64})@)?(\w[\w.-]{0,252}|\[[0-9a-fA-F:]{2,45}\])(?::([0-9]{1,5}))?"
)


@click.command()
@click.argument("hosts", metavar="[USER@]HOST[:PORT]...", nargs=-1, required=True)
@click.option(
    "-o",
    "--output",
    "folder",
    type=click.Path(file_okay=False, path_type=Path),
    default=".",
    help="The folder to write into. Default: the current one.",
)
@click.option("--name", default="ceph", show_default=True, help="The name of the CephCluster.")
@click.option("-u", "--user", help="The user for SSH: root, or one who may use sudo.")
@click.option("--private-key", type=options.FILE, help="The key for SSH, unless ssh finds it.")
@click.option("--ssh-common-args", help="More arguments for ssh, such as '-J bastion'.")
@click.option(
    "--runtime", type=click.Choice(["packages", "podman", "docker"]), help="Where Ceph comes from."
)
@click.option(
    "--firewall",
    type=click.Choice(["managed", "unmanaged"]),
    help="managed: runs open Ceph's ports in firewalld or ufw; unmanaged: your own rules do.",
)
@click.option("--allow-loop-devices", is_flag=True, help="Take loop devices too, for a trial.")
@passwords.password_options
@ending.report_user_errors
def init(  # noqa: PLR0913 - one for each option
    hosts: tuple[str, ...],
    *,
    folder: Path,
    name: str,
    user: str | None,
    private_key: Path | None,
    ssh_common_args: str | None,
    allow_loop_devices: bool,
    runtime: str | None,
    firewall: str | None,
    asked: passwords.PasswordOptions,
) -> NoReturn:
    """Check hosts for a new cluster, and write its inventory and manifests.

    It installs nothing, touches no disk, and overwrites no file. In the folder, no command needs -f
    or -i.

    Exit codes: 0 written, 2 wrong usage, 3 something must be mended before `orchestrator run`.
    """
    from orchestrator.cli.common import reading
    from orchestrator.workstation.init import discovery

    _check_arguments(name, folder)
    shared_variables = {
        "ansible_user": user,
        "ansible_ssh_private_key_file": str(private_key.resolve()) if private_key else None,
        "ansible_ssh_common_args": ssh_common_args,
        "ceph_runtime": runtime,
        "ceph_firewall": firewall,
        "ceph_allow_loop_devices": allow_loop_devices,
    }
    logins = [parse_login(login) for login in dict.fromkeys(hosts)]
    entered_passwords = passwords.prompt_for_passwords(asked)
    files, checks = discovery.examine(
        name, logins, shared_variables, reading.quiet_progress_view(), entered_passwords
    )
    for check in checks:
        echo_line(f"{check.verdict:<8} {check.topic:<9} {check.text}")
    if not files:
        ending.print_to_stderr("nothing was written")
        sys.exit(ending.BLOCKED)
    if not os.path.lexists(folder / SCHEMA):
        files[SCHEMA] = schema()
    try:
        (folder / MANIFESTS).mkdir(parents=True)
        for path, text in files.items():
            with (folder / path).open("x", encoding="utf-8") as file:
                file.write(text)
    except OSError as error:
        raise click.FileError(str(error.filename or folder), error.strerror) from error
    failed = any(check.verdict == "FAILED" for check in checks)
    cd_command = "" if folder.samefile(".") else f"cd {shlex.quote(str(folder))} && "
    echo(f"wrote {', '.join(str(folder / path) for path in files)}")
    first_step = "mend what has failed, " if failed else ""
    echo(f"next: {first_step}read them, and: {cd_command}orchestrator run")
    sys.exit(ending.BLOCKED if failed else ending.CONVERGED)


def _check_arguments(name: str, folder: Path) -> None:
    from orchestrator.cli.common import reading
    from orchestrator.model.manifest import metadata
    from orchestrator.model.names import ClusterKey
    from orchestrator.stores import files

    if finding := next(iter(metadata.check_names(metadata.Metadata(name=name))), None):
        raise click.UsageError(f"--name {name!r} {finding.message}")
    for path in (folder / INVENTORY, folder / MANIFESTS):
        if os.path.lexists(path):
            raise click.UsageError(f"{path} exists; remove it, or choose another folder with -o")
    if files.IdentityFile(reading.state_directory()).remembered(ClusterKey("rook-ceph", name)):
        raise click.UsageError(f"this workstation knows a cluster {name}; choose another --name")


def parse_login(login: str) -> dict[str, object]:
    """Convert `[USER@]HOST[:PORT]` to inventory variables. The port is 0 if it is not given."""
    if not (match := _HOST.fullmatch(login)):
        raise click.UsageError(
            f"{login!r} is no host; write ceph-1, root@192.0.2.1 or [2001:db8::1]:22"
        )
    user, host, port = match.groups()
    return {"ansible_host": host.strip("[]"), "ansible_user": user, "ansible_port": int(port or 0)}
