"""Test that the note about old keys names only the steps that are left.

The note is the notice `KeysInsecure`.
"""

import pytest

from orchestrator.model.facts import AuthEntity
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.unit.planning.upgrades.test_turns import status_with_checks

CODES = ("AUTH_INSECURE_SERVICE_KEY_TYPE", "AUTH_INSECURE_SERVICE_TICKETS")
ROTATION_SETTINGS = {"keyType": "aes256k", "keyRotationPolicy": "KeyGeneration", "keyGeneration": 2}
COMMAND = "run `ceph mon set auth_service_cipher aes256k`"


def advice_for_old_key(old_key, policy, generation):
    """Return the advice in the note, if only the user `old_key` has a key of the old type.

    `policy` is the manifest's `cephx.daemon`, and `generation` is that of the OSDs' keys.
    """
    types = {"osd.0": "aes256k", old_key: "aes"}
    ceph_state = facts.ceph_state(
        status=status_with_checks(*CODES, severity="HEALTH_ERR"),
        ciphers=("aes", "aes256k"),
        auth=tuple(AuthEntity(entity=name, caps={}, key_type=types[name]) for name in types),
        intents={"keys/osd": {"keyGeneration": generation}},
    )
    spec = facts.make_spec(security={"cephx": {"daemon": policy}})
    plan = plan_for(spec, facts.with_changes(facts.healthy_cluster(), cluster=ceph_state))
    (note,) = [note.message for note in plan.notices if note.code == "KeysInsecure"]
    return note.partition("keep working; ")[2]


def test_after_the_rotation_only_the_command_is_left_although_the_health_lags():
    assert advice_for_old_key("client.app", ROTATION_SETTINGS, generation=2) == COMMAND


@pytest.mark.parametrize(
    ("old_key", "policy", "generation", "expected_text"),
    [
        ("osd.1", {}, 1, "keyType: aes256k, keyRotationPolicy: KeyGeneration, keyGeneration: 2,"),
        ("osd.1", ROTATION_SETTINGS, 1, "let the rotation that the manifest asks for finish"),
        ("mon.", ROTATION_SETTINGS, 2, "daemon set keyGeneration: 3, and"),
        ("mds.gone", ROTATION_SETTINGS, 2, "replace the keys of mds.gone yourself"),
    ],
)
def test_an_old_key_gets_the_step_that_replaces_it(old_key, policy, generation, expected_text):
    first, last = advice_for_old_key(old_key, policy, generation).split("; then ")
    assert expected_text in first
    assert last == COMMAND
