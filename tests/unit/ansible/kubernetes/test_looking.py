"""Test the separate process that collects facts: its result, and what stops it.

`FactsReader.look(request, is_canceled)` gathers facts once, in a child of a server process.
"""

import os
import signal
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from orchestrator.ansible.kubernetes import ClusterRunner, fact_gathering
from orchestrator.ansible.kubernetes.fact_gathering import FactsError, FactsReader
from orchestrator.ansible.processes import find_process
from tests.fakes.runners import make_cluster_runner

# Bodies for the function `answer(asked)`, which stands in for the fact gathering.
ECHO_SCRIPT = "time.sleep(0.3); return {'got': asked}"
BULKY_SCRIPT = "return {'a': 'x' * 10**6}"
HANGING_SCRIPT = "time.sleep(600)"
PIDS_SCRIPT = "return {'own': os.getpid(), 'server': os.getppid(), 'conf': os.getenv('CEPH_CONF')}"


@pytest.fixture
def make_facts_reader(monkeypatch, tmp_path):
    """Return a function that creates a `FactsReader` that runs the given Python source."""

    def make(source):
        (tmp_path / "a_look.py").write_text(f"import os, time\ndef answer(asked): {source}")
        monkeypatch.setattr(fact_gathering, "PAUSE_SECONDS", 0.02)
        return FactsReader({}, fact_gathering.FactsServer(tmp_path, "a_look", idle_seconds=600.0))

    return make


def test_it_is_asked_and_answers(make_facts_reader):
    big = {"nodes": ["n" * 100] * 10_000}
    assert make_facts_reader(ECHO_SCRIPT).look(big) == {"got": big}


def test_an_answer_of_any_size_is_taken(make_facts_reader):
    assert len(make_facts_reader(BULKY_SCRIPT).look({})["a"]) == 10**6


@pytest.mark.parametrize(
    ("source", "message"),
    [
        ("raise OSError('no keyring')", "no keyring"),
        ("raise SystemExit(3)", "without a message"),
        ("return {'error': 'refused'}", "refused"),
        ("no Python", "SyntaxError"),
    ],
)
def test_the_reason_for_a_missing_answer_is_reported(make_facts_reader, source, message):
    with pytest.raises(FactsError, match=message):
        make_facts_reader(source).look({})


def wait_until_ended(pid):
    deadline = time.monotonic() + 60
    while find_process(pid):
        assert time.monotonic() < deadline
        time.sleep(0.02)


def test_clusters_share_the_server_but_no_process_and_no_environment(make_facts_reader):
    plain = make_facts_reader(PIDS_SCRIPT)
    first = FactsReader({"CEPH_CONF": "a"}, plain._server).look({})
    second = plain.look({})
    assert first["server"] == second["server"]
    assert first["own"] != second["own"]
    assert (first["conf"], second["conf"]) == ("a", None)


def test_a_dead_server_is_replaced(make_facts_reader):
    reader = make_facts_reader(PIDS_SCRIPT)
    server = reader.look({})["server"]
    os.kill(server, signal.SIGKILL)
    wait_until_ended(server)
    assert reader.look({})["server"] != server


def test_an_idle_server_ends_and_loses_no_query(make_facts_reader):
    """It is told to end while it still starts, and each answer comes after its end."""
    reader = make_facts_reader("time.sleep(0.2); return {'own': os.getpid()}")
    reader._server.idle_seconds = 0.0
    assert len({reader.look({})["own"] for _ in range(2)}) == 2


def test_a_server_without_queries_frees_its_memory(make_facts_reader):
    reader = make_facts_reader(PIDS_SCRIPT)
    server = reader.look({})["server"]
    reader._server.idle_seconds = 0.1
    reader.look({})
    wait_until_ended(server)


def test_a_hanging_look_holds_no_other_and_is_killed(make_facts_reader, tmp_path):
    """Each request writes its pid into a symlink. The second link cancels the first request."""
    reader = make_facts_reader(
        "os.symlink(str(os.getpid()), asked['mark']); time.sleep(asked['s']); return {}"
    )
    hangs, ends = tmp_path / "hangs", tmp_path / "ends"
    with ThreadPoolExecutor() as threads:
        hanging = threads.submit(reader.look, {"mark": str(hangs), "s": 600}, ends.is_symlink)
        while not (hangs.is_symlink() or hanging.done()):
            time.sleep(0.02)
        assert reader.look({"mark": str(ends), "s": 0}) == {}
        assert "cancelled" in str(hanging.exception())
    wait_until_ended(int(hangs.readlink().name))


def test_the_collection_answers_without_ansible(tmp_path):
    answer = FactsReader({"CEPH_CONF": str(tmp_path / "ceph.conf")}).look({"stored": {}})
    assert answer["cluster"] is None


def test_a_cancel_ends_it_at_once(make_facts_reader):
    is_canceled_answers = iter([False, False, False])
    began = time.monotonic()
    with pytest.raises(FactsError, match="cancelled"):
        make_facts_reader(HANGING_SCRIPT).look({}, lambda: next(is_canceled_answers, True))

    assert time.monotonic() - began < 30


def test_it_is_waited_for_no_longer_than_its_limits_say(make_facts_reader, monkeypatch):
    monkeypatch.setattr(fact_gathering, "GRACE_SECONDS", 0.1)
    with pytest.raises(FactsError, match="did not answer within"):
        make_facts_reader(HANGING_SCRIPT).look({"timeout": 0.01})


@pytest.mark.parametrize("canceled", [True, False])
def test_a_pass_whose_look_was_cut_off_was_cancelled_and_has_not_failed(
    monkeypatch, tmp_path, canceled
):
    reader = make_cluster_runner(tmp_path)
    monkeypatch.setattr(reader, "_alone", lambda: False)
    monkeypatch.setattr(reader, "_canceled", lambda: canceled)

    def cut_off(_self, _restarts):
        raise FactsError("the look was cancelled")

    monkeypatch.setattr(ClusterRunner, "_read_full_state", cut_off)
    outcome = reader.observe()

    assert (outcome.ok, outcome.canceled) == (False, canceled)
