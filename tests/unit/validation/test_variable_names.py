"""A mistyped inventory variable is named, with the one that was meant."""

import pytest

from orchestrator.validation import variable_names


@pytest.mark.parametrize(
    ("names", "meant"),
    [
        ("ceph_lables", "ceph_labels"),
        ("ceph_secret", "ceph_secrets"),
        ("ansible_hots", "ansible_host"),
        ("ceph_runtme", "ceph_runtime"),
        ("ceph_secret ceph_secrets", ""),  # a user's own variable, which the other refers to
        ("ceph_labels ansible_host ansible_become ansible_ssh_host ansible_ssh_user", ""),
        ("ceph_origin ceph_repository ceph_stable_release ceph_pools", ""),
    ],
)
def test_only_a_name_that_is_nearly_known_gets_a_warning(names, meant):
    """`meant` is the suggested name, or "" if no warning is expected."""
    warnings = variable_names.typos({"store-a": dict.fromkeys(names.split(), "")})
    expected = f"store-a: the variable {names} has no effect; did you mean {meant}?"
    assert [warning.message for warning in warnings] == [expected] * bool(meant)
