"""Evaluates the variable `ceph_secrets` one value at a time.

Ansible would evaluate the whole variable, and fail if a single value could not be read.
"""

from __future__ import annotations

# ruff: noqa: E402 - Ansible wants the documentation first

DOCUMENTATION = r"""
name: secrets
short_description: The Secrets of the variable ceph_secrets that can be read
version_added: 0.2.0
description:
  - Evaluates each value separately. A Secret is left out if one of its values fails, takes more
    than 30 seconds, is not a string, or is still encrypted.
options:
  named_in:
    description: Read only the Secrets whose names are in this value, at any depth.
    type: raw
  required:
    description: Whether to fail, and say why, if one of these Secrets cannot be read.
    type: bool
    default: false
  facts:
    description:
      - If true, return no values. Return their digests, details of certificates, and the reasons
        why Secrets cannot be read. The result is for the option C(secret_facts) of
        M(ceph_orchestrator.ceph.ceph_host_info).
    type: bool
    default: false
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Show whether there is a login for the registry
  ansible.builtin.debug:
    msg: "{{ 'registry' in lookup('ceph_orchestrator.ceph.secrets', named_in='registry') }}"
"""

RETURN = r"""
_raw:
  description: The values by the Secret's name and key, or with O(facts) the facts about them.
  type: list
  elements: dict
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ..module_utils.shared.secret_values import ALL, Secrets, UnreadableError
from ..plugin_utils import time_limit

SECONDS = 30
"""A lookup such as `ssh HOST cat FILE` would wait for minutes if that host is off."""
_VARIABLE = re.compile(r"\{\{ *(\w+) *\}\}")
_CAUSES = {
    "vault secret": "is encrypted with Ansible Vault, and no password that was given opens it",
    "lookup plugin": "has a lookup that fails",
    "lookup_plugin": "has a lookup that fails",
    "' lookup": "has a lookup that fails",
    "is undefined": "uses a variable that is not defined",
    "has no attribute": "uses a variable that is not defined",
}
"""Maps a phrase in Ansible's error to our message. Ansible's own text may quote secrets."""


class LookupModule(LookupBase):  # type: ignore[misc]  # Ansible has no types
    def run(self, _terms: object, variables: Mapping[str, Any], **options: Any) -> list[Any]:  # noqa: ANN401
        names = set(_strings_in(options["named_in"])) if "named_in" in options else None
        is_any_wanted = names is None or bool(names)
        secrets = Secrets(
            variables.get("ceph_secrets") if is_any_wanted else None,
            lambda raw_value: self._evaluate(raw_value, variables),
            lambda name: names is None or name in names,
        )
        if options.get("required") and secrets.unreadable:
            name, unreadable = next(iter(secrets.unreadable.items()))
            subject = "no Secret can" if name == ALL else f"the Secret {name} cannot"
            raise AnsibleLookupError(f"{subject} be read: {unreadable['problem']}")
        return [secrets.facts() if options.get("facts") else secrets.values]

    def _evaluate(self, raw_value: object, variables: Mapping[str, Any]) -> object:
        """Return `raw_value` with its templates evaluated. Raise UnreadableError if that fails."""
        alias = _VARIABLE.fullmatch(raw_value) if isinstance(raw_value, str) else None
        if alias and isinstance(variables.get(alias[1]), Mapping):
            return variables[alias[1]]  # its values, too, are evaluated one by one
        try:
            with time_limit.limited(SECONDS):
                value = self._templar.template(raw_value)
                if not isinstance(value, (Mapping, list)):
                    str(value)  # this decrypts a vault value, or raises a deferred error
                return value
        except time_limit.TooLate:
            cause = f"has a lookup that takes more than {SECONDS} seconds"
        except Exception as error:  # noqa: BLE001 - lookups and filters may raise anything
            cause = _cause(error)
        raise UnreadableError(cause)


def _cause(error: BaseException | None) -> str:
    messages = []
    while error:
        messages.append(str(error))
        error = error.__cause__ or error.__context__
    text = " ".join(messages).lower()
    default_cause = (
        "is a template that fails; write !unsafe before a value that only looks like one"
    )
    return next((cause for phrase, cause in _CAUSES.items() if phrase in text), default_cause)


def _strings_in(value: object) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, (Mapping, list, tuple)):
        for inner in value.values() if isinstance(value, Mapping) else value:
            yield from _strings_in(inner)
