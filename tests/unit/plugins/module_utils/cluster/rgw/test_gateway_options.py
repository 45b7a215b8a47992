"""An option of gateways is removed from the mons' config when the manifest drops it.

The config-key KEY lists the options that the orchestrator set, each as `section/name`.
"""

from unittest.mock import Mock, call

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import (
    gateway_options,
)

KEY = "ceph-orchestrator/made/GatewayOptions/s3"
WRITES = [
    call("config rm", who="client.a", name="old"),
    call("config-key set", inbuf=b'"client.a/kept client.a/new"', key=KEY),
]


@pytest.mark.parametrize(("check", "writes"), [(False, WRITES), (True, [])])
def test_a_dropped_option_is_unset_before_it_is_forgotten(check, writes):
    ceph = Mock(command=Mock(return_value="client.a/kept client.a/old"))
    done = list(
        gateway_options.remove_stale_options(
            ceph, "s3", ["client.a/new", "client.a/kept"], check=check
        )
    )
    assert done == ["config rm who=client.a name=old"]
    assert ceph.command.mock_calls[1:] == writes
