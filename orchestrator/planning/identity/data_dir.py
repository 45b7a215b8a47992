"""Refuses to change `dataDirHostPath`, the folder where mons in Kubernetes keep their data.

With a new folder, each mon would restart without its data. Rook's CustomResourceDefinition has a
rule against this change too, but some API servers ignore such rules.
"""

import posixpath
from collections.abc import Iterator

from orchestrator.model.facts import Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec

DEFAULT_DATA_DIR = "/var/lib/rook"


def blocking_reasons(spec: CephClusterSpec, facts: Facts) -> Iterator[Reason]:
    """Report an error if `dataDirHostPath` differs from the mons' present data folder."""
    wanted = posixpath.normpath(spec.data_dir_host_path or DEFAULT_DATA_DIR)
    in_use = {posixpath.normpath(path) for host in facts.hosts.values() for path in host.data_dirs}
    others = sorted(in_use - {wanted})
    if others:
        text = (
            f"spec.dataDirHostPath is {wanted}, and mons keep their data below "
            f"{', '.join(others)}: it cannot be changed; write {others[0]} again"
        )
        yield Reason(code="DataDirChanged", message=text)
