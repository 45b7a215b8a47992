"""Compares the measured numbers with the recorded ones, and with their goals. Does no I/O."""

import dataclasses
from collections.abc import Callable, Mapping, Sequence
from statistics import median

TOLERANCE = 1.3
"""A number is clearly worse if it is so many times the recorded one. Less is within the noise."""

TOLERANCE_OF_TIMES = 2.5
"""The same for seconds and for shares of the processor, which depend on the machine."""

GOALS = {
    "create_ratio": 2.5,
    "noop_ratio": 0.3,
    "plan_ratio": 0.3,
    "help_ratio": 1.0,
    "unchanged_ratio": 1.3,
    "pool_ratio": 3.0,
    "client_ratio": 2.5,
    "object_user_ratio": 3.0,
    "clients_50_ratio": 3.0,
    "noop_many_ratio": 1.3,
    "noop_users_exports_ratio": 2.0,
    "upgrade_ratio": 2.0,
    "podman_create_ratio": 0.5,
    "podman_gateway_ratio": 1.0,
    "podman_osd_ratio": 1.0,
    "podman_noop_ratio": 1.3,
    "forecast_ratio": 2.0,
    "forecast_growth_ratio": 12.0,
    "what_if_hosts_seconds": 30.0,
    "what_if_hosts_mb": 500.0,
    "audit_ratio": 1.5,
    "audit_1000_osds_seconds": 15.0,
    "audit_1000_osds_mb": 500.0,
    "audit_no_crushtool_seconds": 15.0,
    "audit_no_crushtool_mb": 500.0,
    "audit_growth_ratio": 12.0,
    "backup_ratio": 1.0,
    "quorum_ratio": 2.0,
    "disk_replacement_seconds": 60.0,
    "mon_failover_seconds": 60.0,
    "discovery_seconds": 1.5,
    "host_cpu_seconds": 0.07,
    "plan_1000_hosts_seconds": 2.0,
    "plan_1000_hosts_mb": 500.0,
    "selection_1000x60_seconds": 5.0,
    "osd_batch_seconds": 2.0,
    "scale_500_upgrade_ratio": 1.2,
    "scale_500_reboot_ratio": 1.2,
    "scale_upgrade_visits_growth": 12.0,
    "scale_reboot_visits_growth": 12.0,
    "scale_unchanged_cpu_seconds_growth": 12.0,
    "k8s_first_task_seconds": 2.0,
    "k8s_idle_percent": 2.0,
    "k8s_operator_mb": 200.0,
    "k8s_100_pass_cpu_seconds": 10.0,
    "k8s_100_pass_mb": 400.0,
    **{f"k8s_pass_{cost}_growth_ratio": 12.0 for cost in ("cpu_seconds", "requests")},
    "k8s_create_ratio": 3.0,
    "k8s_noop_seconds": 2.0,
    **{f"k8s_{kind}_ratio": 2.0 for kind in ("client", "user", "claim")},
    **{f"k8s_{kind}_growth_ratio": 1.3 for kind in ("client", "user", "claim")},
}

RATIOS = ("create", "noop", "plan")


@dataclasses.dataclass(frozen=True, slots=True, kw_only=True)
class Round:
    """The measured seconds of one round of the benchmark.

    `floor` is the time with plain commands. The other fields are times of the orchestrator.
    `discovery` is the time that collecting facts from the hosts adds to a run.
    """

    floor: float
    create: float
    noop: float
    plan: float
    discovery: float


def summary(rounds: Sequence[Round], others: Mapping[str, float]) -> dict[str, float]:
    """Return the medians, their ratios to the time of plain commands, and the other numbers."""
    parts: dict[str, Callable[[Round], float]] = {
        "floor": lambda one: one.floor,
        "create": lambda one: one.create,
        "noop": lambda one: one.noop,
        "plan": lambda one: one.plan,
        "discovery": lambda one: one.discovery,
    }
    seconds = {name: median(map(part, rounds)) for name, part in parts.items()}
    ratios = {f"{name}_ratio": seconds[name] / seconds["floor"] for name in RATIOS}
    inside = others["k8s_create_seconds"] - others["k8s_image_start_seconds"]
    ratios["k8s_create_ratio"] = inside / seconds["floor"]
    named = {f"{name}_seconds": value for name, value in seconds.items()}
    return {name: round(value, 3) for name, value in {**ratios, **others, **named}.items()}


def table(numbers: Mapping[str, float], recorded: Mapping[str, float]) -> str:
    """Return a line for each number, with its record and its distance to the goal."""
    return "\n".join(
        f"{name:38}{value:13.3f}{_verdict(name, value, recorded)}"
        for name, value in numbers.items()
    )


def worse(numbers: Mapping[str, float], recorded: Mapping[str, float]) -> list[str]:
    """Name the numbers that are clearly worse than their record. Without one, the goal counts."""
    return [
        name
        for name, goal in GOALS.items()
        if numbers.get(name, 0) > recorded.get(name, goal) * _tolerance(name)
    ]


def _tolerance(name: str) -> float:
    return TOLERANCE if name.endswith(("_ratio", "_mb")) else TOLERANCE_OF_TIMES


def _verdict(name: str, value: float, recorded: Mapping[str, float]) -> str:
    if name not in GOALS:
        return ""
    record = f"recorded {recorded[name]:g}" if name in recorded else "no record"
    state = "WORSE" if worse({name: value}, recorded) else "ok"
    share = value / GOALS[name] - 1
    distance = f"{abs(share):.0%} {'over' if share > 0 else 'under'}"
    return f"   {state:7}{record:17}goal {GOALS[name]:g}: {distance}"
