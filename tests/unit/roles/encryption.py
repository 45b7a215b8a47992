"""Load the modules of the program for encrypted OSDs from the source that pods get."""

import sys

from ansible_collections.ceph_orchestrator.ceph.plugins.lookup import encryption_program

exec(encryption_program.program().removesuffix("module.main()\n"), {})  # noqa: S102 - our own sources

program, https, stores, luks, plain = (
    sys.modules[f"ceph_osd_{name}"]
    for name in ("encryption", "https", "key_stores", "luks", "on_claims")
)
