"""Gathers facts about a cluster's config options and dashboard, and about the options we set.

Secrets are never shown, only their digests.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from ..shared import certificates, probes, redact
from ..shared.secret_values import as_typed
from . import config_keys, owned

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

    from . import ceph_client

DASHBOARD = "mgr/dashboard/"


def describe_settings(
    dump: list[Mapping[str, Any]], ownership_record: object, secrets: Collection[str]
) -> list[dict[str, str]]:
    """List all settings of the cluster, with a digest in place of each secret value.

    `ownership_record` lists the options that we set, and says which of them are secret.
    A value also counts as secret if `secrets` has its digest, or its `SECTION/NAME`.
    """
    names = owned.OwnedConfig(ownership_record).secret_names()
    return [_describe_setting(setting, names, secrets) for setting in dump]


def _describe_setting(
    setting: Mapping[str, Any],
    secret_names: Collection[tuple[str, str]],
    secrets: Collection[str],
) -> dict[str, str]:
    """Describe one Ceph config setting.

    A secret value is replaced by its digest. The caller can compare this digest with the
    digest of the desired value.
    """
    section = str(setting["section"])
    mask = str(setting.get("mask") or "")
    name = str(setting["name"])
    value = str(setting["value"])
    who = f"{section}/{mask}" if mask else section
    is_secret = (
        redact.is_secret(name)
        or (who, name) in secret_names
        or owned.digest(value) in secrets
        or f"{who}/{name}" in secrets
    )
    reported_value = owned.digest(value) if is_secret else value
    return {"section": section, "mask": mask, "name": name, "value": reported_value}


def normalize_record(record: object) -> dict[str, Any]:
    """Return the stored record of our Ceph config settings in its standard format.

    The result may be empty.
    """
    return owned.OwnedConfig(record).document()


def login_entry(username: str, password: str) -> dict[str, str]:
    """Return the config-key entry from which admins read the dashboard's login.

    The dashboard drops line breaks at the end of a password, so the entry does too. It has them
    under `line_break`, because the plan compares the password with that of the Secret.
    """
    stripped = as_typed(password)
    entry = {"username": username, "password": stripped}
    if stripped != password:
        entry["line_break"] = password[len(stripped) :]
    return entry


def password_as_in_secret(login: Mapping[str, Any]) -> str:
    """Return the password of a `login_entry` as its Secret has it.

    An older entry may have the line break inside `password`. It is dropped here, so that the entry
    differs from the Secret and is written again.
    """
    stripped = as_typed(str(login.get("password") or ""))
    return stripped + str(login.get("line_break") or "")


def describe_dashboard(dashboard_state: Mapping[str, Any] | None) -> dict[str, Any] | None:
    """Return the facts about the dashboard, or None if `dashboard_state` is None.

    - `certificate`: whether the dashboard has a certificate
    - `certificate_digest` and `served`: the digest of its stored certificate chain, and the
      certificate that it presents, or else the chain's first. Both are missing without a chain.
    - `served_by_standbys`: other certificates that standby mgrs present, if there are any
    - `users`: the names of its accounts
    - `password`: the digest of the login password that we stored, or ""
    """
    if dashboard_state is None:
        return None
    accounts = dashboard_state["accounts"] or {}
    login = dashboard_state["login"] or {}
    chain_facts: dict[str, Any] = {}
    if chain := dashboard_state.get("chain"):
        active, *standbys = dashboard_state.get("presented") or [""]
        chain_facts = {
            "certificate_digest": owned.digest(chain),
            "served": active or certificates.first_in(chain),
        }
        if others := sorted(set(standbys) - {"", active}):
            chain_facts["served_by_standbys"] = others
    return {
        "certificate": bool(dashboard_state["certificate"]),
        **chain_facts,
        "users": sorted(str(name) for name in accounts.get("users") or ()),
        "password": owned.digest(password_as_in_secret(login)) if login.get("password") else "",
    }


def read_dashboard(client: ceph_client.CephClient, mgr_dump: object) -> dict[str, Any] | None:
    """Read the dashboard's certificate status, accounts and login from the config-key store.

    Return None if the mgr dump shows that the dashboard is disabled. The dashboard may hang, so it
    gets only a TLS handshake: it presents a new certificate only once its mgr has restarted.
    """
    if not isinstance(mgr_dump, dict) or "dashboard" not in (mgr_dump.get("modules") or ()):
        return None
    has_certificate = any(
        config_keys.exists(client, DASHBOARD + name)
        for name in ("crt", f"{mgr_dump.get('active_name')}/crt")
    )
    chain = dashboard_certificate(client) if has_certificate else ""
    return {
        "certificate": has_certificate,
        "chain": chain,
        "presented": _presented_certificates(client, mgr_dump) if chain else [],
        "accounts": config_keys.get(client, f"{DASHBOARD}accessdb_v2"),
        "login": config_keys.get(client, owned.DASHBOARD),
    }


def _presented_certificates(
    client: ceph_client.CephClient, mgr_dump: Mapping[str, Any]
) -> list[str]:
    """Return the certificate of the active mgr, and then those of the standbys; "" if unknown.

    A standby answers too, with a redirect, so browsers also see its certificate.
    """
    try:
        url = urlsplit(str((mgr_dump.get("services") or {}).get("dashboard", "")))
        port = url.port or 443
    except ValueError:
        return []
    if url.scheme != "https" or not url.hostname:
        return []
    addresses = (url.hostname, *_standby_addresses(client, mgr_dump))
    return [probes.certificate_at(address, port) for address in addresses]


def _standby_addresses(client: ceph_client.CephClient, mgr_dump: Mapping[str, Any]) -> list[str]:
    """Return the addresses of the standbys, except those that the admin gave a certificate."""
    names = {standby.get("name") for standby in mgr_dump.get("standbys") or ()}
    names = {name for name in names if not config_keys.exists(client, f"{DASHBOARD}{name}/crt")}
    known = client.command("mgr metadata") if names else ()
    return [mgr["addr"] for mgr in known if mgr.get("name") in names and mgr.get("addr")]


def dashboard_certificate(client: ceph_client.CephClient) -> str:
    key = f"{DASHBOARD}crt"
    return str(client.command("config-key dump", key=key).get(key, ""))
