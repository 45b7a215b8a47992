"""Test `orchestrator upgrade`. A pause is stored in the mons without taking the lock."""

import json

import pytest

from orchestrator.model.outcome import Outcome
from orchestrator.stores import files
from tests.fakes.commands import KEY, MANIFEST, home

HOSTS = ("-f", "F", "-i", "I")


@pytest.fixture
def runs(built, fake, monkeypatch):
    seen = []

    def apply(_self, variables):
        seen.append(variables.extra)
        return Outcome(ok=True, run="1", playbook=variables.playbook)

    monkeypatch.setattr(fake, "apply", apply)
    return seen


def annotated(value):
    annotations = f"annotations: {{ceph-orchestrator/pause-upgrade: {value}}}"
    return MANIFEST.replace("name: test", f"name: test, {annotations}")


def test_a_pause_is_stored_while_another_run_works(built, runs, tmp_path):
    with files.FileLock(home(tmp_path)).hold(KEY):
        assert built("upgrade", "pause", "--before", "osd", *HOSTS).exit_code == 0
    assert built("upgrade", "resume", *HOSTS).exit_code == 0
    stored = [(one["upgrade_paused"], one["upgrade_pause_before"]) for one in runs]
    assert stored == [(True, "osd"), (False, "")]


def test_without_mons_nothing_is_called_paused(orchestrator):
    result = orchestrator("upgrade", "pause", *HOSTS)
    assert (result.exit_code, result.stdout) == (3, "")


@pytest.mark.parametrize(
    ("value", "code", "words"), [("osd", 3, "still pauses"), ("osds", 2, "must be one of true,")]
)
@pytest.mark.usefixtures("runs")
def test_resume_names_an_annotation_that_is_in_the_way(built, tmp_path, value, code, words):
    (path := tmp_path / "paused.yaml").write_text(annotated(value))
    result = built("upgrade", "resume", "-f", str(path), "-i", "I")
    assert result.exit_code == code
    assert words in result.stderr


def test_the_status_without_an_upgrade(built):
    assert built("upgrade", "status", *HOSTS).stdout == "no upgrade is in progress\n"
    document = json.loads(built("upgrade", "status", "-o", "json", *HOSTS).stdout)
    assert document == {"upgrade": None, "blocked": []}
