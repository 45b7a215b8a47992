"""Creates, updates and removes the realm, zone group and zone of object stores.

Usually all three have the store's name. A store with the option `zone` serves a zone that the
module `ceph_object_zone` manages, so here it is only checked and registered. An external store has
gateways that run elsewhere: only its address and keys are saved in the config-key store.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_object_store
short_description: Manage the realms and zones of object stores
version_added: 0.2.0
description:
  - Creates the realm, the zone group and the zone of each object store. All three have its name.
  - The store's pools must exist.
  - With O(removed), it removes stores that have no buckets. In check mode it looks for buckets.
  - If one store fails, the others are still processed. The module then fails and names each one
    that failed.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  stores:
    description: The object stores that the cluster must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The store's name.
        type: str
        required: true
      pools:
        description: Pools that must exist before anything is created.
        type: list
        elements: str
        default: []
      default:
        description: Whether this is the default realm, which commands use if they name no realm.
        type: bool
        default: false
      layout:
        description: The pools and RADOS namespaces of the store's data, as for
          M(ceph_orchestrator.ceph.ceph_object_zone).
        type: dict
        default: {}
      record:
        description: A hash of the desired configuration. It is stored with I(layout), so that later
          runs can detect changes.
        type: str
        default: ""
      gateway_options:
        description:
          - The options that the caller sets in the configuration database for the gateways, each as
            C(SECTION/NAME).
          - The module saves this list, and unsets the options that an earlier call listed and this
            call does not.
        type: list
        elements: str
      hidden_options:
        description: Like I(gateway_options), for options whose values the facts must not show.
        type: list
        elements: str
      zone:
        description: An existing zone that the store serves. The module then only saves this link in
          the config-key store.
        type: str
        default: ""
      realm:
        description: The realm of I(zone).
        type: str
        default: ""
      zonegroup:
        description: The zone group of I(zone).
        type: str
        default: ""
  removed:
    description:
      - Object stores to remove, with their realm, zone group and zone.
      - Their gateways must be stopped before. A store that has buckets stays, and the module fails.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The store's name.
        type: str
        required: true
      pools:
        description: Pools that are removed too, with all their data.
        type: list
        elements: str
        default: []
      shared_pool:
        description: The shared pool with the store's metadata. It is searched for buckets.
        type: str
        default: ""
      zone:
        description:
          - The zone that the store serves. The module then removes nothing. It fails if this is the
            last store of a master zone that has peers or buckets.
        type: str
        default: ""
      realm:
        description: The realm of I(zone).
        type: str
        default: ""
      zonegroup:
        description: The zone group of I(zone).
        type: str
        default: ""
  external:
    description:
      - Stores whose gateways run elsewhere. Each has C(name), C(urls), a C(record) and a C(login).
      - The login has C(access), C(secret) and optionally the certificates C(trusted), each as
        C(name) and C(key) of O(secrets). The module tests the login, and stores it for managing
        users and bucket claims.
    type: list
    elements: dict
    default: []
  secrets:
    description: The values for O(external), by name and key.
    type: dict
    default: {}
  forgotten:
    description: Stores whose config-key entries are deleted. Use it for external stores, and for
      stores that no longer serve a zone.
    type: list
    elements: str
    default: []
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make an object store
  ceph_orchestrator.ceph.ceph_object_store:
    stores:
      - name: objects
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: object store s3, code: NotEmpty, message: "it is not empty: buckets: [a]"}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: ["objects: realm create", "objects: period update --commit"]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.pool import pools
from ..module_utils.cluster.rgw import gateway_options, object_store_removal, object_stores
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError, collect_failure
from ..module_utils.shared.stored import RGW_ROOT_POOL, STORE_LAYOUT
from ..module_utils.sites import external, store_layouts, zone_stores
from ..module_utils.sites.admin import Admin
from ..module_utils.sites.records import SiteEntries

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

# The store's options that list gateway options, each with the kind under which we save that list.
_OPTION_LIST_KINDS = {
    "gateway_options": gateway_options.KIND,
    "hidden_options": gateway_options.SECRETS,
}
_COMMON_OPTIONS: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    "pools": {"type": "list", "elements": "str", "default": []},
    **{name: {"type": "str", "default": ""} for name in ("realm", "zonegroup", "zone")},
}
_REMOVED_OPTIONS = {**_COMMON_OPTIONS, "shared_pool": {"type": "str", "default": ""}}
_STORE_OPTIONS = {
    **_COMMON_OPTIONS,
    "layout": {"type": "dict", "default": {}},
    "record": {"type": "str", "default": ""},  # a hash of the desired configuration
    "default": {"type": "bool", "default": False},
    **{option: {"type": "list", "elements": "str"} for option in _OPTION_LIST_KINDS},
}


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    stores_with_own_zone = [store for store in module.params["stores"] if not store["zone"]]
    if module.check_mode and cluster.lacks_connection_files():
        return commands.result(
            [line for store in stores_with_own_zone for line in _creation_commands(store)]
        )
    command_log: list[str] = []
    # This connects to the mons. If the whole Ceph cluster is external, it returns a stand-in that
    # keeps our config-key entries in a Kubernetes Secret.
    with external.connect(module.params) as client:
        pool_ids = {
            pool["pool_name"]: pool.get("pool") for pool in client.command("osd dump")["pools"]
        }
        failures: list[Failure] = []
        for store in stores_with_own_zone:
            failures += _ensure_store(client, store, pool_ids, command_log, check=module.check_mode)
        for store in module.params["removed"]:
            if not store["zone"]:
                failures += _remove_store(client, store, command_log, check=module.check_mode)
        failures += _update_external_stores(module, client, command_log)
        # The stores with the option `zone` are only linked to that zone.
        failures += zone_stores.save_links_and_check_removals(
            client, module.params, check=module.check_mode
        )
        for store in module.params["stores"]:
            with collect_failure(f"object store {store['name']}", failures):
                command_log += _update_gateway_options(client, store, check=module.check_mode)
    return commands.result_or_fail(module, command_log, failures)


def _update_gateway_options(
    client: CephClient, store: Mapping[str, Any], *, check: bool
) -> Iterator[str]:
    """Remove the gateway options that we set earlier and that the store no longer lists."""
    for option, kind in _OPTION_LIST_KINDS.items():
        if (names := store[option]) is not None:
            yield from gateway_options.remove_stale_options(
                client, store["name"], names, check=check, kind=kind
            )


def _update_external_stores(
    module: AnsibleModule, client: CephClient, command_log: list[str]
) -> list[Failure]:
    failures: list[Failure] = []
    if not module.check_mode:
        for name in module.params["forgotten"]:
            with collect_failure(f"object store {name}", failures):
                external.forget(client, name)
    for store in module.params["external"]:
        with collect_failure(f"object store {store['name']}", failures):
            external.save_connection(
                client, store, module.params["secrets"], check=module.check_mode
            )
            command_log.append(_format_command(store, ("use", *store["urls"])))
    return failures


def _creation_commands(store: Mapping[str, Any]) -> Iterator[str]:
    no_sites = object_stores.ExistingSites()
    yield from (
        _format_command(store, arguments) for arguments in object_stores.commands(store, no_sites)
    )


def _ensure_store(
    client: CephClient,
    store: Mapping[str, Any],
    existing_pools: Mapping[str, int],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Create or update an object store's realm, zone group and zone.

    Stop at the first failure and yield it. The Ceph commands for this change are logged in
    the list `command_log`.
    """
    name = store["name"]
    missing = object_stores.missing_pools(store, existing_pools)
    if missing and check:
        command_log.extend(_creation_commands(store))
        return
    if missing:
        yield Failure(f"object store {name}", f"the pools {', '.join(missing)} are not there")
        return
    try:
        admin = Admin(realm=name, zonegroup=name, zone=name, check=check, log=command_log)
        if store["layout"]:  # the store names the pools and RADOS namespaces for its data
            # Our config-key entries about the store. They are valid only for this id of .rgw.root.
            root_pool_id = existing_pools.get(RGW_ROOT_POOL, 0)
            site_entries = SiteEntries(client, root=root_pool_id, check=check)
            store_layouts.ensure(admin, site_entries, store, existing_pools)
            return
        existing = object_stores.observe(name)
        for arguments in object_stores.commands(store, existing):
            # `zonegroup set` restores the zone group as the realm's current period has it
            # (`committed`). It is the only command that needs a document as its input.
            restores = arguments == object_stores.RESTORE_GROUP
            admin.change(*arguments, document=existing.committed if restores else None)
    except ANY_ERROR as error:
        yield Failure(f"object store {name}", error)


def _remove_store(
    client: CephClient, store: Mapping[str, Any], command_log: list[str], *, check: bool
) -> Iterator[Failure]:
    """Remove an object store unless it has buckets.

    Stop at the first failure and yield it. The Ceph commands for this change are logged in
    the list `command_log`.
    """
    name = store["name"]
    try:
        rules = client.command("osd crush rule dump")
        existing_pools = {
            pool["name"]: pool for pool in pools.pools(client.command("osd dump"), rules, df={})
        }
        existing = object_store_removal.observe(name, existing_pools)
        if remaining_buckets := object_store_removal.describe_buckets(
            name, existing_pools, existing, store["shared_pool"]
        ):
            yield Failure(f"object store {name}", NotEmptyError(f"buckets: [{remaining_buckets}]"))
            return
        for arguments in object_store_removal.realm_commands(name, existing):
            if not check:
                object_stores.run_admin(name, arguments)
            command_log.append(_format_command(store, arguments))
        last = object_store_removal.is_last_store(name, existing)
        for command in object_store_removal.pool_commands(store, existing_pools, last=last):
            if not check:
                client.command(command.prefix, **command.arguments)
            command_log.append(command.command_line)
        if not check:
            gateway_options.forget(client, name)
            managed_resources.delete_record(client, STORE_LAYOUT, name)
    except ANY_ERROR as error:
        yield Failure(f"object store {name}", error)


def _format_command(store: Mapping[str, Any], arguments: Collection[str]) -> str:
    return f"{store['name']}: {' '.join(arguments)}"


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "stores": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": _STORE_OPTIONS,
            },
            "removed": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": _REMOVED_OPTIONS,
            },
            "external": {"type": "list", "elements": "dict", "default": []},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "forgotten": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
