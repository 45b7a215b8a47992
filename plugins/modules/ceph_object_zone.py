"""Creates, updates and removes the realms, zone groups and zones of multisite object stores."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_object_zone
short_description: Manage the realms, zone groups and zones of multisite object stores
version_added: 0.2.0
description:
  - Creates realms or pulls them from another cluster, then creates zone groups, then zones.
  - The pool C(.rgw.root) and the pools of the zones must exist.
  - The first zone group of a realm and the first zone of a zone group become masters. The module
    never changes which one is the master.
  - No key is in the result, or in the arguments of a program.
  - If one thing fails, the others are still processed. The module then fails and names each one
    that failed.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  realms:
    description: The realms that the cluster must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The realm's name.
        type: str
        required: true
      pull:
        description: The URL of the master zone in another cluster, from which the realm is copied.
        type: str
        default: ""
      default:
        description: Whether this is the default realm, which commands use if they name no realm.
        type: bool
        default: false
      keys_from:
        description:
          - The entry of O(secrets) with the realm's keys. Without it, a new realm gets random keys.
        type: str
        default: ""
      record:
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
      take_over:
        description: Whether to change a realm that somebody else created. It needs I(record).
        type: bool
        default: false
  zonegroups:
    description: The zone groups that the cluster must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The zone group's name.
        type: str
        required: true
      realm:
        description: Its realm.
        type: str
        required: true
      record:
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
  zones:
    description: The zones that the cluster must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The zone's name.
        type: str
        required: true
      realm:
        description: Its realm.
        type: str
        required: true
      zonegroup:
        description: Its zone group.
        type: str
        required: true
      pools:
        description: Pools that must exist before the zone is created.
        type: list
        elements: str
        default: []
      layout:
        description:
          - For a zone in shared pools, where each kind of data is stored, as C(POOL:NAMESPACE).
          - C(pools) has fields of the zone, such as C(domain_root). C(placements) has
            C(index_pool), C(data_extra_pool) and C(classes) for each placement.
          - C(default) names the default placement.
        type: dict
        default: {}
      endpoints:
        description: The URLs at which other zones reach it. An empty list changes nothing.
        type: list
        elements: str
        default: []
      try_endpoints:
        description:
          - Whether to test the endpoints, and fail if the change would leave other zones without a
            working endpoint.
        type: bool
        default: false
      pull:
        description: A URL of the master zone, for the case that its known endpoints do not answer.
        type: str
        default: ""
      keys_from:
        description: The entry of O(secrets) with the realm's keys. By default they stay.
        type: str
        default: ""
      record:
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
      take_over:
        description: Whether to change a zone that somebody else created. It needs I(record).
        type: bool
        default: false
  removed:
    description:
      - Zones, zone groups and realms to remove from this cluster. Each entry removes only the most
        specific of the three that it names.
      - A master zone with peers is not removed. Neither is a zone whose pools would be removed,
        unless other zones are reachable and list each of its objects. In both cases the module
        fails.
    type: list
    elements: dict
    default: []
    suboptions:
      realm:
        description: The realm.
        type: str
        required: true
      zonegroup:
        description: The zone group.
        type: str
        default: ""
      zone:
        description: The zone. Its gateways must be stopped before.
        type: str
        default: ""
      pools:
        description: Pools that are removed with the zone, with all their data.
        type: list
        elements: str
        default: []
      lose_buckets:
        description: Buckets that may be deleted with I(pools) even if no other zone has their
          objects.
        type: list
        elements: str
        default: []
  secrets:
    description: Keys of realms. Each entry has C(access-key) and C(secret-key).
    type: dict
    default: {}
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make the first zone of a realm
  ceph_orchestrator.ceph.ceph_object_zone:
    realms:
      - name: world
    zonegroups:
      - {name: europe, realm: world}
    zones:
      - {name: paris, realm: world, zonegroup: europe, endpoints: ["http://192.0.2.1:80"]}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: zone paris, code: Failed, message: timed out}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: ["world: realm create", "paris: period update --commit"]
missing:
  description: The zones of O(zones) that are not part of their realm after a failure.
  returned: failure
  type: list
  elements: str
  sample: [paris]
"""


from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.cluster import cluster, commands
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.common.managed_file import HostError
from ..module_utils.s3.signing import Keys
from ..module_utils.shared.stored import RGW_ROOT_POOL
from ..module_utils.sites import realms, removal, zones
from ..module_utils.sites.admin import Admin
from ..module_utils.sites.records import SiteEntries

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    Entry = Mapping[str, Any]

_NAME: dict[str, Any] = {"type": "str", "required": True}
_TEXT: dict[str, Any] = {"type": "str", "default": "", "no_log": False}
_FLAG: dict[str, Any] = {"type": "bool", "default": False}
_LIST: dict[str, Any] = {"type": "list", "elements": "str", "default": []}
_SHARED = {"name": _NAME, "pull": _TEXT, "keys_from": _TEXT, "record": _TEXT, "take_over": _FLAG}
_OPTIONS = {
    "realms": {**_SHARED, "default": _FLAG},
    "zonegroups": {"name": _NAME, "realm": _NAME, "record": _TEXT},
    "zones": {
        **_SHARED,
        "realm": _NAME,
        "zonegroup": _NAME,
        "pools": _LIST,
        "endpoints": _LIST,
        "try_endpoints": _FLAG,
        "layout": {"type": "dict", "default": {}},
    },
    "removed": {
        "realm": _NAME,
        "zonegroup": _TEXT,
        "zone": _TEXT,
        "pools": _LIST,
        "lose_buckets": _LIST,
    },
}


class _Task:
    """Applies the task's realms, zone groups and zones.

    If one entry fails, its error is saved and the other entries are still applied.

    - `records`: our config-key entries, which tell which of these we have created or adopted
    - `pools`: the names of the existing pools
    - `missing`: the zones that are not part of their realm after a failure
    """

    def __init__(self, parameters: Entry, records: SiteEntries, pools: Collection[str]) -> None:
        self._parameters, self._records, self._pools = parameters, records, pools
        self.change_log: list[str] = []
        self.failures: list[Failure] = []
        self.missing: list[str] = []

    def create(self) -> None:
        for realm in self._parameters["realms"]:
            with self._admin_catching_errors(realm["name"]) as admin:
                realms.ensure_realm(admin, self._records, realm, self._keys(realm))
        for zonegroup in self._parameters["zonegroups"]:
            with self._admin_catching_errors(zonegroup["realm"], zonegroup["name"]) as admin:
                realms.ensure_group(admin, self._records, zonegroup)
        for zone in self._parameters["zones"]:
            self._create_zone(zone)

    def _create_zone(self, zone: Entry) -> None:
        """Create or update a zone. If that fails and the zone is unusable, add it to `missing`."""
        failure_count = len(self.failures)
        with self._admin_catching_errors(zone["realm"], zone["zonegroup"], zone["name"]) as admin:
            absent = [name for name in zone["pools"] if name not in self._pools]
            if absent and not admin.check:  # in check mode, the pools may not be created yet
                raise HostError(f"the pools {', '.join(absent)} are not there")
            zones.ensure_zone(admin, self._records, zone, self._keys(zone))
        if len(self.failures) == failure_count:
            return
        joined = False
        with suppress(ANY_ERROR):  # a zone that was there before the failure still serves
            joined = zones.has_joined(admin)
        if not joined:
            self.missing.append(zone["name"])

    def remove(self) -> None:
        """Remove the zones first, then the zone groups, and then the realms."""
        entries = sorted(
            self._parameters["removed"],
            key=lambda entry: (not entry["zone"], not entry["zonegroup"]),
        )
        removed_zones: list[str] = []
        for removed in entries:
            with self._admin_catching_errors(
                removed["realm"], removed["zonegroup"], removed["zone"]
            ) as admin:
                if admin.zone:
                    removal.remove_zone(admin, self._records, removed)
                    removed_zones.append(admin.zone)
                elif admin.zonegroup:
                    removal.remove_group(admin, self._records, removed_zones)
                elif RGW_ROOT_POOL in removal.read_pools(self._records.client):
                    removal.remove_realm(admin, self._records, removed_zones)

    @contextmanager
    def _admin_catching_errors(
        self, realm: str, zonegroup: str = "", zone: str = ""
    ) -> Iterator[Admin]:
        """Yield a runner of radosgw-admin for these names, and save an error in `failures`."""
        try:
            yield Admin(realm, zonegroup, zone, check=self._records.check, log=self.change_log)
        except ANY_ERROR as error:
            if zone:
                subject = f"zone {zone}"
            elif zonegroup:
                subject = f"zone group {zonegroup}"
            else:
                subject = f"realm {realm}"
            self.failures.append(Failure(subject, error))

    def _keys(self, entry: Entry) -> Keys | None:
        """Return the S3 keys from the Secret that `keys_from` names, or None if it names none."""
        if not entry["keys_from"]:
            return None
        secret_data = self._parameters["secrets"].get(entry["keys_from"]) or {}
        access = str(secret_data.get("access-key") or "").strip()
        secret = str(secret_data.get("secret-key") or "").strip()
        if not access or not secret:
            raise HostError(f"the Secret {entry['keys_from']} lacks access-key or secret-key")
        return Keys(access, secret)


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    parameters = module.params
    if module.check_mode and cluster.lacks_connection_files():
        return _result_without_root_pool(module)
    with cluster.connect(parameters) as client:
        pools = {
            str(pool["pool_name"]): pool["pool"] for pool in client.command("osd dump")["pools"]
        }
        root_pool_id = pools.get(RGW_ROOT_POOL)
        if root_pool_id is None:
            return _result_without_root_pool(module)
        task = _Task(parameters, SiteEntries(client, root_pool_id, check=module.check_mode), pools)
        task.create()
        task.remove()
    return commands.result_or_fail(module, task.change_log, task.failures, missing=task.missing)


def _result_without_root_pool(module: AnsibleModule) -> dict[str, Any]:
    """Return the module's result for a cluster that does not have the pool `.rgw.root`.

    Without this pool, no realm, zone group or zone exists. `radosgw-admin` is not run,
    because it would create the pool with its own settings.
    """
    nouns = ("realm", "zonegroup", "zone")
    creations = [
        f"{entry['name']}: {noun} create" for noun in nouns for entry in module.params[f"{noun}s"]
    ]
    if creations and not module.check_mode:
        missing = [zone["name"] for zone in module.params["zones"]]
        failure = Failure(f"pool {RGW_ROOT_POOL}", "it is not there")
        return commands.result_or_fail(module, [], [failure], missing=missing)
    return commands.result(creations)


def main() -> None:
    lists = {
        name: {"type": "list", "elements": "dict", "default": [], "options": options}
        for name, options in _OPTIONS.items()
    }
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            **lists,
            "secrets": {"type": "dict", "default": {}, "no_log": True},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
