"""Each long test is in exactly one part of `make test-long`."""

import re
from itertools import chain

import pytest

from tests import parts
from tests.contract.paths import ROOT
from tests.laws.trial import parameters


def test_each_file_with_real_or_long_tests_is_in_one_part():
    paths = {str(path.relative_to(ROOT)): path for path in ROOT.glob("tests/**/test_*.py")}
    wanted = [
        name
        for name, path in paths.items()
        if name.startswith(("tests/e2e/", "tests/kubernetes/"))
        or re.search(r"mark\.long\b", path.read_text())
    ]

    assert sorted(chain(*parts.FILES.values(), parts.LAW_FILES.values())) == sorted(wanted)


@pytest.mark.parametrize("platform", ["hosts", "kubernetes"])
def test_each_case_of_the_laws_is_in_one_part(platform):
    kinds = list(chain(*parts.LAW_KINDS.values()))

    for case in parameters(platform):
        assert sum(case.id.startswith(f"{kind}-") for kind in kinds) == 1, case.id
