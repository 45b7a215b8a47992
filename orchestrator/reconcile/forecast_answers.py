"""Adds a forecast to the facts: how data would move if a plan's edits of the OSD map were made."""

from collections.abc import Sequence
from dataclasses import replace

from orchestrator.model.disks import pace
from orchestrator.model.disks.forecast import Edit, Forecast
from orchestrator.model.facts import Cluster, Facts

_NO_ANSWER = Forecast(error="the cluster did not answer", transient=True)


def with_forecast(facts: Facts, edits: Sequence[Edit], newer_cluster: Cluster | None) -> Facts:
    """Return `facts` with the forecast from `newer_cluster`, a more recent reading of the cluster.

    The forecast is for `edits`. Only the forecast is copied, so that planning again gives the same
    plan and the same edits.
    """
    if newer_cluster and newer_cluster.forecast:
        answer = newer_cluster.forecast
    elif newer_cluster and not newer_cluster.errors:
        # The cluster answered without a forecast and without errors, so nothing blocks the edits.
        answer = Forecast()
    else:
        answer = _NO_ANSWER
    if facts.cluster is None:
        return replace(facts, cluster=None)
    flags = pace.blocking_flags(facts.cluster)
    # `facts.pace` is the recovery speed in bytes per second. `flags` are those, such as
    # `nobackfill`, that stop data movement.
    forecast = replace(answer, asked=tuple(edits), pace=facts.pace, flags=flags)
    return replace(facts, cluster=replace(facts.cluster, forecast=forecast))
