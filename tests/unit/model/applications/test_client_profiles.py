"""The clusterIDs are the same as Rook's, so volumes that were made with Rook stay usable."""

import pytest

from orchestrator.model.applications import client_profiles


@pytest.mark.parametrize(
    ("given", "expected"),
    [
        # Rook 1.20.6 gave this id to the CephBlockPoolRadosNamespace of a real cluster.
        (("rook-ceph", "replicapool", "namespace-a"), "80fc4f4bacc064be641633e6ed25ba7e"),
        # printf rook-ceph-replicapool-block- | sha256sum | cut -c1-32
        (("rook-ceph", "replicapool", "<implicit>"), "bac74e3bd0064d4fd1c9457e77360897"),
    ],
)
def test_the_id_of_a_rados_namespace(given: tuple[str, str, str], expected: str) -> None:
    assert client_profiles.for_rados_namespace(*given).cluster_id == expected


def test_the_id_of_a_subvolume_group() -> None:
    # Rook 1.20.6 gave this id to the CephFilesystemSubVolumeGroup of a real cluster.
    profile = client_profiles.for_subvolume_group("rook-ceph", "myfs", "group-a")
    assert profile.cluster_id == "4df0bb6e1b7ddc0c1ea080cbe043dd1a"
    assert (profile.section, profile.fields) == ("cephFs", {"subVolumeGroup": "group-a"})


def test_a_chosen_id_wins() -> None:
    pool = client_profiles.for_rados_namespace("rook-ceph", "fast", "team-a", chosen="team-a")
    group = client_profiles.for_subvolume_group(
        "rook-ceph", "files", "team-b", chosen="team-b", notes="own"
    )
    assert (pool.cluster_id, pool.fields) == ("team-a", {"radosNamespace": "team-a"})
    assert (group.cluster_id, group.fields["radosNamespace"]) == ("team-b", "own")


def test_the_part_of_a_pool_without_a_name_has_no_namespace() -> None:
    """Rook's name `<implicit>` means the default RADOS namespace, whose name is empty."""
    profile = client_profiles.for_rados_namespace("rook-ceph", "fast", "<implicit>")
    assert (profile.section, profile.fields) == ("rbd", {"radosNamespace": ""})
