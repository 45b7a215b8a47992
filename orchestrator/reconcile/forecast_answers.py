"""Adds Ceph's forecast for the edits of a plan to the facts."""

from collections.abc import Sequence
from dataclasses import replace

from orchestrator.model.disks import pace
from orchestrator.model.disks.forecast import Edit, Forecast
from orchestrator.model.facts import Cluster, Facts

_NO_ANSWER = Forecast(error="the cluster did not answer", transient=True)


def with_forecast(facts: Facts, asked: Sequence[Edit], later: Cluster | None) -> Facts:
    """Return `facts` with the forecast from `later`, a newer state of the cluster.

    Nothing else is taken from it, so that the plan and its edits stay the same.
    """
    answer = later.forecast if later else None
    answer = answer or (Forecast() if later and not later.errors else _NO_ANSWER)
    flags = pace.blocking_flags(facts.cluster) if facts.cluster else ()
    forecast = replace(answer, asked=tuple(asked), pace=facts.pace, flags=flags)
    return replace(facts, cluster=facts.cluster and replace(facts.cluster, forecast=forecast))
