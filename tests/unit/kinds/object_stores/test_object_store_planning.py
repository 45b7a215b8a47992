"""Test the plan for object stores: first pools, then realm and zone, then gateways.

SMALLEST is a minimal spec of a store, and POOLS are the pools of the store `objects`.
`facts.silent` is an unreachable host. A gateway's `record` is the hash of its applied
configuration, and `described` has the settings behind that hash.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.object_stores import planning, zone_pools
from orchestrator.kinds.object_stores.rgw.gateways import Gateways
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.model.facts import AuthEntity, DaemonType, Facts, Osd, Pool
from orchestrator.model.manifest.text import texts
from orchestrator.model.names import ObjectKey, OsdId
from orchestrator.model.objects import Child, Objects
from tests.fakes import facts
from tests.fakes.clusters import cluster

COPIES = {"replicated": {"size": 3}}
SMALLEST = {"metadataPool": COPIES, "dataPool": COPIES, "gateway": {"port": 80, "instances": 2}}
PROGRAMS = (*facts.PROGRAMS, "radosgw")
POOLS = tuple(
    Pool(
        id=number,
        name=name,
        rule=name,
        applications=("rgw",),
        owner="CephObjectStore=objects",
        parameters={} if name.endswith("data") else {"pg_num_min": "8"},
    )
    for number, name in enumerate((".rgw.root", *zone_pools.pool_names("objects")), start=1)
)


def child(name, spec):
    """Return a CephObjectStore with this name and spec."""
    key = ObjectKey("CephObjectStore", "rook-ceph", name)
    return Child(key=key, spec=ObjectStoreSpec.model_validate(spec))


def room(*pools, programs=PROGRAMS, **gateways):
    """Return the facts of three hosts with one OSD each.

    Gateways are given as keyword arguments, named by the last letter of their host.
    """
    osds = tuple(
        Osd(id=OsdId(number), uuid=facts.uuid(number), up=True, in_=True, host=f"store-{letter}")
        for number, letter in enumerate("abc")
    )
    crush_locations = {f"store-{letter}": {"root": "default"} for letter in "abc"}
    cluster_facts = facts.healthy()
    hosts = [
        replace(
            host,
            binaries=programs,
            daemons=(*host.daemons, *gateways.get(host.name.removeprefix("store-"), ())),
        )
        for host in cluster_facts.hosts.values()
    ]
    view = facts.view(osds=osds, crush_hosts=crush_locations, pools=pools)
    return replace(cluster_facts, hosts=facts.hosts(*hosts), cluster=view)


def gateway(name, spec=SMALLEST, store="objects", **values):
    """Return the facts of a running gateway that is configured for `spec`."""
    planner = Gateways(
        store=store,
        spec=ObjectStoreSpec.model_validate(spec),
        cluster=cluster().spec,
        view=Facts(hosts={}),
    )
    record = planner.record(name)
    return facts.daemon(
        DaemonType.RGW, name, **{"record": record, "described": record.settings, **values}
    )


def planned(found, spec=SMALLEST, name="objects", others=()):
    """Plan a store, and the resources `others`, against the facts `found`."""
    children = (child(name, spec), *others)
    return planning.plan(Objects(cluster=cluster(), children=children), found)


def lines(plan):
    """Return the action, subject, host and reason of each change."""
    host_suffixes = [f" on {change.host}" if change.host else "" for change in plan.changes]
    return [
        f"{change.action} {change.subject}{suffix}: {change.reason}"
        for change, suffix in zip(plan.changes, host_suffixes, strict=True)
    ]


def codes(reasons):
    """Return the code of each reason."""
    return [reason.code for reason in reasons]


def test_a_new_store_gets_its_pools_then_its_zone_then_its_gateways():
    plan = planned(room())
    assert list(plan.roles) == ["pools", "object_stores", "rgw"]
    new_pools = {pool["name"]: pool for pool in plan.roles["pools"]["pools_wanted"]}
    assert list(new_pools) == [
        ".rgw.root",
        "objects.rgw.control",
        "objects.rgw.meta",
        "objects.rgw.log",
        "objects.rgw.buckets.index",
        "objects.rgw.buckets.non-ec",
        "objects.rgw.otp",
        "objects.rgw.buckets.data",
    ]
    assert new_pools["objects.rgw.meta"]["parameters"] == {"pg_num_min": "8"}
    assert {pool["application"] for pool in new_pools.values()} == {"rgw"}
    (store,) = plan.roles["object_stores"]["object_stores_wanted"]
    assert (store["name"], sorted(store["pools"])) == ("objects", sorted(new_pools))
    assert lines(plan)[-3:] == [
        "create object store objects: served on port 80",
        "create rgw.objects.a on store-a: 2 wanted, 0 exist",
        "create rgw.objects.b on store-b: 2 wanted, 0 exist",
    ]
    (entry,) = plan.hosts["store-b"]["rgw_daemons"]
    assert (entry["id"], entry["port"]) == ("objects.b", 80)
    assert entry["settings"] == {
        "rgw_frontends": "beast port=80",
        "rgw_realm": "objects",
        "rgw_zonegroup": "objects",
        "rgw_zone": "objects",
    }


def test_a_store_that_is_served_needs_nothing():
    plan = planned(room(*POOLS, a=[gateway("objects.a")], b=[gateway("objects.b")]))
    assert (plan.changes, plan.roles, plan.hosts) == ((), {}, {})
    assert (plan.blocked, plan.notices) == ((), ())


def test_a_stopped_gateway_is_started_again():
    stopped = gateway("objects.b", active="inactive")
    plan = planned(room(*POOLS, a=[gateway("objects.a")], b=[stopped]))
    assert lines(plan) == ["start rgw.objects.b on store-b: ceph-radosgw@rgw.objects.b is inactive"]
    assert list(plan.hosts) == ["store-b"]


def test_running_gateways_get_new_options_one_after_the_other():
    before = {**SMALLEST, "gateway": {"port": 8080, "instances": 2}}
    old = [gateway(f"objects.{letter}", before) for letter in "ab"]
    plan = planned(room(*POOLS, a=old[:1], b=old[1:]))
    assert lines(plan) == ["update rgw.objects.a on store-a: port 80, was 8080"]


@pytest.mark.parametrize(
    ("instances", "expected"),
    [
        (1, ["remove rgw.objects.b on store-b: 1 wanted, 2 exist"]),
        (3, ["create rgw.objects.c on store-c: 3 wanted, 2 exist"]),
    ],
)
def test_the_number_of_gateways_changes(instances, expected):
    spec = {**SMALLEST, "gateway": {"port": 80, "instances": instances}}
    plan = planned(room(*POOLS, a=[gateway("objects.a")], b=[gateway("objects.b")]), spec)
    assert lines(plan) == expected


def test_a_gateway_on_a_silent_host_is_not_replaced():
    """The gateway's Ceph user shows that it exists, although its host cannot be asked."""
    cluster_facts = room(*POOLS, a=[gateway("objects.a")])
    users = (AuthEntity(entity="client.rgw.objects.b", caps={}),)
    view = replace(cluster_facts.cluster, auth=users)
    hosts = {**cluster_facts.hosts, "store-b": facts.silent("store-b")}
    assert planned(replace(cluster_facts, hosts=hosts, cluster=view)).changes == ()


def test_a_store_whose_gateways_are_all_on_silent_hosts_is_not_created_again():
    cluster_facts = room(*POOLS, a=[gateway("objects.a")])
    users = tuple(AuthEntity(entity=f"client.rgw.objects.{name}", caps={}) for name in "ab")
    hosts = {**cluster_facts.hosts, **facts.hosts(facts.silent("store-a"), facts.silent("store-b"))}
    with_unreachable_hosts = replace(
        cluster_facts, hosts=hosts, cluster=replace(cluster_facts.cluster, auth=users)
    )
    assert planned(with_unreachable_hosts).changes == ()


def test_two_stores_on_one_port_share_no_host():
    more = {**SMALLEST, "gateway": {"port": 80, "instances": 1}}
    plan = planned(room(), others=[child("more", more)])
    assert {host: variables["rgw_daemons"][0]["id"] for host, variables in plan.hosts.items()} == {
        "store-a": "objects.a",
        "store-b": "objects.b",
        "store-c": "more.a",
    }
    pool_names = [pool["name"] for pool in plan.roles["pools"]["pools_wanted"]]
    assert pool_names.count(".rgw.root") == 1


def test_the_pool_that_all_stores_share_stays_as_it_is():
    root = Pool(id=1, name=".rgw.root", size=2, rule="other", applications=("rgw",))
    new_pools = planned(room(root)).roles["pools"]["pools_wanted"]
    assert [pool["name"] for pool in new_pools] == zone_pools.pool_names("objects")


def test_hosts_without_the_program_are_named():
    plan = planned(room(programs=facts.PROGRAMS))
    assert plan.changes == ()
    assert codes(plan.blocked) == [*["MissingPackage"] * 3, "GatewayPlacement"]


def test_gateways_go_to_the_hosts_of_the_inventorys_group():
    cluster_facts = room()
    hosts = {
        **cluster_facts.hosts,
        "store-c": replace(cluster_facts.hosts["store-c"], groups=("rgws",)),
    }
    plan = planned(replace(cluster_facts, hosts=hosts))
    assert list(plan.hosts) == ["store-c"]
    assert "GatewayPlacement" in codes(plan.notices)


@pytest.mark.parametrize(
    ("more", "code"),
    [
        ({"zone": {"name": "paris"}}, "ZoneWaits"),
        ({"gateway": {"securePort": 443}}, "ObjectStoreNotBuilt"),
        ({"metadataPool": {}, "sharedPools": {"metadataPoolName": "a"}}, "ObjectStoreImpossible"),
        ({"metadataPool": {}}, "ObjectStoreImpossible"),
    ],
)
def test_a_store_that_would_be_made_wrong_holds_up_no_other(more, code):
    plan = planned(room(), {**SMALLEST, **more}, others=[child("good", SMALLEST)])
    assert codes(plan.blocked) == [code]
    names = [store["name"] for store in plan.roles["object_stores"]["object_stores_wanted"]]
    assert names == ["good"]


def test_fields_without_effect_are_named():
    spec = {**SMALLEST, "gateway": {"port": 80, "securePort": 443}}
    (notice,) = planned(room(), spec).notices
    assert notice.message == (
        "object store objects is made without spec.gateway.securePort: see docs/rgw-https.md"
    )


def test_the_shared_pool_is_made_although_the_first_store_is_refused():
    impossible = {**SMALLEST, "dataPool": {"replicated": {"size": 9}}}
    second = child("second", {**SMALLEST, "gateway": {"port": 81, "instances": 1}})
    plan = planned(room(), impossible, others=(second,))
    assert "pool .rgw.root" in [change.subject for change in plan.changes]


def test_a_port_in_rgw_frontends_is_in_use_too():
    gateway = {"port": 81, "instances": 3, "rgwConfig": {"rgw_frontends": "beast port=80"}}
    plan = planned(room(), others=[child("more", {**SMALLEST, "gateway": gateway})])
    assert [len(variables["rgw_daemons"]) for variables in plan.hosts.values()] == [1, 1, 1]


def test_annotations_of_gateways_may_be_templates_of_other_programs():
    """`{{ }}` is accepted in annotations, although Ansible's templates use it too."""
    annotated = {"annotations": {"vault": "{{ with secret }}"}}
    assert texts.check_strings({"spec": {"gateway": {**annotated, "service": annotated}}}) == ()
