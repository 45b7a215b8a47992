"""No text of one host or of Ceph breaks the plan, the status or the output, or holds up others.

The texts come from the types of the facts, and from Ceph's raw answers where these have no type.

A `part` is "host" or "cluster": the half of the facts that gets the text. A `Slot` is one place in
it. `values.random_sample(label, choices, count)` picks choices by the seed. `work_for_sound` is the
planned work for a CephClient that the text must not hold up.
"""

import io
import json
import re
from collections.abc import Iterable
from dataclasses import replace
from functools import cache
from itertools import product
from typing import Any

import pytest
from pydantic import TypeAdapter

from orchestrator import status
from orchestrator.ansible.results import facts as answers
from orchestrator.console import daemons, devices, documents, statuses, styled
from orchestrator.kinds import states
from orchestrator.model.daemons import roster
from orchestrator.model.disks.device_report import Listing
from orchestrator.model.facts import Cluster, DaemonType, Facts, Host
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Plan
from orchestrator.model.platform import Platform
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.stores import NOW
from tests.properties.foreign_text import journey, scenes, values
from tests.properties.foreign_text.slots import Schema, Slot, schema_of
from tests.properties.foreign_text.values import END_MARK, START_MARK
from tests.properties.test_odd_answers import CEPH_ANSWERS

HOST = "store-b"
TEXTS = (
    f"{START_MARK}\0\x1b[2K\x9b\u202e\r\n[global]\n{END_MARK}",
    f"\ud800{END_MARK}",  # no module gets this one, because Ansible passes on only UTF-8
    f"--{START_MARK} '\"#;\\{{{{ 7 }}}}{{% x {{id}}$x%s[/x]/../:=,({END_MARK}",
    f"{START_MARK}{'x' * 100_000}{END_MARK}",
    *values.UNMARKED_TEXTS,
)
"""Nothing refuses a fact, so one value can have all marks of a sort."""

TYPES = {"host": TypeAdapter(Host), "cluster": TypeAdapter(Cluster)}
_RAW = {name: CEPH_ANSWERS[name] for name in ("status", "versions", "df")}
_KEYS = {
    "realms": ("earth",),
    "mirroring": ("pool/images",),
    "rados_namespaces": ("images",),
    "crush_hosts": (HOST,),
    f"crush_hosts.{HOST}": ("root", "rack"),
    "sections": ("global",),
    "running_options": ("osd.1",),
    "made": tuple(scenes.running_cluster_facts(Platform.HOSTS).cluster.made),
}
_SAMPLES = {"services[]": {"name": "crash", "installed": True}}
_OF_RESOURCES = re.compile(
    "pools|filesystems|made|rados_namespaces|object_stores|realms|files|mirroring|crush_rules"
    "|daemons|keyrings|bucket_files|user_secrets|workloads|held_ports|certificates|secrets|addons"
)
"""The facts that the planners of other kinds than the CephCluster read."""
IDENTITY = {"cluster fsid", "cluster quorum_names[]", "cluster mons[].name"}
IDENTITY |= {"host containers.obstacles[]", "host data_dirs[]"}
"""Here any new text says that the cluster is another, has no mons, is cephadm's, or has moved."""


@cache
def healthy_report(part: str, platform: Platform) -> dict[str, Any]:
    """Return one part of a healthy cluster's facts, in the form that the module reports."""
    healthy = journey.facts_with_topic(platform)
    if part == "cluster":
        return TYPES[part].dump_python(healthy.cluster, mode="json", by_alias=True) | _RAW
    ids = {DaemonType.MDS: "files-a", DaemonType.RGW: "objects.a", DaemonType.NFS: "share.a"}
    more = (facts.daemon(kind, name) for kind, name in ids.items())
    host = replace(healthy.hosts[HOST], daemons=(*healthy.hosts[HOST].daemons, *more))
    return TYPES[part].dump_python(host, mode="json", by_alias=True)


@cache
def schema(part: str) -> Schema:
    root = TYPES[part].json_schema(by_alias=True)
    if part == "cluster":
        root["properties"] |= {name: schema_of(answer) for name, answer in _RAW.items()}
    return Schema(root, _KEYS, _SAMPLES)


@cache
def objects(platform: Platform, *, all_kinds: bool) -> Objects:
    """Return the cluster and the sound CephClient. `all_kinds` adds resources of many kinds."""
    names = {"CephBlockPool": "images", "CephFilesystem": "files", "CephObjectStore": "objects"}
    names |= {"CephObjectRealm": "earth", "ObjectBucketClaim": "uploads", "CephNFS": "share"}
    names |= {"CephBucketTopic": "hook", "CephObjectStoreUser": "jo", "CephCOSIDriver": "cosi"}
    names |= {"CephFilesystemSubVolumeGroup": "group", "CephBlockPoolRadosNamespace": "team"}
    wanted = {**(names if all_kinds else {}), "CephClient": scenes.VALID_NAME}
    return journey.parse_resources(
        [scenes.valid_manifest(*pair) for pair in wanted.items()], platform
    )


def seen_with(part: str, raw: dict[str, Any], platform: Platform) -> Facts:
    """Return the healthy cluster's facts, with this part parsed from the report `raw`."""
    healthy = journey.facts_with_topic(platform)
    if part == "cluster":
        return replace(healthy, cluster=answers.parse_cluster(raw))
    return facts.with_changes(healthy, replace(answers.parse_host(HOST, raw), pods=raw["pods"]))


def try_text(part: str, slot: Slot, text: str, platform: Platform) -> None:
    """Put the text into one slot of the facts, and check plans, statuses and output."""
    # The element that gets the text in each list on the way, modulo the list's length.
    (index,) = values.random_sample((slot.name, text[:9], platform), range(60), 1)
    if slot.name == "daemons[].cannot_start" and platform is Platform.KUBERNETES:
        return  # only hosts report it
    odd_facts = seen_with(
        part, schema(part).put(healthy_report(part, platform), slot, text, index), platform
    )
    manifests = objects(platform, all_kinds=bool(_OF_RESOURCES.fullmatch(slot.path[0])))
    trip = journey.Trace(plans=[planner.plan(manifests, odd_facts, planner.Memory())])
    if platform is Platform.KUBERNETES:
        trip.plans.append(
            planner.plan(manifests, odd_facts, planner.Memory(mode=planner.Resources()))
        )
    for plan in trip.plans:
        journey.check_output(manifests, odd_facts, plan)
    print_all_tables(manifests, odd_facts, trip.plans[0])
    for step in trip.plans[0].steps:
        journey.trace_step(step, odd_facts, journey.usual_cluster(), START_MARK, trip)
    reasons = [reason.code for plan in trip.plans for reason in plan.blocked]
    assert trip.work_for_sound or f"{part} {slot.name}" in IDENTITY, f"held up: {reasons}"


def print_all_tables(wanted: Objects, seen: Facts, plan: Plan) -> None:
    """Make the statuses, and print each table that has the text."""
    condition = status.end_of_pass_condition(plan, None)
    written = status.build_status(wanted.cluster, seen, condition, {}, NOW)
    of_objects = [
        states.status_fields(scenes.KINDS_BY_NAME[c.key.kind], c, seen) for c in wanted.children
    ]
    json.dumps([written, *map(dict, of_objects)], allow_nan=False)
    console = styled.console(width=200)
    console.file = io.StringIO()
    if END_MARK in str(written):
        console.print(statuses.status_table(wanted.cluster.key, written), crop=False)
    if END_MARK in str(rows := [*roster.rows(seen), *roster.auxiliary_processes(seen)]):
        console.print(daemons.table(rows))
    if END_MARK in str(plan.devices):
        console.print(devices.devices_table(Listing(devices=plan.devices)))
    printed = console.file.getvalue() + documents.dumps(documents.plan_document(plan), "json")
    assert not journey.CONTROL_CHARACTERS.search(printed), f"prints {values.short_repr(printed)}"


def try_all(part: str, cases: Iterable[tuple[Slot, str]]) -> None:
    """Try each text in its slot on one of the platforms, and report all failures at the end."""
    with values.collecting_failures() as attempt:
        for slot, text in cases:
            (platform,) = values.random_sample((slot.name, text[:9]), tuple(Platform), 1)
            with attempt(f"{part} {platform} {slot.name}", text):
                try_text(part, slot, text, platform)


def string_slots(part: str) -> list[Slot]:
    """Return the places in this part of the facts that hold a string."""
    texts = [slot for slot in schema(part).slots() if not slot.is_list]
    assert len(texts) > 100
    return texts


@pytest.mark.parametrize("part", TYPES)
def test_a_sixth_of_the_texts_with_one_awkward_value(part):
    chosen = string_slots(part)[values.SEED % 6 :: 6]

    try_all(part, ((slot, *values.random_sample(slot.name, TEXTS, 1)) for slot in chosen))


@pytest.mark.long
@pytest.mark.parametrize("part", TYPES)
def test_each_text_with_every_awkward_value(part):
    try_all(part, product(string_slots(part), TEXTS))
