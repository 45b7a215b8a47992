"""Test the files that a gateway gets from Secrets, and the host folders that it mounts."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import secret_files

from lab.kubernetes import certificates

TLS = {name: {"name": "tls", "key": name} for name in ("certificate", "key")}
GATEWAY = {"type": "rgw", "id": "a", "data_dir": "/d", "owner": "ceph", "mounts": {}}


def test_a_certificate_needs_its_own_key_and_shows_in_no_diff(tmp_path):
    other = certificates.ensure_authority(tmp_path)
    own = certificates.ensure(other, "own", "own")

    def files(key):
        """Return the gateway's files for a Secret with its own certificate and this key."""
        secret = {"certificate": own.certificate.read_text(), "key": key.read_text()}
        return secret_files.files(GATEWAY | {"given_files": TLS}, {"tls": secret})

    assert [file.mode for file in files(own.key)] == [0o400, 0o400]
    assert managed_file.diff(files(own.key)) == []
    with pytest.raises(managed_file.HostError, match="needs a certificate and its key"):
        files(other.key)


def test_a_missing_folder_of_the_host_stops_no_gateway(tmp_path):
    entry = GATEWAY | {"given_files": {}, "mounts": {"/var/rgw/a": str(tmp_path / "lost")}}
    with pytest.raises(managed_file.HostError, match="was left as it is: this host lacks"):
        secret_files.files(entry, {})
