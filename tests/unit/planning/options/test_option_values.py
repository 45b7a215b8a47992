"""Test which values of an option mean the same to Ceph.

In each pair, the left value has the form that Ceph stores.
"""

import pytest

from orchestrator.planning.options import option_values
from orchestrator.shared import config_value, redact


@pytest.mark.parametrize(
    ("current", "wanted"),
    [
        ("5", "5"),
        ("true", "yes"),
        ("true", "1"),
        ("false", "off"),
        ("false", "False"),
        ("4294967296", "4G"),
        ("4294967296", "4Gi"),
        ("4294967296", "4GiB"),
        ("4294967296", "4294967296B"),
        ("939524096", "896M"),
        ("4000", "4K"),
        ("0.850000", "0.85"),
        ("0.850000", ".85"),
        ("-1.000000", "-1"),
        ("0.001000", "1e-3"),
        ("600", "10m"),
        ("3600", "1h"),
        ("86400", "1 day"),
        ("1/1", "1"),
        ("0/5", "0/5"),
        ("20/20", "20"),
        ("upmap", "upmap"),
        (
            "sha256:2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b",
            "secret",
        ),
    ],
)
def test_another_form_is_the_same_value(current, wanted):
    assert option_values.are_equivalent(current, wanted)


@pytest.mark.parametrize(
    ("current", "wanted"),
    [
        ("5", "6"),
        ("true", "false"),
        ("true", "2"),
        ("4294967296", "4M"),
        ("4000", "4Ki"),
        ("600", "10h"),
        ("1/5", "1"),
        ("1/1", "1/5"),
        ("upmap", "Upmap"),
        ("", "0"),
        ("10.0.0.0/8", "10.0.0.0/16"),
        (f"sha256:{'0' * 64}", "secret"),
    ],
)
def test_another_meaning_is_a_different_value(current, wanted):
    assert not option_values.are_equivalent(current, wanted)


@pytest.mark.parametrize(
    ("name", "value", "expected"),
    [
        ("osd_memory_target", "4G", "4G"),
        ("rgw_keystone_admin_password", "hunter2", "(secret)"),
        ("anything", f"sha256:{'0' * 64}", "(secret)"),
    ],
)
def test_a_plan_shows_no_secret(name, value, expected):
    assert option_values.display_value(name, value) == expected


@pytest.mark.parametrize("name", ["rgw_crypt_s3_kms_encryption_keys", "mgr/alerts/smtp_password"])
def test_the_name_of_an_option_says_that_it_is_a_secret(name):
    assert redact.is_secret(name)


@pytest.mark.parametrize(
    ("current", "wanted", "equal"),
    [
        ("4294967296", "4g", False),  # Ceph refuses it
        ("5/5", "5", True),
        ("10485760", "10m", False),
        ("600", "10M", False),
        ("5", "5ms", False),
        ("604800", "1 week", True),
        ("5400", "1h 30minutes", True),
        ("9007199254740993", "9007199254740992", False),
        ("1", "1e999999999", False),
    ],
)
def test_planner_and_module_agree(current, wanted, equal):
    """`option_values` belongs to the planner, and `config_value` to the Ansible module."""
    assert option_values.are_equivalent(current, wanted) is equal
    assert config_value.are_equivalent(current, wanted) is equal
