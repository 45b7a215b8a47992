"""The keys of CSI users must work with the nodes' kernels, and the mons must accept them.

`ciphers` are the key types that the mons accept. `AES_KEYS_SPEC` is a manifest that asks for the
older type, `aes`. A rotation creates new users, whose names end with the generation, such as `.1`.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import AuthEntity, HealthMute, Owned, Service
from orchestrator.planning.config import config
from orchestrator.planning.services import host_services
from orchestrator.planning.users import caps, csi_users
from tests.fakes import facts
from tests.fakes.foreign import MGR_USERS
from tests.fakes.plans import plan_for, steps_of_planner

AES_KEYS_SPEC = {"security": {"cephx": {"csi": {"keyType": "aes"}}}}
ONLY_AES256K = ("aes256k",)
BOTH_KEY_TYPES = ("aes", "aes256k")


def csi_user_entities(key_type, generation=""):
    """Return the CSI users with keys of this type. `generation` is the suffix of their names."""
    return tuple(
        AuthEntity(entity=f"{entity}{generation}", caps=caps.CAPS[entity], key_type=key_type)
        for entity in csi_users.ENTITIES
    )


def facts_with_csi_users(auth=(), ciphers=ONLY_AES256K, **ceph_fields):
    """Return the facts of a cluster in Kubernetes that already has the CSI users."""
    record = host_services.service_from_spec(facts.make_spec(), "csi", present=True).config_hash
    csi_service = Service(
        name="csi", installed=True, active="active", enabled=True, record=record, keyring=True
    )
    cluster_facts = facts.healthy_cluster()
    hosts = [
        replace(host, pods=True, ceph_version="20.2.4") for host in cluster_facts.hosts.values()
    ]
    hosts[0] = replace(hosts[0], services=(csi_service,))
    admin = AuthEntity(entity="client.admin", caps=caps.CAPS["client.admin"], key_type="aes256k")
    ceph = facts.ceph_state(auth=(admin, *auth), ciphers=ciphers, **ceph_fields)
    return facts.with_changes(cluster_facts, *hosts, cluster=ceph)


def service_changes(cluster_facts, **spec):
    """Return the reason and the service's settings for each planned change of a service."""
    steps = steps_of_planner(host_services.propose, facts.planner_context(cluster_facts, **spec))
    return [
        (change.reason, service.settings)
        for step in steps
        for change, service in _changes_with_services(step)
    ]


def _changes_with_services(step):
    """Pair each change of the step with its service."""
    services = [service for host in step.services for service in host.services]
    return zip(step.changes, services, strict=True)


def test_another_type_of_keys_is_only_used_for_new_users():
    ((reason, settings),) = service_changes(
        facts_with_csi_users(csi_user_entities("aes256k")), **AES_KEYS_SPEC
    )

    assert reason == (
        "spec.security.cephx.csi.keyType is aes, and client.csi-rbd-provisioner and 3 more have "
        "keys of the type aes256k: new users with the wanted type are created, and the old ones "
        "stay for mounted volumes"
    )
    assert settings == {
        "users": True,
        "key_type": "aes",
        "keys_renewed": True,
        "ciphers": ["aes", "aes256k"],
    }


@pytest.mark.parametrize(
    ("auth", "ciphers", "spec"),
    [
        (
            (*csi_user_entities("aes256k"), *csi_user_entities("aes", ".1")),
            BOTH_KEY_TYPES,
            AES_KEYS_SPEC,
        ),
        (
            csi_user_entities("aes256k"),
            ONLY_AES256K,
            {},
        ),  # a manifest that says nothing changes no key
        (csi_user_entities("aes"), (), AES_KEYS_SPEC),  # an older Ceph
        (
            csi_user_entities("aes256k"),
            ONLY_AES256K,
            {**AES_KEYS_SPEC, "csi": {"skipUserCreation": False}, "security": {}},
        ),
    ],
    ids=["renewed", "unsaid", "older", "none"],
)
def test_keys_of_the_right_type_need_nothing(auth, ciphers, spec):
    assert service_changes(facts_with_csi_users(auth, ciphers), **spec) == []


@pytest.mark.parametrize(
    ("cephx", "expected"),
    [
        ({}, "aes"),
        ({"csi": {"keyType": "aes256k"}}, "aes256k"),
        ({"allowedCiphers": ["aes256k"]}, "aes256k"),
        ({"allowedCiphers": ["aes", "aes256k"]}, "aes"),
    ],
)
def test_new_keys_work_with_any_kernel_unless_the_manifest_says_otherwise(cephx, expected):
    assert csi_users.key_type(facts.make_spec(security={"cephx": cephx})) == expected


def test_mons_accept_a_type_from_the_first_key_that_needs_it():
    spec = facts.make_spec()
    assert csi_users.settings(spec, None)["ciphers"] == ["aes", "aes256k"]
    assert csi_users.settings(spec, facts_with_csi_users().cluster)["ciphers"] == ["aes", "aes256k"]
    assert (
        csi_users.settings(spec, facts_with_csi_users(csi_user_entities("aes256k")).cluster)[
            "ciphers"
        ]
        == []
    )


def test_a_listed_type_that_the_mons_refuse_is_accepted_from_then_on():
    listed = {"security": {"cephx": {"allowedCiphers": ["aes", "aes256k"]}}}
    ((reason, settings),) = service_changes(
        facts_with_csi_users(csi_user_entities("aes256k")), **listed
    )
    assert reason == ("spec.security.cephx.allowedCiphers has aes, and the mons refuse such keys")
    assert settings["ciphers"] == ["aes", "aes256k"]


def test_a_type_that_the_manifest_leaves_out_stays_accepted_with_a_notice():
    listed = {"security": {"cephx": {"allowedCiphers": ["aes256k"]}}}
    cluster_facts = facts_with_csi_users(
        (*csi_user_entities("aes256k"), AuthEntity(entity="client.x", caps={}, key_type="aes")),
        BOTH_KEY_TYPES,
    )
    assert service_changes(cluster_facts, **listed) == []
    (notice,) = csi_users.notices(facts.make_spec(**listed), cluster_facts)
    assert notice.code == "CipherStillAccepted"
    assert notice.message == (
        "spec.security.cephx.allowedCiphers leaves out aes, but the mons still accept such keys, "
        "because 1 user has one: client.x; give them other keys, then run: ceph mon set "
        "auth_allowed_ciphers aes256k"
    )
    assert list(csi_users.notices(facts.make_spec(**listed), facts.healthy_cluster())) == []
    on_hosts = replace(facts.healthy_cluster(), cluster=cluster_facts.cluster)
    assert list(csi_users.notices(facts.make_spec(**listed), on_hosts)) == [notice]


MUTED = tuple(HealthMute(code=code, sticky=True) for code in csi_users.WARNINGS)
OUR_MUTES = {"owned": Owned(mutes=csi_users.WARNINGS), "mutes": MUTED}


@pytest.mark.parametrize(
    ("cluster_facts", "spec", "expected"),
    [
        (facts_with_csi_users(csi_user_entities("aes256k")), AES_KEYS_SPEC, csi_users.WARNINGS),
        (
            facts_with_csi_users(
                (*csi_user_entities("aes256k"), *csi_user_entities("aes", ".1")),
                BOTH_KEY_TYPES,
                **OUR_MUTES,
            ),
            AES_KEYS_SPEC,
            csi_users.WARNINGS,
        ),
        (
            facts_with_csi_users(csi_user_entities("aes", ".1"), BOTH_KEY_TYPES),
            AES_KEYS_SPEC,
            (),
        ),  # as Rook left it
        (facts_with_csi_users(csi_user_entities("aes256k")), {}, ()),
        (facts.healthy_cluster(), AES_KEYS_SPEC, ()),  # hosts have no drivers
        (replace(facts_with_csi_users(), cluster=None), {}, csi_users.WARNINGS),
    ],
    ids=["beginning", "since", "rooks", "unsaid", "hosts", "new"],
)
def test_warnings_about_keys_that_the_manifest_needs_are_muted(cluster_facts, spec, expected):
    assert csi_users.warnings_to_mute(facts.make_spec(**spec), cluster_facts) == expected


def test_the_manifest_may_unmute_them():
    unmuted = {"AUTH_INSECURE_KEYS_ALLOWED": {"policy": "unmute"}}
    spec = {**AES_KEYS_SPEC, "healthCheck": {"muteHealthWarning": unmuted}}
    (step,) = config.steps(
        facts.planner_context(facts_with_csi_users(csi_user_entities("aes256k")), **spec)
    )
    assert step.mutes == ("AUTH_INSECURE_CLIENT_KEY_TYPE", "AUTH_INSECURE_KEYS_CREATABLE")
    assert step.changes[0].reason == (
        "users of CSI have keys that Linux before 7.0 can use, and Ceph warns of such keys"
    )


def test_caps_of_the_newest_generation_are_kept():
    old = csi_user_entities("aes256k")[0]
    new, *other_new_users = csi_user_entities("aes", ".1")
    cluster_facts = facts_with_csi_users(
        (replace(old, caps={}), replace(new, caps={"mon": "allow r"}), *other_new_users),
        BOTH_KEY_TYPES,
    )
    ((_, user),) = caps.plan_repairs(cluster_facts)
    assert user.entity == "client.csi-rbd-provisioner.1"


def test_a_converged_cluster_has_an_empty_plan():
    cluster_facts = facts_with_csi_users(
        (*MGR_USERS, *csi_user_entities("aes256k"), *csi_user_entities("aes", ".1")),
        BOTH_KEY_TYPES,
        **OUR_MUTES,
    )
    assert plan_for(facts.make_spec(mgr={"count": 2}, **AES_KEYS_SPEC), cluster_facts).steps == ()


def rotation_spec(generation, **policy_fields):
    """Return spec fields that ask for this generation of CSI keys."""
    policy = {"keyRotationPolicy": "KeyGeneration", "keyGeneration": generation, **policy_fields}
    return {"security": {"cephx": {"csi": policy}}}


@pytest.mark.parametrize(
    ("limit", "suffixes"),
    [
        ({}, []),
        ({"keepPriorKeyCountMax": None}, []),
        ({"keepPriorKeyCountMax": 2}, []),
        ({"keepPriorKeyCountMax": 1}, [""]),
        ({"keepPriorKeyCountMax": 0}, [".2", ""]),
    ],
)
def test_a_rotation_makes_new_users_and_removes_old_ones_only_if_asked(limit, suffixes):
    cluster_facts = facts_with_csi_users(
        (*csi_user_entities("aes"), *csi_user_entities("aes", ".2")), BOTH_KEY_TYPES
    )

    ((reason, settings),) = service_changes(cluster_facts, **rotation_spec(10, **limit))

    assert reason.startswith("the drivers get users of generation 10")
    assert settings["generation"] == 10
    expected = [f"{entity}{suffix}" for entity in csi_users.ENTITIES for suffix in suffixes]
    assert settings.get("retired", []) == expected


def test_a_rotation_that_was_cut_off_before_the_secrets_goes_on_and_spares_the_newest_users():
    ((_, settings),) = service_changes(
        facts_with_csi_users(csi_user_entities("aes", ".3"), BOTH_KEY_TYPES),
        **rotation_spec(2, keepPriorKeyCountMax=0),
    )

    assert "retired" not in settings


@pytest.mark.parametrize(
    ("second_type", "text"),
    [("aes256k", "and client.csi-rbd-node have keys"), ("none", "has a key")],
)
def test_only_users_with_the_named_key_type_are_listed(second_type, text):
    auth = (
        csi_user_entities("aes256k")[0],
        csi_user_entities(second_type)[1],
        *csi_user_entities("aes")[2:],
    )
    ((reason, _),) = service_changes(facts_with_csi_users(auth), **AES_KEYS_SPEC)
    assert f"client.csi-rbd-provisioner {text} of the type aes256k" in reason


def test_a_removed_user_comes_back():
    ((reason, _),) = service_changes(facts_with_csi_users(csi_user_entities("aes256k")[1:]))
    assert reason == "Ceph no longer has its user client.csi-rbd-provisioner, so it gets a new key"
