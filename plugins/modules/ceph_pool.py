"""Creates and updates pools. Removes unwanted pools if they are empty.

With the option `record`, the config-key store gets a record of each pool: which settings we manage,
and their earlier values. A pool with an `owner` gets a tag that names its resource.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_pool
short_description: Manage the pools of a Ceph cluster
version_added: 0.2.0
description:
  - Creates pools with their CRUSH rule or erasure code profile, and updates settings that differ.
  - Pools that are not listed are not changed. Only those in I(removed) are deleted.
  - If one pool fails, the others are still processed. The module then fails and names each one that
    failed.
extends_documentation_fragment:
  [ceph_orchestrator.ceph.cluster, ceph_orchestrator.ceph.changing.commands]
options:
  removed:
    description:
      - Names of pools that are deleted, with their CRUSH rule and erasure code profile. The data in
        them is lost.
      - A pool with images, snapshots or trash of block devices is refused.
    type: list
    elements: str
    default: []
  record:
    description: Whether to save the original values in the config-key store, so that the
      orchestrator can undo a change.
    type: bool
    default: false
  rule_roots:
    description: Maps existing CRUSH rules to the CRUSH root that each must use. The data of their
      pools moves to that root.
    type: dict
    default: {}
  emptied:
    description:
      - Names of pools in O(removed) whose images are deleted first, although clients may use them.
      - That takes a while. Until then the module fails, and says that the pool is not empty.
    type: list
    elements: str
    default: []
  pools:
    description: The pools that the cluster must have.
    type: list
    elements: dict
    default: []
    suboptions:
      name:
        description: The pool's name.
        type: str
        required: true
      size:
        description: The number of replicas. An erasure coded pool does not need it.
        type: int
        default: 3
      data_chunks:
        description:
          - The number of data chunks (k). 0 creates a replicated pool.
          - The chunks of an existing pool never change.
        type: int
        default: 0
      coding_chunks:
        description: The number of coding chunks (m), which is how many chunks may be lost.
        type: int
        default: 0
      algorithm:
        description: The erasure code plugin. Ceph chooses if it is empty.
        type: str
        default: ""
      stripe_unit:
        description: How many bytes of data a stripe has in each chunk. Ceph chooses if it is empty.
        type: str
        default: ""
      domains:
        description: Over how many failure domains the chunks are spread. 0 gives each its own.
        type: int
        default: 0
      osds_per_domain:
        description: How many chunks one failure domain has. Only together with I(domains).
        type: int
        default: 0
      failure_domain:
        description: No two copies are in the same bucket of this CRUSH type.
        type: str
        default: host
      root:
        description: The CRUSH bucket whose disks are used.
        type: str
        default: default
      device_class:
        description: The class of disks that is used. Empty uses any.
        type: str
        default: ""
      steps:
        description:
          - The steps of the pool's CRUSH rule, in the words of a CRUSH map as text. Without them,
            the rule is made from the fields above.
          - The program C(crushtool) must be on the host.
        type: list
        elements: str
        default: []
      rule:
        description:
          - The CRUSH rule that an existing pool is to have. It is made from the fields above if it
            is not there. Data moves.
          - Empty leaves the rule as it is. A new pool always gets a rule of its own name.
        type: str
        default: ""
      application:
        description: The application to enable on the pool, such as C(rbd). Other enabled
          applications are not disabled.
        type: str
        default: ""
      owner:
        description:
          - The resource that owns the pool, such as C(CephBlockPool=replicapool). It is stored as a
            tag in the metadata of the pool's I(application).
          - A pool that somebody else created gets the tag only if the value ends with C(=taken).
        type: str
        default: ""
      parameters:
        description: Values for C(ceph osd pool set).
        type: dict
        default: {}
      released:
        description: Parameters and quotas to stop managing afterwards. Their saved original values
          are deleted.
        type: list
        elements: str
        default: []
      statistics:
        description: Whether Prometheus gets statistics of each image. No value leaves it as it is.
        type: bool
      max_bytes:
        description: The quota in bytes. 0 removes the quota. Without a value it is not changed.
        type: int
      max_objects:
        description: The quota in objects. 0 removes the quota. Without a value it is not changed.
        type: int
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Make a pool for block devices
  ceph_orchestrator.ceph.ceph_pool:
    pools:
      - name: replicapool
        size: 3
        application: rbd
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: pool vms, code: NotEmpty, message: "it is not empty: 1 image (disk)"}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: [osd pool set pool=replicapool var=size val=3]
"""


from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph.ceph_client import CephError
from ..module_utils.cluster import cluster, commands, earlier_values, managed_resources
from ..module_utils.cluster.pool import (
    crush_text,
    pool_emptying,
    pool_records,
    pool_removal,
    pool_setup,
    pool_statistics,
    pools,
)
from ..module_utils.common import program
from ..module_utils.common.failure import ANY_ERROR, Failure, NotEmptyError, collect_failure

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping, Sequence

    from ..module_utils.ceph.ceph_client import CephClient

_INIT_SECONDS = 60.0
_PROGRAMS_AT_ONCE = 16

_POOL: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    "size": {"type": "int", "default": 3},
    "data_chunks": {"type": "int", "default": 0},
    "coding_chunks": {"type": "int", "default": 0},
    "algorithm": {"type": "str", "default": ""},
    "stripe_unit": {"type": "str", "default": ""},
    "domains": {"type": "int", "default": 0},
    "osds_per_domain": {"type": "int", "default": 0},
    "failure_domain": {"type": "str", "default": "host"},
    "root": {"type": "str", "default": "default"},
    "device_class": {"type": "str", "default": ""},
    "steps": {"type": "list", "elements": "str", "default": []},
    "rule": {"type": "str", "default": ""},
    "application": {"type": "str", "default": ""},
    "owner": {"type": "str", "default": ""},
    "parameters": {"type": "dict", "default": {}},
    "released": {"type": "list", "elements": "str", "default": []},
    "statistics": {"type": "bool"},
    "max_bytes": {"type": "int"},
    "max_objects": {"type": "int"},
}


def observe(client: CephClient) -> tuple[dict[str, Mapping[str, Any]], set[str]]:
    """Return the pools by name, and the names of the CRUSH rules."""
    rules = client.command("osd crush rule dump")
    existing = pools.pools(client.command("osd dump"), rules, df={})
    return {pool["name"]: pool for pool in existing}, {rule["rule_name"] for rule in rules}


def send_batch(
    client: CephClient, command_by_pool: Mapping[str, commands.Command]
) -> dict[str, Exception]:
    """Send one Ceph command per pool, all at the same time. Return the errors by pool."""
    # `rbd pool init` is no mon command, so it runs as a separate program.
    to_init = [
        pool for pool, command in command_by_pool.items() if command.prefix == pool_setup.INIT
    ]
    others = {pool: command for pool, command in command_by_pool.items() if pool not in to_init}
    answers = client.together([(command.prefix, command.arguments) for command in others.values()])
    pairs = (*zip(others, answers), *zip(to_init, _init_rbd_pools(to_init)))
    return {pool: answer for pool, answer in pairs if isinstance(answer, Exception)}


def _init_rbd_pools(pools: Sequence[str]) -> list[Exception | None]:
    if not pools:
        return []
    with ThreadPoolExecutor(min(len(pools), _PROGRAMS_AT_ONCE)) as threads:
        return list(threads.map(_init_rbd_pool, pools))


def _init_rbd_pool(pool: str) -> Exception | None:
    """Run `rbd pool init`. Return the error if it fails, otherwise None.

    The command spends most of its time waiting for the mons.
    """
    try:
        program.run(["rbd", "pool", "init", pool], _INIT_SECONDS)
    except ANY_ERROR as error:
        return error
    return None


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    wanted = module.params["pools"]
    if module.check_mode and cluster.lacks_connection_files():
        new = (command for pool in wanted for command in pool_setup.commands(pool, None, ()))
        return commands.result([command.command_line for command in new])
    command_log: list[str] = []
    with cluster.connect(module.params) as client:
        existing, rules = observe(client)
        pending, failures = _plan_commands(client, wanted, existing, rules)
        wanted = [pool for pool in wanted if pool["name"] in pending]
        is_recording = bool(wanted) and module.params["record"] and not module.check_mode
        if is_recording:
            _record_earlier_values(client, wanted, existing)
        # A pool is finished once all its command lines are in the log.
        planned = {name: {command.command_line for command in pending[name]} for name in pending}
        failures += _add_crush_rules(client, pending, command_log, check=module.check_mode)
        failures += _set_roots(
            client, module.params["rule_roots"], command_log, check=module.check_mode
        )
        failures += _send_commands(client, pending, command_log, check=module.check_mode)
        if is_recording:
            sent = set(command_log)
            finished = [pool for pool in wanted if planned[pool["name"]] <= sent]
            failures += _record_pools(client, finished)
        if not module.check_mode:
            failures += _start_emptying_pools(
                client, set(module.params["emptied"]) & existing.keys()
            )
        failures += _remove_pools(
            client, module.params["removed"], existing, command_log, check=module.check_mode
        )
        failed = {failure.object for failure in failures}
        deleted = [name for name in module.params["removed"] if f"pool {name}" not in failed]
        failures += _set_rbd_statistics(
            client, wanted, deleted, command_log, check=module.check_mode
        )
    return commands.result_or_fail(module, command_log, failures)


def _plan_commands(
    client: CephClient,
    wanted: Sequence[Mapping[str, Any]],
    existing: Mapping[str, Mapping[str, Any]],
    rules: set[str],
) -> tuple[dict[str, list[commands.Command]], list[Failure]]:
    """Return the commands for each pool, and a failure for each pool that cannot be set up."""
    has_owned_pools = any(pool["owner"] for pool in wanted)
    # Config-key entries mark the pools whose creation an interrupted run has begun.
    creations_begun = (
        client.command("config-key dump", key=managed_resources.NEW_POOL) if has_owned_pools else ()
    )
    pending: dict[str, list[commands.Command]] = {}
    failures: list[Failure] = []
    for pool in wanted:
        name = pool["name"]
        with collect_failure(f"pool {name}", failures):
            pending[name] = list(
                pool_setup.commands(pool, existing.get(name), rules, creations_begun)
            )
    return pending, failures


def _record_earlier_values(
    client: CephClient,
    wanted: Iterable[Mapping[str, Any]],
    existing_pools: Mapping[str, Mapping[str, Any]],
) -> None:
    """Store the current values of the settings that are about to change, to restore them later."""
    stored = earlier_values.read(client)
    earlier_values.write(
        client, stored, pool_records.before_changes(stored, wanted, existing_pools)
    )


def _record_pools(client: CephClient, finished: Iterable[Mapping[str, Any]]) -> Iterator[Failure]:
    """Update the pools' records after the changes. Yield a failure if that is not possible."""
    try:
        stored = earlier_values.read(client)
        existing_pools, __ = observe(client)
        records = pool_records.after_changes(stored, finished, existing_pools)
        earlier_values.write(client, stored, records)
    except ANY_ERROR as error:
        yield Failure("the record of the pools", error)


def _add_crush_rules(
    client: CephClient,
    pending_commands: dict[str, list[commands.Command]],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Add the CRUSH rules that require a rewrite of the whole CRUSH map.

    `pending_commands` has a list of commands for each pool. The commands that add these rules
    are removed from the lists, and are run here one at a time.

    If a rule cannot be added, yield the error and drop all commands of its pool. The pool is
    then not created.
    """
    for pool, pool_commands in pending_commands.items():
        rules = [command for command in pool_commands if command.prefix == pool_setup.TEXT_RULE]
        try:
            for rule in rules:
                program.require([crush_text.PROGRAM])
                if not check:
                    crush_text.add_rule(client, **rule.arguments)
                command_log.append(rule.command_line)
            pending_commands[pool] = [command for command in pool_commands if command not in rules]
        except ANY_ERROR as error:
            pending_commands[pool] = []
            yield Failure(f"pool {pool}", error)


def _set_roots(
    client: CephClient, roots: Mapping[str, str], command_log: list[str], *, check: bool
) -> Iterator[Failure]:
    """Give CRUSH rules other roots. Yield each failure."""
    rules = pools.rules(client.command("osd crush rule dump")) if roots else []
    present = {rule["name"]: rule["root"] for rule in rules}
    for name, root in roots.items():
        if name not in present:
            yield Failure(f"CRUSH rule {name}", "it does not exist")
        elif present[name] != root:
            try:
                if not check:
                    crush_text.set_root(client, name, root)
                command_log.append(f"CRUSH rule {name}: take {root}")
            except ANY_ERROR as error:
                yield Failure(f"CRUSH rule {name}", error)


def _start_emptying_pools(client: CephClient, names: Iterable[str]) -> Iterator[Failure]:
    """Start deleting the RBD images in the named pools. Yield each failure."""
    for name in names:
        try:
            pool_emptying.start_for_pool(client, name)
        except ANY_ERROR as error:  # noqa: PERF203 - continue with the others
            yield Failure(f"pool {name}", error)


def _remove_pools(
    client: CephClient,
    names: Iterable[str],
    existing_pools: Mapping[str, Mapping[str, Any]],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Delete the named pools if they are empty. If a pool cannot be deleted, yield the reason."""
    for name in names:
        rules_of_other_pools = {
            str(pool["rule"]) for pool in existing_pools.values() if pool["name"] != name
        }
        try:
            contents = _rbd_contents(existing_pools[name]) if name in existing_pools else ""
        except ANY_ERROR as error:
            yield Failure(f"pool {name}", error)
            continue
        if contents:
            yield Failure(f"pool {name}", NotEmptyError(contents))
        else:
            removal = pool_removal.commands(name, existing_pools.get(name), rules_of_other_pools)
            yield from _send_commands(client, {name: list(removal)}, command_log, check=check)


def _set_rbd_statistics(
    client: CephClient,
    pools: Iterable[Mapping[str, Any]],
    deleted_pools: Iterable[str],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Enable or disable RBD statistics as each pool requests. Disable them for deleted pools."""
    requested = {pool["name"]: pool["statistics"] for pool in pools}
    wanted = {name: on for name, on in requested.items() if on is not None}
    wanted.update(dict.fromkeys(deleted_pools, False))
    if wanted:
        pending = list(pool_statistics.commands(pool_statistics.read_option(client), wanted))
        yield from _send_commands(client, {", ".join(wanted): pending}, command_log, check=check)


def _rbd_contents(pool: Mapping[str, Any]) -> str:
    """Describe the pool's RBD images or leftover objects. Return "" if there are none.

    An erasure-coded pool has no images of its own. But it can hold the data of images that
    belong to another pool.
    """
    listed = "" if pool["erasure_coded"] else pool_removal.describe_images(pool["name"])
    return listed or pool_removal.describe_remaining_objects(pool["name"])


def _send_commands(
    client: CephClient,
    pending_commands: Mapping[str, Sequence[commands.Command]],
    command_log: list[str],
    *,
    check: bool,
) -> Iterator[Failure]:
    """Send the pending Ceph commands of all pools.

    The commands are sent in rounds, with one command per pool in each round. If a command fails,
    yield the error and skip the remaining commands of that pool. Successful commands are logged in
    the list `command_log`.
    """
    failed: set[str] = set()
    for round_index in range(max(map(len, pending_commands.values()), default=0)):
        batch = {
            pool: pool_commands[round_index]
            for pool, pool_commands in pending_commands.items()
            if round_index < len(pool_commands) and pool not in failed
        }
        try:
            errors = {} if check else send_batch(client, batch)
        except CephError as error:  # the connection is lost
            yield Failure(f"pools {', '.join(batch)}", error)
            return
        failed |= errors.keys()
        command_log.extend(
            command.command_line for pool, command in batch.items() if pool not in errors
        )
        yield from (Failure(f"pool {pool}", error) for pool, error in errors.items())


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "record": {"type": "bool", "default": False},
            "removed": {"type": "list", "elements": "str", "default": []},
            "rule_roots": {"type": "dict", "default": {}},
            "emptied": {"type": "list", "elements": "str", "default": []},
            "pools": {"type": "list", "elements": "dict", "default": [], "options": _POOL},
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
