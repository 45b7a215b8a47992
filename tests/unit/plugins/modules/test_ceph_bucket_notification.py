"""Whose topics the module changes.

A tenant is a namespace other than the cluster's, here `team`. `owner` is the RGW user that owns the
topic, and `take_over` is the annotation that asks to adopt it. `record` is our config-key entry for
the topic: empty if there is none, `new-7` during its creation, `abc:s-7` if we created it, and
`taken-abc:s-7` if we adopted it. 7 is the id of the store's metadata pool.
"""

from contextlib import nullcontext
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.s3 import client, notifications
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


class Bucket:
    """The notifications of a bucket that have one id. As in Ceph, they are sorted by topic.

    A removal aims at the first one. It misses one in `old` until that is written again, and it
    always misses one in `stuck`. One in `unwritable` has lost its topic.
    """

    def __init__(self, topics, old=(), stuck=(), unwritable=()):
        self.topics, self._old = list(topics), set(old)
        self._stuck, self._unwritable = stuck, unwritable

    def bucket_owner(self, _bucket):
        return "owner"

    def arn(self, topic):
        return f"arn:aws:sns:s::{topic}"

    def notifications_named(self, _user, _bucket, name):
        wanted = {"name": name, "events": []}
        return [notifications.configuration(wanted, self.arn(topic)) for topic in self.topics]

    def write_notification(self, _user, _bucket, notification):
        topic = notifications.topic_of(notification)
        if topic in self._unwritable:
            raise client.S3Error("NoSuchKey")
        self.topics = sorted(self.topics + [topic] * (topic not in self.topics))
        self._old.discard(topic)

    def remove_notification(self, *_arguments):
        if self.topics[0] not in {*self._old, *self._stuck}:
            del self.topics[0]


ENTRY = {name: option.get("default") for name, option in module._NOTIFICATION.items()} | {
    "name": "changes",
    "store": "s",
    "namespace": "team",
    "topic": "hook",
    "bucket": "b",
}


def make_writer(monkeypatch, bucket):
    monkeypatch.setattr(module.store_events, "StoreEvents", lambda *_: bucket)
    monkeypatch.setattr(module.managed_resources, "delete_record", Mock())
    ceph = Mock(command=lambda _: {"pools": [{"pool_name": "s.rgw.meta", "pool": 7}]})
    return module.NotificationWriter(ceph, {"namespace": "", "secrets": {}}, check=False)


@pytest.mark.parametrize(
    ("topics", "faults", "error"),
    [
        (["hook"], {}, ""),
        (["hook", "hook"], {}, ""),
        (["hook"], {"old": ["hook"]}, ""),
        (["hook"], {"unwritable": ["hook"]}, ""),
        (["hook"], {"stuck": ["hook"]}, "still sends"),
        (["hook"], {"old": ["hook"], "unwritable": ["hook"]}, "still sends"),
        (["other"], {}, ""),
        (["hook", "other"], {"unwritable": ["other"]}, ""),
        (["hook", "other"], {"old": ["hook"]}, ""),
        (["another", "hook", "other"], {}, ""),
        (["another", "hook"], {"old": ["another", "hook"]}, ""),
        (["another", "hook"], {"stuck": ["hook"]}, "still sends"),
        (["another", "hook"], {"stuck": ["another"]}, "still sends"),
        (["another", "hook"], {"unwritable": ["another"]}, "topic another"),
    ],
)
def test_a_notification_is_forgotten_only_when_its_bucket_has_lost_it(
    monkeypatch, topics, faults, error
):
    bucket = Bucket(topics, **faults)
    writer = make_writer(monkeypatch, bucket)

    with pytest.raises(module.HostError, match=error) if error else nullcontext():
        writer.remove_notification(ENTRY)

    assert bucket.topics == [topic for topic in topics if error or topic != "hook"]
    assert module.managed_resources.delete_record.called is not bool(error)


@pytest.mark.parametrize("earlier_topic", ["another", "other"])
@pytest.mark.parametrize("is_old", [False, True])
def test_a_notification_with_a_new_topic_leaves_the_earlier_one(monkeypatch, earlier_topic, is_old):
    monkeypatch.setattr(module.config_keys, "get", lambda *_: "abc-7")
    monkeypatch.setattr(module.managed_resources, "write_record", Mock())
    bucket = Bucket([earlier_topic], old=[earlier_topic] * is_old)

    make_writer(monkeypatch, bucket).write_notification(ENTRY | {"record": "def"})

    assert bucket.topics == ["hook"]
