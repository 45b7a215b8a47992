"""Test the plan for topics and notifications, and which manifests are refused.

`markers` are our notes in the mons of what we created; None means unknown. That of a topic or
notification is `<hash of its settings>-<id of the store's META pool>`. That of a bucket claim is
its BINDING, in which `granted` means access to somebody else's bucket. `plan.blocked` has
blockers, and `plan.notices` has warnings.
"""

import copy
import json
from dataclasses import replace

import pytest
import yaml

from orchestrator.kinds import takeover
from orchestrator.kinds.notifications import planning, removal, topics
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.objects import Objects
from orchestrator.model.platform import Platform
from orchestrator.model.view import View
from tests.applications import events
from tests.fakes import manifests
from tests.fakes.facts import gateway_pods, with_extra_daemons
from tests.unit.kinds.object_stores.test_object_store_planning import STORE_POOLS, store_facts

CLUSTER = manifests.cluster_document({}) | {"metadata": {"name": "c", "namespace": "rook-ceph"}}
META_POOL = next(pool for pool in STORE_POOLS if pool.name == "objects.rgw.meta")
BINDING = {"store": "objects", "bucket": "b", "user": "u", "ready": True}
CLAIM_MARKERS = {"ObjectBucketClaim/default/uploads": json.dumps(BINDING)}
OUR_NOTIFICATION = "notification default/changes of bucket b"


@pytest.fixture
def guide_manifests():
    """Return the examples of the documentation by name, for the store `objects`.

    The store is under `buckets` and the StorageClass under `bucket`. `hook` is a topic, `changes` a
    notification, and `uploads` a bucket claim whose label asks for that notification.
    """
    examples = events.guide_manifests("192.0.2.9")
    examples["buckets"]["metadata"]["name"] = "objects"
    examples["bucket"]["parameters"]["objectStoreName"] = "objects"
    examples["hook"]["spec"]["objectStoreName"] = "objects"
    del examples["stream"], examples["pictures"]
    return examples


def manifest_text(guide_manifests):
    """Return a manifest with a CephCluster and these documents."""
    return yaml.safe_dump_all([CLUSTER, *guide_manifests.values()])


def parse_resources(guide_manifests):
    """Return the parsed resources of these documents."""
    manifest = manifests.parse_text(
        manifest_text(guide_manifests), kinds=CHILDREN, platform=Platform.HOSTS
    )
    return Objects(cluster=manifest.cluster, children=manifest.children)


def make_facts(markers):
    """Return the facts of a cluster with the store's pools and these markers."""
    cluster_facts = store_facts(*STORE_POOLS)
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, made=markers))


def markers_after_run(guide_manifests, markers=CLAIM_MARKERS):
    """Return what successful runs would store about these topics and notifications."""
    markers = dict(markers)
    for kind, plan in (("CephBucketTopic", topics.plan), ("CephBucketNotification", planning.plan)):
        roles = plan(parse_resources(guide_manifests), make_facts(markers)).roles
        for entries in roles.get("notifications", {}).values():
            for entry in entries:
                fields = ("store", "namespace", "name", "topic", "bucket")
                parts = [entry[name] for name in fields if entry.get(name)]
                markers["/".join((kind, *parts))] = f"{entry['record']}-{META_POOL.id}"
    return markers


def change_lines(plan):
    """Return the action and subject of each change."""
    return [f"{change.action} {change.subject}" for change in plan.changes]


def test_the_plan_shows_no_password_and_the_notification_waits_for_the_topic(guide_manifests):
    (change,) = topics.plan(parse_resources(guide_manifests), make_facts(CLAIM_MARKERS)).changes
    assert change.reason.startswith("events go to http://192.0.2.9:8099;")
    assert events.PASSWORD_IN_URI not in repr(parse_resources(guide_manifests))
    (reason,) = planning.plan(parse_resources(guide_manifests), make_facts(CLAIM_MARKERS)).notices
    assert reason.message == "notification default/changes waits for its topic hook"


@pytest.mark.parametrize("plan", [topics.plan, planning.plan])
def test_what_was_applied_needs_nothing_and_unknown_is_not_empty(guide_manifests, plan):
    result = plan(parse_resources(guide_manifests), make_facts(markers_after_run(guide_manifests)))
    assert (result.changes, result.blocked, result.notices) == ((), (), ())
    assert [
        reason.code for reason in plan(parse_resources(guide_manifests), make_facts(None)).blocked
    ] == ["NotificationsUnknown"]


@pytest.mark.parametrize(
    ("pods", "is_rewritten", "waits"),
    [(True, False, True), (True, True, False), (False, False, False)],
)
def test_an_edited_topic_waits_until_its_buckets_have_the_edit(
    guide_manifests, pods, is_rewritten, waits
):
    before = markers_after_run(guide_manifests)
    guide_manifests["hook"]["spec"]["endpoint"]["http"]["uri"] = "http://192.0.2.9:8099/two"
    markers = markers_after_run(guide_manifests, before)
    if not is_rewritten:
        markers |= {key: text for key, text in before.items() if "Notification" in key}
    facts = make_facts(markers)
    hosts = {name: replace(host, pods=pods) for name, host in facts.hosts.items()}
    view = View.of(replace(facts, hosts=hosts))

    plan = planning.plan_topics(parse_resources(guide_manifests), view)

    assert plan.changes == ()
    assert [(reason.code, reason.object.name) for reason in plan.blocked] == [
        ("NotificationWaits", "hook")
    ] * waits


def test_a_second_namespace_does_not_get_the_name_of_a_topic(guide_manifests):
    """Two topics of one name in different Kubernetes namespaces: only one of them is created."""
    markers = markers_after_run(guide_manifests)
    guide_manifests["rival"] = copy.deepcopy(guide_manifests["hook"])
    guide_manifests["rival"]["metadata"]["namespace"] = "another"
    result = topics.plan(parse_resources(guide_manifests), make_facts(markers))
    assert result.changes == ()
    assert [reason.message.split(" of ")[0] for reason in result.blocked] == ["topic another/hook"]
    assert len(topics.plan(parse_resources(guide_manifests), make_facts({})).changes) == 1


def test_a_claim_in_another_namespace_does_not_join(guide_manifests):
    """A notification applies only to the claims in its own Kubernetes namespace."""
    guide_manifests["uploads"]["metadata"]["namespace"] = "another"
    markers = markers_after_run(
        guide_manifests, {"ObjectBucketClaim/another/uploads": json.dumps(BINDING)}
    )
    assert [key for key in markers if key.startswith("CephBucketNotification")] == []


@pytest.mark.parametrize(
    ("binding", "message"), [({"granted": True}, "does not own"), ({"store": "x"}, "use one store")]
)
def test_a_bucket_of_another_owner_or_store_is_refused(guide_manifests, binding, message):
    markers = markers_after_run(
        guide_manifests, {"ObjectBucketClaim/default/uploads": json.dumps(BINDING | binding)}
    )
    (reason,) = planning.plan(parse_resources(guide_manifests), make_facts(markers)).blocked
    assert message in reason.message


def test_a_label_with_another_value_does_not_count(guide_manifests):
    markers = markers_after_run(guide_manifests)
    guide_manifests["uploads"]["metadata"]["labels"]["bucket-notification-changes"] = "yes"
    result = planning.plan(parse_resources(guide_manifests), make_facts(markers))
    assert change_lines(result) == [f"remove {OUR_NOTIFICATION}"]
    assert [notice.code for notice in result.notices] == ["NotificationLabelIgnored"]


def test_a_claim_keeps_its_notification_until_it_is_deleted(guide_manifests):
    markers = markers_after_run(guide_manifests)
    del guide_manifests["uploads"]
    assert change_lines(planning.plan(parse_resources(guide_manifests), make_facts(markers))) == []
    del markers["ObjectBucketClaim/default/uploads"]
    assert change_lines(planning.plan(parse_resources(guide_manifests), make_facts(markers))) == [
        f"remove {OUR_NOTIFICATION}"
    ]


def test_a_notification_leaves_its_topic_only_when_the_next_is_there(guide_manifests):
    markers = markers_after_run(guide_manifests)
    guide_manifests["changes"]["spec"]["topic"] = "next"
    assert change_lines(planning.plan(parse_resources(guide_manifests), make_facts(markers))) == []
    guide_manifests["next"] = guide_manifests["hook"] | {
        "metadata": {"name": "next", "namespace": "default"}
    }
    markers |= markers_after_run(guide_manifests, {})
    assert change_lines(planning.plan(parse_resources(guide_manifests), make_facts(markers))) == [
        f"remove {OUR_NOTIFICATION}",
        f"create {OUR_NOTIFICATION}",
    ]


def test_a_deleted_topic_takes_our_notifications_with_it(guide_manifests):
    cluster_facts = make_facts(markers_after_run(guide_manifests))
    (topic,) = removal.created_topics(cluster_facts)
    assert change_lines(removal.plan_topic(topic, cluster_facts)) == [
        f"remove {OUR_NOTIFICATION}",
        "remove topic default/hook of object store objects",
    ]


def test_a_missing_secret_is_named(guide_manifests):
    login = {"passwordSecretRef": {"name": "login", "key": "password"}}
    guide_manifests["hook"]["spec"]["endpoint"] = {"kafka": {"uri": "kafka://me@broker", **login}}
    (reason,) = topics.plan(parse_resources(guide_manifests), make_facts({})).blocked
    assert "the key password of login, and ceph_secrets" in reason.message


@pytest.mark.parametrize(
    ("endpoint", "message"),
    [
        ({}, "exactly one of"),
        ("http://me:hidden@host", "spec.endpoint"),
        ({"http": "http://me:hidden@host"}, "spec.endpoint.http"),
        ({"http": {"uri": "amqp://me:hidden@host"}}, "is not a URI for http"),
        ({"http": {"uri": "http://me:hidden/x@host"}}, "is not a URI for http"),
        ({"http": {"uri": "http://me:hidden${X}@host"}}, "spec.endpoint.http.uri"),
        ({"kafka": {"uri": "kafka://hidden@host"}}, "only one of user and password"),
    ],
)
def test_a_wrong_endpoint_is_refused_without_its_password(guide_manifests, endpoint, message):
    guide_manifests["hook"]["spec"]["endpoint"] = endpoint
    errors = "\n".join(manifests.error_messages(manifest_text(guide_manifests), kinds=CHILDREN))
    assert message in errors
    assert "hidden" not in errors


@pytest.mark.parametrize(
    ("filters", "message"),
    [
        ({"keyFilters": [{"name": "regex", "value": "[a"}]}, "is not a regular expression"),
        ({"keyFilters": [{"name": "regex", "value": "(?i)a"}]}, "is not a regular expression"),
        ({"tagFilters": [{"name": "a", "value": digit} for digit in "12"]}, "comes twice"),
    ],
)
def test_a_wrong_filter_is_refused(guide_manifests, filters, message):
    guide_manifests["changes"]["spec"]["filter"] = filters
    (problem,) = manifests.error_messages(manifest_text(guide_manifests), kinds=CHILDREN)
    assert message in problem


@pytest.mark.parametrize(
    ("pods", "namespace", "allowed"),
    [(True, "team", False), (True, "rook-ceph", True), (False, "team", True)],
)
def test_the_plan_promises_a_tenant_no_takeover(guide_manifests, pods, namespace, allowed):
    """In Kubernetes, only a topic in the cluster's namespace may take over an existing topic."""
    annotations = {takeover.ANNOTATION: takeover.CONFIRMATION}
    guide_manifests["hook"]["metadata"] |= {"namespace": namespace, "annotations": annotations}
    gateways = [gateway_pods("objects")] if pods else []
    cluster_facts = with_extra_daemons(make_facts({}), *gateways)
    hosts = {name: replace(host, pods=pods) for name, host in cluster_facts.hosts.items()}
    (change,) = topics.plan(
        parse_resources(guide_manifests), replace(cluster_facts, hosts=hosts)
    ).changes
    assert ("taken over and changed" in change.reason) is allowed


def test_a_topic_of_another_store_does_not_end_the_working_notification(guide_manifests):
    markers = markers_after_run(guide_manifests)
    guide_manifests["far"] = copy.deepcopy(guide_manifests["hook"])
    guide_manifests["far"]["metadata"]["name"] = guide_manifests["changes"]["spec"]["topic"] = "far"
    guide_manifests["far"]["spec"]["objectStoreName"] = "other"
    markers["CephBucketTopic/other/default/far"] = markers["CephBucketTopic/objects/default/hook"]
    cluster_facts = make_facts(markers)
    pools = (*STORE_POOLS, replace(META_POOL, name="other.rgw.meta"))

    plan = planning.plan(
        parse_resources(guide_manifests),
        replace(cluster_facts, cluster=replace(cluster_facts.cluster, pools=pools)),
    )

    assert (plan.changes, [reason.code for reason in plan.blocked]) == (
        (),
        ["NotificationImpossible"],
    )
