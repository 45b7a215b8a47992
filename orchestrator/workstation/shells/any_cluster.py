"""Queries any Ceph cluster through one host or one pod, without installing or changing anything."""

import json
import os
import shlex
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from orchestrator.ansible import config_file, logins, private
from orchestrator.ansible.logins import failures
from orchestrator.ansible.passwords import NONE, Passwords
from orchestrator.workstation.shells import UnreachableError, connections

_HERE = Path(__file__).parent
_TIMEOUT_SECONDS = 300
_SSH_FAILED = 255
_STDERR_LINES = 3


def from_host(
    login: dict[str, Any], ssh_arguments: Sequence[str], passwords: Passwords = NONE
) -> str:
    """Query Ceph through a host, and return the output.

    `login` has Ansible's connection variables, and `ssh_arguments` has further arguments for ssh.
    """
    host = login["ansible_host"]
    user = login["ansible_user"]
    port = login["ansible_port"]
    # find_ceph.sh looks for a working `ceph` command, and runs ask_ceph.sh (its $1) with it.
    script = f"set -- {shlex.quote(_script('ask_ceph'))}\n{_script('find_ceph')}"
    options = list(ssh_arguments)
    if user:
        options += ["-l", user]
    if port:
        options += ["-p", str(port)]
    is_local = host == "localhost" and not (user or port)
    if passwords != NONE:  # the user gave a password for SSH or for becoming root
        variables = {**login, "ansible_ssh_common_args": shlex.join(ssh_arguments)}
        variables["ansible_connection"] = "local" if is_local else "ssh"
        process = _with_passwords(host, variables, passwords, script)
    elif is_local:
        process = _run(["sh", "-s"], script)
    else:
        process = _over_ssh(host, options, script)
    if process.returncode == _SSH_FAILED:
        # The user's argument may name a file or a host, so the message rules out both.
        unreachable = f"{host} is no file, and SSH does not reach it: {_stderr_tail(process)}"
        raise UnreachableError(str(failures.explain(process.stderr) or unreachable))
    if process.returncode:
        raise UnreachableError(f"on {host}, {_why_no_answer(process)}")
    return process.stdout


def _over_ssh(host: str, options: Sequence[str], script: str) -> subprocess.CompletedProcess[str]:
    """Run a script on a host. The SSH host key is checked in the same way as in an Ansible run."""
    try:
        config = config_file.find(os.environ, Path.cwd())
    except config_file.ConfigError as error:
        raise UnreachableError(str(error)) from None
    if logins.host_key_checking(config) is False:
        options = [*options, "-oStrictHostKeyChecking=no"]
    with private.directory() as folder:
        # Write our wrapper of ssh into the temporary folder. Ansible runs use it too.
        ssh = logins.install(folder, config, os.environ.get("PATH", os.defpath))
        command = [ssh.command, "-T", "-oConnectTimeout=10", *options, "--", host, "sh", "-s"]
        return _run(command, script, {**os.environ, **ssh.environment})


def _with_passwords(
    host: str, variables: Mapping[str, Any], passwords: Passwords, script: str
) -> subprocess.CompletedProcess[str]:
    """Run a script on a host, using Ansible for the password login. The host needs no Python.

    A playbook logs in and leaves the connection open. The script then runs over that connection.
    """
    from orchestrator.ansible import launch, run  # noqa: PLC0415 - Ansible loads slowly

    with connections.opened() as ssh_connections:
        inventory = ssh_connections.folder / "inventory.json"
        non_empty_variables = {name: value for name, value in variables.items() if value}
        inventory.write_text(json.dumps({"all": {"hosts": {"host": non_empty_variables}}}))
        runner = run.Runner(
            inventories=(inventory,),
            artifacts=ssh_connections.folder / "runs",
            on_progress=lambda _progress: None,
            canceled=lambda: False,
            passwords=passwords,
        )
        extra = {**ssh_connections.variables, "ceph_targets": "all", "connect_name": "host"}
        outcome = runner.run(
            launch.PlaybookRequest(playbook=connections.PLAYBOOK, extra=extra, forks=1)
        )
        if outcome.failures:
            raise UnreachableError(f"{host}: {outcome.failures[0].message}")
        as_root = bool(passwords.become or passwords.become_file)
        return _run(ssh_connections.command("host", ("sh", "-s"), as_root=as_root), script)


def _why_no_answer(process: subprocess.CompletedProcess[str]) -> str:
    if "--ask-become-pass" in process.stderr:
        return _stderr_tail(process).removeprefix("Error: ")
    if "RADOS permission denied" in process.stderr:
        return "no admin's key is accepted; name a host that has one, such as cephadm's `_admin`"
    if "timed out" in process.stderr:
        return "the mons do not answer, so they may have no quorum; bring back those that are down"
    stderr = _stderr_tail(process)
    quoted_stderr = f". It said: {stderr}" if stderr else ""
    return (
        "no `ceph` with an admin's key gets an answer from the mons; name a host where `ceph -s` "
        f"or `cephadm shell` works{quoted_stderr}"
    )


def from_pod(kubeconfig: Path, operator_namespace: str, namespace: str) -> str:
    """Query Ceph through the toolbox, or else the operator's pod, as `kubectl rook-ceph` does."""
    conf = f"--conf=/var/lib/rook/{namespace}/{namespace}.config"
    pods = (
        (namespace, "rook-ceph-tools", ()),
        (operator_namespace, "rook-ceph-operator", (conf,)),
    )
    errors = []
    for pod_namespace, name, options in pods:
        kubectl = ("kubectl", f"--kubeconfig={kubeconfig}", f"--namespace={pod_namespace}")
        pod_command = ("sh", "-c", _script("ask_ceph"), "sh", "ceph", *options)
        process = _run([*kubectl, "exec", f"deployment/{name}", "--", *pod_command], stdin="")
        if not process.returncode:
            return process.stdout
        errors.append(f"{name}: {_stderr_tail(process)}")
    raise UnreachableError(
        f"no pod can ask the cluster in the namespace {namespace}; name it with --namespace, or "
        f"start Rook's toolbox. {'; '.join(errors)}"
    )


def _script(name: str) -> str:
    return (_HERE / f"{name}.sh").read_text("utf-8")


def _run(
    command: Sequence[str], stdin: str, environment: Mapping[str, str] = os.environ
) -> subprocess.CompletedProcess[str]:
    if not shutil.which(command[0], path=environment.get("PATH")):
        raise UnreachableError(f"this needs the program {command[0]}; install it")
    try:
        return subprocess.run(
            command,
            input=stdin,
            env=environment,
            capture_output=True,
            errors="replace",
            timeout=_TIMEOUT_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise UnreachableError(f"{command[0]} got no answer within {_TIMEOUT_SECONDS} s") from None


def _stderr_tail(process: subprocess.CompletedProcess[str]) -> str:
    return " ".join(process.stderr.strip().splitlines()[-_STDERR_LINES:])
