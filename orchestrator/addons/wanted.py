"""Describes an add-on (a program such as haproxy) on one host, and has helpers for all add-ons."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from functools import cache
from importlib.resources import files
from typing import Any

from orchestrator.kinds.object_stores.rgw import addresses
from orchestrator.model.deltas import Description
from orchestrator.model.facts import Facts, Host
from orchestrator.model.plan import Reason, SecretKey
from orchestrator.planning.options import config_hashes
from orchestrator.shared import arguments


@dataclass(frozen=True, slots=True, kw_only=True)
class Addon:
    """An add-on as it should be on a host. Most fields are options of the module `ceph_addon`.

    These are not:

    - `reason`: why the host gets the add-on, for the plan
    - `shown_settings`: the settings that a plan names when they change
    - `secret_changes_text`: a text that the plan adds to say what has changed in the add-on's
      Secrets
    - `changes_last`: the add-on is changed only when the other add-ons of its `Group` need no more
      work
    - `starts_early`: clients need it, and what it leads them to is ready. If it is only stopped, it
      is started before any rolling restart.
    - `only_watches`: it reports on the cluster. While it runs, it is kept current even on a host in
      maintenance, where it would otherwise raise false alerts.

    Among the module's options, `given_files` maps each secret file to the values in Secrets that
    form its content. `check` is a command that validates the files, `probe` a URL that must
    respond, and `peers` the address of each other host in the configuration. `free_address` is an
    IP address that no machine may use yet.
    """

    name: str
    host: Host
    reason: str
    shown_settings: Mapping[str, object] = field(default_factory=dict)
    secret_changes_text: str = ""
    changes_last: bool = False
    starts_early: bool = False
    only_watches: bool = False
    packages: Sequence[str] = ()
    unit: str = ""
    files: Mapping[str, str] = field(default_factory=dict)
    given_files: Mapping[str, Sequence[SecretKey]] = field(default_factory=dict)
    owner: str = "root"
    check: Sequence[str] = ()
    probe: str = ""
    ports: Sequence[int] = ()
    protocol: str = ""
    peers: Mapping[str, str] = field(default_factory=dict)
    free_address: str = ""

    @property
    def config_hash(self) -> str:
        """The hash of the add-on's config and Secrets, with the settings that a plan shows.

        A `Description` is the hash as a string, which carries these settings as an attribute.
        """
        # The host's facts have a digest of each value in a Secret, never the value itself.
        sources = (source for listed in self.given_files.values() for source in listed)
        digests = [self.host.secrets.get(source.name, {}).get(source.key) for source in sources]
        secret_hash = (
            {"its Secret": config_hashes.config_hash(digests=digests)[:6]} if digests else {}
        )
        shown = {**self.shown_settings, "hosts": " ".join(self.peers), **secret_hash}
        config_hash = config_hashes.config_hash(
            unit=self.unit, files=self.files, probe=self.probe, **secret_hash
        )
        return Description(config_hash, config_hashes.as_texts(shown))

    @property
    def module_input(self) -> dict[str, Any]:
        """The add-on as an item of the module's option `addons`."""
        unconverted_fields = ("unit", "files", "owner", "probe", "protocol", "peers")
        return {
            "name": self.name,
            "record": self.config_hash,
            **{name: getattr(self, name) for name in (*unconverted_fields, "free_address")},
            **{name: list(getattr(self, name)) for name in ("packages", "check", "ports")},
            "given_files": {
                path: list(map(asdict, parts)) for path, parts in self.given_files.items()
            },
        }


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    """The add-ons for one purpose, on all hosts.

    If there are `validation_errors`, the installed add-ons with these `names`
    are neither changed nor removed. `outages` say what is not being served, and `notices` are
    warnings. `later_addons` are the add-ons as they will be after a pending edit of the daemons.
    """

    names: Sequence[str]
    addons: Sequence[Addon] = ()
    later_addons: Sequence[Addon] = ()
    validation_errors: Sequence[Reason] = ()
    outages: Sequence[Reason] = ()
    notices: Sequence[Reason] = ()


def folder(name: str) -> str:
    return f"/etc/ceph-orchestrator/{name}"


@cache
def source(name: str) -> str:
    """Return the text of a file in this package's folder `files`."""
    return (files(__package__) / "files" / name).read_text("utf-8")


def render(template: str, **values: object) -> str:
    head = "# Written by ceph-orchestrator: what is changed here by hand is undone.\n"
    return head + str(
        _template(template).render(values, endpoint=endpoint, command_line=_command_line)
    )


@cache
def _template(name: str) -> Any:  # noqa: ANN401 - a class of Jinja, which most plans need not load
    from jinja2 import StrictUndefined, Template  # noqa: PLC0415

    return Template(
        source(f"{name}.j2"),
        # An address or a name from another host's facts must not add a line.
        finalize=lambda value: arguments.on_one_line(str(value)),
        undefined=StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )


def _command_line(command: Iterable[str]) -> str:
    return " ".join(
        arguments.in_unit_command(argument, always_quoted=False) for argument in command
    )


def endpoint(address: str, port: int) -> str:
    """Return `ADDRESS:PORT`, with brackets around an IPv6 address."""
    return addresses.url("", address, port).removeprefix("://")


def with_unreachable_peers(
    peers: Iterable[tuple[str, str]], name: str, facts: Facts
) -> dict[str, str]:
    """Return the peers' addresses by host, plus unreachable hosts that the add-on already has.

    An unreachable host remains in the configuration files, because it may return at any time.
    """
    unreachable = {host.name for host in facts.hosts.values() if not host.reachable}
    addons = (addon for host in facts.hosts.values() for addon in host.addons)
    installed_peers = (addon.peers for addon in addons if addon.name == name)
    unreachable_peers: list[tuple[str, str]] = []
    for by_host in installed_peers:
        unreachable_peers += [(host, by_host[host]) for host in by_host if host in unreachable]
    return {str(host): address for host, address in sorted((*unreachable_peers, *peers))}
