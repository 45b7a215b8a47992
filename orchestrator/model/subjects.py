"""Names what a line of the plan is about, such as a daemon, a pool, or the size of a pool."""

from enum import StrEnum
from typing import Self

from orchestrator.model.daemons.daemon_types import DaemonType


class Noun(StrEnum):
    """What a subject is, unless it is a daemon. The value shows how its name is written."""

    ACCOUNT = "account {}"
    BUCKET = "bucket {}"
    BUCKET_CLAIM = "bucket claim {}"
    CRON_JOB = "CronJob {}"
    CRUSH_RULE = "CRUSH rule {}"
    DEPLOYMENT = "Deployment {}"
    EXPORT = "export {}"
    FILESYSTEM = "filesystem {}"
    GROUP = "group {}"
    HEALTH_CHECK = "health {}"
    HOST = "host {}"
    IMAGE = "image {}"
    JOB = "Job {}"
    KEY = "key of {}"
    MGR_MODULE = "mgr module {}"
    NAMESPACE = "namespace {}"
    NFS_CLUSTER = "NFS cluster {}"
    NOTIFICATION = "notification {}"
    OBJECT_STORE = "object store {}"
    OPTION = "config {}"
    POOL = "pool {}"
    RATIO = "{} ratio of OSDs"
    REALM = "realm {}"
    SECRET = "Secret {}"  # noqa: S105 - a kind
    TOPIC = "topic {}"
    USER = "user {}"
    VOLUME_CLAIM = "claim {}"
    ZONE = "zone {}"
    ZONE_GROUP = "zone group {}"
    # For these nouns, only the name is printed.
    DEVICE = "device"
    FILE = "file"
    PACKAGE = "package"
    SERVICE = "service"
    PART = "part"
    """A setting or other part of a larger subject, or of the cluster."""


class Subject(str):  # noqa: SLOT000 - it has attributes
    """A noun, a name, and the subject that it belongs to.

    Like a StrEnum member, a subject is also a string, such as `mon.a` or `size of pool images`.
    That string is printed, stored and compared, but never parsed: code uses the attributes instead.
    """

    noun: Noun | DaemonType
    name: str
    of: "Subject | None"
    link: str

    def __new__(
        cls, noun: Noun | DaemonType, name: str | int, of: "Subject | None" = None, link: str = "of"
    ) -> Self:
        template = noun + ".{}" if isinstance(noun, DaemonType) else noun
        text = template.format(name) if "{}" in template else name
        subject = super().__new__(cls, f"{text} {link} {of}" if of else text)
        subject.noun = noun
        subject.name = str(name)
        subject.of = of
        subject.link = link
        return subject

    def __deepcopy__(self, _memo: object) -> Self:
        return self

    @classmethod
    def __get_pydantic_core_schema__(cls, _source: object, _handler: object) -> dict[str, str]:
        """Make pydantic store a subject as plain text, which is all that the report shows."""
        return {"type": "str"}

    def part(self, name: str, link: str = "of") -> "Subject":
        return Subject(Noun.PART, name, self, link)

    @property
    def lineage(self) -> tuple["Subject", ...]:
        """The subject itself, followed by its parent, its parent's parent, and so on."""
        return (self, *self.of.lineage) if self.of else (self,)
