"""`spec.healthCheck`: how often daemons are checked, and which warnings are muted."""

from collections.abc import Mapping
from typing import Annotated, Literal

from pydantic import Field

from orchestrator.model.spec.base import Duration, Section, matching
from orchestrator.model.spec.kube import Probe

CODE_PATTERN = "[A-Z]+(_[A-Z]+)+"
HealthCode = Annotated[
    str,
    matching(
        CODE_PATTERN,
        "must be one of Ceph's health check codes",
        "write the code as `ceph health detail` prints it, such as OSD_DOWN",
    ),
]


class MonCheck(Section):
    """How the mons are checked.

    Rook's schema allows any text for `timeout`. If the text is not a duration, Rook's default
    applies.
    """

    disabled: bool = False
    interval: Duration = "45s"
    timeout: str = "600s"


class DaemonCheck(Section):
    disabled: bool = False
    interval: Duration = "60s"
    timeout: str = ""


class DaemonHealth(Section):
    mon: MonCheck = MonCheck()
    osd: DaemonCheck = DaemonCheck()
    status: DaemonCheck = DaemonCheck()


class ProbeSpec(Section):
    disabled: bool = False
    probe: Probe | None = None


class Mute(Section):
    policy: Literal["mute", "unmute"]


class HealthCheck(Section):
    daemon_health: DaemonHealth = DaemonHealth()
    liveness_probe: Mapping[str, ProbeSpec] = Field(default_factory=dict)
    mute_health_warning: Annotated[Mapping[HealthCode, Mute], Field(max_length=10)] = Field(
        default_factory=dict
    )
    startup_probe: Mapping[str, ProbeSpec] = Field(default_factory=dict)
