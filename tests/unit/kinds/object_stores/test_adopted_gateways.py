"""An adopted object store gets gateways and users in its own zone, and never a new realm."""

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
from tests.fakes.foreign import on_hosts, untouched

ALICE = Document(kind="CephObjectStoreUser", name="alice", spec={"store": "east"})
REALM = {"rgw_realm": "gold", "rgw_zonegroup": "us"}


def with_gateway(seen, letter, name, **values):
    gateway = replace(facts.daemon(model.DaemonType.RGW, name), **values)
    auth = (*seen.cluster.auth, model.AuthEntity(entity=f"client.rgw.{name}", caps={}))
    seen = replace(seen, cluster=replace(seen.cluster, auth=auth))
    return on_hosts(seen, letter, daemons=(*seen.hosts[f"store-{letter}"].daemons, gateway))


def serving(**options):
    seen = untouched(
        pools=(model.Pool(id=1, name="east.rgw.meta", applications=("rgw",), rule="plain"),),
        crush_rules=(model.CrushRule(name="plain", root="default", failure_domain="host"),),
        made={"CephObjectStoreUser/east/alice": "old-1"},
    )
    conf = replace(seen.hosts["store-a"].conf, sections={"client.rgw.store-a.rgw0": options})
    seen = on_hosts(with_gateway(seen, "a", "store-a.rgw0", record=""), "a", conf=conf)
    return on_hosts(seen, "abc", binaries=(*facts.PROGRAMS, "radosgw"))


def objects(seen, *more, instances=2):
    text = adoption.describe(seen, name="ceph").manifests + as_yaml(*more)
    text = text.replace("instances: 1", f"instances: {instances}")
    manifest = parse_manifest(text, source="", kinds=CHILDREN)
    return Objects(cluster=manifest.cluster, children=manifest.children)


@pytest.mark.parametrize("options", [{}, REALM, {"rgw_dns_name": "s3.example.test"}])
def test_an_added_gateway_has_the_zone_and_the_options_of_the_adopted_one(options):
    seen = serving(rgw_frontends="beast endpoint=192.0.2.1:8080", **options)
    plan = planning.plan(objects(seen), seen)
    (adopted,), (added,) = (plan.hosts[name]["rgw_daemons"] for name in ("store-a", "store-b"))
    assert adopted["settings"] == {}
    assert added["settings"] == {"rgw_frontends": "beast port=8080", "rgw_zone": "east", **options}
    assert "object_stores" not in plan.roles


SECRET = serving(rgw_keystone_admin_password="sha256:12")  # noqa: S106 - a digest
TLS = serving(rgw_frontends="beast ssl_endpoint=[2001:db8::1]:443 ssl_certificate=/a.pem")


@pytest.mark.parametrize(
    ("described", "seen", "words"),
    [
        (SECRET, SECRET, "in rgw_keystone_admin_password;"),
        (TLS, TLS, "in rgw_frontends;"),
        (serving(**REALM), serving(), "in rgw_realm, rgw_zonegroup;"),
        (serving(), serving(rgw_zone="west"), "has no rgw_zone east"),
        (serving(), facts.changed(serving(), facts.silent("store-a")), "no reachable host"),
    ],
)
def test_no_gateway_is_added_that_could_serve_differently(described, seen, words):
    plan = planning.plan(objects(described), seen)
    assert "create" not in {one.action for one in plan.changes}
    assert words in (*plan.blocked, *plan.notices)[0].message


def test_only_an_added_gateway_is_removed():
    seen = serving()
    planned = planning.plan(objects(seen), seen).hosts
    first, second = (planned[name]["rgw_daemons"][0]["record"] for name in ("store-a", "store-b"))
    later = facts.with_daemon(seen, "store-a", model.DaemonType.RGW, record=first)
    later = with_gateway(later, "b", "east.a", record=second)
    changes = planning.plan(objects(seen, instances=1), later).changes
    assert [one.subject for one in changes if one.action == "remove"] == ["rgw.east.a"]


@pytest.mark.parametrize(("options", "names"), [({}, ("", "")), (REALM, ("gold", "us"))])
def test_users_are_made_read_and_removed_in_the_realm_of_the_gateways(options, names):
    seen = serving(**options)
    wanted = objects(seen, ALICE)
    (alice,) = wanted.of(users.KIND)
    entries = (
        *users.plan(wanted, seen).roles["object_users"]["object_users_wanted"],
        *access.user_access(alice, wanted, seen).asked["credentials_object_users"],
        *user_removal.plan(alice, seen).roles["object_users"]["object_users_removed"],
    )
    assert [(one["realm"], one["zonegroup"]) for one in entries] == [names] * 3


def test_credentials_name_the_endpoint_of_the_adopted_gateway():
    wanted = objects(TLS, ALICE)
    (alice,) = wanted.of(users.KIND)
    assert access.user_access(alice, wanted, TLS).values == {
        "endpoint": "https://[2001:db8::1]:443"
    }


@pytest.mark.parametrize(("options", "refused"), [({}, True), (REALM, False)])
def test_no_realm_is_made_beside_a_gateway_that_has_none(options, refused):
    seen = serving(**options)
    second = Document(kind="CephObjectStore", name="new", spec={"gateway": {"port": 80}})
    codes = {one.code for one in planning.plan(objects(seen, second), seen).blocked}
    assert ("GatewaysWithoutRealm" in codes) is refused
