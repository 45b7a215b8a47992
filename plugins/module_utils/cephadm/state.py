"""Reads cephadm's state from the config-key store, even while its mgr module is disabled.

`keys` maps each of cephadm's config keys, without the prefix `mgr/cephadm/`, to its text. For
example, `inventory` has the hosts as JSON, and `spec.mon` has the service `mon`.
"""

from __future__ import annotations

import json
from contextlib import suppress
from shlex import quote
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from ..ceph.ceph_client import CephClient

MODULE = "cephadm"
PREFIX = "mgr/cephadm/"
BACKEND = "mgr/orchestrator/orchestrator"
_NEED_THE_MODULE = {
    "use_agent": "its agents",
    "secure_monitoring_stack": "the passwords and certificates of its monitoring",
}
_FIELDS_THAT_ARE_NOT_SETTINGS = (
    "service_type",
    "service_id",
    "service_name",
    "placement",
    "unmanaged",
    "spec",
)


def is_module_enabled(mgr_dump: Mapping[str, Any] | None) -> bool:
    return MODULE in (mgr_dump or {}).get("modules", ())


def read_config_keys(client: CephClient) -> dict[str, str]:
    """Return all of cephadm's entries in the config-key store. Many contain secrets."""
    dump = client.command("config-key dump", key=PREFIX)
    return {key.removeprefix(PREFIX): text for key, text in dump.items()}


def read_with_live_removal_queue(client: CephClient) -> dict[str, str]:
    """Return cephadm's entries like `read_config_keys`, but with the current queue of OSD removals.

    The mgr module writes that queue to the store only in the next round of its background loop. So
    the stored queue may be outdated, and we ask the module itself if it is running.
    """
    keys = read_config_keys(client)
    with suppress(CephError):
        if client.command("mgr stat")["available"]:
            queue = client.command("orch osd rm status", target="mgr")
            keys["osd_remove_queue"] = json.dumps(queue if isinstance(queue, list) else [])
    return keys


def parse_entry(keys: Mapping[str, str], name: str) -> Any:  # noqa: ANN401 - JSON
    """Return the parsed JSON of the entry `name`, or an empty dict if it is missing or empty."""
    return json.loads(keys.get(name) or "null") or {}


def specs(keys: Mapping[str, str]) -> dict[str, dict[str, Any]]:
    names = (key.removeprefix("spec.") for key in keys if key.startswith("spec."))
    return {name: parse_entry(keys, f"spec.{name}")["spec"] for name in names}


def describe(client: CephClient) -> dict[str, Any]:
    """Return cephadm's hosts and services.

    Only the names of settings are included, because their values may be secret.
    """
    keys = read_with_live_removal_queue(client)
    hosts = parse_entry(keys, "inventory")
    return {
        "hosts": {
            name: {"address": host.get("addr", ""), "labels": host.get("labels", [])}
            for name, host in hosts.items()
        },
        "services": {name: _service(spec) for name, spec in specs(keys).items()},
        "obstacles": list(takeover_blockers(keys, client.command("config dump"))),
    }


def _service(spec: Mapping[str, Any]) -> dict[str, Any]:
    fields = {**spec, **spec.get("spec", {})}
    return {
        "placement": spec.get("placement", {}),
        "settings": sorted(
            name for name in fields if fields[name] and name not in _FIELDS_THAT_ARE_NOT_SETTINGS
        ),
    }


def takeover_blockers(
    keys: Mapping[str, str], options: Sequence[Mapping[str, Any]]
) -> Iterator[str]:
    if parse_entry(keys, "upgrade_state"):
        yield "an upgrade is under way; let it end, or run `ceph orch upgrade stop`"
    for osd in parse_entry(keys, "osd_remove_queue"):
        number = osd["osd_id"]
        yield f"osd.{number} is being removed; wait, or run `ceph orch osd rm stop {number}`"
    for name in specs(keys):
        if parse_entry(keys, f"spec.{name}").get("deleted"):
            yield f"the service {name} is being removed; wait until `ceph orch ls` lacks it"
        if name == "mgmt-gateway":
            yield "mgmt-gateway needs the module; run `ceph orch rm mgmt-gateway`"
    for name, host in parse_entry(keys, "inventory").items():
        if host.get("status") == "maintenance":
            yield f"{name} is in maintenance; run `ceph orch host maintenance exit {quote(name)}`"
        scheduled = parse_entry(keys, f"host.{name}").get("scheduled_daemon_actions") or {}
        for daemon, action in scheduled.items():
            yield f"{daemon} waits for its {action}; wait, after `ceph orch resume` if it is paused"
    yield from _features_needing_module(options)


def _features_needing_module(options: Sequence[Mapping[str, Any]]) -> Iterator[str]:
    for option in options:
        feature = _NEED_THE_MODULE.get(option["name"].removeprefix(PREFIX))
        if feature and option["value"].lower() in ("true", "1"):
            yield f"{feature} need the module; run `ceph config set mgr {option['name']} false`"
