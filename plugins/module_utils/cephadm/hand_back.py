"""Hands a cluster back to cephadm.

cephadm remains paused until it has discovered every daemon and has a service spec for each. `given`
is the Ansible module's parameters.
"""

from __future__ import annotations

import errno
import json
import time
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ..ceph import config_keys, config_removal
from ..ceph.ceph_client import CephError
from ..cluster import intents
from ..common import host_image
from ..daemon import readiness
from ..shared.stored import CEPHADM_INTENT
from . import state, take_over
from .take_over import orch

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..ceph.ceph_client import CephClient

_IMAGE = "container_image"
_REFRESH_SECONDS = 2.0


def configure(client: CephClient, given: Mapping[str, Any]) -> list[str]:
    _store_options(client, given["settings"])
    _set_image(client)
    return ["ceph config set"]


def enable(client: CephClient, given: Mapping[str, Any]) -> list[str]:
    before = client.command("mgr dump")
    if not state.is_on(before):
        if CEPHADM_INTENT not in intents.read_all(client):
            intents.put(client, CEPHADM_INTENT, {})
        _forget_former_hosts(client, given["hosts"])
        client.command("config-key set", key=f"{state.PREFIX}pause", val="true")
        client.command("mgr module enable", module=state.MODULE)
        take_over.wait_for_new_mgrs(given, before)

    def choose(fresh: CephClient) -> str:
        orch(fresh, "set backend", module_name=state.MODULE)
        if not config_keys.exists(fresh, f"{state.PREFIX}ssh_identity_key"):
            fresh.command("cephadm generate-key", target="mgr")
        orch(fresh, "pause")
        return ""

    take_over.wait(given, choose)
    return ["ceph mgr module enable cephadm", "ceph orch set backend cephadm"]


def login(client: CephClient) -> dict[str, str]:
    keys = state.stored(client)
    return {"user": keys.get("ssh_user") or "root", "public_key": keys.get("ssh_identity_pub", "")}


def _store_options(client: CephClient, options: Mapping[str, Mapping[str, str]]) -> None:
    commands = [
        ("config set", {"who": who, "name": name, "value": value})
        for who, section_options in options.items()
        for name, value in section_options.items()
    ]
    for answer in client.together(commands):
        # The mons refuse an option that is obsolete, or that works only in a file.
        if isinstance(answer, CephError) and answer.errno != errno.EINVAL:
            raise answer


def _set_image(client: CephClient) -> None:
    stored = host_image.record()
    same = (host_image.name(), *stored.get("aliases", ()))
    present = {
        option["section"]: option["value"]
        for option in client.command("config dump")
        if option["name"] == _IMAGE
    }
    for who, image in {"global": "", **present}.items():
        if image not in same and (
            who == "global" or who.startswith(("mon", "mgr", "osd", "mds", "client.rgw"))
        ):
            client.command("config set", who=who, name=_IMAGE, value=same[0])


def _forget_former_hosts(client: CephClient, hosts: Mapping[str, Any]) -> None:
    """Remove the hosts that have left the cluster from cephadm's stored inventory.

    `orch host rm --offline` is not used: it would purge the OSDs whose ids such a host once had.
    """
    keys = state.stored(client)
    known = state.document(keys, "inventory")
    names = _cephadm_host_names(known, hosts).values()
    if known.keys() - names:
        config_keys.put(
            client, f"{state.PREFIX}inventory", {n: known[n] for n in known if n in names}
        )


def _cephadm_host_names(known: Mapping[str, Any], hosts: Mapping[str, Any]) -> dict[str, str]:
    """Map each of our host names to cephadm's name for that host, which may have a domain."""
    short = {name.partition(".")[0].lower(): name for name in known}
    return {name: short.get(name.partition(".")[0].lower(), name) for name in hosts}


def resume(client: CephClient, given: Mapping[str, Any]) -> list[str]:
    keys = state.stored(client)
    known = state.document(keys, "inventory")
    names = _cephadm_host_names(known, given["hosts"])
    actions = [
        action
        for name, host in given["hosts"].items()
        for action in _add_host(client, names[name], host, known)
    ]
    wanted = {(names[host], name) for host, daemons in given["daemons"].items() for name in daemons}
    take_over.wait(given, lambda fresh: _describe_daemon_mismatch(fresh, wanted))
    takeover = intents.read_all(client).get(CEPHADM_INTENT, {})
    daemons = [daemon for daemon in orch(client, "ps") if daemon["daemon_type"] != "agent"]
    present = state.specs(keys)
    for name, spec in _changed_specs(daemons, present, given):
        orch(client, "apply", inbuf=json.dumps(spec).encode(), format="plain")
        actions.append(f"ceph orch apply: {name}")
    for name in sorted(
        {*given["changed_services"]}
        & present.keys() - {daemon["service_name"] for daemon in daemons}
    ):
        orch(client, "rm", service_name=name)
    if not takeover and not state.document(keys, "client_keyrings"):
        orch(client, "client-keyring set", entity="client.admin", placement="label:_admin")
    _clear_strays(client)
    if not takeover.get("paused"):
        orch(client, "resume")
    return [*actions, *["ceph orch resume"] * (not takeover.get("paused"))]


def _clear_strays(client: CephClient) -> None:
    """Make cephadm check for stray hosts and daemons now, so that its outdated warnings clear.

    By itself it would check again only in half an hour.
    """

    def probe() -> readiness.ProbeResult:
        codes = [
            code for code in client.command("health")["checks"] if code.startswith("CEPHADM_STRAY")
        ]
        orch(client, "ps", refresh=bool(codes))
        time.sleep(_REFRESH_SECONDS * bool(codes))
        return readiness.ProbeResult(codes, {})

    name = f"{state.PREFIX}stray_daemon_check_interval"
    if probe().missing and all(option["name"] != name for option in client.command("config dump")):
        with suppress(CephError):  # older releases lack the option, and check in each loop
            client.command("config set", who="mgr", name=name, value="1")
            readiness.wait_until_ready(probe, 60)
        config_removal.remove(client, "mgr", name)


def _add_host(
    client: CephClient, name: str, host: Mapping[str, Any], known: Mapping[str, Any]
) -> list[str]:
    try:
        if name not in known:
            orch(client, "host add", hostname=name, addr=host["address"], labels=host["labels"])
            return [f"ceph orch host add {name} {host['address']}"]
        client.command("cephadm check-host", target="mgr", host=name)
    except CephError as error:
        text = (
            f"cephadm cannot use {name}, and stays paused. Mend that and release again, or take "
            f"the cluster back with `orchestrator run`. {error.message}"
        )
        raise CephError(error.errno, text) from error
    return []


def _describe_daemon_mismatch(client: CephClient, wanted: set[tuple[str, str]]) -> str:
    reported = {(daemon["hostname"], daemon["daemon_name"]) for daemon in orch(client, "ps")}
    if reported == wanted:
        return ""
    orch(client, "ps", refresh=True)
    time.sleep(_REFRESH_SECONDS)
    names = ", ".join(f"{name} on {host}" for host, name in sorted(reported ^ wanted)[:8])
    return f"cephadm stays paused, because `ceph orch ps` is wrong about {names}"


def _changed_specs(
    daemons: list[dict[str, Any]], present: Mapping[str, Any], given: Mapping[str, Any]
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the name and the spec of each service that must be applied, always as unmanaged.

    Cephadm neither removes, adds nor reconfigures the daemons of an unmanaged spec.
    That protects the OSDs: in some releases, reconfiguring restarts them all after a mon has moved.
    """
    hosts: dict[str, set[str]] = {name: set() for name in present if name.startswith("osd")}
    for daemon in daemons:
        hosts.setdefault(daemon["service_name"], set()).add(daemon["hostname"])
    for name, places in sorted(hosts.items()):
        kind, __, service_id = name.partition(".")
        placement = {"placement": {"hosts": sorted(places)}}
        if name not in present:
            named = {"service_type": kind, **({"service_id": service_id} if service_id else {})}
            more = {"data_devices": {"model": "no new disks"}} if kind == "osd" else {}
            more = given["changed_services"].get(name) or more
            yield name, {**named, **placement, **more, "unmanaged": True}
        elif kind == "osd":
            yield name, {**present[name], "unmanaged": True}
        elif name in given["changed_services"]:
            yield name, {**present[name], **placement, "unmanaged": True}
