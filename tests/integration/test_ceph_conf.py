"""Ceph's own `ceph-conf` reads from our ceph.conf what the manifest says.

Each value takes the way of `tests/properties/foreign_text`, from the manifest to the file's text.

A `Slot` is a place in a manifest where a text can stand. The markers `START_MARK` and `END_MARK`
let a test find such a value in the output. `READER` runs `ceph-conf` in a container.
"""

import json
import re
from collections.abc import Iterable
from pathlib import Path

import pytest

from lab import images, podman, settings
from orchestrator.model.platform import Platform
from tests import awkward
from tests.properties.foreign_text import journey, scenes, verdicts
from tests.properties.foreign_text.slots import Slot
from tests.properties.foreign_text.values import AWKWARD_TEXTS, END_MARK, HARMLESS_TEXT, START_MARK

STORE = "CephObjectStore"
SYNTAX_TEXTS = [text for text in awkward.PRINTABLE if not re.search(r"\$\{|\{\{", text)]
"""Parsing refuses the others as templates that no tool has filled."""
LIMITS = ("--ulimit", "nofile=1024:1024", "--ulimit", "nproc=1024:1024", "--timeout", "280")
READER = """
import json, subprocess
def ask(text, *words):
    open("/tmp/ceph.conf", "w", encoding="utf-8").write(text)
    done = subprocess.run(["ceph-conf", "--conf", "/tmp/ceph.conf", *words], capture_output=True)
    return (done.stdout + done.stderr).decode().removesuffix("\\n")
print(json.dumps([ask(*question) for question in json.load(open("/questions.json"))]))
"""


def resulting_confs(
    kind: str, slot: Slot, value: str
) -> list[tuple[str, dict[str, dict[str, str]]]]:
    """Put the value into a manifest, and return each resulting ceph.conf.

    Each is a pair of the file's text and the intended options by section.
    """
    manifest = verdicts.manifest_with_value(kind, slot, value)
    return journey.trace_object(manifest, kind, Platform.HOSTS).sent.confs


def expected_lookups(text: str, sections: dict[str, dict[str, str]]) -> dict[tuple[str, ...], str]:
    """Return the value of each marked option, by the file's text and `ceph-conf`'s arguments."""
    lookups: dict[tuple[str, ...], str] = {}
    for section, options in sections.items():
        for name, value in options.items():
            if START_MARK in name + value:
                lookups[text, f"--section={section}", f"--lookup={name}"] = value.strip()
    return lookups


def read_back(cases: Iterable[tuple[str, Slot, str]], folder: Path) -> int:
    """Compare each option that has an awkward value, and return their number."""
    wanted: dict[tuple[str, ...], str] = {}
    for case in cases:
        for text, sections in resulting_confs(*case):
            wanted |= expected_lookups(text, sections)
    (folder / "questions.json").write_text(json.dumps(list(wanted)))
    mount = f"--volume={folder / 'questions.json'}:/questions.json:ro"
    start = ("run", "--rm", "--network=none", *LIMITS, mount, "--entrypoint=python3")
    done = podman.attempt(*start, images.ensure(settings.SUITES[20]), "-c", READER)

    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout) == list(wanted.values())
    return len(wanted)


def test_the_value_of_a_gateways_option(tmp_path):
    slots = {slot.name: slot for slot in scenes.schema_of_kind(STORE).slots()}
    option = slots["spec.gateway.rgwConfig.rgw_ldap_binddn"]

    cases = (
        (STORE, option, value)
        for value in (*AWKWARD_TEXTS, f"{START_MARK}{' '.join(SYNTAX_TEXTS)}{END_MARK}")
    )

    assert read_back(cases, tmp_path) >= 8


@pytest.mark.long
@pytest.mark.parametrize("kind", [scenes.CLUSTER, STORE])
def test_each_field_that_reaches_the_file(kind, tmp_path):
    slot_by_field = {
        slot.field: slot for slot in scenes.schema_of_kind(kind).slots() if not slot.is_list
    }
    slots_in_file = [
        slot
        for slot in slot_by_field.values()
        if START_MARK in str(resulting_confs(kind, slot, HARMLESS_TEXT))
    ]

    assert read_back(
        ((kind, slot, value) for slot in slots_in_file for value in AWKWARD_TEXTS), tmp_path
    )
