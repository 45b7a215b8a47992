"""Changes the number of active MDS of the filesystem `files` while Ceph warns of an MDS."""

from pathlib import Path

import yaml

from tests.e2e.site import CommandResult, Site, assert_succeeded
from tests.waiting import eventually

WARNING = "MDS_CACHE_OVERSIZED"


def change_beside_a_warning(site: Site, manifest: Path) -> None:
    """Check that a rank is added despite the warning, but removed only after it is muted."""

    def ask(verb: str, active_count: int) -> CommandResult:
        """Run `orchestrator VERB` with this number of active MDS in the manifest."""
        documents = [document for document in yaml.safe_load_all(manifest.read_text()) if document]
        (files,) = (document for document in documents if document["kind"] == "CephFilesystem")
        files["spec"]["metadataServer"]["activeCount"] = active_count
        edited = site.folder / "ranks.yaml"
        edited.write_text(yaml.safe_dump_all(documents))
        return site.orchestrator(verb, manifest=edited)

    def ranks() -> list[int]:
        return list(site.ceph("fs", "get", "files")["mdsmap"]["in"])

    site.ssh("ceph-1", "ceph config set mds mds_health_cache_threshold 0")
    try:
        eventually(lambda: site.ceph("health")["checks"], until=lambda codes: WARNING in codes)
        assert "EPERM" in site.ssh("ceph-1", "ceph fs set files max_mds 2 2>&1 || true")
        assert_succeeded(ask("run", 2))
        assert ranks() == [0, 1]

        assert f"not go from 2 to 1 active MDS while Ceph reports {WARNING}" in ask("plan", 1).out
        site.ssh("ceph-1", f"ceph health mute {WARNING} --sticky")
        assert_succeeded(ask("run", 1))
        assert ranks() == [0]
    finally:
        site.ssh(
            "ceph-1", f"ceph config rm mds mds_health_cache_threshold; ceph health unmute {WARNING}"
        )
