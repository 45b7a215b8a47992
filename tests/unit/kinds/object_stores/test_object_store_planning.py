"""Test the plan for object stores: first pools, then realm and zone, then gateways.

MINIMAL_STORE_SPEC is a minimal spec of a store, and STORE_POOLS are the pools of the store
`objects`. `facts.unreachable_host` is an unreachable host. A gateway's `record` is the hash of its
applied configuration, and `described` has the settings behind that hash.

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
from tests.fakes.clusters import make_ceph_cluster

COPIES = {"replicated": {"size": 3}}
MINIMAL_STORE_SPEC = {
    "metadataPool": COPIES,
    "dataPool": COPIES,
    "gateway": {"port": 80, "instances": 2},
}
PROGRAMS = (*facts.CEPH_PROGRAMS, "radosgw")
STORE_POOLS = tuple(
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


def make_store(name, spec):
    """Return a CephObjectStore with this name and spec."""
    key = ObjectKey("CephObjectStore", "rook-ceph", name)
    return Child(key=key, spec=ObjectStoreSpec.model_validate(spec))


def store_facts(*pools, programs=PROGRAMS, **gateways):
    """Return the facts of three hosts with one OSD each.

    Gateways are given as keyword arguments, named by the last letter of their host.
    """
    osds = tuple(
        Osd(
            id=OsdId(number), uuid=facts.osd_uuid(number), up=True, in_=True, host=f"store-{letter}"
        )
        for number, letter in enumerate("abc")
    )
    crush_locations = {f"store-{letter}": {"root": "default"} for letter in "abc"}
    cluster_facts = facts.healthy_cluster()
    hosts = [
        replace(
            host,
            binaries=programs,
            daemons=(*host.daemons, *gateways.get(host.name.removeprefix("store-"), ())),
        )
        for host in cluster_facts.hosts.values()
    ]
    view = facts.ceph_state(osds=osds, crush_hosts=crush_locations, pools=pools)
    return replace(cluster_facts, hosts=facts.hosts_by_name(*hosts), cluster=view)


def running_gateway(name, spec=MINIMAL_STORE_SPEC, store="objects", **values):
    """Return the facts of a running gateway that is configured for `spec`."""
    planner = Gateways(
        store=store,
        spec=ObjectStoreSpec.model_validate(spec),
        cluster=make_ceph_cluster().spec,
        view=Facts(hosts={}),
    )
    record = planner.config_hash(name)
    return facts.daemon(
        DaemonType.RGW, name, **{"record": record, "described": record.settings, **values}
    )


def plan_store(cluster_facts, spec=MINIMAL_STORE_SPEC, name="objects", others=()):
    """Plan a store, and the resources `others`, against these facts."""
    children = (make_store(name, spec), *others)
    return planning.plan(Objects(cluster=make_ceph_cluster(), children=children), cluster_facts)


def change_lines(plan):
    """Return the action, subject, host and reason of each change."""
    host_suffixes = [f" on {change.host}" if change.host else "" for change in plan.changes]
    return [
        f"{change.action} {change.subject}{suffix}: {change.reason}"
        for change, suffix in zip(plan.changes, host_suffixes, strict=True)
    ]


def reason_codes(reasons):
    """Return the code of each reason."""
    return [reason.code for reason in reasons]


def test_a_new_store_gets_its_pools_then_its_zone_then_its_gateways():
    plan = plan_store(store_facts())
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
    assert change_lines(plan)[-3:] == [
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
    plan = plan_store(
        store_facts(
            *STORE_POOLS, a=[running_gateway("objects.a")], b=[running_gateway("objects.b")]
        )
    )
    assert (plan.changes, plan.roles, plan.hosts) == ((), {}, {})
    assert (plan.blocked, plan.notices) == ((), ())


def test_a_stopped_gateway_is_started_again():
    stopped = running_gateway("objects.b", active="inactive")
    plan = plan_store(store_facts(*STORE_POOLS, a=[running_gateway("objects.a")], b=[stopped]))
    assert change_lines(plan) == [
        "start rgw.objects.b on store-b: ceph-radosgw@rgw.objects.b is inactive"
    ]
    assert list(plan.hosts) == ["store-b"]


def test_running_gateways_get_new_options_one_after_the_other():
    before = {**MINIMAL_STORE_SPEC, "gateway": {"port": 8080, "instances": 2}}
    old = [running_gateway(f"objects.{letter}", before) for letter in "ab"]
    plan = plan_store(store_facts(*STORE_POOLS, a=old[:1], b=old[1:]))
    assert change_lines(plan) == ["update rgw.objects.a on store-a: port 80, was 8080"]


@pytest.mark.parametrize(
    ("instances", "expected"),
    [
        (1, ["remove rgw.objects.b on store-b: 1 wanted, 2 exist"]),
        (3, ["create rgw.objects.c on store-c: 3 wanted, 2 exist"]),
    ],
)
def test_the_number_of_gateways_changes(instances, expected):
    spec = {**MINIMAL_STORE_SPEC, "gateway": {"port": 80, "instances": instances}}
    plan = plan_store(
        store_facts(
            *STORE_POOLS, a=[running_gateway("objects.a")], b=[running_gateway("objects.b")]
        ),
        spec,
    )
    assert change_lines(plan) == expected


def test_a_gateway_on_a_silent_host_is_not_replaced():
    """The gateway's Ceph user shows that it exists, although its host cannot be asked."""
    cluster_facts = store_facts(*STORE_POOLS, a=[running_gateway("objects.a")])
    users = (AuthEntity(entity="client.rgw.objects.b", caps={}),)
    view = replace(cluster_facts.cluster, auth=users)
    hosts = {**cluster_facts.hosts, "store-b": facts.unreachable_host("store-b")}
    assert plan_store(replace(cluster_facts, hosts=hosts, cluster=view)).changes == ()


def test_a_store_whose_gateways_are_all_on_silent_hosts_is_not_created_again():
    cluster_facts = store_facts(*STORE_POOLS, a=[running_gateway("objects.a")])
    users = tuple(AuthEntity(entity=f"client.rgw.objects.{name}", caps={}) for name in "ab")
    hosts = {
        **cluster_facts.hosts,
        **facts.hosts_by_name(facts.unreachable_host("store-a"), facts.unreachable_host("store-b")),
    }
    with_unreachable_hosts = replace(
        cluster_facts, hosts=hosts, cluster=replace(cluster_facts.cluster, auth=users)
    )
    assert plan_store(with_unreachable_hosts).changes == ()


def test_two_stores_on_one_port_share_no_host():
    more = {**MINIMAL_STORE_SPEC, "gateway": {"port": 80, "instances": 1}}
    plan = plan_store(store_facts(), others=[make_store("more", more)])
    assert {host: variables["rgw_daemons"][0]["id"] for host, variables in plan.hosts.items()} == {
        "store-a": "objects.a",
        "store-b": "objects.b",
        "store-c": "more.a",
    }
    pool_names = [pool["name"] for pool in plan.roles["pools"]["pools_wanted"]]
    assert pool_names.count(".rgw.root") == 1


def test_the_pool_that_all_stores_share_stays_as_it_is():
    root = Pool(id=1, name=".rgw.root", size=2, rule="other", applications=("rgw",))
    new_pools = plan_store(store_facts(root)).roles["pools"]["pools_wanted"]
    assert [pool["name"] for pool in new_pools] == zone_pools.pool_names("objects")


def test_hosts_without_the_program_are_named():
    plan = plan_store(store_facts(programs=facts.CEPH_PROGRAMS))
    assert plan.changes == ()
    assert reason_codes(plan.blocked) == [*["MissingPackage"] * 3, "GatewayPlacement"]


def test_gateways_go_to_the_hosts_of_the_inventorys_group():
    cluster_facts = store_facts()
    hosts = {
        **cluster_facts.hosts,
        "store-c": replace(cluster_facts.hosts["store-c"], groups=("rgws",)),
    }
    plan = plan_store(replace(cluster_facts, hosts=hosts))
    assert list(plan.hosts) == ["store-c"]
    assert "GatewayPlacement" in reason_codes(plan.notices)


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
    plan = plan_store(
        store_facts(),
        {**MINIMAL_STORE_SPEC, **more},
        others=[make_store("good", MINIMAL_STORE_SPEC)],
    )
    assert reason_codes(plan.blocked) == [code]
    names = [store["name"] for store in plan.roles["object_stores"]["object_stores_wanted"]]
    assert names == ["good"]


def test_fields_without_effect_are_named():
    spec = {**MINIMAL_STORE_SPEC, "gateway": {"port": 80, "securePort": 443}}
    (notice,) = plan_store(store_facts(), spec).notices
    assert notice.message == (
        "object store objects is made without spec.gateway.securePort: see docs/rgw-https.md"
    )


def test_the_shared_pool_is_made_although_the_first_store_is_refused():
    impossible = {**MINIMAL_STORE_SPEC, "dataPool": {"replicated": {"size": 9}}}
    second = make_store("second", {**MINIMAL_STORE_SPEC, "gateway": {"port": 81, "instances": 1}})
    plan = plan_store(store_facts(), impossible, others=(second,))
    assert "pool .rgw.root" in [change.subject for change in plan.changes]


def test_a_port_in_rgw_frontends_is_in_use_too():
    gateway = {"port": 81, "instances": 3, "rgwConfig": {"rgw_frontends": "beast port=80"}}
    plan = plan_store(
        store_facts(), others=[make_store("more", {**MINIMAL_STORE_SPEC, "gateway": gateway})]
    )
    assert [len(variables["rgw_daemons"]) for variables in plan.hosts.values()] == [1, 1, 1]


def test_annotations_of_gateways_may_be_templates_of_other_programs():
    """`{{ }}` is accepted in annotations, although Ansible's templates use it too."""
    annotated = {"annotations": {"vault": "{{ with secret }}"}}
    assert texts.check_strings({"spec": {"gateway": {**annotated, "service": annotated}}}) == ()


@pytest.mark.parametrize("missing", ["securePort", "sslCertificateRef"])
def test_a_note_says_that_https_ends_without_either_of_its_fields(missing):
    gateway = {"port": 80, "instances": 1, "securePort": 8443, "sslCertificateRef": "tls"}
    running = running_gateway("objects.a", {**MINIMAL_STORE_SPEC, "gateway": gateway})
    edited = {name: value for name, value in gateway.items() if name != missing}

    plan = plan_store(
        store_facts(*STORE_POOLS, a=[running]), {**MINIMAL_STORE_SPEC, "gateway": edited}
    )

    (note,) = (notice.message for notice in plan.notices if notice.code == "HttpsEnds")
    assert f"no `gateway.{missing}`, so its RGWs stop serving HTTPS on port 8443" in note
    assert plan.changes
    assert not plan.blocked
