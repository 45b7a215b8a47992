"""Test how an application reaches an object store, and the errors if it cannot yet.

`user_alice()` is a CephObjectStoreUser, and USER_MARKERS is our marker in the mons that it was
created. `store_facts(*STORE_POOLS, b=[running_gateway(...)])` returns facts with the store's pools
and a gateway on store-b. In the result of `user_access`, `values` has what the application needs,
`playbook_variables` has the Ansible variables that read the keys, and `problem` says why the user
is not usable yet.
"""

import json
import shlex
from dataclasses import replace
from unittest import mock

import pytest

from orchestrator.console import credentials
from orchestrator.kinds.buckets import bindings
from orchestrator.kinds.buckets.access import claim_access
from orchestrator.kinds.object_stores.s3_users import access, users
from orchestrator.model.applications.access import Credentials
from orchestrator.model.applications.store_contents import Bucket, Contents, ObjectStores, User
from orchestrator.model.facts import HeldPort
from orchestrator.model.objects import Objects
from orchestrator.model.stored_requests.retirements import HostGoal, HostRequest
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.retirement import with_ceph_state
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    make_store,
    running_gateway,
    store_facts,
)
from tests.unit.kinds.object_stores.test_object_users import META_POOL, user_alice

USER_MARKERS = {
    "CephObjectStoreUser/objects/alice": (
        f"{users.module_input(user_alice())['record']}-{META_POOL.id}"
    )
}


def access_of_alice(store=MINIMAL_STORE_SPEC, made=USER_MARKERS, active="active"):
    """Return alice's access to a store with this spec. `active` is the gateway's unit state."""
    cluster_facts = store_facts(
        *STORE_POOLS, b=[running_gateway("objects.b", store, active=active)]
    )
    cluster_facts = replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=made))
    children = (make_store("objects", store), user_alice())
    return access.user_access(
        user_alice(), Objects(cluster=make_ceph_cluster(), children=children), cluster_facts
    )


def test_a_user_reaches_a_host_with_a_gateway():
    user_access = access_of_alice()
    assert (user_access.user, user_access.store) == ("alice", "objects")
    assert user_access.values == {"endpoint": "http://store-b:80"}
    assert user_access.playbook_variables == {
        "credentials_object_users": [{"name": "alice", "store": "objects"}]
    }


def test_an_advertised_address_wins():
    endpoint = {"dnsName": "s3.example.com", "port": 443, "useTls": True}
    user_access = access_of_alice(
        {**MINIMAL_STORE_SPEC, "hosting": {"advertiseEndpoint": endpoint}}
    )
    assert user_access.values == {"endpoint": "https://s3.example.com:443"}


@pytest.mark.parametrize(
    ("overrides", "text"),
    [({"made": {}}, "has no user alice yet"), ({"active": "failed"}, "no RGW of object store")],
)
def test_what_is_missing_is_named(overrides, text):
    assert text in access_of_alice(**overrides).problem


@pytest.mark.parametrize(("listens", "url"), [(True, "http://store-b:80"), (False, "")])
def test_a_gateway_that_misses_a_probe_counts_only_if_it_listens(listens, url):
    cluster_facts = store_facts(
        *STORE_POOLS, b=[running_gateway("objects.b", not_serving="port 80 gives no answer")]
    )
    port = HeldPort(port=80, daemon="rgw.objects.b", listens=listens)
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-b"], held_ports=(port,))
    )
    assert access.store_endpoint(make_store("objects", MINIMAL_STORE_SPEC), cluster_facts) == url


def test_keys_are_printed_for_s3_clients():
    keys = {"access_key": "A", "secret_key": "S"}
    user_credentials = Credentials(access=access_of_alice(), secrets=keys)
    assert credentials.as_text(user_credentials).splitlines() == [
        "# for example: aws --endpoint-url http://store-b:80 s3 ls",
        "[default]",
        "aws_access_key_id = A",
        "aws_secret_access_key = S",
        "endpoint_url = http://store-b:80",
    ]
    assert shlex.split(credentials.as_environment(user_credentials)) == [
        "AWS_ACCESS_KEY_ID=A",
        "AWS_SECRET_ACCESS_KEY=S",
        "AWS_ENDPOINT_URL=http://store-b:80",
    ]
    assert json.loads(credentials.as_json(user_credentials)) == {
        "user": "alice",
        "store": "objects",
        **keys,
        "endpoint": "http://store-b:80",
    }


def test_the_port_of_own_frontends_is_in_the_address():
    flags = {"rgw-frontends": "beast ssl_port=443 port=81"}
    store = {**MINIMAL_STORE_SPEC, "gateway": {"port": 80, "rgwCommandFlags": flags}}
    assert access_of_alice(store=store).values == {"endpoint": "http://store-b:81"}


@pytest.mark.parametrize(
    ("stored_host", "state_on_b", "state_on_c", "printed_host"),
    [
        ("store-c", "active", "active", "store-c"),
        ("store-b", "failed", "active", "store-c"),
        ("unreachable", "active", "active", "store-b"),
        ("store-b", "failed", "failed", None),
    ],
)
def test_a_claim_gets_a_gateway_that_answers(stored_host, state_on_b, state_on_c, printed_host):
    cluster_facts = store_facts(
        *STORE_POOLS,
        b=[running_gateway("objects.b", active=state_on_b)],
        c=[running_gateway("objects.c", active=state_on_c)],
    )
    binding = bindings.Binding(store="objects", bucket="b", user="u", host=stored_host, port="80")
    store = make_store("objects", MINIMAL_STORE_SPEC)
    wanted = Objects(cluster=make_ceph_cluster(), children=(store,))

    with mock.patch.object(bindings, "ready_binding", return_value=binding):
        result = claim_access(mock.Mock(), wanted, cluster_facts)

    assert result.variables.get("BUCKET_HOST") == printed_host
    assert bool(result.problem) == (printed_host is None)


def test_a_store_that_the_manifests_lack_is_not_called_down():
    cluster_facts = store_facts(*STORE_POOLS, b=[running_gateway("objects.b", MINIMAL_STORE_SPEC)])
    cluster = replace(cluster_facts.cluster, made=USER_MARKERS)
    wanted = Objects(cluster=make_ceph_cluster(), children=(user_alice(),))

    found = access.user_access(user_alice(), wanted, replace(cluster_facts, cluster=cluster))

    assert "the manifests have no CephObjectStore objects" in found.problem


def test_https_is_not_advertised_for_a_gateway_that_failed_to_start_with_it():
    spec = {
        **MINIMAL_STORE_SPEC,
        "gateway": {"port": 80, "securePort": 443, "sslCertificateRef": "tls", "instances": 2},
        "hosting": {
            "advertiseEndpoint": {"dnsName": "s3.example.com", "port": 443, "useTls": True}
        },
    }
    failed, serving = running_gateway("objects.a", active="failed"), running_gateway("objects.b")
    state = store_facts(*STORE_POOLS, a=[failed], b=[serving])
    host = state.hosts["store-a"]
    sections = {"client.rgw.objects.a": {"rgw_frontends": "beast port=80 ssl_port=443"}}
    state = facts.with_changes(state, replace(host, conf=replace(host.conf, sections=sections)))

    assert access.store_endpoint(make_store("objects", spec), state) == "http://store-b:80"


def alice_and_claim(cluster_facts, stored_host="store-b"):
    """Return the access of alice, and that of a claim whose user she is."""
    cluster_facts = with_ceph_state(cluster_facts, made=USER_MARKERS)
    store = make_store("objects", MINIMAL_STORE_SPEC)
    wanted = Objects(cluster=make_ceph_cluster(), children=(store, user_alice()))
    binding = bindings.Binding(
        store="objects", bucket="b", user="alice", host=stored_host, port="80"
    )
    with mock.patch.object(bindings, "ready_binding", return_value=binding):
        of_claim = claim_access(mock.Mock(), wanted, cluster_facts)
    return access.user_access(user_alice(), wanted, cluster_facts), of_claim


@pytest.mark.parametrize(
    ("hosts_in_maintenance", "state_on_c", "printed_host"),
    [
        ((), "active", "store-b"),
        (("store-b",), "active", "store-c"),
        (("store-b",), "failed", "store-b"),
        (("store-b", "store-c"), "active", "store-b"),
    ],
)
def test_a_host_in_maintenance_is_the_last_choice(hosts_in_maintenance, state_on_c, printed_host):
    cluster_facts = store_facts(
        *STORE_POOLS,
        b=[running_gateway("objects.b")],
        c=[running_gateway("objects.c", active=state_on_c)],
    )
    requests = [HostRequest(host=host, goal=HostGoal.MAINTENANCE) for host in hosts_in_maintenance]
    intents = {request.key: request.document for request in requests}

    of_user, of_claim = alice_and_claim(with_ceph_state(cluster_facts, intents=intents))

    assert of_user.values["endpoint"] == f"http://{printed_host}:80"
    assert of_claim.variables["BUCKET_HOST"] == printed_host


@pytest.mark.parametrize(
    ("suspended", "warnings"),
    [
        (False, ()),
        (
            True,
            (
                (
                    "user alice of object store objects is suspended, so its requests are "
                    "refused; `radosgw-admin user enable` ends that"
                ),
            ),
        ),
    ],
)
def test_the_keys_of_a_suspended_user_come_with_a_warning(suspended, warnings):
    contents = Contents(users={"alice": User(display_name="alice", suspended=suspended)})
    cluster_facts = with_ceph_state(
        store_facts(*STORE_POOLS, b=[running_gateway("objects.b")]),
        object_stores=ObjectStores(stores={"objects": contents}),
    )

    assert [each.warnings for each in alice_and_claim(cluster_facts)] == [warnings, warnings]


@pytest.mark.parametrize(
    ("buckets", "is_gone"),
    [({"b": None}, True), ({"b": Bucket(owner="alice")}, False), ({}, False)],
)
def test_the_name_of_a_removed_bucket_comes_with_a_warning(buckets, is_gone):
    cluster_facts = with_ceph_state(
        store_facts(*STORE_POOLS, b=[running_gateway("objects.b")]),
        object_stores=ObjectStores(stores={"objects": Contents(buckets=buckets)}),
    )

    _, of_claim = alice_and_claim(cluster_facts)

    assert any("bucket b no longer exists" in text for text in of_claim.warnings) == is_gone
