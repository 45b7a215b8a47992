"""Test what the pods of all daemons have in common."""

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes.pods import pod

DEFAULT = {"exec": {"command": ["true"]}, "timeoutSeconds": 5}


def test_a_probe_has_exactly_one_handler():
    socket = {"tcpSocket": {"port": 80}}
    assert pod.merge_probe(DEFAULT, socket) == {**socket, "timeoutSeconds": 5}
    assert pod.merge_probe(DEFAULT, {"timeoutSeconds": 9}) == {**DEFAULT, "timeoutSeconds": 9}
