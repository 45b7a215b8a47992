"""Represents Ceph commands, and builds an Ansible module's result from the commands it sent."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from ..common.failure import Failure, report

if TYPE_CHECKING:
    from collections.abc import Sequence

    from ansible.module_utils.basic import AnsibleModule


@dataclass(frozen=True)
class Command:
    prefix: str
    arguments: dict[str, Any] = field(default_factory=dict)

    @property
    def command_line(self) -> str:
        options = (f"{name}={value}" for name, value in self.arguments.items())
        return " ".join((self.prefix, *options))


def result(sent_commands: Sequence[str]) -> dict[str, Any]:
    """Build an Ansible module's result from the list of Ceph commands that it sent."""
    after = "".join(f"{line}\n" for line in sent_commands)
    return {
        "changed": bool(sent_commands),
        "commands": list(sent_commands),
        "diff": {"before": "", "after": after},
    }


def result_or_fail(
    module: AnsibleModule,
    sent_commands: Sequence[str],
    failures: Sequence[Failure],
    **details: object,
) -> dict[str, Any]:
    """Fail the Ansible module if there were failures. Otherwise return its result.

    In both cases, the result lists the Ceph commands that the module sent.
    """
    if failures:
        module.fail_json(**report(failures), **result(sent_commands), **details)
    return result(sent_commands)
