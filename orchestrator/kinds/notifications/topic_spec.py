"""The fields of a CephBucketTopic, and those of its status."""

from collections.abc import Mapping
from typing import Literal

from pydantic import Field

from orchestrator.kinds.object_stores.spec import SecretValue, Text
from orchestrator.kinds.object_stores.status import SeenKey
from orchestrator.model.crd.status import Condition
from orchestrator.model.spec.base import Int64, Section


class Target(Section):
    """The fields that all endpoints have. The URI may contain a password."""

    uri: Text = Field(repr=False)
    disable_verify_ssl: bool = Field(default=False, alias="disableVerifySSL")


class Http(Target):
    send_cloud_events: bool = False


class Amqp(Target):
    exchange: Text
    ack_level: Literal["none", "broker", "routable", "routeable"] = "broker"


class Kafka(Target):
    ack_level: Literal["none", "broker"] = "broker"
    mechanism: Literal["PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256", "GSSAPI", "OAUTHBEARER"] = "PLAIN"
    password_secret_ref: SecretValue | None = None
    use_ssl: bool = Field(default=False, alias="useSSL")
    user_secret_ref: SecretValue | None = None


class Endpoint(Section):
    amqp: Amqp | None = None
    http: Http | None = None
    kafka: Kafka | None = None

    @property
    def targets(self) -> dict[str, Target]:
        """The endpoint's sections in the manifest, such as `http` or `kafka`, by name.

        A valid endpoint has exactly one section.
        """
        return {name: target for name, target in self if target}


class TopicSpec(Section):
    endpoint: Endpoint
    object_store_name: Text
    object_store_namespace: Text
    opaque_data: str = ""
    persistent: bool = False


class TopicStatus(Section):
    arn: str = Field(default="", alias="ARN")
    conditions: tuple[Condition, ...] = ()
    info: Mapping[str, str] = Field(default_factory=dict)
    observed_generation: Int64 = 0
    phase: str = ""
    secrets: tuple[SeenKey, ...] = ()
