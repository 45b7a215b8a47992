"""Hands a cluster back to cephadm.

cephadm remains paused until it has discovered every daemon and has a service spec for each.

`configure`, `enable` and `resume` are the steps, in this order. Each returns the commands that it
ran. `take_over.wait_while_blocked` repeats a function, each time with a new connection, until it
returns "".

`parameters` are the options of the Ansible module `ceph_cephadm`. Our config-key entry
`CEPHADM_KEY` describes cephadm as it was when we took the cluster over, for example whether it was
`paused`. It is {} if cephadm never managed the cluster.
"""

from __future__ import annotations

import errno
import json
import time
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ..ceph import config_keys, config_removal
from ..ceph.ceph_client import CephError
from ..cluster import stored_requests
from ..common import host_image
from ..daemon import readiness
from ..shared.stored import CEPHADM_KEY
from . import state, take_over
from .take_over import run_orch_command

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ..ceph.ceph_client import CephClient

_IMAGE_OPTION = "container_image"
_REFRESH_SECONDS = 2.0


def configure(client: CephClient, parameters: Mapping[str, Any]) -> list[str]:
    """Copy our options into the mons' config database, and set cephadm's container image."""
    _store_options(client, parameters["settings"])
    _set_image(client)
    return ["ceph config set"]


def enable(client: CephClient, parameters: Mapping[str, Any]) -> list[str]:
    """Enable cephadm's mgr module in the paused state, and select it as the orchestrator."""
    earlier_mgr_map = client.command("mgr dump")
    if not state.is_module_enabled(earlier_mgr_map):
        if CEPHADM_KEY not in stored_requests.read_all(client):
            stored_requests.put(client, CEPHADM_KEY, {})
        _forget_former_hosts(client, parameters["hosts"])
        client.command("config-key set", key=f"{state.PREFIX}pause", val="true")
        client.command("mgr module enable", module=state.MODULE)
        take_over.wait_for_new_mgrs(parameters, earlier_mgr_map)

    def select_backend(new_client: CephClient) -> str:
        run_orch_command(new_client, "set backend", module_name=state.MODULE)
        if not config_keys.exists(new_client, f"{state.PREFIX}ssh_identity_key"):
            new_client.command("cephadm generate-key", target="mgr")
        run_orch_command(new_client, "pause")
        return ""

    take_over.wait_while_blocked(parameters, select_backend)
    return ["ceph mgr module enable cephadm", "ceph orch set backend cephadm"]


def ssh_user_and_key(client: CephClient) -> dict[str, str]:
    """Return the user and the public key with which cephadm logs in to hosts."""
    keys = state.read_config_keys(client)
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
    """Set `container_image` to this host's image, globally and wherever daemons override it.

    A value that is another name (alias) of the same image is left as it is.
    """
    image_state = host_image.read_state_file()
    image_names = (host_image.name(), *image_state.get("aliases", ()))
    images_by_section = {
        option["section"]: option["value"]
        for option in client.command("config dump")
        if option["name"] == _IMAGE_OPTION
    }
    for who, image in {"global": "", **images_by_section}.items():
        is_for_ceph_daemons = who == "global" or who.startswith(
            ("mon", "mgr", "osd", "mds", "client.rgw")
        )
        if is_for_ceph_daemons and image not in image_names:
            client.command("config set", who=who, name=_IMAGE_OPTION, value=image_names[0])


def _forget_former_hosts(client: CephClient, hosts: Mapping[str, Any]) -> None:
    """Remove the hosts that have left the cluster from cephadm's stored inventory.

    `orch host rm --offline` is not used: it would purge the OSDs whose ids such a host once had.
    """
    keys = state.read_config_keys(client)
    inventory = state.parse_entry(keys, "inventory")
    names = _cephadm_host_names(inventory, hosts).values()
    if inventory.keys() - names:
        remaining = {name: host for name, host in inventory.items() if name in names}
        config_keys.put(client, f"{state.PREFIX}inventory", remaining)


def _cephadm_host_names(inventory: Mapping[str, Any], hosts: Mapping[str, Any]) -> dict[str, str]:
    """Map each of our host names to cephadm's name for that host, which may have a domain."""
    by_short_name = {name.partition(".")[0].lower(): name for name in inventory}
    return {name: by_short_name.get(name.partition(".")[0].lower(), name) for name in hosts}


def resume(client: CephClient, parameters: Mapping[str, Any]) -> list[str]:
    """Give cephadm our hosts and a spec for each service, and then resume it.

    If cephadm was already paused when we took the cluster over, it stays paused.
    """
    keys = state.read_config_keys(client)
    inventory = state.parse_entry(keys, "inventory")
    names = _cephadm_host_names(inventory, parameters["hosts"])
    actions = [
        action
        for name, host in parameters["hosts"].items()
        for action in _add_host(client, names[name], host, inventory)
    ]
    expected_daemons = {
        (names[host], name) for host, daemons in parameters["daemons"].items() for name in daemons
    }
    take_over.wait_while_blocked(
        parameters, lambda new_client: _describe_daemon_mismatch(new_client, expected_daemons)
    )
    takeover = stored_requests.read_all(client).get(CEPHADM_KEY, {})
    actions += _update_specs(client, keys, parameters)
    # If cephadm never managed this cluster, make it put the admin keyring on the admin hosts.
    if not takeover and not state.parse_entry(keys, "client_keyrings"):
        run_orch_command(
            client, "client-keyring set", entity="client.admin", placement="label:_admin"
        )
    _clear_strays(client)
    if not takeover.get("paused"):
        run_orch_command(client, "resume")
        actions.append("ceph orch resume")
    return actions


def _update_specs(
    client: CephClient, keys: Mapping[str, str], parameters: Mapping[str, Any]
) -> list[str]:
    """Apply the specs that have changed, and remove changed services that have no daemons."""
    daemons = [
        daemon for daemon in run_orch_command(client, "ps") if daemon["daemon_type"] != "agent"
    ]
    stored_specs = state.specs(keys)
    actions = []
    for name, spec in _changed_specs(daemons, stored_specs, parameters):
        run_orch_command(client, "apply", inbuf=json.dumps(spec).encode(), format="plain")
        actions.append(f"ceph orch apply: {name}")
    services_with_daemons = {daemon["service_name"] for daemon in daemons}
    empty_services = stored_specs.keys() - services_with_daemons
    # `changed_services` has the services whose stored spec no longer fits their daemons.
    for name in sorted(empty_services & set(parameters["changed_services"])):
        run_orch_command(client, "rm", service_name=name)
    return actions


def _clear_strays(client: CephClient) -> None:
    """Make cephadm check for stray hosts and daemons now, so that its outdated warnings clear.

    By itself it would check again only in half an hour.
    """

    def probe() -> readiness.ProbeResult:
        codes = [
            code for code in client.command("health")["checks"] if code.startswith("CEPHADM_STRAY")
        ]
        run_orch_command(client, "ps", refresh=bool(codes))
        time.sleep(_REFRESH_SECONDS if codes else 0)
        return readiness.ProbeResult(codes, {})

    # Shorten the interval of the check until the warnings are gone, unless an admin has set it.
    name = f"{state.PREFIX}stray_daemon_check_interval"
    if probe().missing and all(option["name"] != name for option in client.command("config dump")):
        with suppress(CephError):  # older releases lack the option, and check in each loop
            client.command("config set", who="mgr", name=name, value="1")
            readiness.wait_until_ready(probe, 60)
        config_removal.remove(client, "mgr", name)


def _add_host(
    client: CephClient, name: str, host: Mapping[str, Any], inventory: Mapping[str, Any]
) -> list[str]:
    """Add a host to cephadm. If cephadm knows it already, check that it can use the host."""
    try:
        if name not in inventory:
            run_orch_command(
                client, "host add", hostname=name, addr=host["address"], labels=host["labels"]
            )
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
    reported = {
        (daemon["hostname"], daemon["daemon_name"]) for daemon in run_orch_command(client, "ps")
    }
    if reported == wanted:
        return ""
    run_orch_command(client, "ps", refresh=True)
    time.sleep(_REFRESH_SECONDS)
    names = ", ".join(f"{name} on {host}" for host, name in sorted(reported ^ wanted)[:8])
    return f"cephadm stays paused, because `ceph orch ps` is wrong about {names}"


def _changed_specs(
    daemons: list[dict[str, Any]], stored_specs: Mapping[str, Any], parameters: Mapping[str, Any]
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the name and the spec of each service that must be applied, always as unmanaged.

    Cephadm neither removes, adds nor reconfigures the daemons of an unmanaged spec.
    That protects the OSDs: in some releases, reconfiguring restarts them all after a mon has moved.
    """
    hosts: dict[str, set[str]] = {name: set() for name in stored_specs if name.startswith("osd")}
    for daemon in daemons:
        hosts.setdefault(daemon["service_name"], set()).add(daemon["hostname"])
    for name, service_hosts in sorted(hosts.items()):
        kind, __, service_id = name.partition(".")
        placement = {"placement": {"hosts": sorted(service_hosts)}}
        if name not in stored_specs:
            identity = {"service_type": kind}
            if service_id:
                identity["service_id"] = service_id
            # A spec for OSDs gets a filter for disks that matches no real model.
            defaults = {"data_devices": {"model": "no new disks"}} if kind == "osd" else {}
            settings = parameters["changed_services"].get(name) or defaults
            yield name, {**identity, **placement, **settings, "unmanaged": True}
        elif kind == "osd":
            yield name, {**stored_specs[name], "unmanaged": True}
        elif name in parameters["changed_services"]:
            yield name, {**stored_specs[name], **placement, "unmanaged": True}
