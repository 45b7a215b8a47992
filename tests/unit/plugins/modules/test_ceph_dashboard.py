"""Test the setup of the dashboard.

After the dashboard is turned on, Ceph does not know its commands for a while.
"""

import errno
import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import config_view, owned
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_dashboard

from tests.unit.plugins.modules.conftest import Answer

CERTIFICATE = "dashboard create-self-signed-cert"
CREATE, CHANGE = "dashboard ac-user-create", "dashboard ac-user-set-password"
UNKNOWN = CephError(errno.EINVAL, "no valid command found")
TIMEOUT_ERROR = CephError(errno.ETIMEDOUT, "the cluster did not answer within 15 s")
ABSENT = CephError(errno.ENOENT, "no such key")
MARKER = "hunter2-4711"


@pytest.fixture
def set_dashboard_state(ceph):
    """Return a function that puts the fake cluster's dashboard in the given state."""

    def make(*, certificate=False, users=(), password=""):
        login = {"username": "admin", "password": password} if password else ABSENT
        keys = {
            "mgr/dashboard/accessdb_v2": {"users": {name: {} for name in users}},
            "ceph-orchestrator/dashboard": login,
        }
        ceph.answers |= {
            "mgr dump": {"active_name": "a"},
            "config-key exists": lambda key: (
                "" if certificate and key == "mgr/dashboard/crt" else ABSENT
            ),
            "config-key get": lambda key: keys[key],
        }

    return make


def write_prefixes(ceph):
    """Return the prefixes of the commands that changed something."""
    return [prefix for prefix, _ in ceph.changes()]


def sent_password(ceph, prefix):
    """Return the input data of the first command with this prefix: a password or a JSON login."""
    return next(arguments["inbuf"].decode() for name, arguments in ceph.sent if name == prefix)


@pytest.mark.parametrize("first", [UNKNOWN, TIMEOUT_ERROR], ids=["unknown", "hanging"])
def test_an_unknown_command_is_repeated(run_module, ceph, set_dashboard_state, first) -> None:
    set_dashboard_state(users=["admin"])
    ceph.answers[CERTIFICATE] = [Answer(first), Answer(first), Answer("")]
    assert run_module(ceph_dashboard, pause=0)["changes"] == ["certificate"]
    assert write_prefixes(ceph) == [CERTIFICATE] * 3


def test_another_error_is_final(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state(users=["admin"])
    ceph.answers[CERTIFICATE] = CephError(errno.EACCES, "access denied")
    assert run_module(ceph_dashboard, pause=0)["msg"] == "access denied"
    assert write_prefixes(ceph) == [CERTIFICATE]


def test_the_number_of_attempts_is_limited(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state(users=["admin"])
    ceph.answers[CERTIFICATE] = UNKNOWN
    result = run_module(ceph_dashboard, pause=0, attempts=5)
    assert result["msg"] == ("the dashboard is not ready: asked 5 times; no valid command found")
    assert write_prefixes(ceph) == [CERTIFICATE] * 5


def test_an_existing_certificate_is_never_replaced(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state(certificate=True, users=["admin"])
    assert run_module(ceph_dashboard)["changed"] is False
    assert write_prefixes(ceph) == []


def test_without_ssl_no_certificate_is_made(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state(users=["admin"])
    assert run_module(ceph_dashboard, certificate=False)["changed"] is False
    assert write_prefixes(ceph) == []


def test_a_random_password_is_stored_before_the_user_gets_it(
    run_module, ceph, set_dashboard_state
) -> None:
    set_dashboard_state(certificate=True)
    result = run_module(ceph_dashboard)
    assert write_prefixes(ceph) == ["config-key set", CREATE]
    generated_password = sent_password(ceph, CREATE)
    assert len(generated_password) == 20
    assert json.loads(sent_password(ceph, "config-key set")) == {
        "username": "admin",
        "password": generated_password,
    }
    assert generated_password not in json.dumps(result)


def test_after_a_failure_the_new_user_gets_the_stored_password(
    run_module, ceph, set_dashboard_state
) -> None:
    set_dashboard_state(certificate=True, password=MARKER)
    run_module(ceph_dashboard)
    assert sent_password(ceph, CREATE) == MARKER


def test_a_given_password_is_stored_after_the_user_got_it(
    run_module, ceph, set_dashboard_state
) -> None:
    set_dashboard_state(certificate=True)
    run_module(ceph_dashboard, password=MARKER)
    assert write_prefixes(ceph) == [CREATE, "config-key set"]
    assert sent_password(ceph, CREATE) == MARKER


@pytest.mark.parametrize("ending", ["", "\n", "\r\n", "\n\n"])
def test_the_stored_password_is_the_one_that_the_dashboard_takes(
    run_module, ceph, set_dashboard_state, ending
):
    set_dashboard_state(certificate=True)
    run_module(ceph_dashboard, password=MARKER + ending)
    stored = json.loads(sent_password(ceph, "config-key set"))
    assert stored["password"] == MARKER
    state = {"certificate": True, "accounts": {}, "login": stored}
    assert config_view.describe_dashboard(state)["password"] == owned.digest(MARKER + ending)


def test_a_password_that_was_stored_with_its_line_break_is_stored_again(
    run_module, ceph, set_dashboard_state
):
    set_dashboard_state(certificate=True, users=["admin"], password=f"{MARKER}\n")
    assert run_module(ceph_dashboard, password=f"{MARKER}\n")["changes"] == ["password"]
    assert json.loads(sent_password(ceph, "config-key set"))["password"] == MARKER


def test_only_a_different_password_is_set(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state(certificate=True, users=["admin"], password=f"{MARKER}-old")
    assert run_module(ceph_dashboard, password=MARKER)["changes"] == ["password"]
    assert write_prefixes(ceph) == [CHANGE, "config-key set"]
    set_dashboard_state(certificate=True, users=["admin"], password=MARKER)
    assert run_module(ceph_dashboard, password=MARKER)["changed"] is False


def test_an_existing_admin_keeps_the_password(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state(certificate=True, users=["admin"])
    assert run_module(ceph_dashboard)["changed"] is False


def test_commands_and_messages_do_not_show_the_password(
    run_module, ceph, set_dashboard_state
) -> None:
    set_dashboard_state(certificate=True)
    ceph.answers[CREATE] = CephError(errno.EPERM, f"'{MARKER}' will not do")
    result = run_module(ceph_dashboard, password=MARKER)
    assert result["msg"] == "'********' will not do"
    for _, arguments in ceph.sent:
        assert MARKER not in str({**arguments, "inbuf": ""})


def test_check_mode(run_module, ceph, set_dashboard_state) -> None:
    set_dashboard_state()
    assert run_module(ceph_dashboard, check=True)["changes"] == ["certificate", "user"]
    assert write_prefixes(ceph) == []
