"""Progress is reported in order, and a slow listener never delays the run."""

import threading
import time

from orchestrator.ansible.results import progress_queue
from orchestrator.ansible.results.events import Progress


def make_progress(number):
    return Progress(run="7", playbook="x.yml", kind="ok", task=str(number))


def test_all_progress_is_reported_in_order_before_the_end():
    reported = []

    with progress_queue.report_in_background(
        lambda progress: reported.append(progress.task)
    ) as report:
        for number in range(1000):
            report(make_progress(number))

    assert reported == [str(number) for number in range(1000)]


def test_a_slow_listener_holds_nothing_up(monkeypatch):
    monkeypatch.setattr(progress_queue, "FLUSH_SECONDS", 0.1)
    gate = threading.Event()
    began = time.monotonic()

    with progress_queue.report_in_background(lambda _progress: gate.wait(60)) as report:
        for number in range(100):
            report(make_progress(number))

    assert time.monotonic() - began < 30
    gate.set()


def test_the_queue_is_bounded(monkeypatch):
    monkeypatch.setattr(progress_queue, "MOST_WAITING", 10)
    monkeypatch.setattr(progress_queue, "FLUSH_SECONDS", 0.1)
    gate = threading.Event()
    reported = []

    def listen(progress):
        gate.wait(60)
        reported.append(progress)

    with progress_queue.report_in_background(listen) as report:
        for number in range(10_000):
            report(make_progress(number))
    gate.set()

    assert len(reported) <= 11
