"""The platform and the supervisor are each known in one file. Other code asks them questions.

A "question" is a property of `Platform`. The supervisor is what starts and stops the daemons.
"""

import re

import pytest

from orchestrator.model.platform import Platform
from tests.contract.paths import ROOT

PACKAGE = ROOT / "orchestrator"
SOURCES = {str(path.relative_to(PACKAGE)): path.read_text() for path in PACKAGE.rglob("*.py")}
QUESTIONS = [name for name, member in vars(Platform).items() if isinstance(member, property)]


def files_matching(pattern):
    """Return the source files of the package that match the regular expression."""
    return {name for name, text in SOURCES.items() if re.search(pattern, text)}


def test_no_flag_stands_for_the_platform():
    assert files_matching(r"\b(in_kubernetes|is_kubernetes|containerized)\b") == set()


def test_no_rule_asks_whether_a_host_has_pods():
    reading = files_matching(r"\._?pods\b(?!\(| import)")

    assert reading == {
        "model/facts/__init__.py",
        "model/facts/host.py",
        "model/daemons/supervisor.py",
    }


def test_no_rule_of_the_plan_asks_which_platform_it_is_on():
    comparing = files_matching(r"(\bis|\bis not|[=!]=|\bcase) Platform\.|\.platform (is|in|[=!]=) ")

    # Which fields a manifest may have is listed for each platform.
    assert {name for name in comparing if "model/manifest/" not in name} == {"model/platform.py"}


@pytest.mark.parametrize("question", QUESTIONS)
def test_some_rule_asks_each_question(question):
    assert files_matching(rf"platform\.{question}\b")


@pytest.mark.parametrize(
    "knowledge",
    [
        r"\.binaries\b|\bbinaries=",
        r"\.active (==|!=|in|not in|or) [\"'{(]|\b(daemon|service|mon|osd)\.active\b",
        r"\"(inactive|activating|deactivating)\"",
        r"ceph[\w-]+@|\.units?\(|names\.(units|template|target)\b",
        r"\b(systemctl|journalctl)\b| logs deployment| get pods -l ",
    ],
)
def test_one_file_knows_units_and_installed_programs(knowledge):
    our_own_unit = "workstation/watching/systemd.py"
    on_a_host = "workstation/shells/programs/log.py"

    (path,) = files_matching(knowledge) - {our_own_unit, on_a_host}

    assert path in {"model/daemons/supervisor.py", "model/daemons/supervised.py"}


def test_commands_for_pods_name_their_namespace():
    assert files_matching(r"kubectl (logs|get pods) ") == set()
