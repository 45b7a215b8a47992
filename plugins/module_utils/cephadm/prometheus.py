"""Preserves the scrape targets of a Prometheus that cephadm deployed.

Prometheus discovers its targets from cephadm's mgr module, so it would lose them when the module is
disabled. We save the targets to files, and configure Prometheus to read those instead.
"""

from __future__ import annotations

import json
import re
from typing import TYPE_CHECKING, Any

from ..common import layout, managed_file, program
from ..common.managed_file import HostError, ManagedFile
from ..shared.ips import bracket_ipv6
from ..systemd.supervisor import SUPERVISOR

if TYPE_CHECKING:
    from collections.abc import Sequence
    from pathlib import Path

_HTTP_DISCOVERY = re.compile(
    r"http_sd_configs:(\s{1,80})- url: (http://\S{1,300}/sd/prometheus/sd-config\?service=([\w-]+))"
    r"(?:\s{1,80}- url: \S{1,400})*"
)
_MGR_SERVICE = "mgr-prometheus"
_SECONDS = 30.0


def _servers() -> list[layout.Place]:
    return [
        daemon
        for daemon in layout.containers()
        if daemon.type == "prometheus" and _conf_path(daemon).exists()
    ]


def _conf_path(server: layout.Place) -> Path:
    return server.folder / "etc/prometheus/prometheus.yml"


def _targets_path(server: layout.Place, service: str) -> Path:
    return _conf_path(server).with_name(f"targets-{service}.json")


def facts() -> dict[str, Any]:
    """Return the mgr addresses in the saved targets as `scraped_mgrs`, or {} if none are saved."""
    for server in _servers():
        if text := layout.read_text_or_empty(_targets_path(server, _MGR_SERVICE)):
            return {
                "scraped_mgrs": [
                    target for group in json.loads(text) for target in group["targets"]
                ]
            }
    return {}


def freeze_targets(mgrs: Sequence[str], active: str) -> list[str]:
    """Save the scrape targets to files, and point Prometheus at these files.

    cephadm lists only the active mgr. We list all `mgrs`, because any of them may become active.
    """
    actions = []
    for server in _servers():
        old_conf = layout.read_text_or_empty(_conf_path(server))
        new_files = {
            _targets_path(server, service): _fetch_targets(url, active)
            for __, url, service in _HTTP_DISCOVERY.findall(old_conf)
        }
        if new_files:
            new_files[_conf_path(server).with_suffix(".cephadm")] = old_conf
        new_files[_targets_path(server, _MGR_SERVICE)] = json.dumps([{"targets": list(mgrs)}])
        new_files[_conf_path(server)] = _HTTP_DISCOVERY.sub(
            r"file_sd_configs:\1- files: [targets-\3.json]", old_conf
        )
        actions += _write(server, new_files)
    return actions


def restore_target_discovery() -> list[str]:
    """Restore cephadm's `prometheus.yml` from our copy, and delete the saved targets."""
    actions = []
    for server in _servers():
        saved_conf = _conf_path(server).with_suffix(".cephadm")
        if saved_conf.exists():
            actions += _write(server, {_conf_path(server): layout.read_text_or_empty(saved_conf)})
        for path in (*saved_conf.parent.glob("targets-*.json"), saved_conf):
            path.unlink(missing_ok=True)
    return actions


def _fetch_targets(url: str, active: str) -> str:
    """Download the targets from the discovery `url`, at the address of the `active` mgr."""
    from urllib import parse, request  # noqa: PLC0415 - the facts do not need these slow imports

    parts = parse.urlsplit(url)
    host = bracket_ipv6(active)  # the file may name a former mgr
    url = parts._replace(netloc=f"{host}:{parts.port}").geturl() if active else url
    try:
        with request.build_opener(request.ProxyHandler({})).open(url, timeout=_SECONDS) as answer:
            return json.dumps(json.load(answer))
    except (OSError, ValueError) as error:
        raise HostError(
            f"Prometheus would lose its targets, because {url} does not answer ({error}); see that "
            "the mgr module cephadm is on, and run again"
        ) from None


def _write(server: layout.Place, texts: dict[Path, str]) -> list[str]:
    """Write the files that have changed, and make a running Prometheus reload them."""
    files = managed_file.outdated_files(
        ManagedFile(
            str(path), text, 0o644 if path.suffix == ".json" else 0o600, keep_attributes=True
        )
        for path, text in texts.items()
    )
    for file in files:
        managed_file.write(file)
    if files and SUPERVISOR.running(server.type, [server.id]):
        program.run([layout.engine(), "kill", "--signal=HUP", server.container_name], _SECONDS)
    return [f"write {file.path}" for file in files]
