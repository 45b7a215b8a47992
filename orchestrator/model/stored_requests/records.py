"""Typed records that we store in the mons' config-key store about past work on the cluster."""

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, fields
from typing import Any, Self

from orchestrator.model.formats.raw import Raw, items_at, mapping_at, number_at, text_at, texts_at

FIRST_GENERATION = 1


@dataclass(frozen=True, slots=True, kw_only=True)
class KeyRecord:
    """The rotation state of one cephx key, or of a group of keys.

    `bool(record)` is False if nothing is stored.

    - `is_unfinished`: whether the rotation of the key has begun and not ended
    - `hosts`: the hosts that already have the new key of an unfinished rotation
    - `document`: all stored fields. They have the form of an entry in `status.cephx`.
    """

    generation: int = FIRST_GENERATION
    is_unfinished: bool = False
    hosts: tuple[str, ...] = ()
    document: Raw = field(default_factory=dict)

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(
            generation=max(FIRST_GENERATION, _integer(document, "keyGeneration") or 0),
            is_unfinished="oldKey" in document,
            hosts=items_at(document, "hosts", str),
            document=document,
        )

    def __bool__(self) -> bool:
        return bool(self.document)


@dataclass(frozen=True, slots=True, kw_only=True)
class MeasuredUpgrade:
    """How many daemons were upgraded, in how many seconds of Ansible runs, and when."""

    daemons: int
    seconds: float
    began: float
    ended: float


@dataclass(frozen=True, slots=True, kw_only=True)
class UpgradeTimes:
    """How long the upgrade of one type of daemon to one version has taken so far.

    - `measured`: None if the record is damaged
    - `document`: all stored fields. The playbook adds the time of each run to them.
    """

    measured: MeasuredUpgrade | None
    document: Raw

    @classmethod
    def parse(cls, document: Raw) -> Self:
        measured = None
        with suppress(KeyError, TypeError, ValueError):  # Ansible may store numbers as text
            times = {name: float(document[name]) for name in ("seconds", "began", "ended")}
            measured = MeasuredUpgrade(daemons=int(document["daemons"]), **times)
        return cls(measured=measured, document=document)


@dataclass(frozen=True, slots=True, kw_only=True)
class LastReboot:
    """How long the last round of `orchestrator host reboot` took."""

    seconds: float

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(seconds=number_at(document, "seconds") or 0)

    @property
    def document(self) -> dict[str, Any]:
        return {"seconds": self.seconds}


@dataclass(frozen=True, slots=True, kw_only=True)
class LastBackup:
    """When the last backup was `made`, and the uuids of the OSDs whose passphrases it has."""

    made: str
    encrypted_osds: frozenset[str]

    @classmethod
    def parse(cls, document: Raw) -> Self:
        encrypted = frozenset(items_at(document, "encryptedOsds", str))
        return cls(made=text_at(document, "made"), encrypted_osds=encrypted)


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptionRecord:
    """The cluster as it was before its adoption.

    - `mons`: the sorted addresses of the mons; None if the record lacks them
    - `caps`: the different caps of each type of Ceph user, by a prefix such as `osd.`
    - `had_crash_user`: whether `client.crash` existed
    """

    mons: tuple[str, ...] | None = None
    caps: Mapping[str, tuple[Mapping[str, str], ...]] = field(default_factory=dict)
    had_crash_user: bool = True

    @classmethod
    def parse(cls, document: Raw) -> Self | None:
        if not document:
            return None
        caps = mapping_at(document, "caps")
        return cls(
            mons=items_at(document, "mons", str) if "mons" in document else None,
            caps={prefix: items_at(caps, prefix, dict) for prefix in caps},
            had_crash_user=bool(document.get("crash_user", True)),
        )

    @property
    def document(self) -> dict[str, Any]:
        return {
            "mons": list(self.mons or ()),
            "caps": {prefix: list(caps) for prefix, caps in self.caps.items()},
            "crash_user": self.had_crash_user,
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class CephadmRecord:
    """What cephadm ran when we took the cluster: for each host, the service of each daemon."""

    daemons: Mapping[str, Mapping[str, str]]

    @classmethod
    def parse(cls, document: Raw) -> Self:
        hosts = mapping_at(document, "daemons")
        return cls(daemons={host: texts_at(hosts, host) for host in hosts})


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierValue:
    """A setting's value `before` we changed it, and the values that we have set (`ours`)."""

    before: str = ""
    ours: tuple[str, ...] = ()

    @classmethod
    def parse(cls, entry: Raw) -> Self:
        if not isinstance(before := entry.get("before"), str):
            return cls()  # there is no value to go back to
        return cls(before=before, ours=items_at(entry, "ours", str))


@dataclass(frozen=True, slots=True, kw_only=True)
class EarlierValues:
    """The settings that we have changed in one scope: a pool, the full ratios or the mgr modules.

    For a pool, `pool_id` is also stored. It proves that the pool existed in Ceph.
    """

    values: Mapping[str, EarlierValue] = field(default_factory=dict)
    pool_id: int | None = None

    @classmethod
    def parse(cls, document: Raw) -> Self:
        entries = mapping_at(document, "values")
        values = {name: EarlierValue.parse(mapping_at(entries, name)) for name in entries}
        return cls(values=values, pool_id=_integer(document, "id"))


@dataclass(frozen=True, slots=True, kw_only=True)
class Loss:
    """Something that we created earlier and that Ceph has lost. See `applications.losses`.

    - `owner`: the resource that it belongs to, as `Kind.label` names it
    - `subject`: what was lost, such as a pool
    - `cost`: what cannot be restored by recreating it
    - `written`: when a run recorded the loss; empty before that run
    """

    owner: str = ""
    subject: str
    cost: str
    written: str = ""

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(**{column.name: str(document.get(column.name, "")) for column in fields(cls)})


@dataclass(frozen=True, slots=True, kw_only=True)
class CertificateNote:
    """What we know about the TLS certificate of an object store's pods, whose files we cannot read.

    - `digest`: the digest of the certificate that the pods had when we first saw them. They
      restart only when the certificate differs from that one.
    - `names`: the host names that the served certificate covers
    - `secret`, `expires`: the Secret that the served certificate is from, and when it expires
    - `document`: all stored fields
    """

    digest: str = ""
    names: tuple[str, ...] = ()
    secret: str = ""
    expires: str = ""
    document: Raw = field(default_factory=dict)

    @classmethod
    def parse(cls, document: Raw) -> Self:
        names = tuple(text_at(document, "names").split())
        return cls(
            digest=text_at(document, "digest"),
            names=names,
            secret=text_at(document, "secret"),
            expires=text_at(document, "expires"),
            document=document,
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class MirrorPeer:
    """A peer that we imported from the token with this `digest` in this `secret`.

    A peer that is `kept` stays in Ceph when the manifests no longer name it.
    """

    secret: str
    digest: str
    kept: bool

    @classmethod
    def parse(cls, entry: Raw) -> Self:
        secret, digest = text_at(entry, "secret"), text_at(entry, "digest")
        return cls(secret=secret, digest=digest, kept=bool(entry.get("kept")))


@dataclass(frozen=True, slots=True, kw_only=True)
class MirroringRecord:
    """The mirroring that we set up for a pool, RADOS namespace or filesystem.

    `bool(record)` is False if nothing is stored.

    - `parent_id`: the id of the pool or filesystem
    - `is_taken`: whether we took over mirroring that somebody else had enabled
    - `mode`, `remote_namespace`: None until the first run has finished
    - `schedules`, `retention`: as they were given to the module `ceph_mirroring`
    """

    is_stored: bool = False
    parent_id: int | None = None
    is_taken: bool = False
    is_unfinished: bool = False
    mode: str | None = None
    remote_namespace: str | None = None
    directories: tuple[str, ...] = ()
    schedules: tuple[Raw, ...] = ()
    retention: tuple[Raw, ...] = ()
    peers: tuple[MirrorPeer, ...] = ()

    @classmethod
    def parse(cls, document: Raw) -> Self:
        texts = texts_at(document)
        return cls(
            is_stored=bool(document),
            parent_id=_integer(document, "id"),
            is_taken=bool(document.get("taken")),
            is_unfinished=bool(document.get("unfinished")),
            mode=texts.get("mode"),
            remote_namespace=texts.get("remote_namespace"),
            directories=items_at(document, "directories", str),
            schedules=items_at(document, "schedules", dict),
            retention=items_at(document, "retention", dict),
            peers=tuple(map(MirrorPeer.parse, items_at(document, "peers", dict))),
        )

    def __bool__(self) -> bool:
        return self.is_stored


@dataclass(frozen=True, slots=True, kw_only=True)
class Approved:
    """The changes that the plan `plan` may make, while their object has this `version`."""

    plan: str = ""
    version: str = ""
    signatures: tuple[str, ...] = ()

    @classmethod
    def parse(cls, document: Raw) -> Self:
        return cls(
            plan=text_at(document, "plan"),
            version=text_at(document, "version"),
            signatures=items_at(document, "signatures", str),
        )


def parse_field_names(document: Raw) -> tuple[str, ...]:
    """Return the manifest fields that may act. See `new_fields.py`."""
    return items_at(document, "fields", str)


def _integer(document: Raw, name: str) -> int | None:
    value = document.get(name)
    return value if isinstance(value, int) else None
