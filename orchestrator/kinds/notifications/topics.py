"""Plans the work for CephBucketTopics. Each topic waits for its object store.

A `NotificationRecord` is our entry for a topic in the mons' config-key store. It has a hash of the
settings that we last applied.

The module `work` builds single changes, attributes them to their resource
(`work.assign_to_resource`), and joins them into a plan.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any
from urllib.parse import urlsplit

from orchestrator.kinds import immutable, sites
from orchestrator.kinds.notifications import drift, logins, records, work
from orchestrator.kinds.notifications.records import TOPIC, NotificationRecord
from orchestrator.kinds.notifications.topic_spec import Amqp, Http, Kafka, Target, TopicSpec
from orchestrator.kinds.object_stores import contents
from orchestrator.kinds.object_stores import planning as stores
from orchestrator.kinds.object_stores.planning import Usability
from orchestrator.kinds.object_stores.reported import is_external
from orchestrator.kinds.object_stores.rgw import foreign_gateways
from orchestrator.model.applications import losses
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, ObjectPlan, Reason
from orchestrator.model.view import View
from orchestrator.planning.options.config_hashes import config_hash

Topic = Child[TopicSpec]


def plan(wanted: Objects, view: View) -> ObjectPlan:
    if records.are_unknown(view):
        return ObjectPlan(blocked=(records.UNKNOWN,))
    usability = stores.usability_by_store(wanted, view)
    topics = (topic for topic in wanted.of(TOPIC) if not topic.deleting)
    return work.to_plan(
        step
        for topic in topics
        for step in work.assign_to_resource(topic, _plan_topic(topic, usability, wanted, view))
    )


def _plan_topic(
    topic: Topic, usability: Mapping[str, Usability], wanted: Objects, facts: Facts
) -> Sequence[work.NotificationChange | Reason]:
    """Return the change that the topic needs, if any, or else the reasons that block it.

    `usability` says for each object store whether it is usable now, soon (`COMING`), or not at all.
    """
    stored_record = find_stored_record(topic, facts)
    new_record = wanted_record(topic, facts)
    if missing := list(_missing_secrets(topic, facts)):
        return missing
    gone = is_gone(topic, facts)
    differing_settings = _drift(topic, facts)
    was_spec_applied = (
        stored_record is not None and stored_record.settings_hash == new_record.settings_hash
    )
    if was_spec_applied and not gone and not differing_settings:
        return []
    blockers = [
        *_store_blockers(topic, usability, wanted, facts),
        *_name_conflicts(topic, wanted, facts),
    ]
    module_input = {**new_record.module_input(facts, wanted), **_settings(topic, facts)}
    purpose = f"events go to {_public_address(topic.spec)}"
    # A tenant is a namespace other than the cluster's. An annotation would allow the takeover of an
    # existing topic that has other settings.
    if facts.platform.has_tenants and topic.key.namespace != wanted.cluster.key.namespace:
        topic = replace(topic, annotations={})  # a tenant cannot allow a takeover
    # `work.create_or_update` gives a creation, or an update if we have created the topic before.
    # `with_reason` replaces its action and its text in the plan.
    topic_change = work.create_or_update(topic, stored_record, new_record, module_input, purpose)
    if gone and topic_change.change.action is Action.UPDATE:
        topic_change = topic_change.with_reason(Action.CREATE, f"{contents.GONE}; {purpose}")
        if topic.spec.persistent:
            topic_change = replace(
                topic_change, change=losses.mark(topic_change.change, "queued events are lost")
            )
    elif was_spec_applied:
        topic_change = topic_change.with_reason(
            Action.UPDATE, f"{contents.drift_reason(differing_settings)}; {purpose}"
        )
    elif topic_change.change.action is Action.UPDATE:
        topic_change = topic_change.with_reason(
            Action.UPDATE, f"{contents.edit_reason(differing_settings)}; {purpose}"
        )
    return blockers or [topic_change]


def is_gone(topic: Topic, facts: Facts) -> bool:
    """Return whether fact gathering looked for the topic in Ceph, and found it missing."""
    store = contents.store_contents(topic.spec.object_store_name, facts)
    return contents.is_gone(topic.key.name, store.topics)


def _drift(topic: Topic, facts: Facts) -> list[str]:
    """Return the names of the settings in which the topic in Ceph differs from the manifest."""
    present = contents.store_contents(topic.spec.object_store_name, facts).topics.get(
        topic.key.name
    )
    if present is None:
        return []
    return drift.differing_topic_settings(
        _settings(topic, facts), logins.digests_in_ceph(topic, facts), present
    )


def identity(topic: Topic) -> NotificationRecord:
    """Return a record with only the fields that identify the topic: store, namespace, name."""
    store = topic.spec.object_store_name
    return NotificationRecord(store=store, namespace=topic.key.namespace, name=topic.key.name)


def find_stored_record(topic: Topic, facts: Facts) -> NotificationRecord | None:
    stored = records.find_for_resource(topic.key, facts)
    return next((entry for entry in stored if entry.store == topic.spec.object_store_name), None)


def wanted_record(topic: Topic, facts: Facts) -> NotificationRecord:
    settings_hash = config_hash(**_settings(topic, facts), login=logins.digests(topic, facts))
    return replace(identity(topic), settings_hash=settings_hash)


def _settings(topic: Topic, facts: Facts) -> dict[str, Any]:
    """Return the topic's settings as input for the module.

    A login for Kafka has two parts, user name and password. `login_from` names the Secret and the
    key of each part. `digests` has only the parts whose value exists.
    """
    (target,) = topic.spec.endpoint.targets.values()
    digests = logins.digests(topic, facts)
    sources = logins.references(topic.spec).items()
    return {
        "uri": target.uri,
        "persistent": topic.spec.persistent,
        "opaque_data": topic.spec.opaque_data,
        "attributes": {"verify-ssl": _flag(not target.disable_verify_ssl), **_attributes(target)},
        "login_from": {
            part: {"name": source.name, "key": source.key}
            for part, source in sources
            if part in digests
        },
    }


def _attributes(target: Target) -> dict[str, str]:
    match target:
        case Http():
            return {"cloudevents": _flag(target.send_cloud_events)}
        case Amqp():
            level = "routable" if target.ack_level == "routeable" else target.ack_level
            return {"amqp-exchange": target.exchange, "amqp-ack-level": level}
        case Kafka():
            kafka_attributes = {"kafka-ack-level": target.ack_level, "mechanism": target.mechanism}
            return {"use-ssl": _flag(target.use_ssl), **kafka_attributes}
        case _:
            raise AssertionError(f"{type(target).__name__} is not an endpoint")


def _flag(value: object) -> str:
    return "true" if value else "false"


def _public_address(spec: TopicSpec) -> str:
    """Return the endpoint's URI without the user name, the password and the path.

    The path is left out because a webhook's path often contains a secret.
    """
    (target,) = spec.endpoint.targets.values()
    parts = urlsplit(target.uri)
    return f"{parts.scheme}://{parts.netloc.rpartition('@')[2]}"


def _missing_secrets(topic: Topic, facts: Facts) -> Iterator[Reason]:
    digests = logins.digests(topic, facts)
    place = facts.platform.place_of_secrets(f"the namespace {topic.key.namespace}")
    for part, source in logins.references(topic.spec).items():
        if refused := logins.unusable_reason(topic, part, identity(topic).subject, facts):
            yield refused
        elif part not in digests and not source.optional:
            text = f"{identity(topic).subject} takes its {part} from the key {source.key} of "
            text += f"{source.name}, and {place} does not have it"
            yield Reason(
                code="SecretMissing",
                message=text,
                transient=facts.platform.missing_objects_may_appear,
            )


def _store_blockers(
    topic: Topic, usability: Mapping[str, Usability], wanted: Objects, facts: Facts
) -> Iterator[Reason]:
    name = topic.spec.object_store_name
    store = sites.find(stores.KIND, name, wanted)
    if store is None or name not in usability:
        remedy = immutable.remedy_for_typo("objectStoreName", facts.platform)
        # `dangling` marks a reason that refers to a missing resource.
        reason = _impossible_reason(topic, f"no manifest describes this store; {remedy}")
        yield replace(reason, dangling=True, missing=((stores.KIND, name),))
    elif is_external(store.spec):
        yield _impossible_reason(topic, "topics are not supported in an external store")
    elif foreign_gateways.is_realm_unknown(store, facts):
        yield _impossible_reason(topic, "no adopted RGW is found; bring the RGW's host back")
    elif usability[name] is not Usability.USABLE:
        text = f"{identity(topic).subject} waits for this store"
        yield Reason(
            code="NotificationWaits", message=text, transient=usability[name] is Usability.COMING
        )


def _name_conflicts(topic: Topic, wanted: Objects, facts: Facts) -> Iterator[Reason]:
    """Refuse a topic if its name is already used in the object store.

    Two CephBucketTopics in different Kubernetes namespaces can have the same name. In Ceph they
    would be one topic, so one namespace would receive the events of the other.
    """
    this_topic = identity(topic)
    stored = records.find_by_name(TOPIC, this_topic.name, facts)
    described = map(identity, wanted.named(TOPIC, this_topic.name))
    stored_namespaces = [other.namespace for other in stored if other.store == this_topic.store]
    # A topic that is already set up keeps the name. Among new ones, the first namespace gets it.
    namespaces = stored_namespaces or [
        other.namespace for other in described if other.store == this_topic.store
    ]
    if namespaces and min(namespaces) != this_topic.namespace:
        yield _impossible_reason(topic, "another namespace has this name; choose another name")


def _impossible_reason(topic: Topic, text: str) -> Reason:
    return Reason(code="NotificationImpossible", message=f"{identity(topic).subject}: {text}")


def status_fields(topic: Topic, facts: Facts) -> Mapping[str, Any]:
    stored = find_stored_record(topic, facts)
    arn = (
        {"ARN": f"arn:aws:sns:{stored.zonegroup}::{stored.name}"}
        if stored and stored.zonegroup
        else {}
    )
    return {**arn, "secrets": logins.for_status(topic)}
