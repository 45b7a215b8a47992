"""No test falls between the tiers: it is in a job of CI, or in exactly one long part.

The tiers `table.fast`, `first` and `more` are lists of jobs. A "part" is a group of files for
`make test-long`. With `only`, a part runs just the tests whose ids match that expression.
"""

import ast
import re
from itertools import chain

import pytest

from tests.contract.paths import ROOT
from tests.laws.trial import law_parameters
from tests.tiers import parts, table

SOURCE_BY_FILE = {
    str(path.relative_to(ROOT)): path.read_text() for path in ROOT.glob("tests/**/test_*.py")
}
JOBS = (*table.first(), *table.more())


def has_short_tests(text):
    """Return whether the source of a test file has a test that is not marked `long`."""
    body = ast.parse(text).body
    assignments = (ast.unparse(node) for node in body if isinstance(node, ast.Assign))
    if any(line.startswith("pytestmark") and "mark.long" in line for line in assignments):
        return False
    tests = (
        node for node in body if isinstance(node, ast.FunctionDef) and node.name.startswith("test_")
    )
    return any("pytest.mark.long" not in map(ast.unparse, test.decorator_list) for test in tests)


def test_each_file_with_short_tests_is_in_a_job_of_ci():
    arguments = chain.from_iterable(job.command for job in JOBS)
    paths = tuple(argument for argument in arguments if argument.startswith("tests/"))
    assert [path for path in paths if not (ROOT / path).exists()] == []
    files_outside_jobs = (name for name in SOURCE_BY_FILE if not name.startswith(paths))
    assert [name for name in files_outside_jobs if has_short_tests(SOURCE_BY_FILE[name])] == []


def test_ci_runs_each_linter_once():
    (linters,) = re.findall(r"^LINTERS := (.*)$", (ROOT / "Makefile").read_text(), re.MULTILINE)
    jobs = [job.name.removeprefix("lint-") for job in JOBS if job.name.startswith("lint-")]
    assert sorted(jobs) == sorted(linters.split())


@pytest.mark.parametrize("tier", [table.fast, table.first, table.more])
def test_a_job_needs_only_jobs_of_its_tier(tier):
    names = [job.name for job in tier()]
    assert len(names) == len(set(names))
    assert {name for job in tier() for name in (*job.needs, *job.after)} <= set(names)


def test_each_file_with_real_or_long_tests_is_in_a_part():
    expected_files = {
        name
        for name, text in SOURCE_BY_FILE.items()
        if name.startswith(("tests/e2e/", "tests/kubernetes/"))
        or re.search(r"mark\.long\b[^\"]", text)
    }
    assert set(chain(*(part.files for part in parts.PARTS.values()))) == expected_files
    whole_files, split_files = [], set()
    for part in parts.PARTS.values():
        if part.only:
            split_files.update(part.files)
        else:
            whole_files.extend(part.files)
    assert sorted([*whole_files, *split_files]) == sorted(expected_files)


@pytest.mark.parametrize(
    ("platform", "folder"), [("hosts", "e2e/small"), ("kubernetes", "kubernetes")]
)
def test_each_case_of_the_laws_is_in_one_part(platform, folder):
    for case in law_parameters(platform):
        test = f"tests/{folder}/test_laws.py::test_law[{case.id}]"
        assert sum(parts.has(name, test) for name in parts.PARTS) == 1, test
