"""Gathers facts about data placement: rebalancing progress and forecasts, each only on demand."""

from __future__ import annotations

import gc
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..common.managed_file import HostError
from . import forecast, losses, maps, throttled_move

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

    from ..ceph.ceph_client import CephClient

    Json = Mapping[str, Any]


def sections(client: CephClient, question: Json | None, *, is_moving: bool) -> dict[str, Any]:
    """Return the facts `move` (rebalancing progress) and `forecast` (answer to `question`).

    `is_moving` says that throttled rebalancing, a "move", is under way. Nothing is changed: with
    `check=True`, a `Move` sends no command that writes. `question` is a what-if query, either about
    `edits` of the CRUSH and OSD maps, or about the loss of OSDs.
    """
    facts = {}
    if is_moving:
        facts["move"] = answer_or_error(lambda: throttled_move.Move(client, check=True).advance())
    if question and "edits" in question:
        facts["forecast"] = answer_or_error(
            lambda: _forecast(client, question, is_moving=is_moving)
        )
    elif question:
        facts["forecast"] = answer_or_error(lambda: _losses(client, question))
    return facts


def _losses(client: CephClient, question: Json) -> dict[str, Any]:
    options = {
        name: str(client.command("config get", who="mon", key=name)).strip()
        for name in losses.OPTIONS
    }
    cluster_maps = maps.read(client).with_ratios(question.get("ratios", {}))
    return losses.Losses(cluster_maps, options).answer(question)


def _forecast(client: CephClient, question: Json, *, is_moving: bool) -> dict[str, Any]:
    """Predict the effect of the question's edits, on top of a rebalancing that is under way.

    The question's `ratios` override `full_ratio` and `backfillfull_ratio` of the OSD map.
    `no_upmaps` in the result says why the cluster cannot use upmaps, and is empty if it can.
    """
    move = throttled_move.Move(client, check=True) if is_moving else None
    cluster_maps = move.maps if move else maps.read(client)
    cluster_maps = cluster_maps.with_ratios(question.get("ratios", {}))
    pending_edits, remapped_pgs = (move.edits, move.sent) if move else ([], {})
    answer = forecast.answer(cluster_maps, question["edits"], pending_edits, remapped_pgs)
    return {**answer, "no_upmaps": throttled_move.upmap_blocker(cluster_maps.dump)}


@contextmanager
def garbage_collector_paused() -> Iterator[None]:
    """Pause the garbage collector, which would repeatedly scan the lists of all PGs."""
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


@garbage_collector_paused()
def answer_or_error(compute: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    try:
        return compute()
    except CephError as error:
        return {"error": error.message, "transient": True}
    except HostError as error:
        return {"error": str(error)}
    except (ArithmeticError, LookupError, TypeError, ValueError) as error:
        return {"error": f"odd answer ({type(error).__name__}: {error})"}
