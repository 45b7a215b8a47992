"""Test the plan for realms, zone groups, zones, and their object stores and users.

`guide.first_site_manifests()` returns the documentation's manifests: [0] the realm `world`, [1] the
zone group `europe`, [2] the zone `paris`, [3] the store `paris-s3`, [4] a user.
`second_site_manifests` pulls that realm.

`made` has our markers in the mons of what we created, as `<record>-<id of .rgw.root>`. A zone's
record begins with a hash, or `new` while it is unfinished, and then names its realm and zone group.
A pool's `owner` is our tag on it; `=stays` preserves the pool on deletion. A step's `roles` and
`hosts` have the Ansible variables by role and by host.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources, leaving, sites, zones
from orchestrator.kinds.object_stores import OBJECT_STORE
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.facts import AuthEntity, Pool, Setting
from orchestrator.model.manifest.checks import rule
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Layout
from tests.applications import sites as guide
from tests.fakes import facts as fake
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import deletion_plan, plan_for, plan_of_planner
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    store_facts,
)

KINDS = {kind.name: kind for kind in CHILDREN}
LAYOUT = Layout(admin_host=HostName("store-a"))
KEYS = {"world-keys": {"access-key": "sha256:1", "secret-key": "sha256:2"}}
PARIS = {"realm": "world", "zonegroup": "europe", "zone": "paris"}


def _in_zone_paris(pool):
    name = pool.name.replace("objects", "paris")
    return replace(pool, name=name, rule=name, owner="CephObjectZone=paris=stays")


ZONE_POOLS = tuple(map(_in_zone_paris, STORE_POOLS))


def parse_objects(documents):
    """Return a CephCluster with the resources of these manifests."""
    children = (
        Child(
            key=ObjectKey(document["kind"], "rook-ceph", document["metadata"]["name"]),
            spec=KINDS[document["kind"]].spec.model_validate(document.get("spec", {})),
        )
        for document in documents
    )
    return Objects(cluster=make_ceph_cluster(), children=tuple(children))


def site_facts(*pools: Pool, made=(), secrets=(), **more):
    """Return facts with these pools, markers and Secrets. `more` overrides what Ceph reports."""
    cluster_facts = store_facts(*pools)
    hosts = {
        name: replace(host, secrets=dict(secrets)) for name, host in cluster_facts.hosts.items()
    }
    return replace(
        cluster_facts, hosts=hosts, cluster=replace(cluster_facts.cluster, made=dict(made), **more)
    )


def plan_sites(documents, facts):
    """Return the plan for the resources of these manifests."""
    return plan_of_planner(all_resources.propose, parse_objects(documents), facts, LAYOUT)


def markers_after_first_run(documents, **overrides):
    """Return what the first run stores about the realms, zone groups and zones."""
    roles = plan_sites(documents, site_facts(**overrides)).steps[0].roles["zones"]
    lists = {sites.REALM: "zones_realms", sites.GROUP: "zones_groups", sites.ZONE: "zones_wanted"}
    made = {
        f"{kind}/{entry['name']}": f"{entry['record']}-1"
        for kind, key in lists.items()
        for entry in roles[key]
    }
    return {**made, "ZoneStore/paris-s3": "world/europe/paris-1"}


def changed_subjects(plan):
    """Return the realms, zone groups and zones that the plan changes."""
    all_subjects = (change.subject for step in plan.steps for change in step.changes)
    return [subject for subject in all_subjects if subject.startswith(("realm", "zone"))]


def test_one_run_makes_pools_then_the_zone_then_gateways_and_users():
    (step,) = plan_sites(guide.first_site_manifests(), site_facts()).steps
    assert list(step.roles) == ["pools", "zones", "object_stores", "rgw", "object_users"]
    assert [entry["name"] for entry in step.roles["pools"]["pools_wanted"]] == [
        pool.name for pool in ZONE_POOLS
    ]
    ((host, variables),) = step.hosts.items()
    (zone,) = step.roles["zones"]["zones_wanted"]
    assert zone["endpoints"] == [f"http://{host}:8000"]
    settings = variables["rgw_daemons"][0]["settings"]
    assert {name: settings[f"rgw_{name}"] for name in PARIS} == PARIS
    assert step.roles["object_users"]["object_users_wanted"][0].items() >= PARIS.items()


def test_an_ordinary_store_beside_a_realm_does_not_make_the_root_pool_again():
    other = {"kind": "CephObjectStore", "metadata": {"name": "objects"}, "spec": MINIMAL_STORE_SPEC}
    (step,) = plan_sites([*guide.first_site_manifests(), other], site_facts()).steps
    assert [entry["name"] for entry in step.roles["pools"]["pools_wanted"]].count(".rgw.root") == 1


def root_pool(facts):
    """Return the role's entry for `.rgw.root` if the manifest has only the realm."""
    (step,) = plan_sites(guide.first_site_manifests()[:1], facts).steps
    (pool,) = step.roles["pools"]["pools_wanted"]
    return pool


def test_a_realm_alone_gets_a_root_pool_with_three_copies():
    pool = root_pool(site_facts())
    assert (pool["name"], pool["size"], pool["failure_domain"]) == (".rgw.root", 3, "host")


def with_osds_in(count, **more):
    """Return facts in which only `count` of the three OSDs are marked `in`."""
    return site_facts(
        osds=tuple(replace(osd, in_=osd.id < count) for osd in site_facts().cluster.osds), **more
    )


@pytest.mark.parametrize(("osds", "default", "size"), [(3, "2", 2), (1, "1", 1), (3, "0", 3)])
def test_the_root_pool_has_cephs_default_size(osds, default, size):
    config = (Setting(section="global", name="osd_pool_default_size", value=default),)
    assert root_pool(with_osds_in(osds, config=config))["size"] == size


def test_the_root_pool_never_gets_fewer_copies_because_osds_are_out():
    assert root_pool(with_osds_in(2))["size"] == 3
    plan = plan_sites(guide.first_site_manifests()[:1], with_osds_in(1))
    assert plan.steps == ()
    assert ".rgw.root" in plan.blocked[0].message


def test_the_root_pool_of_a_stretch_cluster_has_four_copies():
    assert root_pool(site_facts(tiebreaker="a"))["size"] == 4


@pytest.mark.parametrize(
    ("quorum", "silent", "expected"),
    [("abc", "", "store-a"), ("bc", "", "store-b"), ("abc", "a", "store-b")],
)
def test_the_commands_of_zones_run_at_a_mon_that_answers_and_is_in_quorum(quorum, silent, expected):
    cluster_facts = site_facts(quorum_names=tuple(quorum))
    cluster_facts = fake.with_changes(
        cluster_facts, *(fake.unreachable_host(f"store-{letter}") for letter in silent)
    )
    wanted = parse_objects(guide.first_site_manifests())
    steps = plan_for(wanted.cluster.spec, cluster_facts, children=wanted.children).steps
    zone_steps = [candidate for candidate in steps if "zones" in getattr(candidate, "roles", ())]
    (step,) = zone_steps
    assert step.admin_host == expected


def test_only_what_differs_from_its_record_is_changed():
    documents = guide.first_site_manifests()
    facts = site_facts(*ZONE_POOLS, made=markers_after_first_run(documents))
    assert changed_subjects(plan_sites(documents, facts)) == []
    assert (
        changed_subjects(plan_sites(documents[:3], facts)) == []
    )  # without a store, endpoints are unknown
    documents[2]["spec"]["customEndpoints"] = ("https://paris.example.com",)
    assert changed_subjects(plan_sites(documents, facts)) == ["zone paris"]


def test_an_unfinished_zone_and_new_keys_need_a_run():
    documents = guide.first_site_manifests()
    made = markers_after_first_run(documents)
    unfinished = {**made, "CephObjectZone/paris": "new/world/europe/x-1"}
    assert changed_subjects(plan_sites(documents, site_facts(*ZONE_POOLS, made=unfinished))) == [
        "zone paris"
    ]
    plan = plan_sites(documents, site_facts(*ZONE_POOLS, made=made, secrets=KEYS))
    assert changed_subjects(plan) == ["realm world", "zone paris"]
    assert plan.steps[0].roles["zones"]["zones_wanted"][0]["keys_from"] == "world-keys"


def test_a_gateway_on_a_silent_host_stays_an_endpoint():
    documents = guide.first_site_manifests()
    documents[3]["spec"]["gateway"]["instances"] = 3
    auth = (AuthEntity(entity="client.rgw.paris-s3.c", caps={}),)
    facts = site_facts(*ZONE_POOLS, made=markers_after_first_run(documents), auth=auth)
    unreachable_host = replace(facts.hosts["store-c"], reachable=False)
    assert (
        changed_subjects(
            plan_sites(
                documents, replace(facts, hosts={**facts.hosts, "store-c": unreachable_host})
            )
        )
        == []
    )


def test_a_store_without_sync_traffic_is_no_endpoint():
    documents = guide.first_site_manifests()
    documents[3]["spec"]["gateway"]["disableMultisiteSyncTraffic"] = True
    (step,) = plan_sites(documents, site_facts()).steps
    assert step.roles["zones"]["zones_wanted"][0]["endpoints"] == []
    (variables,) = step.hosts.values()
    assert variables["rgw_daemons"][0]["settings"]["rgw_run_sync_thread"] == "false"


def test_nothing_is_pulled_or_started_without_the_keys():
    plan = plan_sites(guide.second_site_manifests("http://192.0.2.1:80"), site_facts())
    assert [reason.code for reason in plan.blocked][:4] == ["SecretMissing", *["ZoneWaits"] * 3]
    assert [change.subject for step in plan.steps for change in step.changes] == ["pool .rgw.root"]


@pytest.mark.parametrize(
    ("index", "change", "message"),
    [
        (1, {"realm": "moon"}, "belongs to world, and cannot move to moon"),
        (2, {"zoneGroup": "asia"}, "belongs to europe, and cannot move to asia"),
        (3, {"zone": {"name": "rome"}}, "serves the zone paris"),
        (3, {"zone": {"name": ""}}, "serves the zone paris"),
    ],
)
def test_nothing_moves_to_another_parent(index, change, message):
    documents = guide.first_site_manifests()
    facts = site_facts(*ZONE_POOLS, made=markers_after_first_run(documents))
    documents[index]["spec"] |= change
    assert message in plan_sites(documents, facts).blocked[0].message


def test_a_mistyped_realm_can_be_corrected_after_the_first_run_has_failed():
    made = {
        "CephObjectZone/paris": "new/wrold/erope/x-1",
        "ZoneStore/paris-s3": "wrold/erope/paris-1",
    }
    (step,) = plan_sites(guide.first_site_manifests(), site_facts(*ZONE_POOLS, made=made)).steps
    assert step.roles["zones"]["zones_wanted"][0]["record"].split("/")[1:3] == ["world", "europe"]
    assert step.roles["object_users"]["object_users_wanted"][0].items() >= PARIS.items()


def test_an_ordinary_store_neither_takes_nor_deletes_a_zone_of_its_name():
    store = {"kind": "CephObjectStore", "metadata": {"name": "paris"}, "spec": MINIMAL_STORE_SPEC}
    pools = [replace(pool, owner="CephObjectStore=paris") for pool in ZONE_POOLS]
    facts = site_facts(*pools, made=markers_after_first_run(guide.first_site_manifests()))
    assert "a CephObjectZone has its name" in plan_sites([store], facts).blocked[0].message
    assert OBJECT_STORE.remove(parse_objects([store]).children[0], facts).changes == ()


def test_what_left_the_manifest_is_deleted_from_its_records_and_in_order():
    facts = site_facts(*ZONE_POOLS, made=markers_after_first_run(guide.first_site_manifests()))
    created = leaving.created_resources(facts)
    (step,) = deletion_plan(created, parse_objects([]), facts, LAYOUT).steps
    assert step.roles == {
        "object_stores": {
            "object_stores_removed": [{"name": "paris-s3", "pools": [], "gateways": [], **PARIS}]
        },
        "zones": {
            "zones_removed": [
                {**PARIS, "pools": []},
                {"realm": "world", "zonegroup": "europe"},
                {"realm": "world"},
            ]
        },
    }
    assert list(step.roles) == ["object_stores", "zones"]


def test_a_zone_is_needed_by_its_store():
    facts = site_facts(*ZONE_POOLS, made=markers_after_first_run(guide.first_site_manifests()))
    zone_resources = [
        resource for resource in leaving.created_resources(facts) if resource.key.kind == sites.ZONE
    ]
    (reason,) = deletion_plan(zone_resources, parse_objects([]), facts, LAYOUT).blocked
    assert "is needed by CephObjectStore/paris-s3" in reason.message


def test_the_plan_of_a_deletion_names_the_buckets_that_are_given_up():
    documents = guide.first_site_manifests()
    documents[2]["spec"]["preservePoolsOnDelete"] = False
    facts = site_facts(*ZONE_POOLS, made=markers_after_first_run(documents))
    zone, store = parse_objects(documents).children[2:4]
    zone = replace(zone, annotations={"ceph-orchestrator/lose-buckets": "logs, acme/tmp"})
    (step,) = deletion_plan([zone, store], parse_objects([]), facts, LAYOUT).steps
    assert step.roles["zones"]["zones_removed"][0]["lose_buckets"] == ["logs", "acme/tmp"]
    assert step.changes[0].reason == "its data belongs to the zone paris"
    assert step.changes[1].reason.endswith("each object, except in the buckets logs, acme/tmp")


def test_pools_of_others_stay_when_a_zone_goes():
    documents = guide.first_site_manifests()
    documents[2]["spec"]["preservePoolsOnDelete"] = False
    pools = [*ZONE_POOLS[:-1], replace(ZONE_POOLS[-1], owner="")]
    plan = zones.ZONE.remove(
        parse_objects(documents).children[2],
        site_facts(*pools, made=markers_after_first_run(documents)),
    )
    assert plan.roles["zones"]["zones_removed"][0]["pools"] == [
        pool.name for pool in ZONE_POOLS[1:-1]
    ]


@pytest.mark.parametrize(
    "url", ["<endpoint>", "ftp://a", "http://a,b", "http://a:99999", "http://u:hush@a"]
)
def test_an_endpoint_must_be_a_plain_url(url):
    spec = zones.REALM.spec.model_validate({"pull": {"endpoint": url}})
    (finding,) = rule.apply(zones.REALM.error_rules, spec, ())
    assert finding.path == ("spec", "pull", "endpoint")
    assert "hush" not in finding.value
