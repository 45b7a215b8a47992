"""Finds the edits of a step: the parts that cause rebalancing. It can also take them out."""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Any

from orchestrator.model.disks import pace, retirement
from orchestrator.model.disks.decisions import WantedDevice
from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host
from orchestrator.model.plan import (
    Action,
    ConfigStep,
    ObjectStep,
    OsdHost,
    OsdStep,
    Plan,
    RetirementStep,
    Step,
)
from orchestrator.model.stored_requests.retirements import OsdGoal
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.crush import topology

NEW, OUT, OF_OSDS = "the new OSDs", "the drain", "the weights and classes of OSDs"
_UNAVOIDABLE = {"key": "what is forced", "forced": True}
_TIB = 1 << 40


def has_data(cluster: Cluster) -> bool:
    return any(pool.stored and pool.name != ".mgr" for pool in cluster.pools or ())


def of_plan(plan: Plan, facts: Facts) -> list[Edit]:
    return [edit for step in plan.steps for edit in of_step(step, facts)]


def of_step(step: Step, facts: Facts) -> Iterator[Edit]:
    if not (facts.cluster and has_data(facts.cluster)):
        return
    if isinstance(step, OsdStep):
        yield from _of_osd_step(step, facts, facts.cluster)
    elif isinstance(step, ConfigStep):
        for name, values in (("weight", step.weights), ("device_class", step.device_classes)):
            yield from ({"key": OF_OSDS, "osd": osd, name: values[osd]} for osd in values)
    elif isinstance(step, RetirementStep):
        yield from filter(None, (_of_order(order, facts) for order in _orders(step)))
    elif isinstance(step, ObjectStep):
        yield from of_pools(step.roles, facts)


def _of_osd_step(step: OsdStep, facts: Facts, cluster: Cluster) -> Iterator[Edit]:
    for work in step.hosts:
        host = facts.hosts[work.host]
        for device in work.devices:
            yield from _of_device(device, host, _location(work, host), cluster)
        for change in step.changes:
            if change.action is Action.ACTIVATE and change.differs and change.host == work.host:
                place = {**_location(work, host), "host": change.differs[0].wanted}
                osd = int(change.subject.name)
                yield {**_UNAVOIDABLE, "osd": osd, "location": place}


def _location(work: OsdHost, host: Host) -> dict[str, str]:
    line = work.crush_location or host.conf.crush_location or work.first_place
    usual = {"root": topology.ROOT, "host": host.hostname.partition(".")[0]}
    return topology.parse_location(line) or usual


def _of_device(
    device: WantedDevice, host: Host, location: Mapping[str, str], cluster: Cluster
) -> Iterator[Edit]:
    disk = next(
        (one for one in host.devices if device.path in {one.path, one.by_id, *one.links}), None
    )
    kind = device.device_class or ("hdd" if disk and disk.rotational else "ssd")
    size = (disk.size if disk else device.size) // device.osds_per_device + (
        device.database_size_mb << 20
    )
    given = (device.initial_weight, *_initial_weights(cluster))
    weight = next((float(one) for one in given if one and float(one) >= 0), round(size / _TIB, 4))
    new = {"key": NEW, "size": size}
    yield from ({**new, "osd": osd} for osd in device.osd_ids)
    for _ in range(device.osds_per_device - len(device.osd_ids)):
        yield {**new, "weight": weight, "device_class": kind, "location": location}


def _initial_weights(cluster: Cluster) -> list[str]:
    if "osd/osd_crush_initial_weight" in pace.record(cluster).options:
        return []
    return [x.value for x in cluster.config if x.name == "osd_crush_initial_weight" and not x.mask]


def _orders(step: RetirementStep) -> list[Mapping[str, Any]]:
    return list(step.roles["retirement"].get("retirement_orders", ()))


def _of_order(order: Mapping[str, Any], facts: Facts) -> Edit | None:
    if order["action"] == "store" and order["request"]["goal"] == OsdGoal.REPLACE:
        return {"key": order["key"], "osd": order["request"]["id"], "reweight": 0}
    request = next((x for x in retirement.osd_requests(facts) if x.key == order["key"]), None)
    if request is None:
        return None
    edit = {"osd": request.id, **({"weight": order["weight"]} if "weight" in order else {})}
    if order["action"] == "out":
        return {**(_UNAVOIDABLE if request.force else {"key": OUT}), **edit, "reweight": 0}
    out = {osd.uuid for osd in facts.cluster.osds if not osd.in_} if facts.cluster else ()
    if order["action"] == "restore" and request.was_in and request.uuid in out:
        return {**_UNAVOIDABLE, **edit, "reweight": 1}
    return {**_UNAVOIDABLE, **edit} if "weight" in edit else None


def of_pools(roles: Mapping[str, Mapping[str, Any]], facts: Facts) -> Iterator[Edit]:
    """Yield an edit for each pool with data whose replica count or CRUSH rule changes.

    The key of such an edit is the subject of its pool.
    """
    pools = {pool.name: pool for pool in facts.cluster.pools or ()} if facts.cluster else {}
    for wanted in roles.get("pools", {}).get("pools_wanted", ()):
        if not (pool := pools.get(wanted["name"])) or not pool.stored:
            continue
        edit: dict[str, Any] = {}
        if not pool.erasure_coded and wanted.get("size", pool.size) != pool.size:
            edit["copies"] = wanted["size"]
        if wanted.get("rule"):
            edit |= {"rule": wanted["rule"], "steps": wanted.get("steps") or _plain_steps(wanted)}
        elif (rule := wanted.get("parameters", {}).get("crush_rule", pool.rule)) != pool.rule:
            edit["rule"] = rule
        if edit:
            yield {"key": str(Subject(Noun.POOL, pool.name)), "pool": pool.name, **edit}


def _plain_steps(pool: Mapping[str, Any]) -> list[str]:
    """Return the rule steps that `osd crush rule create-replicated` writes."""
    of_class = f" class {pool['device_class']}" if "device_class" in pool else ""
    verb = "choose" if pool["failure_domain"] == "osd" else "chooseleaf"
    return [
        f"take {pool['root']}{of_class}",
        f"{verb} firstn 0 type {pool['failure_domain']}",
        "emit",
    ]


def _without(step: Step, dropped: Collection[Edit], facts: Facts) -> Step:
    """Return the step without the work for these edits. It may have no changes left."""
    own = [edit for edit in of_step(step, facts) if edit in dropped] if dropped else []
    if own and isinstance(step, OsdStep):
        changes = tuple(one for one in step.changes if one.action is not Action.PREPARE)
        return replace(
            step, changes=changes, hosts=tuple(replace(x, devices=()) for x in step.hosts)
        )
    if own and isinstance(step, ConfigStep):
        osds = {edit["osd"] for edit in own}
        names = {Subject(DaemonType.OSD, osd) for osd in osds}
        return replace(
            step,
            changes=tuple(one for one in step.changes if one.subject.of not in names),
            weights={osd: one for osd, one in step.weights.items() if osd not in osds},
            device_classes={osd: x for osd, x in step.device_classes.items() if osd not in osds},
        )
    if own and isinstance(step, RetirementStep):  # such a step has one order for each change
        pairs = zip(step.changes, _orders(step), strict=True)
        kept = {change: order for change, order in pairs if _of_order(order, facts) not in own}
        roles = {"retirement": {"retirement_orders": list(kept.values())}}
        return replace(step, changes=tuple(kept), roles=roles)
    return step


def dropped_from(plan: Plan, dropped: Collection[Edit], facts: Facts) -> Plan:
    steps = ((step, _without(step, dropped, facts)) for step in plan.steps)
    kept = (new for old, new in steps if new is old or new.changes)
    return replace(plan, steps=tuple(kept))
