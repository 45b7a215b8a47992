"""Filters that turn lists of daemons into the values that Ceph and the role `daemon` need."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from ansible.errors import AnsibleFilterError

from ..module_utils.mon import mon_election
from ..module_utils.shared import daemon_types
from ..module_utils.shared.certificates import certificates
from ..module_utils.shared.ips import bracket_ipv6
from ..module_utils.shared.letters import letter
from ..module_utils.shared.secret_values import as_text, digests
from ..plugin_utils.members import placed_mgrs, placed_mons
from ..plugin_utils.mon_identity import mon_identity
from ..plugin_utils.osd_work import osd_outcome, osd_work

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence


LOCATION = re.compile(r"[^=;,\s]+=[^=;,\s]+(?:[;,\s]+[^=;,\s]+=[^=;,\s]+)*")


def crush_location(location: Any) -> str:  # noqa: ANN401 - an inventory may hold anything
    """Check that Ceph can read this CRUSH location, and return the location unchanged.

    Raise an error if Ceph cannot read it, because OSDs would not start with it.
    """
    if isinstance(location, str) and (not location or LOCATION.fullmatch(location.strip())):
        return location
    text = f"osd_crush_location is {location!r}; write key=value pairs, such as root=default host=a"
    raise AnsibleFilterError(text)


def mon_members(mons: Mapping[str, str] | Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return each mon's id, name, host and addresses.

    `mons` has one of two forms:

    - A mapping such as `{"host1": "10.0.0.1"}`. The mons get the names a, b, c and so on.
    - A list of mons. Each has a `name`, and either an `address` or Ceph's own `addrs`.
    """
    if hasattr(mons, "items"):
        mons = [
            {"name": letter(index), "host": host, "address": address}
            for index, (host, address) in enumerate(mons.items())
        ]
    return [{**mon, "id": mon["name"], "addrs": _addresses(mon)} for mon in mons]


def addressed(
    mons: Iterable[Mapping[str, Any]], known: Mapping[str, Mapping[str, str]]
) -> list[dict[str, Any]]:
    """Fill in the address of each mon that has none.

    `known` maps each mon id to the fields to add, such as `{"a": {"address": "10.0.0.1"}}`.
    """
    return [
        {**mon, **known.get(str(mon["id"]), {})} if not mon.get("address") else dict(mon)
        for mon in mons
    ]


def mon_host(members: Iterable[Mapping[str, Any]]) -> str:
    """Return the value of Ceph's option `mon_host`: the addresses of all mons.

    Each mon's addresses come from its field `heard` if that is set, or else from `addrs`.
    `heard` is for an address change: it holds the old addresses, where the mon still listens.
    Mons without addresses are skipped.
    """
    listed = (member.get("heard") or member["addrs"] for member in members)
    return ",".join(addrs for addrs in listed if addrs)


def monmap_arguments(members: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the arguments with which monmaptool adds these mons."""
    return [word for member in members for word in ("--addv", str(member["name"]), member["addrs"])]


def lowest_rank_last(monmap: str, mon: str) -> list[str]:
    """Return a command that makes the mon with the lowest rank start last.

    A new cluster then elects its leader faster. The command reads the ranks from the monmap
    file. If `mon` has the lowest rank, the command waits up to 10 seconds for the other mons.
    Otherwise it ends immediately.
    """
    return mon_election.wait_command(mon, monmap)


def daemon_descriptions(
    instances: Iterable[Mapping[str, Any]], description: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Return a copy of the template `description` for each daemon in `instances`.

    `{id}` and other placeholders are replaced by the daemon's own values. Each copy also gets the
    daemon's id, its config hash (`record`), and its own settings such as resource limits.
    """
    return [
        {
            "record": "",
            **_fill_placeholders(description, instance),
            "id": str(instance["id"]),
            **_daemon_overrides(instance),
        }
        for instance in instances
    ]


def filled(instances: Iterable[Mapping[str, Any]], template: Mapping[str, Any] | str) -> list[Any]:
    """Fill the template once for each instance.

    `{id}` and other placeholders are replaced by the instance's values.
    """
    return [_fill_placeholders(template, instance) for instance in instances]


def booting(
    osds: Iterable[Mapping[str, Any]],
    restarted: Iterable[str] = (),
    booted: Mapping[str, int] | None = None,
) -> list[dict[str, Any]]:
    """Add the field `booted_after`, an OSD map epoch, to each OSD.

    An OSD counts as ready only if it booted after this epoch. For a restarted OSD, the value is
    the epoch of its previous boot. For all other OSDs it is -1, so any boot is accepted.

    - `restarted`: the names of the restarted OSDs, such as "osd.3"
    - `booted`: maps each OSD id to the epoch of the previous boot
    """
    epochs = {f"osd.{osd}": epoch for osd, epoch in (booted or {}).items()}
    previous_boots = {name: epochs.get(name, -1) for name in restarted}
    return [{**osd, "booted_after": previous_boots.get(f"osd.{osd['id']}", -1)} for osd in osds]


def classed(
    osds: Iterable[Mapping[str, Any]],
    classes: Mapping[str, Mapping[str, Any]],
    known: Mapping[str, str] | None = None,
) -> list[dict[str, Any]]:
    """Give each OSD the options of its device class.

    `classes` maps each device class to its options. The key "" holds the default options.
    An OSD's class is looked up in this order:

    1. in `known`, which maps OSD ids to their current class in Ceph
    2. in the OSD's field `device_class`
    3. from its disk type: hdd or ssd
    """
    if not classes:
        return [dict(osd) for osd in osds]
    return [
        {**osd, **classes.get(_device_class(osd, known or {}), classes.get("", {}))} for osd in osds
    ]


def _device_class(osd: Mapping[str, Any], current_classes: Mapping[str, str]) -> str:
    detected = "hdd" if osd.get("rotational") else "ssd"
    return current_classes.get(str(osd["id"])) or str(osd.get("device_class") or detected)


def with_keys(
    keyrings: Iterable[Mapping[str, Any]], keys: Mapping[str, str]
) -> list[dict[str, Any]]:
    """Fill in the cephx key of each keyring.

    The keys are looked up by entity name. In check mode a key may be missing, and "" is
    used instead.
    """
    return [{**keyring, "key": keys.get(keyring["entity"], "")} for keyring in keyrings]


def with_objects(
    entries: Iterable[Mapping[str, Any]], daemons: Iterable[Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """Copy the field `object` from `daemons[i]` to `entries[i]`, if the daemon has this field.

    The field describes the Kubernetes resource that owns the daemon, such as the
    CephFilesystem of an MDS.
    """
    return [
        {**entry, **({"object": daemon["object"]} if daemon.get("object") else {})}
        for entry, daemon in zip(entries, daemons)
    ]


def for_users(
    secrets: Iterable[Mapping[str, Any]], keys: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """Put the users' secret keys into descriptions of Kubernetes Secrets.

    For example, `userKey: alice` becomes `userKey: <alice's key>`. The argument `keys` has the
    key of each user. If alice has several keys, write `alice/access_key` to select one.

    A user that could not be created has no key. A Secret that needs this user is left out.
    """
    keys_by_name = dict(_named_keys(keys))
    filled_secrets = []
    for secret in secrets:
        users_by_field = secret.get("keys") or {}
        if set(users_by_field.values()) <= set(keys_by_name):
            values = {field: keys_by_name[user] for field, user in users_by_field.items()}
            filled_secrets.append({**secret, "keys": values})
    return filled_secrets


def _named_keys(keys: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    for user, key in keys.items():
        if hasattr(key, "items"):
            yield from ((f"{user}/{name}", str(value)) for name, value in key.items())
        else:
            yield user, str(key)


def absent_users(entities: Iterable[str]) -> list[dict[str, str]]:
    """Return the `users` argument that makes the module `ceph_auth` remove these Ceph users."""
    return [{"entity": str(entity), "state": "absent"} for entity in entities]


def named_daemons(names: Iterable[str]) -> list[dict[str, str]]:
    """Split names such as `osd.3` into the daemon's type and id."""
    return [{"type": name.partition(".")[0], "id": name.partition(".")[2]} for name in names]


def absent_mons(names: Iterable[str]) -> list[dict[str, str]]:
    """Return the `mons` argument that makes the module `ceph_mon` remove the named mons."""
    return [{"name": str(name), "state": "absent"} for name in names]


def with_secrets(
    settings: Iterable[Mapping[str, Any]], secrets: Mapping[str, Mapping[str, Any]]
) -> list[dict[str, Any]]:
    """Resolve the secret references in Ceph settings, and mark all the settings as secret.

    A reference has the form `secret: {name, key}`.
    """
    return [{**setting, "value": _value(setting, secrets), "secret": True} for setting in settings]


def named_secrets(
    value: object, secrets: Mapping[str, Mapping[str, Any]]
) -> dict[str, dict[str, str]]:
    """Return only the secrets to which a `{name, key}` anywhere in `value` refers."""
    named: dict[str, dict[str, str]] = {}
    for name, key in _references(value):
        if (secrets.get(name) or {}).get(key) is not None:
            named.setdefault(name, {})[key] = as_text(secrets[name][key])
    return named


def _references(value: Any) -> Iterator[tuple[str, str]]:  # noqa: ANN401 - whatever YAML gave
    if hasattr(value, "items"):
        if isinstance(value.get("name"), str) and isinstance(value.get("key"), str):
            yield str(value["name"]), str(value["key"])
        value = list(value.values())
    if isinstance(value, (list, tuple)):
        for inner in value:
            yield from _references(inner)


def peer_tokens(
    mirrored: Iterable[Mapping[str, Any]], secrets: Mapping[str, Mapping[str, Any]]
) -> list[dict[str, str]]:
    """Return the `tokens` argument of `ceph_mirroring`. A secret without a token is left out."""
    names = {peer["secret"] for entry in mirrored for peer in entry.get("peers") or ()}
    tokens = []
    for name in sorted(names):
        values = secrets.get(name) or {}
        if values.get("token"):
            direction = str(values.get("direction", ""))
            tokens.append({"secret": name, "token": str(values["token"]), "direction": direction})
    return tokens


def secret_value(secret: Mapping[str, str] | None, secrets: Mapping[str, Mapping[str, Any]]) -> str:
    """Return the value for a secret reference (`{name, key}`), or "" if the reference is None."""
    return as_text(secrets[secret["name"]][secret["key"]]) if secret else ""


def _value(setting: Mapping[str, Any], secrets: Mapping[str, Mapping[str, Any]]) -> str:
    secret = setting.get("secret")
    return secret_value(secret, secrets) if secret else as_text(setting["value"])


def restarted(modules: Iterable[str]) -> list[dict[str, Any]]:
    """Return the `modules` argument that makes `ceph_mgr_module` restart the given mgr modules."""
    return [{"name": str(name), "enabled": True, "restart": True} for name in modules]


def owned_by_nobody(settings: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Set `owned: false` on each setting, so that the orchestrator does not remove it later.

    The orchestrator removes only settings that it owns. This filter is for the initial settings of
    a new cluster.
    """
    return [{**setting, "owned": False} for setting in settings]


def present_mons(
    members: Iterable[Mapping[str, Any]], names: Iterable[str]
) -> list[dict[str, str]]:
    """Return the named mons with their addresses, in the form that the module `ceph_mon` takes."""
    wanted = set(names)
    return [
        {"name": str(mon["name"]), "state": "present", "addrs": mon["addrs"]}
        for mon in members
        if mon["name"] in wanted
    ]


def tcp_ports(daemons: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return the daemons' ports for the firewall, such as "80/tcp".

    They come from the fields `port` and `more_ports`, and from a mon's `addrs`, because a second
    mon on a host does not use the default ports.
    """
    addresses = ",".join(str(daemon.get("addrs", "")) for daemon in daemons)
    ports = [
        *(daemon.get("port") for daemon in daemons),
        *(port for daemon in daemons for port in daemon.get("more_ports") or ()),
        *re.findall(r"v[12]:[^,]{1,255}:([0-9]+)", addresses),
    ]
    return [f"{port}/tcp" for port in ports if port]


def unit(kind: str, daemon_id: str) -> str:
    """Return the name of a daemon's systemd unit."""
    return daemon_types.by_name(kind).unit(str(daemon_id))


def with_addrs(mons: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Add `addrs` to each mon: its address vector, such as `[v2:IP:3300,v1:IP:6789]`.

    If a mon has no `addrs` yet, build the vector from its field `address`.
    """
    return [{**mon, "addrs": _addresses(mon)} for mon in mons]


_OVERRIDING_FIELDS = (
    "claim",
    "resources",
    "environment",
    "settings",
    "object",
    "given_files",
    "mounts",
)


def _daemon_overrides(instance: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields of one daemon that override the shared description template."""
    return {
        **({"record": str(instance["record"])} if instance.get("record") else {}),
        **{key: dict(instance[key]) for key in _OVERRIDING_FIELDS if instance.get(key)},
    }


def _fill_placeholders(value: Any, instance: Mapping[str, Any]) -> Any:  # noqa: ANN401 - any depth of lists
    if isinstance(value, str):
        return value.format_map(instance) if "{" in value else value
    if hasattr(value, "items"):
        return {
            _fill_placeholders(key, instance): _fill_placeholders(item, instance)
            for key, item in value.items()
        }
    if isinstance(value, (list, tuple)):
        return [_fill_placeholders(item, instance) for item in value]
    return value


def _addresses(mon: Mapping[str, Any]) -> str:
    addresses = mon.get("addrs")
    if isinstance(addresses, str):
        return addresses
    if addresses:
        return "[" + ",".join(addresses) + "]"
    host = bracket_ipv6(mon["address"])
    return f"[v2:{host}:3300,v1:{host}:6789]"


class FilterModule:
    """Entry point for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        functions: list[Callable[..., Any]] = [
            *(absent_mons, addressed, letter, lowest_rank_last, mon_host, mon_identity),
            *(mon_members, monmap_arguments, placed_mgrs, placed_mons, present_mons, with_addrs),
            *(booting, classed, crush_location, osd_outcome, osd_work),
            *(daemon_descriptions, filled, named_daemons, owned_by_nobody, restarted),
            *(tcp_ports, unit),
            *(absent_users, for_users, with_keys, with_objects),
            *(certificates, digests, named_secrets, peer_tokens, secret_value, with_secrets),
        ]
        return {function.__name__: function for function in functions}
