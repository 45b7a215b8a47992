"""Reads the specs of cephadm's hosts and services."""

import re
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any, Literal, Self

from pydantic import BaseModel, ConfigDict, ValidationError, field_validator, model_validator

from orchestrator.adoption.documents import Fields, without_empty
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.manifest import SpecError, documents
from orchestrator.model.manifest.mistakes.problems import Problem
from orchestrator.model.manifest.text.nodes import without_nulls
from orchestrator.model.mons.mon_zones import TOPOLOGY_LABELS
from orchestrator.model.spec import patterns
from orchestrator.shared.well_known import HOSTNAME_LABEL

_REMEDY = "give the output of `ceph orch ls --export` and of `ceph orch host ls --format yaml`"
_VALID_LABEL = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?")
_IGNORED_KEYS = ("spec", "service_name", "status", "events")


class _Model(BaseModel):
    model_config = ConfigDict(extra="allow", coerce_numbers_to_str=True)


class Host(_Model):
    hostname: str
    addr: str = ""
    labels: Sequence[str] = ()
    location: Mapping[str, str] = {}

    def variables(self) -> Fields:
        """Return the host's variables for the Ansible inventory."""
        labels = {label: "true" for label in self.labels if _VALID_LABEL.fullmatch(label)}
        topology_labels = {
            TOPOLOGY_LABELS[key]: name
            for key, name in self.location.items()
            if key in TOPOLOGY_LABELS
        }
        taints = ["no-schedule:NoSchedule"] if "_no_schedule" in self.labels else []
        return without_empty(
            ansible_host=self.addr, ceph_labels=labels | topology_labels, ceph_taints=taints
        )

    def untranslated(self) -> list[str]:
        """Return the labels and CRUSH location keys that the inventory cannot express."""
        invalid_labels = {label for label in self.labels if not _VALID_LABEL.fullmatch(label)}
        translated = {*TOPOLOGY_LABELS, "_no_schedule"}
        return sorted(invalid_labels.union(self.location) - translated)


def affinity(expression: Fields) -> Fields:
    """Return a Rook placement that requires nodes to match this label expression."""
    terms = {"nodeSelectorTerms": [{"matchExpressions": [expression]}]}
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}}


def on_hosts(names: Sequence[str]) -> Fields:
    """Return a Rook placement that allows only these hosts."""
    return affinity({"key": HOSTNAME_LABEL, "operator": "In", "values": names})


class Pattern(_Model):
    pattern: str
    pattern_type: Literal["fnmatch", "regex"] = "fnmatch"

    @model_validator(mode="after")
    def _compiles(self) -> Self:
        self.matches("")  # raises an error if the regular expression is invalid
        return self

    def matches(self, name: str) -> bool:
        if self.pattern_type == "regex":
            return bool(patterns.search(f"^(?:{self.pattern})", name))
        return fnmatchcase(name, self.pattern)


class Placement(_Model):
    model_config = ConfigDict(extra="forbid")  # a misspelt key would mean all hosts

    count: int = 0
    count_per_host: int = 1
    hosts: Sequence[str] = ()
    label: str = ""
    host_pattern: Pattern | None = None

    @field_validator("host_pattern", mode="before")
    @classmethod
    def _glob(cls, value: object) -> object:
        return {"pattern": value} if isinstance(value, str) else value

    @field_validator("hosts", mode="before")
    @classmethod
    def _names(cls, value: object) -> object:
        if not isinstance(value, list | tuple):
            return value
        return [entry.get("hostname") if isinstance(entry, Mapping) else entry for entry in value]

    @property
    def restricts_hosts(self) -> bool:
        """Whether the placement restricts the hosts at all."""
        return bool(self.hosts or self.label or self.host_pattern)

    @property
    def host_names(self) -> list[str]:
        """The host names in `hosts`, whose entries may look like `host:network=id`."""
        return [entry.partition("=")[0].partition(":")[0] for entry in self.hosts]

    def select_hosts(self, hosts: Sequence[Host]) -> list[str]:
        """Return the names of the given hosts that this placement selects."""
        usable = [host for host in hosts if "_no_schedule" not in host.labels]
        if self.hosts:
            return [host.hostname for host in usable if host.hostname in self.host_names]
        if self.label:
            usable = [host for host in usable if self.label in host.labels]
        if self.host_pattern:
            usable = [host for host in usable if self.host_pattern.matches(host.hostname)]
        return [host.hostname for host in usable]


class Service(_Model):
    service_type: str
    service_id: str = ""
    placement: Placement = Placement()
    unmanaged: bool = False

    @property
    def name(self) -> str:
        return f"{self.service_type}.{self.service_id}".rstrip(".")

    def settings(self) -> dict[str, Any]:
        """Return a copy of the fields that this class does not declare, without empty values."""
        return {key: value for key, value in (self.model_extra or {}).items() if value}


def read(files: Mapping[str, str]) -> tuple[list[Host], list[Service]]:
    """Return the hosts and services in these files. Errors quote no secret.

    As with `ceph orch apply`, a later spec of the same name wins.
    """
    parsed, problems = documents.read(files)
    hosts: dict[str, Host] = {}
    services: dict[str, Service] = {}
    for document in parsed:
        raw = without_nulls({**document.raw, **mapping_at(document.raw, "spec")})
        fields = {key: value for key, value in raw.items() if key not in _IGNORED_KEYS}
        try:
            # The output of `ceph orch host ls` has no service_type.
            default_type = "host" if "hostname" in raw else ""
            if raw.get("service_type", default_type) == "host":
                host = Host.model_validate(fields)
                hosts[host.hostname] = host
            else:
                service = Service.model_validate(fields)
                services[service.name] = service
        except ValidationError as error:
            problems += (
                document.problem(
                    f"{'.'.join(map(str, detail['loc']))}: {detail['msg']}", _REMEDY, detail["loc"]
                )
                for detail in error.errors()
            )
    if not hosts and not problems:
        problems.append(
            Problem(
                source=", ".join(files), line=1, column=1, message="has no hosts", remedy=_REMEDY
            )
        )
    if problems:
        raise SpecError(tuple(problems))
    return list(hosts.values()), list(services.values())
