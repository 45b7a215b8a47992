"""Each string, map and list of each kind is refused by name, or arrives unchanged.

The fields come from the schemas, so a new field needs no line here. If a test says that one has
no effect, `scenes.py` lacks what it needs. `TEXTS_SEED` chooses other values for the short tests.

A `Slot` is one place in a manifest. Its `field` is the same wherever a model such as Placement is
used. `AWKWARD_TEXTS` are the awkward values; they begin with the `UNPRINTABLE_TEXTS` ones, which no
field takes. `values.random_sample(label, choices, count)` picks choices by the seed.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import cache
from itertools import cycle

import pytest

from handbook.fields import fields
from orchestrator.model.derived import grouped
from orchestrator.model.platform import Platform
from tests.properties.foreign_text import journey, scenes, values, verdicts
from tests.properties.foreign_text.slots import Slot
from tests.properties.foreign_text.values import AWKWARD_TEXTS, HARMLESS_TEXT, UNPRINTABLE_TEXTS
from tests.properties.foreign_text.verdicts import Verdict

Case = tuple[Slot, object, Platform]
KINDS = tuple(scenes.KINDS_BY_NAME)
PLATFORMS = tuple(Platform)

IDLE = {
    r"metadata\.(name|labels\.|annotations\.(<key>|some))": "it is for other tools, or a name",
    r"/(keep-name|lose-names|take-over|thorough)$": "it is only compared with known words",
    r"hosts spec.*([pP]lacement|labels)\.": "it is only compared with the labels of hosts",
    r"hosts spec.*resources\.": "of the resources, a unit takes only memory and CPU",
    r"(COSIDriver|NVMeOFGateway) hosts ": "a notice says that the kind needs Kubernetes",
    r"allowUsersInNamespaces|trusted-namespaces": "it is only compared with namespaces",
    r"Kubernetes .*/(adopted-daemons|credentials-hosts|virtual-hosts|keyring-path)": "for hosts",
    r"Kubernetes spec\.objectStoreNamespace": "the operator finds the cluster by it, before a plan",
    r"objectBucketName": "the provisioner writes it, and ignores what a user wrote",
    r"Kubernetes spec\.security\.keyRotation\.schedule": "no scene has an encrypted OSD on a PVC",
    r"pgHealthyRegex": "it is only matched against the states of placement groups",
    r"Probe\.<key>$": "the key chooses daemons, and this one none",
    r"Kubernetes spec\.(csi\.|monitoring\.externalMgr)": "the operator writes it without a plan",
}
"""Why a plain word in these fields rightly changes nothing. A key fits `kind platform field`."""


def doubled(items: list) -> list:
    return items * 2


def emptied(_items: list) -> list:
    return []


def with_null(items: list) -> list:
    return [*items, None]


# The awkward values of a list are edits of its items.
SHAPES = (doubled, emptied, with_null)


@cache
def slots(kind: str) -> tuple[Slot, ...]:
    return tuple(scenes.schema_of_kind(kind).slots())


@cache
def slots_by_field() -> dict[str, list[tuple[str, Slot]]]:
    """Return the places of each field. Those of Placement, for one, are in nine kinds."""
    places = ((kind, slot) for kind in KINDS for slot in slots(kind))
    return grouped(places, lambda place: place[1].field)


def cases_of_kind(kind: str, *, whole: bool) -> Iterator[Case]:
    """Deal out the values of each field among its places, and yield the cases of one kind.

    With `whole`, each field gets every value on both platforms, and no place goes without.
    Otherwise each field gets one value that parsing may let through.
    """
    for name, places in slots_by_field().items():
        awkward = (
            SHAPES
            if places[0][1].is_list
            else AWKWARD_TEXTS
            if whole
            else AWKWARD_TEXTS[len(UNPRINTABLE_TEXTS) :]
        )
        pairs = [(value, platform) for value in awkward for platform in PLATFORMS]
        count = max(len(pairs), len(places)) if whole else 1
        shuffled = (cycle(values.random_sample(name, part, len(part))) for part in (places, pairs))
        for _, (owner, slot), pair in zip(range(count), *shuffled, strict=False):
            yield from [(slot, *pair)] if owner == kind else []


def judge_all(kind: str, cases: Iterable[Case]) -> dict[Case, Verdict]:
    """Return what became of each case's value. Fail at the end if any case broke a rule."""
    judged = {}
    with values.collecting_failures() as attempt:
        for slot, value, platform in cases:
            with attempt(f"{kind} {platform} {slot.name}", value):
                judged[slot, value, platform] = verdicts.try_value(kind, slot, value, platform)
    return judged


@pytest.mark.parametrize("kind", KINDS)
def test_the_slots_cover_each_field_of_the_manual_that_can_hold_text(kind):
    names = {slot.name for slot in slots(kind)}
    textual = (
        field for field in fields(scenes.KINDS_BY_NAME[kind].spec) if not _is_number(field.type)
    )
    patterns = (re.escape(f"spec.{field.path}").replace(r"\*", "[^.]+") for field in textual)

    assert [start for start in patterns if not any(re.match(start, name) for name in names)] == []


def _is_number(words: str) -> bool:
    """Return whether a field's type in the manual is a number or boolean, and never a string."""
    return bool(re.match("integer|number|boolean", words)) and "string" not in words


@pytest.mark.parametrize("kind", KINDS)
def test_no_string_and_no_key_takes_a_control_character(kind):
    with values.collecting_failures() as attempt:
        for slot in slots(kind):
            if slot.is_list or re.match(
                r"metadata\.annotations\.(?!ceph-orchestrator/)", slot.name
            ):
                continue
            (value,) = values.random_sample(slot.name, UNPRINTABLE_TEXTS, 1)
            with attempt(f"{kind} {slot.name}", value):
                errors = journey.parse_errors(verdicts.manifest_with_value(kind, slot, value), kind)
                assert any(" holds " in error for error in map(str, errors)), "it is accepted"


def test_each_field_with_one_awkward_value():
    judged = [judge_all(kind, cases_of_kind(kind, whole=False)) for kind in KINDS]
    counts = Counter(verdict for part in judged for verdict in part.values())

    assert {slot.field for part in judged for slot, _, _ in part} == set(slots_by_field())
    assert min(counts[Verdict.ARRIVED], counts[Verdict.REFUSED]) >= 20, counts


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
def test_each_field_is_in_effect(kind):
    """Without this, a value could pass only because nothing ever looks at it."""
    texts = [slot for slot in slots(kind) if not slot.is_list]
    judged = judge_all(
        kind, [(slot, HARMLESS_TEXT, platform) for slot in texts for platform in PLATFORMS]
    )
    idle = (case for case, verdict in judged.items() if verdict is Verdict.IDLE)
    names = (f"{kind} {platform} {slot.name}" for slot, _, platform in idle)

    unexplained = [name for name in names if not any(re.search(why, name) for why in IDLE)]
    assert not unexplained, "\n".join(unexplained)


@pytest.mark.long
@pytest.mark.parametrize("kind", KINDS)
def test_each_field_with_every_awkward_value(kind):
    judged = judge_all(kind, cases_of_kind(kind, whole=True))

    assert {slot for slot, _, _ in judged} == set(slots(kind))
