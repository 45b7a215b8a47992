"""Judges what became of a value. Each rule that is broken raises AssertionError.

The *odd* object has the awkward value in a `Slot`, which is one place in its manifest. The *sound*
object is a valid neighbour that must not be affected. A `Trace` has the errors, the plans and what
the modules `sent`.
"""

import configparser
import json
import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from enum import StrEnum
from functools import cache

import yaml
from ansible.parsing.dataloader import DataLoader
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.conf import ceph_conf

from orchestrator.ansible.arguments import unsafe
from orchestrator.model.platform import Platform
from tests.properties.foreign_text import journey as journeys
from tests.properties.foreign_text import scenes
from tests.properties.foreign_text.journey import CONTROL_CHARACTERS, Trace
from tests.properties.foreign_text.scenes import ODD_NAME, PLACEHOLDER, VALID_NAME
from tests.properties.foreign_text.slots import ITEM, KEY, Slot
from tests.properties.foreign_text.targets import Sent
from tests.properties.foreign_text.values import (
    END_MARK,
    HARMLESS_TEXT,
    START_MARK,
    all_strings,
    short_repr,
)

# What is below these keys is not searched for the value.
_ONLY_COMPARED = frozenset({"described", "descriptions", "restart_on", "cluster"})


class Verdict(StrEnum):
    REFUSED = "refused by name"
    ARRIVED = "arrived unchanged"
    WARNED = "named as having no effect"
    USED = "changed the plan"
    IDLE = "changed nothing"


def manifest_with_value(kind: str, slot: Slot, value: object) -> dict:
    """Return the manifest with the value in the slot, or in place of `PLACEHOLDER` if that is
    there.
    """

    def filled(old: object) -> object:
        return (
            old.replace(PLACEHOLDER, value)
            if isinstance(old, str) and PLACEHOLDER in old
            else value
        )

    edit = value if callable(value) else filled
    return journeys.with_harmless_word(
        scenes.schema_of_kind(kind).put(scenes.manifest_for_field(kind, slot.name), slot, edit)
    )


def try_value(kind: str, slot: Slot, value: object, platform: Platform) -> Verdict:
    """Put the value into the odd object, and follow it. A function as `value` edits a list."""
    journey = journeys.trace_object(manifest_with_value(kind, slot, value), kind, platform)
    for problem in (*journey.errors, *journey.warnings):
        message = str(problem).removeprefix(problem.source)
        assert not CONTROL_CHARACTERS.search(message), f"a message is {short_repr(message)}"
    if journey.errors:
        assert journey.work_for_sound or not journey.plans, "the plan leaves the sound object out"
        _check_refusal(journey, slot, exactly=value == HARMLESS_TEXT)
        return Verdict.REFUSED
    usual = _usual(kind, platform)
    # All resources depend on their cluster, and its namespace says which they are.
    if kind != scenes.CLUSTER or not (journey.plans[-1].blocked or slot.path[-1] == "namespace"):
        _check_neighbour(journey, usual)
    if isinstance(value, str) and START_MARK in value and check_arrival(journey.sent, value, slot):
        return Verdict.ARRIVED
    if any(START_MARK in text for text in _refusals_of_plan(journey)):
        return Verdict.REFUSED
    if [w.message for w in journey.warnings] != [w.message for w in usual.warnings]:
        return Verdict.WARNED
    return Verdict.IDLE if journey.plans == usual.plans else Verdict.USED


@cache
def _usual(kind: str, platform: Platform) -> Trace:
    """Return the journey of the same objects without an awkward value, for comparison."""
    odd = journeys.with_harmless_word(scenes.valid_manifest(kind, ODD_NAME))
    usual = journeys.trace_object(odd, kind, platform, mark="")
    assert (usual.errors, usual.sent.failures) == ([], [])
    assert usual.work_for_sound, "the sound object has nothing to lose"
    return usual


def _refusals_of_plan(journey: Trace) -> Iterator[str]:
    """Yield the messages of blocked plans and of failed modules."""
    yield from (reason.message for plan in journey.plans for reason in plan.blocked)
    yield from journey.sent.failures


def _check_refusal(journey: Trace, slot: Slot, *, exactly: bool) -> None:
    """An error must name the slot. Unless `exactly`, it may name its section or a field in that."""
    first = journey.errors[0].message
    if "is not valid YAML" in first and (slot.path[-1] == KEY or "Unicode" in first):
        return  # YAML has no surrogates and no keys over 1024 characters; the error has the line
    steps = [step for step in slot.path if step != ITEM]
    needed = steps if exactly else steps[:-1]
    pattern = ".*".join(re.escape(step) for step in needed if step != KEY)
    assert any(
        re.match(pattern, error.path) or START_MARK in str(error) for error in journey.errors
    ), f"refused, but not by name: {short_repr(str(journey.errors[0]))}"
    longest = max(len(str(error)) - len(error.source) for error in journey.errors)
    assert longest < 2_000, "the error repeats it all"


def _check_neighbour(journey: Trace, usual: Trace) -> None:
    """The sound object must get all changes and commands that it usually gets."""
    assert journey.work_for_sound >= usual.work_for_sound, "the plan leaves the sound object out"
    lacking = {
        call
        for module, calls in journey.sent.by_module(VALID_NAME).items()
        for call in usual.sent.by_module(VALID_NAME).get(module, set()) - calls
    }
    assert not lacking, f"the sound object lacks {short_repr(lacking)}"


def check_arrival(sent: Sent, value: str, slot: Slot) -> bool:
    """Return whether the value has reached a target. Where a part of it has, all of it must."""
    for text, settings in sent.confs:
        _check_conf(text, settings)
    for argv in sent.programs:
        assert value not in argv or not value.startswith("-"), f"an option: {short_repr(argv)}"
    targets = (sent.arguments, sent.commands, sent.programs, sent.objects)
    texts = [text for text in _decoded(targets) if START_MARK in text or END_MARK in text]
    whole = value.rstrip("\n")
    forms = (whole, shlex.quote(whole)[1:-1] if "'" in whole else whole)
    if slot.path[-1] == KEY:  # in the name of an option, Ceph reads dashes and spaces as `_`
        forms += (re.sub("[- ]", "_", whole),)
    if slot.name == "spec.generateBucketName":  # a prefix, which is cut to fit into a name
        forms += (whole[:26],)
    if ".rgwCommandFlags." in slot.name and sent.objects:  # the kubelet reads `$$` as `$`
        texts = [text.replace("$$", "$") if text.startswith("--") else text for text in texts]
    for text in texts:
        assert any(form in text for form in forms), f"arrives as {short_repr(_around_mark(text))}"
    if texts:
        assert _through_ansible(value) == value, "Ansible reads something else from its files"
    return bool(texts)


def _around_mark(text: str) -> str:
    """Return the part of the text around the value's start."""
    start = max(text.find(START_MARK), 0)
    return text[max(0, start - 40) : start + 100]


def _decoded(value: object) -> Iterator[str]:
    """Yield all strings, and for a document in JSON or INI the strings in it."""
    for text in all_strings(value, _ONLY_COMPARED):
        document = None
        if text[:1] in '{["' and START_MARK in text:
            with suppress(ValueError):
                document = json.loads(text)
        if (
            "\n[spdk]\n" in text and START_MARK in text and document is None
        ):  # NVMe-oF reads its file so
            parser = configparser.ConfigParser()
            parser.read_string(text)
            document = {name: dict(section) for name, section in parser.items()}
        yield from (text,) if document is None else _decoded(document)


def _check_conf(text: str, settings: dict[str, dict[str, str]]) -> None:
    """Parsing the text of ceph.conf must give the settings that it was made from."""
    read = ceph_conf.parse(text)
    assert read.keys() <= settings.keys(), f"ceph.conf has the sections {list(read)}"
    for section, options in settings.items():
        given = {ceph_conf.option_name(name): v.strip() for name, v in options.items() if v}
        assert read.get(section, {}) == given, f"ceph.conf has {short_repr(read.get(section))}"


@cache
def _through_ansible(value: str) -> str:
    """Return what Ansible loads from a variables file that has the value."""
    return DataLoader().load(yaml.safe_dump(unsafe.mark_strings({"name": value})))["name"]
