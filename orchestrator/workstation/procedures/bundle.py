"""Collects a support bundle: the plan, the status, daemon logs and output of Ceph commands.

Manifests, inventory, Ceph users and config-keys are excluded, because they may contain secrets.
"""

import io
import platform
import tarfile
import time
from collections.abc import Mapping
from importlib.metadata import version
from pathlib import Path

import re2

from orchestrator import __version__
from orchestrator.console import daemons as daemon_lists
from orchestrator.console import devices, documents, plans
from orchestrator.model.daemons import roster
from orchestrator.model.facts import Facts
from orchestrator.planning.options.option_values import display_value
from orchestrator.reconcile import one_round
from orchestrator.report import cleaning
from orchestrator.workstation import on_hosts, shells

_CEPH_COMMANDS = (
    "status",
    "health detail",
    "versions",
    "df detail",
    "osd df tree",
    "osd dump",
    "mon dump",
    "fs dump",
    "osd crush rule dump",
    "crash ls",
    "log last 1000",
)
_BEFORE_SECRET = re2.compile(
    rb"(?i)(passw|passphrase|secret|token|credential|signature|authorization|endpoint=|temp_url"
    rb"|config[ -](?:key )?set|(?:access|private|api|crypt|encryption|customer)[ _-]?key"
    rb'|\bval(?:ue)?\\?").*'
)
"""Matches a log line from the word after which a secret may follow. The rest is redacted.

Mons log commands with their arguments, and gateways log requests.
"""
_URL_LOGIN_OR_BASE64 = re2.compile(rb"://[^/@\s]+@|[A-Za-z0-9+/]{60,}")
_HIDDEN = b"********"


def gather(
    workstation: on_hosts.Workstation, shell: shells.Shell, facts: Facts, *, since: int, tail: int
) -> tuple[dict[str, str], dict[str, str]]:
    """Return the contents by file name, and the reason for each file or host that is missing."""
    missing = {
        f"host {host.name}": host.error for host in facts.hosts.values() if not host.reachable
    }
    orchestrator_files = _orchestrator_files(workstation, shell, facts)
    daemon_by_log_file = {f"logs/{daemon.name}.log": daemon for daemon in roster.rows(facts)}
    shell.connect({daemon.host for daemon in daemon_by_log_file.values() if daemon.host})
    # `outputs` runs one command for each key, and returns the outputs and the errors by key.
    texts, log_errors = shells.outputs(
        daemon_by_log_file,
        lambda name: shell.log(daemon_by_log_file[name], since=since, tail=tail, follow=False),
    )
    if facts.cluster:
        commands = {
            f"ceph/{command.replace(' ', '-')}.txt": shell.as_admin(
                ["timeout", "30", "ceph", *command.split()]
            )
            for command in _CEPH_COMMANDS
        }
        command_outputs, command_errors = shells.outputs(commands, lambda name: commands[name])
        options = (
            f"{option.who} {option.name} {display_value(option.name, option.value)}"
            for option in facts.cluster.config
        )
        texts |= command_outputs | {"ceph/config.txt": "\n".join(options)}
        missing |= command_errors
    else:
        missing["ceph/"] = "the mons do not answer"
    redacted = {name: without_secrets(text) for name, text in texts.items()}
    return orchestrator_files | redacted, missing | log_errors


def _orchestrator_files(
    workstation: on_hosts.Workstation, shell: shells.Shell, facts: Facts
) -> dict[str, str]:
    """Return the files that the orchestrator itself provides, such as the plan and the status."""
    key = workstation.cluster.key
    plan, _ = workstation.plan()
    if not facts.platform.has_api_server:  # in Kubernetes, the operator writes the status
        one_round.refresh_status(key, workstation.dependencies)
    parts = {
        "plan": documents.plan_document(plan),
        "status": workstation.dependencies.statuses.get(key),
        # `roster.rows` lists the daemons, and `add_details` adds details such as a pod's memory
        # use.
        "daemons": daemon_lists.document(
            [*shell.add_details(roster.rows(facts)), *roster.auxiliary_processes(facts)], facts
        ),
        "devices": devices.devices_document(workstation.devices()[0]),
        "versions": {
            "orchestrator": __version__,
            "ansible": version("ansible-core"),
            "python": platform.python_version(),
            "hosts": {host.name: host.ceph_version for host in facts.hosts.values()},
        },
    }
    texts = {f"{name}.json": documents.dumps(part, "json") for name, part in parts.items()}
    return {"plan.txt": plans.plan_text(key, plan), **texts}


def without_secrets(text: str) -> str:
    truncated = _BEFORE_SECRET.sub(lambda match: b"%s %s" % (match[1], _HIDDEN), text.encode())
    return str(_URL_LOGIN_OR_BASE64.sub(_HIDDEN, truncated), "utf-8")


def write(file: Path, texts: Mapping[str, str]) -> None:
    """Write the files into a new tar.gz archive. If that fails, remove the archive."""
    file.touch(mode=0o600, exist_ok=False)
    try:
        with tarfile.open(file, "w:gz", compresslevel=6) as archive:
            for name, text in sorted(texts.items()):
                content = "".join(
                    f"{cleaning.clean(line)}\n" for line in text.splitlines()
                ).encode()
                entry = tarfile.TarInfo(f"ceph-bundle/{name}")
                entry.size = len(content)
                entry.mtime = int(time.time())
                archive.addfile(entry, io.BytesIO(content))
    except BaseException:
        file.unlink()
        raise
