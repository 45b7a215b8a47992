"""Test when the plan creates, changes, reports or refuses a pool.

In `pool_facts`, hosts are named by their last letter, and `ceph_fields` overrides what Ceph
reports; None there means unknown. A pool's `owner` is the tag that we put on it, and `stored` is
its bytes.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.pools import owners, planning
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.facts import CrushRule, Osd, Pool, Setting
from orchestrator.model.names import ObjectKey, OsdId
from orchestrator.model.objects import Child, Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

GIB = 1024**3
RULE = CrushRule(name="images", root="default", failure_domain="host")
IMAGES_POOL = Pool(
    id=1,
    name="images",
    rule="images",
    applications=("rbd",),
    stored=10 * GIB,
    owner="CephBlockPool=images",
)


def pool_facts(*pools, hosts="abc", classes=("hdd",), **ceph_fields):
    """Return the facts of a cluster with one OSD of each device class on each host."""
    osds = tuple(
        Osd(
            id=OsdId(number),
            uuid=facts.osd_uuid(number),
            up=True,
            in_=True,
            host=f"store-{hosts[number // len(classes)]}",
            device_class=classes[number % len(classes)],
        )
        for number in range(len(hosts) * len(classes))
    )
    crush_locations = {f"store-{letter}": {"root": "default", "rack": "r1"} for letter in hosts}
    ceph_state = {
        "osds": osds,
        "crush_hosts": crush_locations,
        "crush_rules": (RULE,),
        "pools": pools,
        **ceph_fields,
    }
    return replace(facts.healthy_cluster(), cluster=facts.ceph_state(**ceph_state))


def plan_pool(spec, cluster_facts):
    """Plan the CephBlockPool `images` with these spec fields against these facts."""
    child = Child(
        key=ObjectKey("CephBlockPool", "rook-ceph", "images"),
        spec=BlockPoolSpec.model_validate({"replicated": {"size": 3}, **spec}),
    )
    return planning.plan(Objects(cluster=make_ceph_cluster(), children=(child,)), cluster_facts)


def change_lines(plan):
    """Return the action, subject and reason of each change."""
    return [f"{change.action} {change.subject}: {change.reason}" for change in plan.changes]


def test_a_pool_that_is_missing_is_made():
    plan = plan_pool({"deviceClass": "hdd", "quotas": {"maxSize": "1Gi"}}, pool_facts())
    assert change_lines(plan) == [
        "create pool images: 3 replicas, no two in the same host on disks of the class hdd"
    ]
    assert plan.roles == {
        "pools": {
            "pools_wanted": [
                {
                    "name": "images",
                    "size": 3,
                    "failure_domain": "host",
                    "root": "default",
                    "device_class": "hdd",
                    "application": "rbd",
                    "owner": "CephBlockPool=images",
                    "max_bytes": GIB,
                }
            ]
        }
    }


def test_a_pool_as_described_needs_nothing():
    plan = plan_pool({"parameters": {"target_size_ratio": "0"}}, pool_facts(IMAGES_POOL))
    assert (plan.changes, plan.roles, plan.blocked, plan.notices) == ((), {}, (), ())


@pytest.mark.parametrize(
    ("spec", "line"),
    [
        (
            {"replicated": {"size": 2}},
            "set size of pool images: 2 replicas instead of 3",
        ),
        (
            {"failureDomain": "osd", "enableCrushUpdates": True},
            "set CRUSH rule of pool images: images_osd instead of images",
        ),
        (
            {"parameters": {"pg_num": "64"}},
            "set pg_num of pool images: 64 instead of nothing; about 29.5 GiB move",
        ),
        ({"application": "mine"}, "set application of pool images: mine beside rbd"),
        ({"quotas": {"maxObjects": 5}}, "set quota of pool images: 5 objects instead of no limit"),
        ({"compressionMode": "force"}, "set compression_mode of pool images: force instead of"),
    ],
    ids=["size", "rule", "parameter", "application", "quota", "older-field"],
)
def test_what_differs_is_set_and_moving_data_is_named(spec, line):
    (change_text,) = change_lines(plan_pool(spec, pool_facts(IMAGES_POOL)))
    assert change_text.startswith(line)


def test_copies_stay_where_they_are_unless_the_manifest_allows_it():
    plan = plan_pool({"failureDomain": "osd"}, pool_facts(IMAGES_POOL))
    assert plan.changes == ()
    (notice,) = plan.notices
    assert notice.code == "PoolDiffers"
    assert "Set spec.enableCrushUpdates to true to move them" in notice.message


@pytest.mark.parametrize(
    ("spec", "hosts", "code"),
    [
        ({}, "a", "PoolImpossible"),
        ({"deviceClass": "nvme"}, "abc", "PoolImpossible"),
        ({"crushRoot": "other"}, "abc", "PoolImpossible"),
        ({"failureDomain": "rack", "replicated": {"size": 2}}, "abc", None),
        (
            {"replicated": {"size": 0}, "erasureCoded": {"dataChunks": 3, "codingChunks": 1}},
            "ab",
            "PoolImpossible",
        ),
    ],
    ids=["hosts", "class", "root", "one-rack", "chunks"],
)
def test_a_pool_for_which_there_is_no_place_is_not_made(spec, hosts, code):
    plan = plan_pool(spec, pool_facts(hosts=hosts))
    assert [reason.code for reason in plan.blocked] == ([code] if code else [])
    assert bool(plan.changes) is (code is None)


def test_a_pool_that_will_lack_copies_is_made_and_told():
    """Two hosts for three replicas: the pool is created, with a warning."""
    plan = plan_pool({}, pool_facts(hosts="ab"))
    assert (len(plan.changes), plan.blocked) == (1, ())
    assert [notice.code for notice in plan.notices] == ["PoolUndersized"]


def test_a_pool_beyond_the_limit_of_placement_groups_is_not_made():
    limit = Setting(section="global", name="mon_max_pg_per_osd", value="32")
    full = replace(IMAGES_POOL, name="other", pg_num=32)
    plan = plan_pool({}, pool_facts(full, config=(limit,)))
    assert [reason.code for reason in plan.blocked] == ["TooManyPlacementGroups"]
    assert plan_pool({}, pool_facts(full)).blocked == ()


@pytest.mark.parametrize(
    ("version", "pg_limit", "is_refused"),
    [
        ("20.2.4", 500, False),
        ("21.2.0", 250, True),
        ("20.2.4", None, True),
        ("21.2.0", None, False),
    ],
)
def test_the_limit_that_the_mons_tell_counts_before_that_of_their_release(
    version, pg_limit, is_refused
):
    """`pg_limit` is the mons' mon_max_pg_per_osd. If it is None, the release's default counts."""
    full = replace(IMAGES_POOL, name="other", pg_num=400)
    versions = {"mon": {f"ceph version {version}": 3}}
    plan = plan_pool({}, pool_facts(full, versions=versions, pg_limit=pg_limit))
    expected = ["TooManyPlacementGroups"] if is_refused else []
    assert [reason.code for reason in plan.blocked] == expected


def test_what_ceph_did_not_tell_is_not_taken_for_nothing():
    """The plan waits if Ceph's pools are unknown, or if there are no OSDs."""
    assert [reason.code for reason in plan_pool({}, pool_facts(pools=None)).blocked] == [
        "PoolsUnknown"
    ]
    without_osds = pool_facts(osds=())
    assert [reason.code for reason in plan_pool({}, without_osds).blocked] == ["PoolsWait"]


def test_before_there_is_a_cluster_all_pools_are_to_be_made():
    assert len(plan_pool({}, facts.empty_hosts("store-a")).changes) == 1


ERASURE_CODED = {"replicated": {"size": 0}, "erasureCoded": {"dataChunks": 2, "codingChunks": 1}}


def test_an_erasure_coded_pool_keeps_its_chunks_and_their_places():
    existing_pool = replace(IMAGES_POOL, erasure_coded=True, size=3)
    moving = {"failureDomain": "osd", "enableCrushUpdates": True, "quotas": {"maxObjects": 5}}
    plan = plan_pool({**ERASURE_CODED, **moving}, pool_facts(existing_pool))
    (wanted,) = plan.roles["pools"]["pools_wanted"]
    assert "rule" not in wanted
    (notice,) = plan.notices
    assert notice.message.endswith("chunks stay where they are (root default, failure domain host)")
    more = {"erasureCoded": {"dataChunks": 4, "codingChunks": 2}, "failureDomain": "host"}
    (notice,) = plan_pool({**ERASURE_CODED, **more}, pool_facts(existing_pool)).notices
    assert "it has 3 chunks, and their number never changes" in notice.message


HYBRID = {"size": 3, "hybridStorage": {"primaryDeviceClass": "ssd", "secondaryDeviceClass": "hdd"}}
HYBRID_STEPS = (
    "take default class ssd",
    "chooseleaf firstn 1 type host",
    "emit",
    "take default class hdd",
    "chooseleaf firstn 0 type host",
    "emit",
)


def test_the_first_copy_can_be_on_disks_of_another_class():
    plan = plan_pool({"replicated": HYBRID}, pool_facts(classes=("ssd", "hdd")))
    assert change_lines(plan) == [
        "create pool images: 3 replicas, the first on disks of the class ssd and the others on hdd"
    ]
    (entry,) = plan.roles["pools"]["pools_wanted"]
    assert entry["steps"] == list(HYBRID_STEPS)


@pytest.mark.parametrize("classes", [("hdd",), ("ssd",)])
def test_each_class_needs_a_disk(classes):
    plan = plan_pool({"replicated": HYBRID}, pool_facts(classes=classes))
    assert (plan.changes, plan.blocked[0].code) == ((), "PoolImpossible")


def test_each_failure_domain_can_have_several_copies():
    copies = {"size": 2, "replicasPerFailureDomain": 2}
    spec = {"failureDomain": "rack", "replicated": {**copies, "size": 4}}
    plan = plan_pool(spec, pool_facts(hosts="a"))
    assert plan.blocked[0].code == "PoolImpossible"  # no rack has places for two copies
    crush_locations = {
        f"store-{letter}": {"root": "default", "rack": f"r{index // 2}"}
        for index, letter in enumerate("abcd")
    }
    plan = plan_pool(spec, pool_facts(hosts="abcd", crush_hosts=crush_locations))
    assert change_lines(plan) == ["create pool images: 4 replicas, 2 in each rack"]
    (entry,) = plan.roles["pools"]["pools_wanted"]
    assert entry["steps"][1:3] == ["choose firstn 0 type rack", "chooseleaf firstn 2 type host"]


def test_an_existing_pool_gets_such_a_rule_when_its_data_may_move():
    """A hybrid CRUSH rule replaces the old one only with enableCrushUpdates."""
    cluster_facts = pool_facts(IMAGES_POOL, classes=("ssd", "hdd"))
    assert [notice.code for notice in plan_pool({"replicated": HYBRID}, cluster_facts).notices] == [
        "PoolDiffers"
    ]
    plan = plan_pool({"replicated": HYBRID, "enableCrushUpdates": True}, cluster_facts)
    assert change_lines(plan) == [
        "set CRUSH rule of pool images: images_host_ssd-hdd instead of images"
    ]
    rule = replace(RULE, device_class="ssd", steps=HYBRID_STEPS)
    as_wanted = pool_facts(IMAGES_POOL, classes=("ssd", "hdd"), crush_rules=(rule,))
    plan = plan_pool({"replicated": HYBRID, "enableCrushUpdates": True}, as_wanted)
    assert (plan.changes, plan.notices) == ((), ())


@pytest.mark.parametrize(
    ("listed", "wanted", "line"),
    [
        ("other", True, ["Prometheus gets those of each image; no data moves"]),
        ("other,images", False, ["Prometheus gets none; no data moves"]),
        ("other,images", True, []),
        ("other", False, []),
    ],
)
def test_statistics_of_images_are_turned_on_and_off(listed, wanted, line):
    option = Setting(section="mgr", name="mgr/prometheus/rbd_stats_pools", value=listed)
    plan = plan_pool({"enableRBDStats": wanted}, pool_facts(IMAGES_POOL, config=(option,)))
    assert [change.reason for change in plan.changes] == line


def test_a_note_follows_the_manifest_and_only_in_our_own_pools():
    """The owner tag gets `=stays` (preserve on deletion) only if this resource owns the pool."""
    preserving_tag = owners.build_tag("CephFilesystem", "files", stays=True)
    our_pool = replace(IMAGES_POOL, owner=owners.build_tag("CephFilesystem", "files"))
    assert (
        owners.next_tag(preserving_tag, our_pool, pool_facts().cluster)
        == "CephFilesystem=files=stays"
    )
    assert (
        owners.next_tag(preserving_tag, IMAGES_POOL, pool_facts().cluster) == "CephBlockPool=images"
    )


def test_the_rule_never_changes_without_a_line_in_the_plan():
    plan = plan_pool(
        {"enableCrushUpdates": True, "quotas": {"maxObjects": 5}}, pool_facts(IMAGES_POOL)
    )
    assert "rule" not in plan.roles["pools"]["pools_wanted"][0]


def test_another_root_gets_another_rule():
    rule = replace(RULE, name="images_host", root="old")
    cluster_facts = pool_facts(replace(IMAGES_POOL, rule=rule.name), crush_rules=(rule,))
    (entry,) = plan_pool({"enableCrushUpdates": True}, cluster_facts).roles["pools"]["pools_wanted"]
    assert (entry["rule"], entry["root"]) == ("images_host_2", "default")


def test_a_pool_does_not_move_to_a_class_without_osds():
    plan = plan_pool({"enableCrushUpdates": True, "deviceClass": "nvme"}, pool_facts(IMAGES_POOL))
    assert (plan.changes, [reason.code for reason in plan.blocked]) == ((), ["PoolImpossible"])


@pytest.mark.parametrize(
    ("spec", "existing", "refused"),
    [
        ({"parameters": {"pg_num": "256"}}, (), True),
        ({"parameters": {"pg_num": "256"}}, (IMAGES_POOL,), True),
        ({}, (replace(IMAGES_POOL, size=2, pg_num=256),), True),
        ({"failureDomain": "osd"}, (replace(IMAGES_POOL, name="other", pg_num=249),), False),
        ({"parameters": {"pg_num": "256"}}, (replace(IMAGES_POOL, pg_num=512),), False),
    ],
    ids=["new", "more", "copies", "autoscaled", "fewer"],
)
def test_placement_groups_are_counted_with_their_copies(spec, existing, refused):
    codes = [reason.code for reason in plan_pool(spec, pool_facts(*existing)).blocked]
    assert codes == (["TooManyPlacementGroups"] if refused else [])


def test_ceph_21_allows_twice_as_many_placement_groups():
    cluster_facts = pool_facts()
    cluster = replace(cluster_facts.cluster, versions={"mon": {"ceph version 21.2.0": 3}})
    assert not plan_pool(
        {"parameters": {"pg_num": "256"}}, replace(cluster_facts, cluster=cluster)
    ).blocked


@pytest.mark.parametrize(("pg_num", "created"), [("1", 50), ("64", 3)])
def test_new_pools_count_together(pg_num, created):
    """Of 50 pools with `pg_num` PGs, only `created` fit under the limit of PGs per OSD."""
    spec = BlockPoolSpec.model_validate(
        {"replicated": {"size": 3}, "parameters": {"pg_num": pg_num}}
    )
    wanted = [
        planning.WantedPool(name=f"p{index}", application="rbd", spec=spec) for index in range(50)
    ]
    assert len(planning.plan_pools(wanted, pool_facts().cluster, "default").changes) == created


@pytest.mark.parametrize(
    ("mode", "parameters", "is_set"),
    [
        ("on", {"pg_num": "8"}, False),
        ("on", {"pg_num": "128"}, False),
        ("on", {"pg_num": "64"}, True),
        ("on", {"pg_num": "8", "pg_autoscale_mode": "off"}, True),
        ("warn", {"pg_num": "8"}, True),
    ],
)
def test_the_number_that_the_autoscaler_chose_is_not_undone(mode, parameters, is_set):
    """With the autoscaler on, a pg_num that is a factor of 4 from the present 32 is not set."""
    pool = replace(IMAGES_POOL, pg_num=32, parameters={"pg_num": "32", "pg_autoscale_mode": mode})
    plan = plan_pool({"parameters": parameters, "quotas": {"maxObjects": 1}}, pool_facts(pool))

    assert (
        "pg_num" in plan.roles[planning.ROLE][planning.VARIABLE][0].get("parameters", {})
    ) == is_set
    assert any("the autoscaler is on" in notice.message for notice in plan.notices) != is_set


@pytest.mark.parametrize(
    ("data", "coding", "differs"), [(2, 2, False), (3, 1, True), (2, 1, True), (3, 2, True)]
)
def test_other_chunks_get_a_note_even_if_their_sum_stays(data, coding, differs):
    pool = replace(IMAGES_POOL, erasure_coded=True, size=4, min_size=3, data_chunks=2)
    spec = {"replicated": {"size": 0}, "erasureCoded": {"dataChunks": data, "codingChunks": coding}}
    plan = plan_pool(spec, pool_facts(pool, hosts="abcde"))
    assert [notice.code for notice in plan.notices] == ["PoolDiffers"] * differs


@pytest.mark.parametrize(
    ("spec", "hosts", "is_refused"),
    [
        ({"replicated": {"size": 5}}, "ab", True),
        ({"parameters": {"size": "5"}}, "ab", True),
        ({"parameters": {"min_size": "3"}}, "ab", True),
        ({"replicated": {"size": 5}}, "abc", False),
        ({"quotas": {"maxObjects": 5}}, "a", False),
        ({"replicated": {"size": 5}, "failureDomain": "rack"}, "abc", False),  # it keeps its rule
    ],
)
def test_an_edit_that_would_stop_the_pool_is_refused(spec, hosts, is_refused):
    plan = plan_pool(spec, pool_facts(IMAGES_POOL, hosts=hosts))
    assert [reason.code for reason in plan.blocked] == ["PoolImpossible"] * is_refused
    assert bool(plan.changes) != is_refused


@pytest.mark.parametrize(
    ("spec", "waits"),
    [
        ({"parameters": {"min_size": "3"}}, True),
        ({"replicated": {"size": 5}}, True),
        ({"quotas": {"maxObjects": 5}}, False),
    ],
)
def test_a_higher_min_size_waits_for_a_host_that_is_down(spec, waits):
    state = pool_facts(IMAGES_POOL, hosts="abc")
    first, *others = state.cluster.osds
    cluster = replace(state.cluster, osds=(replace(first, up=False), *others))

    plan = plan_pool(spec, replace(state, cluster=cluster))

    assert [(why.code, why.transient) for why in plan.blocked] == [("PoolImpossible", True)] * waits
    assert bool(plan.changes) != waits
