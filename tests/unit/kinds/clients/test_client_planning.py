"""Test the plan for the Ceph users of applications, and for their keyrings on hosts.

`facts_with_users(*users)` returns facts. Its `owned` lists the users that we created, `ciphers` the
key types that the mons accept, and `intents` the progress that we stored in the mons. A host with
`pods=True` is a Kubernetes node.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds.clients import planning
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.model.facts import AuthEntity, Keyring, Owned
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster

CAPS = {"mon": "profile rbd", "osd": "profile rbd pool=images"}
ADMIN = AuthEntity(entity="client.admin", caps={"mon": "allow *"})
GLANCE_USER = AuthEntity(entity="client.glance", caps=CAPS, key_digest="sha256:1")
KEYRING_HOSTS_ANNOTATION = "ceph-orchestrator/keyring-hosts"
KEYRING_PATH_ANNOTATION = "ceph-orchestrator/keyring-path"
PLACE = "/etc/ceph/ceph.client.glance.keyring"


def facts_with_users(*users, owned=("client.glance",), **view):
    """Return the facts of a healthy cluster that has the admin and the given users."""
    ceph_state = facts.ceph_state(auth=(ADMIN, *users), owned=Owned(clients=owned), **view)
    return replace(facts.healthy_cluster(), cluster=ceph_state)


def make_client(called="glance", annotations=None, **spec):
    """Return a CephClient. `called` is its metadata.name; `name=` sets the user's name in Ceph."""
    return Child(
        key=ObjectKey("CephClient", "rook-ceph", called),
        spec=ClientSpec.model_validate({"caps": CAPS, **spec}),
        annotations=annotations or {},
    )


def plan_clients(cluster_facts, *clients):
    """Plan these CephClients, by default `glance`, against these facts."""
    return planning.plan(
        Objects(cluster=make_ceph_cluster(), children=clients or (make_client(),)), cluster_facts
    )


def change_lines(plan):
    """Return each change of the plan as text, preceded by its host if it has one."""
    lines = []
    for change in plan.changes:
        prefix = f"{change.host}: " if change.host else ""
        lines.append(f"{prefix}{change.action} {change.subject}: {change.reason}")
    return lines


@pytest.mark.parametrize(
    "cluster_facts",
    [facts_with_users(), facts.empty_hosts("store-a")],
    ids=["known", "new cluster"],
)
def test_a_user_that_is_missing_is_made(cluster_facts):
    plan = plan_clients(cluster_facts)
    assert change_lines(plan) == [
        "create user client.glance: caps: mon profile rbd, osd profile rbd pool=images"
    ]
    role_variables = {"clients_wanted": [{"entity": "client.glance", "caps": CAPS}]}
    assert (plan.roles, plan.hosts, plan.blocked) == ({"clients": role_variables}, {}, ())


def test_a_user_as_described_needs_nothing():
    plan = plan_clients(facts_with_users(GLANCE_USER))
    assert (plan.changes, plan.roles, plan.blocked, plan.notices) == ((), {}, (), ())


def test_other_caps_are_named_with_the_old_ones():
    other_caps_user = replace(
        GLANCE_USER, caps={"mon": "profile rbd", "osd": "allow r", "mgr": "allow r"}
    )
    assert change_lines(plan_clients(facts_with_users(other_caps_user))) == [
        (
            "set caps of user client.glance: mgr nothing instead of allow r, osd profile rbd "
            "pool=images instead of allow r; its key stays"
        )
    ]


@pytest.mark.parametrize(
    ("clients", "message"),
    [
        ([make_client("admin")], "admin: its name is taken: the cluster itself needs the user "),
        ([make_client("osd.3")], "osd.3: its name is taken"),
        ([make_client("crash")], "crash: its name is taken"),
        (
            [make_client("a", name="x"), make_client("x")],
            "a: another CephClient has the same user client.x",
        ),
        (
            [make_client(security={"cephx": {"keyType": "aes"}})],
            (
                "glance: the mons accept no keys of the type aes; remove "
                "spec.security.cephx.keyType, or give the CephCluster "
                "spec.security.cephx.allowedCiphers: [aes, aes256k]"
            ),
        ),
    ],
)
def test_one_that_must_not_be_made_is_refused_and_the_others_are_made(clients, message):
    plan = plan_clients(facts_with_users(ciphers=("aes256k",)), *clients, make_client("nova"))
    assert plan.blocked[0].code == "ClientRefused"
    assert plan.blocked[0].message.startswith(f"CephClient {message}")
    assert [change.subject for change in plan.changes] == ["user client.nova"]


def test_the_keyring_is_written_where_the_annotation_says():
    resource = make_client(annotations={KEYRING_HOSTS_ANNOTATION: "store-a, store-b"})
    plan = plan_clients(facts_with_users(GLANCE_USER), resource)
    assert change_lines(plan) == [
        f"store-a: create {PLACE}: applications there are client.glance",
        f"store-b: create {PLACE}: applications there are client.glance",
    ]
    entry = {"entity": "client.glance", "path": PLACE}
    assert plan.hosts == {name: {"clients_keyrings": [entry]} for name in ("store-a", "store-b")}
    assert plan.roles["clients"]["clients_wanted"][0]["entity"] == "client.glance"


@pytest.mark.parametrize(
    ("digest", "expected"),
    [
        ("sha256:1", []),
        ("sha256:2", ["store-a: update /srv/key: client.glance has another key in Ceph"]),
    ],
)
def test_a_keyring_is_written_again_if_the_key_is_another_one(digest, expected):
    cluster_facts = facts_with_users(GLANCE_USER)
    keyring = Keyring(path="/srv/key", keys={"client.glance": digest})
    cluster_facts = facts.with_changes(
        cluster_facts, replace(cluster_facts.hosts["store-a"], keyrings=(keyring,))
    )
    plan = plan_clients(
        cluster_facts,
        make_client(
            annotations={KEYRING_HOSTS_ANNOTATION: "store-a", KEYRING_PATH_ANNOTATION: "/srv/key"}
        ),
    )
    assert change_lines(plan) == expected


@pytest.mark.parametrize(
    ("annotations", "message"),
    [
        (
            {KEYRING_HOSTS_ANNOTATION: "app-1"},
            f"{PLACE} is not written: the inventory has no such host",
        ),
        (
            {KEYRING_HOSTS_ANNOTATION: "store-c"},
            f"{PLACE} is not written: it is unreachable",
        ),
        (
            {KEYRING_HOSTS_ANNOTATION: "store-a", KEYRING_PATH_ANNOTATION: "key"},
            "must be the absolute path of a file: key",
        ),
        (
            {KEYRING_HOSTS_ANNOTATION: "store-a", KEYRING_PATH_ANNOTATION: "/etc/../key"},
            "must be the absolute path of a file",
        ),
    ],
)
def test_a_keyring_that_cannot_be_written_is_named_and_its_user_is_made(annotations, message):
    cluster_facts = facts.with_changes(facts_with_users(), facts.unreachable_host("store-c"))
    plan = plan_clients(cluster_facts, make_client(annotations=annotations))
    (reason,) = plan.blocked
    assert (reason.code, message in reason.message) == ("KeyringNotWritten", True)
    assert [change.subject for change in plan.changes] == ["user client.glance"]


def test_nothing_is_planned_without_ceph_s_list_of_users():
    """Every cluster has client.admin, so an empty list means that the users are unknown."""
    cluster_facts = replace(facts.healthy_cluster(), cluster=facts.ceph_state(auth=()))
    assert plan_clients(cluster_facts).blocked == (planning.UNKNOWN,)


def test_a_keyring_on_a_node_of_kubernetes_is_not_written():
    cluster_facts = facts.with_changes(
        facts_with_users(GLANCE_USER), replace(facts.host("store-a"), pods=True)
    )
    plan = plan_clients(
        cluster_facts, make_client(annotations={KEYRING_HOSTS_ANNOTATION: "store-a"})
    )
    assert plan.hosts == {}
    assert [notice.code for notice in plan.notices] == ["KeyringNotWritten"]


SECOND_KEY_GENERATION = {"cephx": {"keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}}


def test_a_higher_generation_gives_one_new_key():
    resource = make_client(
        annotations={KEYRING_HOSTS_ANNOTATION: "store-a"}, security=SECOND_KEY_GENERATION
    )
    plan = plan_clients(facts_with_users(GLANCE_USER, intents={}), resource)
    assert [change.subject for change in plan.changes] == ["key of client.glance", PLACE]
    assert plan.roles["clients"]["clients_wanted"][0]["rotated"] is True
    after_rotation = facts_with_users(
        GLANCE_USER, intents={"keys/client/client.glance": {"keyGeneration": 2}}
    )
    assert plan_clients(after_rotation, make_client(security=SECOND_KEY_GENERATION)).changes == ()


@pytest.mark.parametrize("users", [(), (GLANCE_USER,)], ids=["created", "taken over"])
def test_a_user_that_is_new_to_us_begins_with_its_generation(users):
    """The key is not rotated. The manifest's keyGeneration is stored as its first generation."""
    plan = plan_clients(
        facts_with_users(*users, owned=(), intents={}), make_client(security=SECOND_KEY_GENERATION)
    )
    (entry,) = plan.roles["clients"]["clients_wanted"]
    assert (entry["key_generation"], "rotated" in entry) == (2, False)


def test_a_key_that_rook_rotated_is_not_rotated_again():
    resource = replace(
        make_client(security=SECOND_KEY_GENERATION), cephx_status={"keyGeneration": 2}
    )
    assert plan_clients(facts_with_users(GLANCE_USER, intents={}), resource).changes == ()


def test_the_key_stays_while_a_host_with_its_keyring_is_off():
    cluster_facts = facts.with_changes(
        facts_with_users(GLANCE_USER, intents={}), facts.unreachable_host("store-c")
    )
    plan = plan_clients(
        cluster_facts,
        make_client(
            annotations={KEYRING_HOSTS_ANNOTATION: "store-c"}, security=SECOND_KEY_GENERATION
        ),
    )
    assert (plan.changes, plan.blocked[0].code) == ((), "ClientKeepsKey")


@pytest.mark.parametrize(
    ("cluster_facts", "key_type", "ciphers"),
    [
        (facts_with_users(ciphers=("aes256k",)), "aes", ["aes", "aes256k"]),
        (facts.empty_hosts("store-a"), "aes", ["aes", "aes256k"]),
        (facts_with_users(ciphers=("aes256k",)), None, None),
        (facts_with_users(ciphers=("aes", "aes256k")), "aes", None),
        (facts_with_users(), "aes", None),
    ],
    ids=["refused", "new cluster", "not needed", "accepted", "one type"],
)
def test_the_mons_accept_a_listed_type_once_a_key_needs_it(cluster_facts, key_type, ciphers):
    """`ciphers` is the list of key types that the plan sets in the mons; None if it sets none."""
    allowing = make_ceph_cluster(security={"cephx": {"allowedCiphers": ["aes", "aes256k"]}})
    children = (make_client(security={"cephx": {"keyType": key_type}}),)
    plan = planning.plan(Objects(cluster=allowing, children=children), cluster_facts)
    assert (plan.roles["clients"].get("clients_ciphers"), plan.blocked) == (ciphers, ())


@pytest.mark.parametrize(("generation", "stays"), [(1, False), (2, True)])
def test_new_caps_do_not_promise_a_key_that_the_same_run_replaces(generation, stays):
    intents = {"keys/client/client.glance": {"keyGeneration": generation}}
    edited = make_client(caps={"mon": "allow r"}, security=SECOND_KEY_GENERATION)
    plan = plan_clients(facts_with_users(GLANCE_USER, intents=intents), edited)
    assert plan.changes[0].reason.endswith("; its key stays") == stays
