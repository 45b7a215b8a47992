"""Test how rules are added to the text of a CRUSH map."""

from pathlib import Path
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.pool import crush_text
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

MAP = """\
# buckets
host ceph-1 {{
	id -3
	item osd.0 weight 1.00000
}}

# rules
rule replicated_rule {{
	id 4
	type replicated
{sizes}	step take default
	step emit
}}

# end crush map
"""
STEPS = ["take default class ssd", "chooseleaf firstn 1 type host", "emit"]


@pytest.mark.parametrize("sizes", ["", "\tmin_size 1\n\tmax_size 10\n"], ids=["new", "until 16"])
def test_a_rule_gets_a_free_number_and_the_rest_stays(sizes):
    text = MAP.format(sizes=sizes)
    rule = (
        f"rule fast {{\n\tid 5\n\ttype replicated\n{sizes}\tstep take default class ssd\n"
        "\tstep chooseleaf firstn 1 type host\n\tstep emit\n}\n\n"
    )
    new_text = crush_text.text_with_rule(text, "fast", STEPS)
    assert new_text.replace(rule, "") == text.replace("}\n\n# end", "}\n# end")
    assert new_text.endswith(f"{rule}# end crush map\n")


@pytest.mark.parametrize("words", ["take default\n}", "take a;b", ""])
def test_words_that_could_be_more_than_a_step_are_refused(words):
    with pytest.raises(HostError, match="cannot stand in a CRUSH rule"):
        crush_text.text_with_rule(MAP.format(sizes=""), "fast", [words])


def test_a_refused_map_is_no_failure_if_ceph_has_the_rule(monkeypatch):
    def client(*rules):
        """Return a client that refuses the new map, and then lists these rules."""
        too_old = crush_text.CephError(1, "prior_version 1 != crush version 3")
        return Mock(command=Mock(side_effect=[{"crush_version": 1}, too_old, rules]))

    monkeypatch.setattr(crush_text, "program", Mock(run=lambda argv, _: Path(argv[-1]).touch()))
    crush_text.add_rule(client("new"), "new", ["emit"])
    with pytest.raises(crush_text.CephError, match="prior_version"):
        crush_text.add_rule(client("other"), "new", ["emit"])
