"""The steps by which the laws are tried. They are the same for every kind and both platforms.

cases.py lists the five laws, and explains the fields of a `KindCases` and its cases.
"""

import os
import random
import subprocess
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from operator import methodcaller
from typing import Any, Protocol

import pytest

from lab.proc import LabError
from tests.laws.cases import (
    Action,
    Client,
    DeferredRestart,
    Document,
    Edit,
    InvalidEdit,
    KindCases,
    ManualChange,
    kind_and_name,
    merge_patched,
)
from tests.laws.rows import ROWS
from tests.waiting import eventually

SEED = os.environ.get("LAWS_SEED", "1")
SEQUENCE_LENGTH = int(os.environ.get("LAWS_STEPS", "3"))
EVERY_CASE = bool(os.environ.get("LAWS_ALL"))
"""Else Kubernetes gets one case of each law, and its own. Both platforms share the planners."""
NEW_AND_EMPTY = "new and empty"
WAITING_PHRASE = "waits, because"
FORGET_LOSSES = """ceph config-key ls | grep -o 'ceph-orchestrator/intents/lost/[^"]*' |
    xargs -r -n 1 ceph config-key rm"""
SPREAD_SECONDS = 20
"""The time in which a new map or export reaches the daemons."""
RESTART_SECONDS = 200
"""The time for a daemon's start."""


class Platform(Client, Protocol):
    """What an admin does. `plan`, `run` and `status` are about the manifests last given."""

    # `repair_seconds` is the extra time that the platform may need to act on a change.
    repair_seconds: float

    def apply(self, manifests: Sequence[Document]) -> None:
        """Make the cluster match, in one run."""

    def refusal(self, manifests: Sequence[Document], mistake: InvalidEdit) -> None:
        """Try the manifests. They must not succeed, and the admin must be told of the mistake."""

    def plan(self, *, thorough: bool = False) -> str | None:
        """Return a plan that has changes, or None if an operator may have made them already."""

    def repair(self, *, thorough: bool) -> None:
        """Start one run with the same manifests."""

    def status(self) -> tuple[bool, str]:
        """Return whether the status says that all is as described, and its whole text."""

    def hold_back(self, manifests: Sequence[Document], daemon: str) -> None:
        """Suspend the daemons of one type, and then try the manifests."""

    def release(self, manifests: Sequence[Document], daemon: str) -> None:
        """End the suspension, and make the cluster match these manifests."""

    def published(self, manifests: Sequence[Document]) -> set[tuple[str, int]]:
        """Return each address and port that statuses, Secrets or `credentials` give to clients."""

    def restart(self, daemons: Sequence[str]) -> None: ...

    def delete(self, manifests: Sequence[Document]) -> None: ...


@dataclass(frozen=True)
class Unserved:
    """The result of an action that has failed."""

    why: str


class Trial:
    """Keeps the object of one row in the cluster, and knows what its client must see."""

    row: KindCases

    def __init__(self, platform: Platform) -> None:
        self._platform = platform
        # The objects in the cluster, and the edit that the row's object has now.
        self._present: list[Document] = []
        self._edit = Edit(spec={})
        # The first result of `row.shape` for each edit, and whether the last step succeeded.
        self._shapes: dict[str, Any] = {}
        self._last_step_passed = False

    def hold(self, row: KindCases, step: Callable[["Trial"], None]) -> None:
        """Take a step with the row's object. After a failure, the next step gets a new object."""
        can_reuse = self._last_step_passed
        self._last_step_passed = False
        if not can_reuse or row is not self.row:
            self.clear(keep=row.needs)
            self.row = row
            self._edit = Edit(spec={})
            self._shapes = {}
            self._create()
        step(self)
        if self._edit.spec:
            self.edit(Edit(spec={}))
        self._last_step_passed = True

    def clear(self, keep: Sequence[Document] = ()) -> None:
        """Remove the client's data, and delete all objects except those in `keep`."""
        leaving = [manifest for manifest in reversed(self._present) if manifest not in keep]
        if self._present:
            self._try(self.row.empty)  # after a failure there may be nothing to remove
        self._present = [manifest for manifest in self._present if manifest in keep]
        self._platform.delete(leaving)

    def edit(self, edit: Edit) -> None:
        """Apply a good edit. It must be served, and give the same state in Ceph each time."""
        self._edit = edit
        self._platform.apply(self._manifests())
        self._assert_served()

    def change_by_hand(self, change: ManualChange) -> None:
        """Law 1: a change that somebody makes in Ceph is noticed and repaired."""
        self._do(change.do)
        plan = self._platform.plan(thorough=change.thorough)
        if plan is not None:
            assert change.says in plan
            assert NEW_AND_EMPTY in plan or not change.loses_data
            if not change.thorough:
                as_described, status = self._platform.status()
                assert not as_described, status
        self._platform.repair(thorough=change.thorough)
        seconds = SPREAD_SECONDS + self._platform.repair_seconds
        if change.loses_data:
            self._wait_for_status(seconds, NEW_AND_EMPTY)
            self._fill(seconds)
        self._assert_served(seconds)
        self._do(FORGET_LOSSES)  # or this loss would pass for the next one

    def make_mistake(self, mistake: InvalidEdit) -> None:
        """Law 2: a refused edit leaves the client as it was. Law 3: undo works."""
        self._platform.refusal(self._manifests(mistake.spec), mistake)
        if not mistake.stops:
            assert self._try(self.row.use) == self._expected
            self._assert_answering(self._platform.published(self._manifests(mistake.spec)))
        self.edit(self._edit)

    def hold_back(self, edit: DeferredRestart) -> None:
        """Law 5: an edit that waits says so, and changes nothing else that is published."""
        before = [*self._manifests(), *edit.readers]
        edited = [*self._manifests(edit.spec), *edit.readers]
        self._platform.apply(before)
        addresses = self._platform.published(before)
        assert addresses or not edit.readers
        try:
            self._platform.hold_back(edited, edit.daemon)
            eventually(
                self._platform.status,
                SPREAD_SECONDS + self._platform.repair_seconds,
                until=lambda status: not status[0] and WAITING_PHRASE in status[1],
                pause=2,
            )
            assert self._platform.published(edited) == addresses
            self._assert_answering(addresses)
            assert self._try(self.row.use) == self._expected
        finally:
            self._platform.release(before, edit.daemon)
            self._platform.delete(edit.readers)
        self.edit(self._edit)

    def _assert_answering(self, addresses: set[tuple[str, int]]) -> None:
        """Law 5: what is published is what is served."""
        for address in addresses:
            self._platform.python(f"import socket; socket.create_connection({address!r}, 5)")

    def restart(self) -> None:
        """Law 4: what serves now serves after a restart, without a run."""
        self._platform.restart(self.row.daemons)
        self._assert_served(RESTART_SECONDS)

    def wander(self, platform: str) -> None:
        """Take random steps, and compare the result with an object that is made at once."""
        rng = random.Random(f"{SEED} {self.row.kind}")  # noqa: S311
        steps = [(name, step) for name, step, _short in _steps(self.row, platform)]
        for name, step in rng.choices(steps, k=SEQUENCE_LENGTH):
            print(f"LAWS_SEED={SEED}: {name}")  # noqa: T201 - shown if the test fails
            if self._edit.spec and name.startswith(("mistake", "by-hand", "held-back")):
                self.edit(Edit(spec={}))  # these are written for the row's own manifest
            step(self)
        edits = [edit for edit in self.row.edits.values() if edit.only in {"", platform}]
        if edits:
            self.edit(rng.choice(edits))
        self.restart()
        self.clear(keep=self.row.needs)
        self._create()

    @property
    def _expected(self) -> Any:
        """What the client must see with the current edit."""
        return self.row.sees if self._edit.sees is None else self._edit.sees

    def _manifests(self, mistake: Document | None = None) -> list[Document]:
        """Return all manifests of the row. Its object has `mistake`, or else the current edit."""
        edited = merge_patched(self.row.manifest, {"spec": mistake or self._edit.spec})
        return [*self.row.needs, edited, *self.row.served_by]

    def _create(self) -> None:
        """Create the row's objects, store the client's data, and check that it is served."""
        self._present = [*self.row.needs, self.row.manifest, *self.row.served_by]
        self._platform.apply(self._manifests())
        if self._edit.spec:  # it may allow no writes, so only Ceph's side is compared
            self._assert_same_shape(SPREAD_SECONDS)
            self._edit = Edit(spec={})
            self._platform.apply(self._manifests())
        self._fill(SPREAD_SECONDS)
        self._assert_served()

    def _fill(self, seconds: float) -> None:
        fill = partial(self._try, self.row.fill)
        eventually(fill, seconds, until=lambda result: not isinstance(result, Unserved), pause=2)

    def _assert_served(self, seconds: float = SPREAD_SECONDS) -> None:
        self._wait_for(self.row.use, self._expected, seconds + self.row.settle_seconds)
        self._assert_same_shape(seconds)
        self._wait_for_status(seconds)

    def _assert_same_shape(self, seconds: float) -> None:
        """Record the result of `row.shape` for the current edit, or wait for the recorded one."""
        manifest = repr(self._edit.spec)
        if manifest in self._shapes:
            self._wait_for(self.row.shape, self._shapes[manifest], seconds)
        else:
            self._shapes[manifest] = self._do(self.row.shape)

    def _wait_for(self, action: Action, expected: Any, seconds: float) -> None:
        eventually(
            partial(self._try, action),
            seconds,
            until=lambda result: result == expected,
            describe=lambda result: (
                f"{kind_and_name(self.row.manifest)}: {result!r}, not {expected!r}"
            ),
            pause=2,
        )

    def _wait_for_status(self, seconds: float, phrase: str = "") -> None:
        """Wait until the status says that all is as described, and contains `phrase`."""
        read_status = self._platform.status
        eventually(
            read_status, seconds, until=lambda status: status[0] and phrase in status[1], pause=2
        )

    def _do(self, action: Action) -> Any:
        if callable(action):
            return action(self._platform)
        return self._platform.sh(action).strip() if action else ""

    def _try(self, action: Action) -> Any:
        """Return the result of the action, or `Unserved` if it fails."""
        try:
            return self._do(action)
        except (AssertionError, LabError, subprocess.SubprocessError) as error:
            return Unserved(str(error))


def _steps(row: KindCases, platform: str) -> Iterator[tuple[str, Callable[[Trial], None], bool]]:
    """Yield the name of each case, its step, and whether it is short."""
    for group, cases, method in (
        ("edit", row.edits, Trial.edit),
        ("mistake", row.mistakes, Trial.make_mistake),
        ("by-hand", row.by_hand, Trial.change_by_hand),
        ("held-back", row.held_back, Trial.hold_back),
    ):
        for name, case in cases.items():
            if case.only in {"", platform}:
                step = methodcaller(method.__name__, case)
                yield f"{group}-{name.replace(' ', '-')}", step, case.short
    if row.daemons:
        yield "restart", Trial.restart, row.short


def _selected_steps(
    row: KindCases, platform: str
) -> Iterator[tuple[str, Callable[[Trial], None], bool]]:
    """Yield the steps that run on this platform, as `_steps` does. See `EVERY_CASE`."""
    if platform == "hosts" or EVERY_CASE or row.only == platform:
        yield from _steps(row, platform)
        yield "sequence", partial(Trial.wander, platform=platform), False
        return

    def first_shared_case(cases: Mapping[str, Any]) -> dict[str, Any]:
        """Keep only the first of the cases for both platforms, and all for a single one."""
        shared = [name for name, case in cases.items() if not case.only]
        return {name: case for name, case in cases.items() if name not in shared[1:]}

    fewer = replace(
        row,
        edits=first_shared_case(row.edits),
        mistakes=first_shared_case(row.mistakes),
        by_hand=first_shared_case(row.by_hand),
    )
    yield from _steps(fewer, platform)


def law_parameters(platform: str) -> list[Any]:
    """Return `row` and `step` for each test of this platform."""
    parameters = []
    for row in ROWS:
        if row.only not in {"", platform}:
            continue
        for name, step, short in _selected_steps(row, platform):
            marks = () if short else pytest.mark.long
            parameters.append(pytest.param(row, step, id=f"{row.kind}-{name}", marks=marks))
    return parameters
