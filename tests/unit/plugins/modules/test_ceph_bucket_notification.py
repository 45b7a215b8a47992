"""Whose topics the module changes.

A tenant is a namespace other than the cluster's, here `team`. `owner` is the RGW user that owns the
topic, and `take_over` is the annotation that asks to adopt it. `record` is our config-key entry for
the topic: empty if there is none, `new-7` during its creation, `abc:s-7` if we created it, and
`taken-abc:s-7` if we adopted it. 7 is the id of the store's metadata pool.
"""

from contextlib import nullcontext
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_bucket_notification as module,
)

OUR_RGW_USER = "rgw-admin-ops-user"


@pytest.fixture
def is_topic_changed(monkeypatch):
    """Return a function that tells whether an existing topic is changed, or removed."""

    def run(state, namespace, owner, record, *, take_over=False):
        records = {"hook": record}
        monkeypatch.setattr(module.config_keys, "get", lambda *_: records.get("hook"))
        monkeypatch.setattr(module.managed_resources, "write_record", Mock())
        monkeypatch.setattr(module.managed_resources, "delete_record", lambda *_: records.clear())
        store = Mock(topic=lambda _: {"owner": owner}, arn=lambda _: "arn:aws:sns:s::hook")
        monkeypatch.setattr(module.store_events, "StoreEvents", lambda *_: store)
        ceph = Mock(command=lambda _: {"pools": [{"pool_name": "s.rgw.meta", "pool": 7}]})
        writer = module.NotificationWriter(
            ceph, {"namespace": "rook-ceph", "secrets": {}}, check=False
        )
        topic = {name: option.get("default") for name, option in module._TOPIC.items()}
        topic |= {"name": "hook", "store": "s", "uri": "http://192.0.2.9"}
        topic |= {"namespace": namespace, "take_over": take_over, "state": state}
        writer.apply(
            [topic], state, writer.write_topic if state == "present" else writer.remove_topic
        )
        return store.write_topic.called or store.remove_topic.called

    return run


@pytest.mark.parametrize("state", ["present", "absent"])
class TestOwners:
    @pytest.mark.parametrize("record", ["", "new-7", "abc:s-7", "taken-abc:s-7"])
    def test_a_tenant_never_changes_the_topic_of_another_user(
        self, is_topic_changed, state, record
    ):
        assert not is_topic_changed(state, "team", "alice", record, take_over=True)

    @pytest.mark.parametrize("owner", ["alice", ""])
    def test_a_failed_creation_reserves_no_name(self, is_topic_changed, state, owner):
        assert not is_topic_changed(state, "rook-ceph", owner, "new-7")

    @pytest.mark.parametrize("owner", [OUR_RGW_USER, ""])
    def test_a_tenant_changes_its_own_topic(self, is_topic_changed, state, owner):
        assert is_topic_changed(state, "team", owner, "abc:s-7")

    def test_an_admin_takes_a_topic_over(self, is_topic_changed, state):
        assert is_topic_changed(state, "rook-ceph", "alice", "", take_over=True)
        assert is_topic_changed(state, "rook-ceph", "alice", "taken-abc:s-7")


def test_the_annotation_of_a_tenant_is_ignored(is_topic_changed):
    assert not is_topic_changed("present", "team", OUR_RGW_USER, "", take_over=True)


@pytest.mark.parametrize(
    ("topics_of_copies", "is_effective", "left", "keeps_record"),
    [
        (["hook"], True, [], False),
        (["hook", "hook"], True, [], False),
        (["hook", "of-others"], True, ["of-others"], False),
        (["hook"], False, ["hook"], True),
    ],
)
def test_a_notification_is_forgotten_only_when_its_bucket_has_lost_it(
    monkeypatch, topics_of_copies, is_effective, left, keeps_record
):
    copies = list(topics_of_copies)
    store = Mock(
        notifications_named=lambda *_: list(copies),
        remove_notification=lambda *_: is_effective and copies.pop(0),
    )
    delete_record = Mock()
    monkeypatch.setattr(module.store_events, "StoreEvents", lambda *_: store)
    monkeypatch.setattr(module.notifications, "topic_of", lambda copy: copy)
    monkeypatch.setattr(module.managed_resources, "delete_record", delete_record)
    ceph = Mock(command=lambda _: {"pools": [{"pool_name": "s.rgw.meta", "pool": 7}]})
    writer = module.NotificationWriter(ceph, {"namespace": "", "secrets": {}}, check=False)
    entry = {name: option.get("default") for name, option in module._NOTIFICATION.items()}
    entry |= {"name": "changes", "store": "s", "namespace": "team", "topic": "hook", "bucket": "b"}

    with pytest.raises(module.HostError, match="still sends") if keeps_record else nullcontext():
        writer.remove_notification(entry)

    assert copies == left
    assert delete_record.called is not keeps_record
