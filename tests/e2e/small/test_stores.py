"""Shared pools, own keys, Vault, Keystone and TLS options on hosts.

The tests are in `StoreCases`. This class tells them how to reach `east`, a cluster on one host.
"""

import pytest

from tests.laws.hosts import HostsPlatform
from tests.laws.stores import StoreCases

pytestmark = pytest.mark.long


class TestStores(StoreCases):
    @pytest.fixture(scope="class")
    @classmethod
    def platform(cls, east):
        cls.state = east.state
        yield HostsPlatform(east)
        east.write_inventory()

    @pytest.fixture(scope="class")
    @classmethod
    def own_address(cls, east):
        """Return the address of this machine, as the cluster's host sees it."""
        return east.ssh("echo $SSH_CLIENT").split()[0]

    @pytest.fixture
    def consumer(self):
        """Return the namespace for the store that uses external gateways."""
        return "rook-ceph"

    def file_of_gateway(self, platform, path):
        """Return the content of a file, as the gateway's process sees it."""
        return platform.sh(f"nsenter --mount --target $(pidof radosgw) cat {path}")

    def operations(self, platform):
        """Return the gateway's log of S3 operations."""
        return platform.sh("cat /var/log/ceph/ops-log-client.rgw.laws.a.log")

    def traces(self, platform):
        """Return the logs and stored files in which no secret may appear."""
        files = (path for path in self.state.rglob("*") if path.is_file())
        on_host = "journalctl; cat /etc/ceph/ceph.conf /var/lib/ceph-orchestrator/rgw.*"
        return platform.sh(on_host) + "".join(path.read_text(errors="replace") for path in files)
