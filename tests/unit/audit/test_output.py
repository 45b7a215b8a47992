"""The audit's output puts the worst on the first screen, and shows what a remedy does."""

import json

from click.testing import CliRunner

from orchestrator.cli import cli
from orchestrator.planning.upgrades import known_versions
from tests.fakes.ceph_reports import (
    real_healthy_report,
    set_metadata,
    set_osds,
    set_pool,
    set_version,
    synthetic_report,
)


def run_audit(report, *options):
    return CliRunner().invoke(cli, ["audit", "-", *options], input=json.dumps(report))


def test_what_is_broken_comes_first_and_hints_are_folded():
    report = set_version(set_osds(real_healthy_report(), range(5), up=0), "16.2.10", "pacific")
    set_metadata(report, bluestore_min_alloc_size=65536)
    done = run_audit(report)
    lines = done.stdout.splitlines()
    (hints,) = (line for line in lines if line.startswith("hint"))
    assert (done.exit_code, lines[2].split()[1], len(lines) <= 36) == (4, "PoolStopped:", True)
    assert ("AllocationUnitLarge" in hints, ":" in hints) == (True, False)
    assert f"as of {known_versions.CHECKED_ON}, " in lines[-1]


def test_each_format_has_the_effect_of_a_command_and_what_must_come_first(tmp_path):
    report, page = synthetic_report(pools={"free": 32, "locked": 32}), tmp_path / "audit.html"
    set_pool(set_pool(report, 0, size=2), 1, size=2, flags_names="hashpspool,nosizechange")
    outputs = [
        run_audit(report, "--all").stdout,
        run_audit(report, "-o", "json", "--report", page).stdout,
    ]
    for output in (*outputs, page.read_text()):
        assert "before more replicas for pool locked: unset" in output
        assert "; then the fullest OSD is osd." in output
        assert ("set free size 3" in output, "set locked size 3" in output) == (True, False)
        assert str(known_versions.CHECKED_ON) in output
