"""No option drops a value without a word."""

import pytest


@pytest.mark.parametrize("command", ["plan", "osd remove 1 --check"])
def test_the_value_that_counts_is_named(orchestrator_with_cluster, command):
    result = orchestrator_with_cluster(
        *command.split(), "-f", "F", "-i", "I", "--name", "other", "--name=test"
    )

    assert result.stderr.startswith(
        "Warning: --name takes one value, and is given 2 times; only the last counts: test\n"
    )


def test_lists_and_flags_may_be_repeated(orchestrator_with_cluster):
    result = orchestrator_with_cluster("plan", *("-f", "F", "-i", "I", "-R") * 2)

    assert (result.exit_code, result.stderr) == (0, "")
