"""Asks Ceph whether OSDs may be stopped (`ok-to-stop`).

An OSD may stop only if Ceph clearly says yes. If Ceph does not answer, or if the answer
cannot be read, the OSD keeps running.
"""

from __future__ import annotations

import time
from dataclasses import asdict, dataclass
from typing import TYPE_CHECKING, Any

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
    decode_output,
)

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
        CephClient,
    )

_COMMAND = "osd ok-to-stop"
_SHOWN = 5
_NOT_UNDERSTOOD = "Ceph's answer to ok-to-stop is not understood"
_OBJECTIONS = {
    "unknown": "of unknown state",
    "bad_no_pool": "without a pool",
    "bad_already_inactive": "already inactive",
    "bad_become_inactive": "would become inactive",
}
"""Our texts that explain why `ok-to-stop` said no.

Ceph's answer lists the affected placement groups under names such as `bad_already_inactive`.
This table maps the prefix of each name to the words in our message.
"""


@dataclass(frozen=True)
class Answer:
    """Ceph's answer to the question whether one OSD may be stopped.

    `osds` lists all OSDs that may be stopped together, including `osd`.
    """

    osd: int
    ok: bool
    osds: tuple[int, ...] = ()
    reason: str = ""

    def result(self) -> dict[str, Any]:
        return {**asdict(self), "osds": list(self.osds)}


def check_until_ok(
    client: CephClient, osds: Sequence[int], max_osds: int, timeout: float
) -> list[dict[str, Any]]:
    """Run `ok-to-stop` for one OSD after another until Ceph says yes. Return all answers.

    After the timeout, the remaining OSDs are skipped.
    """
    answers: list[dict[str, Any]] = []
    until = time.monotonic() + timeout
    for osd in osds:
        found = check_osds(client, [osd], max_osds)
        answers.append(found.result())
        if found.ok or time.monotonic() > until:
            break
    return answers


def check_osds(client: CephClient, osds: Sequence[int], most: int = 0) -> Answer:
    """Ask Ceph whether the given OSDs may be stopped together.

    Ceph may add other OSDs that can be stopped with them. The argument `most` limits the total.
    """
    more: dict[str, Any] = {"max": most} if most > 1 else {}
    try:
        found = client.command(_COMMAND, target="mgr", ids=[str(osd) for osd in osds], **more)
    except CephError as error:
        return Answer(osds[0], ok=False, reason=_refusal(error))
    return parse_answer(osds, found)


def _refusal(error: CephError) -> str:
    found = decode_output(error.output.encode())
    return _objection(found) if isinstance(found, dict) else error.message


def parse_answer(asked: Sequence[int], found: object) -> Answer:
    """Parse the output of `ceph osd ok-to-stop` for the given OSDs."""
    if not isinstance(found, dict):
        return Answer(asked[0], ok=False, reason=_NOT_UNDERSTOOD)
    listed = found.get("osds")
    osds = tuple(one for one in listed if isinstance(one, int)) if isinstance(listed, list) else ()
    if found.get("ok_to_stop") is True and set(asked) <= set(osds):
        return Answer(asked[0], ok=True, osds=osds)
    return Answer(asked[0], ok=False, reason=_objection(found))


def _objection(output: Mapping[str, Any]) -> str:
    for name, pgs in output.items():
        said = next((text for kind, text in _OBJECTIONS.items() if name.startswith(kind)), "")
        if said and isinstance(pgs, list) and pgs:
            more = f" and {len(pgs) - _SHOWN} more" if len(pgs) > _SHOWN else ""
            return f"pg {', '.join(map(str, pgs[:_SHOWN]))}{more} {said}"
    return "Ceph says that it is not ok to stop"
