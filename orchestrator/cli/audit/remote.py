"""Asks Ceph through one host or one pod. Nothing is installed there, and nothing is changed."""

import re
import shlex
import shutil
import subprocess
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import click

from orchestrator.cli.audit import report_files
from orchestrator.cli.common.options import Target

_HERE = Path(__file__).parent
_SECONDS = 300
_HEADING = re.compile(r"^#ceph (.{1,20})\n", re.MULTILINE)
_SSH_FAILED = 255
_SHOWN_LINES = 3


def from_host(login: dict[str, Any], more: Sequence[str]) -> dict[str, Any]:
    """`login` has Ansible's names, and `more` further arguments for ssh."""
    host, user, port = (login[f"ansible_{name}"] for name in ("host", "user", "port"))
    script = f"set -- {shlex.quote(_script('ask_ceph'))}\n{_script('find_ceph')}"
    ssh = ["ssh", "-T", "-oConnectTimeout=10", *more, *(["-l", user] if user else [])]
    ssh += [*(["-p", str(port)] if port else []), "--", host]
    is_here = host == "localhost" and not (user or port)
    done = _run([*(() if is_here else ssh), "sh", "-s"], script)
    if done.returncode == _SSH_FAILED:
        raise click.ClickException(f"{host} is no file, and SSH does not reach it: {_last(done)}")
    if done.returncode:
        raise click.ClickException(f"on {host}, {_why_silent(done)}")
    return _answers(done.stdout, host)


def _why_silent(done: subprocess.CompletedProcess[str]) -> str:
    if "RADOS permission denied" in done.stderr:
        return "no admin's key is accepted; name a host that has one, such as cephadm's `_admin`"
    if "timed out" in done.stderr:
        return "the mons do not answer, so they may have no quorum; bring back those that are down"
    return (
        "no `ceph` with an admin's key gets an answer from the mons; name a host where `ceph -s` "
        f"or `cephadm shell` works{_last(done) and '. It said: '}{_last(done)}"
    )


def from_pod(target: Target) -> dict[str, Any]:
    """Use the toolbox, or else the operator's pod as `kubectl rook-ceph` does."""
    namespace = target.namespace or target.operator_namespace
    conf = f"--conf=/var/lib/rook/{namespace}/{namespace}.config"
    places = (
        (namespace, "rook-ceph-tools", ()),
        (target.operator_namespace, "rook-ceph-operator", (conf,)),
    )
    errors = []
    for where, name, options in places:
        kubectl = ("kubectl", f"--kubeconfig={target.kubeconfig}", f"--namespace={where}")
        inside = ("sh", "-c", _script("ask_ceph"), "sh", "ceph", *options)
        done = _run([*kubectl, "exec", f"deployment/{name}", "--", *inside], "")
        if not done.returncode:
            return _answers(done.stdout, name)
        errors.append(f"{name}: {_last(done)}")
    raise click.ClickException(
        f"no pod can ask the cluster in the namespace {namespace}; name it with --namespace, or "
        f"start Rook's toolbox. {'; '.join(errors)}"
    )


def _script(name: str) -> str:
    return (_HERE / f"{name}.sh").read_text("utf-8")


def _run(command: Sequence[str], given: str) -> subprocess.CompletedProcess[str]:
    if not shutil.which(command[0]):
        raise click.ClickException(f"this needs the program {command[0]}; install it")
    try:
        return subprocess.run(
            command,
            input=given,
            capture_output=True,
            errors="replace",
            timeout=_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise click.ClickException(f"{command[0]} got no answer within {_SECONDS} s") from None


def _last(done: subprocess.CompletedProcess[str]) -> str:
    return " ".join(done.stderr.strip().splitlines()[-_SHOWN_LINES:])


def _answers(printed: str, name: str) -> dict[str, Any]:
    """An answer that is not understood counts as not given."""
    _, *parts = _HEADING.split(printed)
    given = dict(zip(parts[::2], parts[1::2], strict=True))
    answers: dict[str, Any] = {
        "report": report_files.parse(given.pop("report", ""), f"the report of {name}")
    }
    for command, text in given.items():
        with suppress(ValueError):
            answers[command] = text if command == "pg ls" else report_files.decoded(text)
    return answers
