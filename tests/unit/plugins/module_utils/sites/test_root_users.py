"""Before Ceph 19.2.3, the master zone does not tell another zone the account of a user."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import (
    object_stores,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import (
    accounts,
    user_commands,
)

ACCOUNT = {"id": "RGW1", "name": "team", "root_user": "root", "zone": "second"}
OF_MASTER = {("account", "get"): {"name": "team"}, ("user", "info"): {"user_id": "root"}}


def removal_commands(monkeypatch, local_user):
    """Return the commands that remove the account. `local_user` is this zone's copy of root."""

    def here(_user, words):
        assert words == ("user", "info", "--uid=root")
        if local_user is None:
            raise HostError("no user info saved")
        return local_user

    monkeypatch.setattr(user_commands, "query", lambda _, words: OF_MASTER.get(words[:2], []))
    monkeypatch.setattr(object_stores, "query_for_user", here)
    return accounts.removal_commands(ACCOUNT, ())


def test_the_local_copy_tells_whose_root_user_it_is(monkeypatch):
    assert removal_commands(monkeypatch, {"account_id": "RGW1"}) == [
        ("user", "rm", "--uid=root"),
        ("account", "rm", "--account-id=RGW1"),
    ]


@pytest.mark.parametrize(
    ("local_user", "words"), [({"account_id": ""}, "is not its root user"), (None, "is synced")]
)
def test_a_namesake_or_an_unknown_user_is_left_alone(monkeypatch, local_user, words):
    with pytest.raises(HostError, match=words):
        removal_commands(monkeypatch, local_user)
