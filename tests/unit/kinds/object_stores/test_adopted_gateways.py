"""An adopted object store gets gateways and users in its own zone, and never a new realm.

A daemon's `record` is the hash of the configuration that we applied; it is empty if we applied
none. `user_access(...).playbook_variables` has the Ansible variables that read a user's keys.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator import adoption
from orchestrator.adoption.documents import Document, as_yaml
from orchestrator.kinds.object_stores import planning
from orchestrator.kinds.object_stores.s3_users import access, user_removal, users
from orchestrator.kinds.table import CHILDREN
from orchestrator.model import facts as model
from orchestrator.model.manifest import parse_manifest
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.foreign import facts_before_adoption, with_host_fields

ALICE = Document(kind="CephObjectStoreUser", name="alice", spec={"store": "east"})
REALM = {"rgw_realm": "gold", "rgw_zonegroup": "us"}


def with_gateway(cluster_facts, letter, name, **values):
    """Return the facts with another gateway on store-<letter>, and with its Ceph user."""
    gateway = replace(facts.daemon(model.DaemonType.RGW, name), **values)
    auth = (*cluster_facts.cluster.auth, model.AuthEntity(entity=f"client.rgw.{name}", caps={}))
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, auth=auth))
    return with_host_fields(
        cluster_facts, letter, daemons=(*cluster_facts.hosts[f"store-{letter}"].daemons, gateway)
    )


def facts_with_foreign_gateway(**options):
    """Return facts in which a foreign gateway with these options serves the zone `east`."""
    cluster_facts = facts_before_adoption(
        pools=(model.Pool(id=1, name="east.rgw.meta", applications=("rgw",), rule="plain"),),
        crush_rules=(model.CrushRule(name="plain", root="default", failure_domain="host"),),
        made={"CephObjectStoreUser/east/alice": "old-1"},
    )
    conf = replace(
        cluster_facts.hosts["store-a"].conf, sections={"client.rgw.store-a.rgw0": options}
    )
    cluster_facts = with_host_fields(
        with_gateway(cluster_facts, "a", "store-a.rgw0", record=""), "a", conf=conf
    )
    return with_host_fields(cluster_facts, "abc", binaries=(*facts.CEPH_PROGRAMS, "radosgw"))


def adopted_resources(cluster_facts, *documents, instances=2):
    """Return the resources that adoption writes for these facts, with `instances` gateways."""
    text = adoption.describe(cluster_facts, name="ceph").manifests + as_yaml(*documents)
    text = text.replace("instances: 1", f"instances: {instances}")
    manifest = parse_manifest(text, source="", kinds=CHILDREN)
    return Objects(cluster=manifest.cluster, children=manifest.children)


@pytest.mark.parametrize("options", [{}, REALM, {"rgw_dns_name": "s3.example.test"}])
def test_an_added_gateway_has_the_zone_and_the_options_of_the_adopted_one(options):
    cluster_facts = facts_with_foreign_gateway(
        rgw_frontends="beast endpoint=192.0.2.1:8080", **options
    )
    plan = planning.plan(adopted_resources(cluster_facts), cluster_facts)
    (adopted,) = plan.hosts["store-a"]["rgw_daemons"]
    (added,) = plan.hosts["store-b"]["rgw_daemons"]
    assert adopted["settings"] == {}
    assert added["settings"] == {"rgw_frontends": "beast port=8080", "rgw_zone": "east", **options}
    assert "object_stores" not in plan.roles


FACTS_WITH_PASSWORD = facts_with_foreign_gateway(rgw_keystone_admin_password="sha256:12")  # noqa: S106 - a digest
FACTS_WITH_TLS = facts_with_foreign_gateway(
    rgw_frontends="beast ssl_endpoint=[2001:db8::1]:443 ssl_certificate=/a.pem"
)


@pytest.mark.parametrize(
    ("described", "current", "message"),
    [
        (FACTS_WITH_PASSWORD, FACTS_WITH_PASSWORD, "in rgw_keystone_admin_password;"),
        (FACTS_WITH_TLS, FACTS_WITH_TLS, "in rgw_frontends;"),
        (
            facts_with_foreign_gateway(**REALM),
            facts_with_foreign_gateway(),
            "in rgw_realm, rgw_zonegroup;",
        ),
        (
            facts_with_foreign_gateway(),
            facts_with_foreign_gateway(rgw_zone="west"),
            "has no rgw_zone east",
        ),
        (
            facts_with_foreign_gateway(),
            facts.with_changes(facts_with_foreign_gateway(), facts.unreachable_host("store-a")),
            "no reachable host",
        ),
    ],
)
def test_no_gateway_is_added_that_could_serve_differently(described, current, message):
    """The manifest was written for the facts `described`, and is planned against `current`."""
    plan = planning.plan(adopted_resources(described), current)
    assert "create" not in {change.action for change in plan.changes}
    assert message in (*plan.blocked, *plan.notices)[0].message


def test_only_an_added_gateway_is_removed():
    cluster_facts = facts_with_foreign_gateway()
    host_variables = planning.plan(adopted_resources(cluster_facts), cluster_facts).hosts
    adopted_record = host_variables["store-a"]["rgw_daemons"][0]["record"]
    added_record = host_variables["store-b"]["rgw_daemons"][0]["record"]
    with_both_gateways = facts.with_daemon_fields(
        cluster_facts, "store-a", model.DaemonType.RGW, record=adopted_record
    )
    with_both_gateways = with_gateway(with_both_gateways, "b", "east.a", record=added_record)
    changes = planning.plan(
        adopted_resources(cluster_facts, instances=1), with_both_gateways
    ).changes
    assert [change.subject for change in changes if change.action == "remove"] == ["rgw.east.a"]


@pytest.mark.parametrize(("options", "names"), [({}, ("", "")), (REALM, ("gold", "us"))])
def test_users_are_made_read_and_removed_in_the_realm_of_the_gateways(options, names):
    cluster_facts = facts_with_foreign_gateway(**options)
    wanted = adopted_resources(cluster_facts, ALICE)
    (alice,) = wanted.of(users.KIND)
    entries = (
        *users.plan(wanted, cluster_facts).roles["object_users"]["object_users_wanted"],
        *access.user_access(alice, wanted, cluster_facts).playbook_variables[
            "credentials_object_users"
        ],
        *user_removal.plan(alice, cluster_facts).roles["object_users"]["object_users_removed"],
    )
    assert [(entry["realm"], entry["zonegroup"]) for entry in entries] == [names] * 3


def test_credentials_name_the_endpoint_of_the_adopted_gateway():
    wanted = adopted_resources(FACTS_WITH_TLS, ALICE)
    (alice,) = wanted.of(users.KIND)
    assert access.user_access(alice, wanted, FACTS_WITH_TLS).values == {
        "endpoint": "https://[2001:db8::1]:443"
    }


@pytest.mark.parametrize(("options", "refused"), [({}, True), (REALM, False)])
def test_no_realm_is_made_beside_a_gateway_that_has_none(options, refused):
    cluster_facts = facts_with_foreign_gateway(**options)
    second_store = Document(kind="CephObjectStore", name="new", spec={"gateway": {"port": 80}})
    codes = {
        reason.code
        for reason in planning.plan(
            adopted_resources(cluster_facts, second_store), cluster_facts
        ).blocked
    }
    assert ("GatewaysWithoutRealm" in codes) is refused


@pytest.mark.parametrize(
    ("listening", "endpoint"),
    [
        pytest.param((81,), "http://192.0.2.1:81", id="restarted"),
        pytest.param((), "http://192.0.2.1:81", id="ports unknown"),
        pytest.param((80,), "", id="the edit of rgw_frontends awaits a restart"),
    ],
)
def test_an_adopted_gateway_is_not_published_at_a_port_that_it_lacks(listening, endpoint):
    held = tuple(model.HeldPort(port=port, daemon="rgw.store-a.rgw0") for port in listening)
    cluster_facts = facts_with_foreign_gateway(rgw_frontends="beast endpoint=192.0.2.1:81")
    cluster_facts = with_host_fields(cluster_facts, "a", held_ports=held)
    (store,) = adopted_resources(cluster_facts).of(planning.KIND)
    assert access.store_endpoint(store, cluster_facts) == endpoint
