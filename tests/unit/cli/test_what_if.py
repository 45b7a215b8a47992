"""`what-if` waits for an answer, agrees with `audit`, and names the true causes."""

import json
from contextlib import nullcontext
from dataclasses import replace
from unittest.mock import MagicMock, Mock

import click
import pytest
from click.testing import CliRunner

from orchestrator.cli import cli, what_if
from orchestrator.cli.audit import sources
from orchestrator.console import what_if_answers
from orchestrator.model.disks.forecast import Damage, Forecast, Healing
from orchestrator.planning.moves.what_if import LossEvaluator
from orchestrator.reconcile import one_round
from tests.fakes import ceph_reports as fake
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts, with_ceph_state

SPLITTING = Forecast(error="PGs of pool images have not reported", transient=True)


def ask_forecast(monkeypatch, *answers):
    monkeypatch.setattr(one_round, "ask", Mock(side_effect=[Mock(forecast=x) for x in answers]))
    monkeypatch.setattr(sources, "time", Mock())
    return what_if.forecast(sources.forecaster(MagicMock()), [], 0)


def test_it_waits_for_new_pgs(monkeypatch):
    assert not ask_forecast(monkeypatch, SPLITTING, SPLITTING, Forecast()).error


@pytest.mark.parametrize("answers", [[SPLITTING] * 4, [Forecast(error="no crushtool")]])
def test_it_gives_up_with_the_cause(monkeypatch, answers):
    with pytest.raises(click.ClickException, match=answers[0].error):
        ask_forecast(monkeypatch, *answers)


def run_cli(command, report, *words):
    return CliRunner().invoke(cli, [command, "-", *words], json.dumps(report))


STOPPED = {
    "pause is set": fake.set_osd_map(fake.synthetic_report(), flags_set=["pauserd", "pausewr"]),
    "no capacity on osd.2": fake.set_osds(fake.synthetic_report(), [2], state=["up", "full"]),
    "OSD_FULL (muted)": fake.add_health_check(
        fake.synthetic_report(), "OSD_FULL", "ERR", muted=True
    ),
    "POOL_FULL": fake.add_health_check(fake.synthetic_report(), "POOL_FULL"),
    "its quota": fake.set_pool(fake.synthetic_report(), flags_names="hashpspool,full"),
    "as incomplete": fake.set_pg_states(fake.synthetic_report(), {"incomplete": 1}),
    "no MDS is active": fake.set_mds_state(fake.real_healthy_report(), "up:replay"),
}


@pytest.mark.parametrize("words", [(), ("--lose", "osd.3")])
@pytest.mark.parametrize("cause", STOPPED)
def test_what_the_audit_finds_stopped_stops_clients(cause, words):
    assert cause in run_cli("audit", STOPPED[cause], "--all").stdout
    answer = run_cli("what-if", STOPPED[cause], *words)
    assert (answer.exit_code, cause in answer.stdout) == (3, True), answer.output
    assert "clients are served" not in answer.stdout


@pytest.mark.parametrize(("code", "exit_code"), [("PG_AVAILABILITY", 1), ("RECENT_CRASH", 0)])
def test_only_a_possible_outage_leaves_the_answer_open(code, exit_code):
    report = fake.add_health_check(fake.synthetic_report(), code)
    assert run_cli("what-if", report, "--lose", "osd.3").exit_code == exit_code


def test_mons_in_unknown_places_are_not_called_a_quorum():
    report = fake.set_metadata(fake.synthetic_report(), pod_name="rook-ceph-osd")
    for number, mon in enumerate(report["monmap"]["mons"]):
        address = f"192.0.2.{number + 1}:6789"
        mon |= {"addr": f"{address}/0", "public_addr": f"{address}/0"}
        mon["public_addrs"] = {"addrvec": [{"type": "v1", "addr": address, "nonce": 0}]}
    words = ("--lose", "host/h0")
    assert (
        "0 to 3 of 3 are left: the quorum may be lost" in run_cli("what-if", report, *words).stdout
    )
    (loss,) = json.loads(run_cli("what-if", report, *words, "-o", "json").stdout)["losses"]
    assert loss["quorum_known"] is False


@pytest.mark.parametrize(
    ("pools_without_domains", "cause"),
    [({"data"}, "too few failure domains"), (set(), "CRUSH finds no OSD")],
)
def test_each_blocker_of_a_recovery_is_named(pools_without_domains, cause):
    source = sources._of_answers("-", {"report": fake.synthetic_report(hosts=3, fill=0.1)})
    evaluator = LossEvaluator(source.facts, source.cluster)
    part = evaluator.find("host/h0" if pools_without_domains else "osd.0")
    loss = evaluator.loss_result(
        [part], Damage(healing=Healing(short_pgs={"data": 2}, overfull=(1,)))
    )
    healing = dict(what_if_answers.rows(loss, 0))["healing"]
    assert loss.pools_without_domains == pools_without_domains
    assert (cause in healing, "not enough capacity: osd.1" in healing) == (True, True), healing


@pytest.mark.parametrize("command", ["audit", "what-if", "plan"])
@pytest.mark.parametrize("content", [b"{}", b"<!DOCTYPE html>\n<html>mine", b"\x1f\x8b\xff"])
def test_a_page_replaces_no_other_file(command, content, tmp_path):
    saved = tmp_path / "saved"
    saved.write_bytes(content)
    answer = CliRunner().invoke(cli, [command, "--report", str(saved)])
    assert (answer.exit_code, "--since" in answer.stderr) == (2, True), answer.output
    assert saved.read_bytes() == content


def test_a_page_replaces_an_empty_file_or_a_page(tmp_path):
    page = tmp_path / "page.html"
    page.touch()
    for command in ("audit", "what-if", "audit"):
        assert (
            "the page is in"
            in run_cli(command, fake.synthetic_report(), "--report", str(page)).stderr
        )


def with_dead_host(bucket, *, is_osd_up, is_mon_in_quorum):
    """Return facts in which store-c does not answer. Its OSD is in this CRUSH bucket, if any."""
    state = three_host_facts()
    osds = state.cluster.osds
    state = with_ceph_state(
        state,
        osds=(*osds[:2], *([replace(osds[2], host=bucket, up=is_osd_up)] if bucket else [])),
        filesystems=(),
        quorum_names=("a", "b", "c") if is_mon_in_quorum else ("a", "b"),
    )
    hosts = {name: host for name, host in state.hosts.items() if name != "store-c"}
    dead = facts.unreachable_host("store-c.example.com")
    return replace(state, hosts={**hosts, dead.name: dead})


ADVICE = "; if it is off, add `--lose host/store-c.example.com` to what-if"


@pytest.mark.parametrize(
    ("bucket", "is_osd_up", "is_mon_in_quorum", "ending"),
    [
        ("store-c", True, True, ADVICE),
        ("store-c", False, True, ADVICE),
        ("store-c", False, False, ", and its daemons are counted as down"),
        ("", False, True, ADVICE),
        ("", False, False, ", and its daemons are counted as down"),
    ],
)
def test_a_host_is_to_be_lost_only_while_ceph_counts_on_it(
    bucket, is_osd_up, is_mon_in_quorum, ending
):
    state = with_dead_host(bucket, is_osd_up=is_osd_up, is_mon_in_quorum=is_mon_in_quorum)

    source = sources._source_from_facts("test", state, Mock())

    assert source.unknowns == (f"store-c.example.com is unreachable{ending}",)


@pytest.mark.parametrize(("lost", "advises"), [("osd.0", True), ("host/store-c", False)])
def test_what_is_lost_already_is_not_advised(monkeypatch, lost, advises):
    state = with_dead_host("store-c", is_osd_up=True, is_mon_in_quorum=True)
    source = sources._source_from_facts("test", state, Mock())
    source = replace(source, forecast=lambda _question: Forecast(error="no crushtool"))
    monkeypatch.setattr(sources, "open_source", lambda *_: nullcontext(source))

    result = run_cli("what-if", {}, "--lose", lost)

    assert result.stdout.startswith("without ")
    assert (ADVICE in result.stderr) == advises
