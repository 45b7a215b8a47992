from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import (
    object_stores,
)


def test_a_realm_is_removed_with_the_word_that_ceph_16_knows(monkeypatch):
    verbs = []

    def run(argv, _seconds):
        verbs.append(argv[2])
        if argv[2] == "rm":
            raise object_stores.HostError("rc 1: ERROR: Unrecognized argument: 'rm'")
        return ""

    monkeypatch.setattr(object_stores.program, "run", run)
    object_stores.run_admin("objects", ("realm", "rm"))
    assert verbs == ["rm", "delete"]
