"""Creates, updates and removes the topics of object stores and the notifications of buckets."""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_bucket_notification
short_description: Manage topics, and the notifications that send the events of buckets to them
version_added: 0.2.0
description:
  - Sends S3 and SNS requests to a gateway of the store. A bucket's other notifications stay.
  - New topics belong to the user C(rgw-admin-ops-user), which is created if it is missing.
  - The topic of another user is changed or removed only after it was taken over. In Kubernetes,
    only an entry of the cluster's own namespace can do that, or use O(topics[].take_over).
  - The result has no keys and no URI of an endpoint.
  - If one entry fails, the others are still processed. The module then fails and names that entry.
extends_documentation_fragment:
  - ceph_orchestrator.ceph.cluster
  - ceph_orchestrator.ceph.changing
  - ceph_orchestrator.ceph.gateways
options:
  secrets:
    description: On hosts, the values for O(topics[].login_from), by name and key.
    type: dict
    default: {}
  topics:
    description: The topics.
    type: list
    elements: dict
    default: []
    suboptions:
      name: &name
        description: The name in Ceph.
        type: str
        required: true
      namespace: &namespace
        description: The namespace of the object that describes it.
        type: str
        default: default
      store: &store
        description: The object store.
        type: str
        required: true
      realm: &realm
        description: The realm, if it is not named after the store. Empty for Ceph's default.
        type: str
      zonegroup: &zonegroup
        description: The zone group, if it is not named after the store. Empty for Ceph's default.
        type: str
      zone: &zone
        description: The zone, if it is not named after the store.
        type: str
      record: &record
        description: A hash of the desired configuration. It is stored in the cluster, so that later
          runs can detect changes.
        type: str
        default: ""
      take_over: &take_over
        description: Whether to change it if somebody else created it with other settings.
        type: bool
        default: false
      state: &state
        description: Whether it must exist.
        type: str
        choices: [present, absent]
        default: present
      uri:
        description: Where the events go. It may have a password.
        type: str
      login_from:
        description:
          - Replaces the C(user) or the C(password) in the URI. Each has the C(name) and C(key) of
            an entry in O(secrets). In Kubernetes, it names a Secret in the topic's namespace.
        type: dict
        default: {}
      persistent:
        description: Whether the store queues the events.
        type: bool
        default: false
      opaque_data:
        description: A string that is included in each event.
        type: str
        default: ""
      attributes:
        description: Further attributes with Ceph's names, such as C(verify-ssl).
        type: dict
        default: {}
  notifications:
    description: The notifications, each for one bucket.
    type: list
    elements: dict
    default: []
    suboptions:
      name: *name
      namespace: *namespace
      store: *store
      realm: *realm
      zonegroup: *zonegroup
      zone: *zone
      record: *record
      take_over: *take_over
      state: *state
      topic:
        description: The name of the topic.
        type: str
        required: true
      bucket:
        description: The name of the bucket.
        type: str
        required: true
      user:
        description: The user who must own the bucket. A removal does not need it.
        type: str
      events:
        description: The types of events. An empty list means all events for created and removed
          objects.
        type: list
        elements: str
        default: []
      key_filters:
        description: Rules for the object's key, each with C(name) and C(value).
        type: list
        elements: dict
        default: []
      metadata_filters:
        description: Metadata that the object must have, each with C(name) and C(value).
        type: list
        elements: dict
        default: []
      tag_filters:
        description: Tags that the object must have, each with C(name) and C(value).
        type: list
        elements: dict
        default: []
attributes:
  diff_mode:
    description: It shows what is written and what is removed.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Send the events of a bucket to a web server
  ceph_orchestrator.ceph.ceph_bucket_notification:
    topics:
      - {name: hook, store: objects, uri: "http://hook.example.com:8080"}
    notifications:
      - {name: changes, store: objects, topic: hook, bucket: photos, user: alice}
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: topic shop/uploads, code: Failed, message: AccessDenied}]
commands:
  description: What was done, or would be done in check mode.
  returned: always
  type: list
  elements: str
  sample: ["write topic default/hook of object store objects"]
"""


from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.ceph import config_keys
from ..module_utils.cluster import cluster, commands, managed_resources
from ..module_utils.cluster.rgw import object_stores
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.common.managed_file import HostError
from ..module_utils.s3 import arguments, given_keys, notifications, store_events, topics
from ..module_utils.s3.client import S3Error
from ..module_utils.shared.stored import NEW_MARK, RGW_ADMIN_USER, TAKEN_PREFIX

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping, Sequence
    from xml.etree import ElementTree as ET

    from ..module_utils.ceph.ceph_client import CephClient

    Entry = Mapping[str, Any]

TOPIC = "CephBucketTopic"
NOTIFICATION = "CephBucketNotification"
_COMMON: dict[str, dict[str, Any]] = {
    "name": {"type": "str", "required": True},
    "namespace": {"type": "str", "default": "default"},
    **arguments.STORE,
    "record": {"type": "str", "default": ""},
    "take_over": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}
_TOPIC = {
    **_COMMON,
    "uri": {"type": "str", "no_log": True},
    "login_from": {"type": "dict", "default": {}},
    "persistent": {"type": "bool", "default": False},
    "opaque_data": {"type": "str", "default": ""},
    "attributes": {"type": "dict", "default": {}},
}
_RULES = {"type": "list", "elements": "dict", "default": [], "no_log": False}
_NOTIFICATION = {
    **_COMMON,
    "topic": {"type": "str", "required": True},
    "bucket": {"type": "str", "required": True},
    "user": {"type": "str"},
    "events": {"type": "list", "elements": "str", "default": []},
    **dict.fromkeys(("key_filters", "metadata_filters", "tag_filters"), _RULES),
}


class NotificationWriter:
    """Writes and removes topics and bucket notifications.

    An `entry` is one item of the module's options `topics` or `notifications`. Each `write_*` and
    `remove_*` method returns whether it changed something. A "tenant" is a Kubernetes namespace
    other than the cluster's.

    A "record" is the key in the mons' config-key store that marks a topic or notification as ours.
    Its value is `HASH-POOL`. HASH is the config hash of the manifest (`entry["record"]`), or `new`
    (NEW_MARK) while we create the object. POOL is the id of the store's metadata pool, so a record
    does not count for a store that was created again. The value begins with `taken-`
    (TAKEN_PREFIX) if we took the object over from somebody else.
    """

    def __init__(self, ceph: CephClient, parameters: Entry, *, check: bool) -> None:
        self._ceph, self._check = ceph, check
        self._namespace, self._secrets = parameters["namespace"], parameters["secrets"]
        self._pools = {
            pool["pool_name"]: pool["pool"] for pool in ceph.command("osd dump")["pools"]
        }
        self._stores: dict[str, store_events.StoreEvents] = {}
        self._failed_topics: set[tuple[str, str]] = set()
        self.written: set[tuple[str, ...]] = set()
        self.change_log: list[str] = []
        self.failures: list[Failure] = []

    def apply(self, entries: Sequence[Entry], state: str, action: Callable[[Entry], bool]) -> None:
        """Run `action` for each entry with this `state`, and collect the changes and failures."""
        for entry in entries:
            if entry["state"] != state:
                continue
            try:
                if action(entry):
                    verb = "write" if state == "present" else "remove"
                    self.change_log.append(f"{verb} {_subject(entry)}")
            except ANY_ERROR as error:
                self.failures.append(Failure(_subject(entry), error))
                if "bucket" not in entry:  # the entry is a topic
                    self._failed_topics.add((entry["store"], entry["name"]))

    def write_topic(self, topic: Entry) -> bool:
        if self._check and not self._meta_pool_id(topic):  # a real run may create the store first
            return True
        store = self._store(topic)
        wanted = topics.attributes(topic, self._endpoint(topic))
        existing = store.topic(topic["name"])
        differing = topics.differences(wanted, existing) if existing else []
        if existing and not self._is_ours(topic, existing):
            self._begin_takeover(topic, existing, differing)
        record = self._check_ownership(TOPIC, topic, exists=bool(existing), differing=differing)
        changed = bool(differing) or not existing
        if changed and not self._check:
            store.write_topic(topic["name"], wanted, existing)
        if not self._check:  # the status shows the topic's ARN, which has the zone group
            zone_group = store.arn(topic["name"]).split(":")[3]
            record.write(f"{topic['record']}:{zone_group}")
        return changed

    def remove_topic(self, topic: Entry) -> bool:
        existing = self._store(topic).topic(topic["name"]) if self._meta_pool_id(topic) else None
        if existing and self._has_other_owner(topic, existing):
            existing = None
        if not self._check:
            if existing:
                self._store(topic).remove_topic(existing)
            managed_resources.delete_record(self._ceph, TOPIC, _record_name(topic))
        return bool(existing)

    def _belongs_to_tenant(self, topic: Entry) -> bool:
        return bool(self._namespace) and topic["namespace"] != self._namespace

    def _is_ours(self, topic: Entry, existing: Entry) -> bool:
        has_current_record = self._record_text(TOPIC, topic).endswith(
            f"-{self._meta_pool_id(topic)}"
        )
        return has_current_record and not self._has_other_owner(topic, existing)

    def _has_other_owner(self, topic: Entry, existing: Entry) -> bool:
        """Return whether another user owns the topic, even if we have a record for its name."""
        owner = store_events.owner_of(existing)
        record = self._record_text(TOPIC, topic)
        if not owner:
            # We only began to create a topic of this name, so an ownerless one is not from us.
            return record.startswith(f"{NEW_MARK}-")
        if owner == RGW_ADMIN_USER:  # the user with which we create topics
            return False
        is_taken_over = record.startswith(TAKEN_PREFIX) or topic["take_over"]
        return self._belongs_to_tenant(topic) or not is_taken_over

    def _begin_takeover(self, topic: Entry, existing: Entry, differing: Sequence[str]) -> None:
        """Delete our stale record. Raise HostError if a tenant may not take over this topic."""
        if not self._check:
            managed_resources.delete_record(self._ceph, TOPIC, _record_name(topic))
        if not self._belongs_to_tenant(topic):
            return
        if store_events.owner_of(existing) not in {"", RGW_ADMIN_USER}:
            raise HostError("another user of the store has this name. Choose another name")
        if differing:
            raise HostError(
                "it exists already with other settings, and was not created here. "
                "Make the manifest agree, or choose another name"
            )

    def write_notification(self, entry: Entry) -> bool:
        if (entry["store"], entry["topic"]) in self._failed_topics:
            raise HostError(f"its topic {entry['topic']} is not ready")
        if self._check and not self._exists_already(entry):
            return True
        store = self._store(entry)
        user_and_bucket = (entry["user"], entry["bucket"])
        wanted = notifications.configuration(entry, store.arn(entry["topic"]))
        present = store.notifications_named(*user_and_bucket, entry["name"])
        # A notification that we created for an earlier topic is ours, and needs no takeover.
        unrecorded = [
            old for old in present if not self._had_topic(entry, notifications.topic_of(old))
        ]
        differing = [name for old in unrecorded for name in notifications.differences(wanted, old)]
        record = self._check_ownership(
            NOTIFICATION, entry, exists=bool(unrecorded), differing=differing
        )
        earlier_topics = sorted(set(map(notifications.topic_of, present)) - {entry["topic"]})
        # Before Ceph 19, a bucket stores its own copy of the topic. So also write the notification
        # if its hash (`record`) has changed.
        is_outdated = not present or bool(earlier_topics or differing)
        changed = is_outdated or not self._is_recorded(entry)
        if changed and not self._check:
            store.write_notification(*user_and_bucket, wanted)
            # Ceph keeps the notification for an earlier topic beside the new one.
            for topic in earlier_topics:
                self._remove_until_gone({**entry, "topic": topic}, entry["user"])
        record.write(entry["record"])
        self.written.add(_notification_key(entry))
        return changed

    def _had_topic(self, entry: Entry, topic: str) -> bool:
        """Return whether we created this notification earlier, for the different topic `topic`."""
        earlier = {**entry, "topic": topic}
        return topic != entry["topic"] and bool(self._record_text(NOTIFICATION, earlier))

    def remove_notification(self, entry: Entry) -> bool:
        """Remove a notification from its bucket. Return whether there was one to remove.

        Both the id and the topic must match. A notification with the same id and another topic
        belongs to somebody else, so it stays.
        """
        bucket, name = entry["bucket"], entry["name"]
        owner = self._store(entry).bucket_owner(bucket) if self._meta_pool_id(entry) else ""
        present = self._store(entry).notifications_named(owner, bucket, name) if owner else []
        is_ours = entry["topic"] in map(notifications.topic_of, present)
        if not self._check:
            if is_ours:
                self._remove_until_gone(entry, owner)
            managed_resources.delete_record(self._ceph, NOTIFICATION, _record_name(entry))
        return is_ours

    def _remove_until_gone(self, entry: Entry, user: str) -> None:
        """Remove the notification with the entry's id and topic, or fail, so that its record stays.

        A request names only the id, and Ceph removes the first notification that has it. So those
        of other topics that come before ours must go too, and are then written back.
        """
        store, bucket, name = self._store(entry), entry["bucket"], entry["name"]
        left = before = store.notifications_named(user, bucket, name)
        try:
            for __ in before:
                if entry["topic"] in map(notifications.topic_of, left):
                    left = self._remove_first(entry, user, left)
        finally:
            remaining = store.notifications_named(user, bucket, name)
            remaining_topics = set(map(notifications.topic_of, remaining))
            for notification in before:
                if notifications.topic_of(notification) not in {*remaining_topics, entry["topic"]}:
                    store.write_notification(user, bucket, notification)
        if entry["topic"] in remaining_topics:
            raise HostError(
                f"the RGW has accepted its removal, but bucket {bucket} still sends these events; "
                f"`radosgw-admin notification rm --bucket {bucket}` removes all its notifications"
            )

    def _remove_first(self, entry: Entry, user: str, present: list[ET.Element]) -> list[ET.Element]:
        """Try to remove the first notification with the entry's id. Return those that are left.

        Ceph derives the key to remove from the topic's name as the bucket has stored it, and
        answers with success even if there is no such key. The format `notification_v2` stores that
        name differently than Ceph 18 does. Writing the notification again stores the name that
        this RGW expects, so that is tried if a removal had no effect.
        """
        store, bucket, name = self._store(entry), entry["bucket"], entry["name"]
        topic = notifications.topic_of(present[0])
        if topic != entry["topic"]:
            try:  # never remove what could not be written back
                store.write_notification(user, bucket, present[0])
            except S3Error as error:
                raise HostError(
                    f"it stays, because Ceph would first remove the one for topic {topic} with the "
                    f"same id, which could not be written back: {error}"
                ) from error
        store.remove_notification(user, bucket, name)
        left = store.notifications_named(user, bucket, name)
        if len(left) < len(present):
            return left
        with suppress(S3Error):  # its topic may be gone, and the caller reports that it stays
            store.write_notification(user, bucket, present[0])
            store.remove_notification(user, bucket, name)
        return store.notifications_named(user, bucket, name)

    def _exists_already(self, entry: Entry) -> bool:
        """Return whether the object store, the topic and the bucket all exist.

        In check mode, they may not have been created yet.
        """
        store = self._store(entry) if self._meta_pool_id(entry) else None
        return bool(store and store.topic(entry["topic"]) and store.bucket_owner(entry["bucket"]))

    def _is_recorded(self, entry: Entry) -> bool:
        return entry["record"] in self._record_text(NOTIFICATION, entry)

    def _record_text(self, kind: str, entry: Entry) -> str:
        key = f"{managed_resources.PREFIX}{kind}/{_record_name(entry)}"
        return str(config_keys.get(self._ceph, key) or "").strip('"')

    def _check_ownership(
        self, kind: str, entry: Entry, *, exists: bool, differing: Sequence[str]
    ) -> managed_resources.OwnerMark:
        """Return the entry's record, after checking that we may manage the object.

        Raise an error if somebody else created the object and it differs from the entry, unless the
        entry has `take_over`. If the object does not exist, write the record with NEW_MARK.
        """
        name = _record_name(entry)
        pool = self._meta_pool_id(entry)
        record = managed_resources.OwnerMark(self._ceph, kind, name, pool, check=self._check)
        record.claim(exists=exists, differences=() if entry["take_over"] else differing)
        return record

    def _endpoint(self, topic: Entry) -> str:
        """Return the topic's URI, with the user and password from the Secrets in `login_from`."""
        sources = topic["login_from"].items()
        login = {part: self._secret_value(topic["namespace"], source) for part, source in sources}
        return topics.add_login_to_uri(topic["uri"], login.get("user"), login.get("password"))

    def _secret_value(self, namespace: str, source: Entry) -> str:
        # On hosts the cluster has no namespace, and neither have its Secrets.
        return given_keys.secret_value(source, namespace if self._namespace else "", self._secrets)

    def _meta_pool_id(self, entry: Entry) -> int:
        """Return the id of the object store's metadata pool, or 0 if the pool does not exist."""
        return int(self._pools.get(object_stores.meta_pool(entry), 0))

    def _store(self, entry: Entry) -> store_events.StoreEvents:
        if not self._meta_pool_id(entry):  # radosgw-admin would create the pools
            raise HostError(f"there is no object store {entry['store']}")
        if entry["store"] not in self._stores:
            events = store_events.StoreEvents(self._ceph, entry, self._namespace)
            self._stores[entry["store"]] = events
        return self._stores[entry["store"]]


def _record_name(entry: Entry) -> str:
    parts = ("store", "namespace", "name", "topic", "bucket")
    return "/".join(entry[part] for part in parts if part in entry)


def _notification_key(entry: Entry) -> tuple[str, ...]:
    return entry["store"], entry["bucket"], entry["namespace"], entry["name"]


def _subject(entry: Entry) -> str:
    name = f"{entry['namespace']}/{entry['name']}"
    if "bucket" in entry:
        return f"notification {name} of bucket {entry['bucket']}"
    return f"topic {name} of object store {entry['store']}"


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    params = module.params
    if module.check_mode and cluster.lacks_connection_files():
        all_entries = (*params["topics"], *params["notifications"])
        return commands.result(
            [f"write {_subject(entry)}" for entry in all_entries if entry["state"] == "present"]
        )
    with cluster.connect(params) as ceph:
        writer = NotificationWriter(ceph, params, check=module.check_mode)
        entries = params["notifications"]
        wanted_keys = {_notification_key(entry) for entry in entries if entry["state"] == "present"}
        unwanted = [entry for entry in entries if _notification_key(entry) not in wanted_keys]
        writer.apply(unwanted, "absent", writer.remove_notification)
        writer.apply(params["topics"], "absent", writer.remove_topic)
        writer.apply(params["topics"], "present", writer.write_topic)
        writer.apply(entries, "present", writer.write_notification)
        # Remove a notification from its earlier topic only after it was written for the new topic.
        moved = [entry for entry in entries if _notification_key(entry) in writer.written]
        writer.apply(moved, "absent", writer.remove_notification)
    return commands.result_or_fail(module, writer.change_log, writer.failures)


def main() -> None:
    entries = {"type": "list", "elements": "dict", "default": []}
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "namespace": {"type": "str", "default": ""},
            "secrets": {"type": "dict", "default": {}, "no_log": True},
            "topics": {
                **entries,
                "options": _TOPIC,
                "required_if": [("state", "present", ["uri"])],
            },
            "notifications": {
                **entries,
                "options": _NOTIFICATION,
                "required_if": [("state", "present", ["user"])],
            },
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
