"""Test the ways in which users write options of mgr modules in `cephConfig`."""

import pytest

from orchestrator.planning.options import module_options, option_names


@pytest.mark.parametrize("ssl", ["true", "True", "1"])
def test_each_spelling_of_true_means_https(ssl):
    options = {("mgr", "mgr/dashboard/ssl"): ssl}
    assert module_options.web_endpoint("dashboard", options).scheme == "https"


@pytest.mark.parametrize("module", ["dashboard", "prometheus"])
def test_a_port_that_is_no_number_is_left_for_ceph_to_refuse(module):
    options = {("mgr", "mgr/dashboard/ssl"): "false", ("mgr", f"mgr/{module}/server_port"): "web"}
    assert module_options.web_endpoint(module, options) is None


def test_the_name_of_a_mgr_keeps_its_dashes():
    key = option_names.option_key("mgr", "mgr/dashboard/node-1/server-addr")
    assert key == ("mgr", "mgr/dashboard/node-1/server_addr")
