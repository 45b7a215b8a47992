from types import SimpleNamespace

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.volumes import (
    claim_report,
)


def test_a_claim_without_labels_belongs_to_the_mon_that_mounts_it():
    claims = [{"metadata": {"name": name, "uid": name}, "spec": {}} for name in ("store", "other")]
    api = SimpleNamespace(list=lambda kind, *_: claims * (kind == "PersistentVolumeClaim"))
    labels = {"app": "rook-ceph-mon", "ceph_daemon_type": "mon", "ceph_daemon_id": "c", "mon": "c"}
    pod = {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "store"}}]}
    mon = {"metadata": {"labels": labels}, "spec": {"template": {"spec": pod}}}

    (claim,) = claim_report.report(api, SimpleNamespace(daemons=[mon]))

    assert (claim["name"], claim["mon"]) == ("store", "c")
