"""Test how an application reaches an object store, and the errors if it cannot yet."""

import json
import shlex
from dataclasses import replace

import pytest

from orchestrator.console import credentials
from orchestrator.kinds.object_stores.s3_users import access, users
from orchestrator.model.applications.access import Credentials
from orchestrator.model.facts import HeldPort
from orchestrator.model.objects import Objects
from tests.fakes import facts
from tests.fakes.clusters import cluster
from tests.unit.kinds.object_stores.test_object_store_planning import (
    POOLS,
    SMALLEST,
    child,
    gateway,
    room,
)
from tests.unit.kinds.object_stores.test_object_users import META, alice

MADE = {"CephObjectStoreUser/objects/alice": f"{users.module_input(alice())['record']}-{META.id}"}


def reached(store=SMALLEST, made=MADE, active="active"):
    found = room(*POOLS, b=[gateway("objects.b", store, active=active)])
    found = replace(found, cluster=replace(found.cluster, made=made))
    children = (child("objects", store), alice())
    return access.user_access(alice(), Objects(cluster=cluster(), children=children), found)


def test_a_user_reaches_a_host_with_a_gateway():
    found = reached()
    assert (found.user, found.store) == ("alice", "objects")
    assert found.values == {"endpoint": "http://store-b:80"}
    assert found.asked == {"credentials_object_users": [{"name": "alice", "store": "objects"}]}


def test_an_advertised_address_wins():
    told = {"dnsName": "s3.example.com", "port": 443, "useTls": True}
    found = reached({**SMALLEST, "hosting": {"advertiseEndpoint": told}})
    assert found.values == {"endpoint": "https://s3.example.com:443"}


@pytest.mark.parametrize(
    ("given", "text"),
    [({"made": {}}, "has no user alice yet"), ({"active": "failed"}, "no RGW of object store")],
)
def test_what_is_missing_is_named(given, text):
    assert text in reached(**given).problem


@pytest.mark.parametrize(("listens", "url"), [(True, "http://store-b:80"), (False, "")])
def test_a_gateway_that_misses_a_probe_counts_only_if_it_listens(listens, url):
    seen = room(*POOLS, b=[gateway("objects.b", not_serving="port 80 gives no answer")])
    port = HeldPort(port=80, daemon="rgw.objects.b", listens=listens)
    seen = facts.changed(seen, replace(seen.hosts["store-b"], held_ports=(port,)))
    assert access.store_endpoint(child("objects", SMALLEST), seen) == url


def test_keys_are_printed_for_s3_clients():
    keys = {"access_key": "A", "secret_key": "S"}
    found = Credentials(access=reached(), secrets=keys)
    assert credentials.as_text(found).splitlines() == [
        "# for example: aws --endpoint-url http://store-b:80 s3 ls",
        "[default]",
        "aws_access_key_id = A",
        "aws_secret_access_key = S",
        "endpoint_url = http://store-b:80",
    ]
    assert shlex.split(credentials.as_environment(found)) == [
        "AWS_ACCESS_KEY_ID=A",
        "AWS_SECRET_ACCESS_KEY=S",
        "AWS_ENDPOINT_URL=http://store-b:80",
    ]
    assert json.loads(credentials.as_json(found)) == {
        "user": "alice",
        "store": "objects",
        **keys,
        "endpoint": "http://store-b:80",
    }


def test_the_port_of_own_frontends_is_in_the_address():
    flags = {"rgw-frontends": "beast ssl_port=443 port=81"}
    store = {**SMALLEST, "gateway": {"port": 80, "rgwCommandFlags": flags}}
    assert reached(store=store).values == {"endpoint": "http://store-b:81"}
