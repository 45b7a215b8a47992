"""Load the modules of the program for encrypted OSDs from the source that pods get."""

import base64
import sys

from ansible_collections.ceph_orchestrator.ceph.plugins.lookup import encryption_program

# Without its last line, the source registers its modules in `sys.modules` and runs no command.
exec(encryption_program.program().removesuffix("module.main()\n"), {})  # noqa: S102 - our own sources

# `program` is the main module. `plain` is the program for OSDs on PVCs without encryption.
program = sys.modules["ceph_osd_encryption"]
plain = sys.modules["ceph_osd_on_claims"]
https = sys.modules["ceph_osd_https"]
stores = sys.modules["ceph_osd_key_stores"]
luks = sys.modules["ceph_osd_luks"]
azure = sys.modules["ceph_osd_azure"]

CLAIM_NAME = "set1-data-0abcde"
SECRET_NAME = f"rook-ceph-osd-encryption-key-{CLAIM_NAME}"


class FakeSecrets(stores.Secrets):
    """Secrets in memory. The Secret for the key of `CLAIM_NAME` exists and is empty.

    `held` maps the name of each Secret to its data, which is not base64-encoded.
    """

    def __init__(self, **other_secrets):
        self.held = {SECRET_NAME: {}, **other_secrets}

    def get(self, name):
        data = {
            key: base64.b64encode(value.encode() if isinstance(value, str) else value)
            for key, value in self.held[name].items()
        }
        return {"metadata": {"name": name}, "data": data}

    def put(self, secret):
        self.held[secret["metadata"]["name"]] = secret["stringData"]
