"""Handles Ceph options whose value comes from a Secret.

The plan has only a digest of each value.

Outside Kubernetes, a Secret is an entry in the inventory variable `ceph_secrets`. The entry may
be encrypted. Only Ansible reads the value, on the host that needs it.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.model import unreadable_secrets
from orchestrator.model.facts import Facts
from orchestrator.model.plan import ConfigSetting, Reason, SecretKey
from orchestrator.planning.context import Context
from orchestrator.planning.options.option_names import option_key

Key = tuple[str, str]
"""The section and the name of a Ceph option."""
PATH = "spec.cephConfigFromSecret"


@dataclass(frozen=True, slots=True, kw_only=True)
class Secrets:
    """The Ceph options whose value comes from a Secret.

    - `settings`: the options whose value was found, each with the digest in place of the value
    - `missing`: the required options that lack a value. Each entry says in which Secret and
      under which key the value was expected.
    """

    settings: tuple[ConfigSetting, ...]
    missing: tuple[tuple[Key, SecretKey], ...]

    def reasons(self, facts: Facts) -> Iterator[Reason]:
        """Yield a blocker for each missing value: its Secret is unreadable, or does not have it."""
        for (section, name), secret in self.missing:
            text = f"{PATH} takes {section}/{name} from the key {secret.key} of {secret.name}, and "
            text += "ceph_secrets of the inventory does not have it"
            unreadable = unreadable_secrets.refusal(secret.name, f"{section}/{name}", facts)
            yield unreadable or Reason(code="SecretMissing", message=text)


def digest(context: Context, secret: SecretKey) -> str:
    """Return the digest of a Secret's value, as the admin host reports it.

    The result is empty if there is no value.
    """
    host = context.view.hosts.get(context.admin_host)
    return host.secrets.get(secret.name, {}).get(secret.key, "") if host else ""


def resolve_options(context: Context) -> Secrets:
    """Look up the value of each option that the manifest takes from a Secret.

    If an optional value does not exist, its option is left out. If its Secret cannot be read, the
    value may exist, so it counts as missing even though it is optional.
    """
    settings, missing = [], []
    for raw_section, options in context.spec.ceph_config_from_secret.items():
        for option, source in options.items():
            section, name = option_key(raw_section, option)
            secret = SecretKey(name=source.name, key=source.key)
            value_digest = digest(context, secret)
            if value_digest:
                settings.append(
                    ConfigSetting(section=section, name=name, value=value_digest, secret=secret)
                )
            elif not source.optional or unreadable_secrets.find(source.name, context.view):
                missing.append(((section, name), secret))
    return Secrets(settings=tuple(settings), missing=tuple(missing))
