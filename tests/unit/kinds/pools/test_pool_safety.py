"""A change that lowers the safety of a pool with data says what can then be lost.

`IMAGES_POOL` is a pool with data and three replicas on different hosts; its field `stored` is its
bytes. POOL_NAME_BY_KIND maps each kind with pools to one of them. A change's `risk` says what can
be lost afterwards, and `needs_confirmation` that the user must confirm it.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.kinds import all_resources, states
from orchestrator.kinds.pools import feasible
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications import redundancy
from orchestrator.model.facts import CrushRule, Filesystem, Setting
from orchestrator.model.manifest import SpecError
from tests.fakes.pools import (
    IMAGES_POOL,
    IMAGES_RULE,
    POOL_NAME_BY_KIND,
    facts_with_pools,
    objects_with_pool_settings,
)

RULES = (
    IMAGES_RULE,
    CrushRule(name="by-osd", root="default", failure_domain="osd"),
    CrushRule(name="by-rack", root="default", failure_domain="rack"),
    CrushRule(name="by-shelf", root="default", failure_domain="shelf"),
)
ONE_COPY = "any failed disk loses data for good (now it takes 3)"
TWO_COPIES = "2 failed disks can lose data (now it takes 3)"
ONE_HOST = "one host may hold more of each object: 1 failed host can lose data (now it takes 3)"
TWO_HOSTS = "one host may hold more of each object: 2 failed hosts can lose data (now it takes 3)"
UNSAFE_WRITES = "it takes writes with only 1 replica, so 1 failed disk can lose those writes"
ALLOW_MOVES = {"enableCrushUpdates": True}
HYBRID = {"primaryDeviceClass": "hdd", "secondaryDeviceClass": "hdd"}
TWO_PER_HOST = {"size": 4, "replicasPerFailureDomain": 2, "subFailureDomain": "osd"}


def changes_for_settings(spec, pool=IMAGES_POOL, kind="CephBlockPool", **view):
    """Return the changes that give the existing `pool` these settings."""
    plans = all_resources.plan_each_kind(
        objects_with_pool_settings(kind, spec), facts_with_pools(pool, crush_rules=RULES, **view)
    )
    return [change for plan in plans for change in plan.changes]


def risks_for_settings(*arguments, **view):
    """Return the risks of those changes. The arguments are those of `changes_for_settings`."""
    return [change.risk for change in changes_for_settings(*arguments, **view) if change.risk]


@pytest.mark.parametrize(
    ("spec", "risk"),
    [
        ({"replicated": {"size": 2}}, f"{TWO_COPIES}, and {UNSAFE_WRITES}"),
        ({"parameters": {"size": "2"}}, f"{TWO_COPIES}, and {UNSAFE_WRITES}"),
        ({"parameters": {"min_size": "1"}}, UNSAFE_WRITES),
        (
            {"parameters": {"min_size": "3"}},
            "any disk that fails or restarts stops reads and writes",
        ),
        ({"failureDomain": "osd", **ALLOW_MOVES}, ONE_HOST),
        ({"parameters": {"crush_rule": "by-osd"}}, ONE_HOST),
        ({"replicated": {"size": 3, "hybridStorage": HYBRID}, **ALLOW_MOVES}, TWO_HOSTS),
        ({"replicated": TWO_PER_HOST, **ALLOW_MOVES}, TWO_HOSTS),
        (
            {"parameters": {"nodeep-scrub": "true"}},
            "damaged replicas go unnoticed without deep scrubs",
        ),
        ({"parameters": {"csum_type": "none"}}, "damaged data can reach clients without checksums"),
    ],
)
def test_less_safety_is_told_and_not_asked_about(spec, risk):
    assert risks_for_settings(spec) == [risk]
    assert not any(change.needs_confirmation for change in changes_for_settings(spec))


@pytest.mark.parametrize("kind", POOL_NAME_BY_KIND)
def test_one_copy_needs_consent_in_each_kind_with_pools(kind):
    pool = replace(IMAGES_POOL, name=POOL_NAME_BY_KIND[kind], owner=f"{kind}=images")
    filesystem = Filesystem(name="images", metadata_pool="images-metadata")
    planned = changes_for_settings(
        {"replicated": {"size": 1}}, pool, kind, filesystems=(filesystem,)
    )
    needing_consent = [change for change in planned if change.needs_confirmation]
    (change,) = needing_consent
    assert change.warning == f"with the new size of pool {pool.name}, {ONE_COPY}"
    assert change.reason == "1 replica instead of 3"


@pytest.mark.parametrize(
    "spec",
    [
        {"replicated": {"size": 4}},
        {"deviceClass": "hdd", **ALLOW_MOVES},
        {"parameters": {"crush_rule": "by-rack"}},
    ],
)
def test_other_changes_have_no_warning(spec):
    assert [change.risk for change in changes_for_settings(spec)] == [""]


def test_a_pool_is_empty_only_if_ceph_says_so():
    """`df` is Ceph's usage report. If it is missing or counts objects, the pool may have data."""
    spec = {"replicated": {"size": 1}}
    empty = replace(IMAGES_POOL, stored=0)
    assert risks_for_settings(spec, empty) == []
    assert risks_for_settings(spec, empty, df={}) == [ONE_COPY]
    assert risks_for_settings(spec, empty, df={"pools": {"images": 11}}) == [ONE_COPY]


def test_the_widest_domain_that_is_given_up_is_named():
    """The pool moves from the failure domain rack, or the unknown type shelf, to host."""
    assert risks_for_settings(ALLOW_MOVES, replace(IMAGES_POOL, rule="by-rack")) == [
        ONE_HOST.replace("host", "rack")
    ]
    assert (
        "cannot be compared"
        in risks_for_settings(ALLOW_MOVES, replace(IMAGES_POOL, rule="by-shelf"))[0]
    )


def test_min_size_follows_the_option_of_the_mons():
    option = Setting(section="global", name="osd_pool_default_min_size", value="1")
    assert risks_for_settings({"replicated": {"size": 4}}, config=(option,)) == [UNSAFE_WRITES]


def test_chunks_without_a_spare_one():
    """A min_size equal to the number of data chunks accepts writes without redundancy."""
    pool = replace(IMAGES_POOL, erasure_coded=True, size=6, data_chunks=4, min_size=5)
    spec = {"replicated": {"size": 0}, "erasureCoded": {"dataChunks": 4, "codingChunks": 2}}
    assert risks_for_settings({**spec, "parameters": {"min_size": "4"}}, pool) == [
        "it takes writes with only 4 chunks, so 1 failed disk can lose those writes"
    ]


def test_parameters_and_fields_do_not_undo_each_other():
    spec = {"parameters": {"size": "2", "crush_rule": "by-osd"}, **ALLOW_MOVES}
    assert changes_for_settings(spec, replace(IMAGES_POOL, size=2, rule="by-osd")) == []


@pytest.mark.parametrize("size", ["1", "01", "two", ""])
def test_a_parameter_is_no_way_to_one_copy(size):
    with pytest.raises(SpecError, match=r"parameters.*must be a number from 2 to 10"):
        changes_for_settings({"parameters": {"size": size}})


def test_the_status_names_weak_pools_first():
    pools = (
        IMAGES_POOL,
        replace(IMAGES_POOL, name="near", rule="by-osd"),
        replace(IMAGES_POOL, name="empty", size=1, stored=0),
    )
    assert redundancy.condition(pools, facts_with_pools(crush_rules=RULES).cluster)[1:] == (
        False,
        "OneFailureCanLoseData",
        "near: 1 failed host can lose data",
    )


def test_replicas_without_a_failure_domain_do_not_count():
    cluster = facts_with_pools(crush_rules=RULES).cluster
    hosts = {osd.host: {"root": "default"} for osd in cluster.osds}
    five = replace(IMAGES_POOL, size=5, min_size=3)
    text = redundancy.condition([five], replace(cluster, crush_hosts=hosts))[3]
    assert text.startswith("images: 3 failed hosts can lose data (a PG may have only 3 of 5 ")


@pytest.mark.parametrize(("down", "is_safe"), [(0, True), (1, True), (2, False)])
def test_replicas_on_osds_that_are_down_do_not_count(down, is_safe):
    cluster = facts_with_pools(crush_rules=RULES).cluster
    hosts = {osd.host: {"root": "default"} for osd in cluster.osds}
    osds = tuple(replace(osd, up=osd.host not in [*hosts][:down]) for osd in cluster.osds)
    cluster = replace(cluster, crush_hosts=hosts, osds=osds)
    _, safe, _, text = redundancy.condition([IMAGES_POOL], cluster)
    assert (safe, f"only {3 - down} of 3" in text) == (is_safe, down > 0)


def test_a_resource_has_the_condition_while_its_pool_has_data():
    """The condition `Redundant` is True, False for one replica, and absent for an empty pool."""
    kind = next(kind for kind in CHILDREN if kind.name == "CephBlockPool")
    (child,) = objects_with_pool_settings(kind.name, {}).children
    status = {}
    condition_values = []
    for pool in (
        IMAGES_POOL,
        replace(IMAGES_POOL, size=1, min_size=1),
        replace(IMAGES_POOL, stored=0),
    ):
        state = states.ready_state(kind, child, facts_with_pools(pool))
        status = states.build_status(state, status, 1, datetime.now(UTC))
        condition_values.append(
            [
                condition["status"]
                for condition in status["conditions"]
                if condition["type"] == "Redundant"
            ]
        )
    assert condition_values == [["True"], ["False"], []]


@pytest.mark.parametrize(
    ("attached", "way_out"),
    [
        (("images-data", "images-old"), "`ceph fs rm_data_pool images images-old`"),
        (("images-old", "images-data"), "can never detach the first data pool"),
    ],
)
def test_a_pool_that_left_data_pools_gets_a_note(attached, way_out):
    names = ("images-metadata", *attached)
    pools = (replace(IMAGES_POOL, name=name, owner="CephFilesystem=images") for name in names)
    filesystem = Filesystem(name="images", metadata_pool=names[0], data_pools=attached)
    (plan,) = all_resources.plan_each_kind(
        objects_with_pool_settings("CephFilesystem", {}),
        facts_with_pools(*pools, filesystems=(filesystem,)),
    )
    notes = [note for note in plan.notices if note.code == "DataPoolNotInManifest"]
    (note,) = notes
    assert note.message.startswith("pool images-old is no longer in the dataPools")
    assert way_out in note.message


@pytest.mark.parametrize(
    "layout", [{"replicated": {"size": 4}}, {"erasureCoded": {"dataChunks": 2, "codingChunks": 2}}]
)
@pytest.mark.parametrize(("min_size", "codes"), [("3", []), ("4", ["PoolImpossible"])])
def test_a_new_pool_needs_failure_domains_for_its_min_size(layout, min_size, codes):
    cluster = facts_with_pools(crush_rules=RULES).cluster
    hosts = {osd.host: {"root": "default"} for osd in cluster.osds}
    spec = PoolSpec.model_validate(
        {**layout, "crushRoot": "default", "parameters": {"min_size": min_size}}
    )
    blocked, _ = feasible.check_pool("four", spec, replace(cluster, crush_hosts=hosts))
    assert [why.code for why in blocked] == codes


@pytest.mark.parametrize(
    ("size", "out_count", "ending"),
    [
        (3, 1, "2 hosts with OSDs, not counting OSDs that are out"),
        (3, 2, "nothing could be written. Bring back the OSDs that are out, or add disks"),
        (4, 0, "there are 3 hosts with OSDs"),
        (7, 0, "Add disks, or use fewer replicas or a narrower failureDomain"),
    ],
)
def test_fewer_replicas_are_not_advised_for_osds_that_are_out(size, out_count, ending):
    cluster = facts_with_pools(crush_rules=RULES).cluster
    hosts = {osd.host: {"root": "default"} for osd in cluster.osds}
    osds = tuple(
        replace(osd, in_=osd.host not in sorted(hosts)[:out_count]) for osd in cluster.osds
    )
    spec = PoolSpec.model_validate({"replicated": {"size": size}, "crushRoot": "default"})

    blocked, undersized = feasible.check_pool(
        "images", spec, replace(cluster, crush_hosts=hosts, osds=osds)
    )

    (reason,) = (*blocked, *undersized)
    assert reason.message.endswith(ending)


def test_an_erasure_coded_pool_lacks_chunks_and_not_replicas():
    cluster = facts_with_pools(crush_rules=RULES).cluster
    hosts = {osd.host: {"root": "default"} for osd in cluster.osds}
    coded = replace(IMAGES_POOL, size=4, min_size=3, erasure_coded=True, data_chunks=2)
    text = redundancy.condition([coded], replace(cluster, crush_hosts=hosts))[3]
    assert "a PG may have only 3 of 4 chunks now" in text
    assert "replica" not in text
