"""Each log line is one JSON object with its context values, and shows no variables."""

import json
import logging

import pytest
import structlog

from orchestrator.controller.process import logs


@pytest.fixture(autouse=True)
def _put_back():
    """Restore the configuration of logging after each test."""
    root = logging.getLogger()
    handlers, level = list(root.handlers), root.level
    yield
    root.handlers[:] = handlers
    root.setLevel(level)
    structlog.reset_defaults()


def log_lines(capsys):
    """Return the log lines written so far, parsed."""
    return [json.loads(line) for line in capsys.readouterr().err.splitlines()]


def test_a_line_has_the_bound_values(capsys):
    logs.set_up("INFO")
    with structlog.contextvars.bound_contextvars(cluster="ns/c", generation=3):
        structlog.get_logger().info("step begins", step="osd")

    (line,) = log_lines(capsys)
    assert line.pop("timestamp").endswith("Z")
    assert line == {
        "event": "step begins",
        "level": "info",
        "cluster": "ns/c",
        "generation": 3,
        "step": "osd",
    }


def test_logs_of_libraries_are_json_too(capsys):
    logs.set_up("INFO")
    logging.getLogger("some.library").warning("careful: %s", "x")

    assert [line["event"] for line in log_lines(capsys)] == ["careful: x"]


def test_a_traceback_shows_no_variables(capsys):
    logs.set_up("INFO")
    secret = "marker" * 4
    try:
        {}[len(secret)]
    except KeyError:
        structlog.get_logger().exception("the pass broke")

    (line,) = log_lines(capsys)
    assert line["exception"].endswith("KeyError: 24")
    assert secret not in json.dumps(line)


@pytest.mark.parametrize(("level", "events"), [("debug", 2), ("INFO", 1), ("odd", 1), ("ERROR", 0)])
def test_the_level_counts(capsys, level, events):
    logs.set_up(level)
    structlog.get_logger().debug("small")
    structlog.get_logger().info("large")

    assert len(log_lines(capsys)) == events
