"""Refuses a topic with a dot in its name, unless `rgw_relaxed_topic_names` is set.

That option matters for Kafka: the bucket topic must have the name of the Kafka topic, so the user
cannot always choose another name.
"""

import re
from collections.abc import Iterator, Mapping

from orchestrator.kinds.notifications.topic_spec import TopicSpec
from orchestrator.model.formats.option_spelling import with_underscores
from orchestrator.model.manifest.mistakes.problems import Finding
from orchestrator.model.objects import Child
from orchestrator.model.spec import CephClusterSpec

RELAX_OPTION = "rgw_relaxed_topic_names"
_REMEDY = (
    f'use letters, digits and -, or set {RELAX_OPTION}: "true" in gateway.rgwConfig of the store, '
    "if your Ceph has this option (20.2.4 does not)"
)


def check(topic: Child[TopicSpec], cluster: CephClusterSpec) -> Iterator[Finding]:
    name = topic.key.name
    if not re.fullmatch("[A-Za-z0-9_-]+", name) and not _is_relaxed(topic, cluster):
        yield Finding(("metadata", "name"), "is refused by Ceph for a topic", _REMEDY, name)


def relaxation(*sections: Mapping[str, str]) -> str:
    """Return the value of the option in the last of these sections that sets it, or ""."""
    options = {
        with_underscores(name): text for section in sections for name, text in section.items()
    }
    return options.get(RELAX_OPTION, "")


def _is_relaxed(topic: Child[TopicSpec], cluster: CephClusterSpec) -> bool:
    """Return whether the option is on. The store's value overrides the cluster's."""
    config = cluster.ceph_config
    sections = (
        "global",
        "client",
        *sorted(section for section in config if section.startswith("client.rgw")),
    )
    # `relaxed_names` is the option's value in the store's `rgwConfig` or `rgwCommandFlags`, or "".
    value = topic.context.relaxed_names or relaxation(
        *(config.get(section, {}) for section in sections)
    )
    return value.lower() in {"true", "1"}
