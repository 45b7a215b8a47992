"""An empty Debian 12 host gets Ceph 16 and NFS-Ganesha from Debian's packages in one run."""

from collections.abc import Iterator

import pytest

from tests import guides
from tests.e2e.site import thrown_away
from tests.e2e.small_clusters import SmallCluster

pytestmark = [pytest.mark.long, pytest.mark.timeout(1800)]

DOCUMENTS = [guides.manifests("filesystems.md")[0], guides.manifests("nfs.md")[0]]


@pytest.fixture(scope="module")
def empty() -> Iterator[SmallCluster]:
    with thrown_away("nfs-packages", "--empty", "--hosts", "1", "--disks", "1", ceph="16") as site:
        cluster = SmallCluster(site, "east")
        cluster.write_inventory()
        yield cluster


def test_the_packages_come_and_their_own_server_stays_off(empty: SmallCluster) -> None:
    assert "nfs-ganesha-ceph" in empty.run(DOCUMENTS)

    states = "systemctl show --value -p ActiveState,UnitFileState nfs-ganesha rpcbind.socket"
    assert set(empty.ssh(states).split()) == {"inactive", "disabled"}
    empty.ssh("apt-get update && apt-get install --yes libnfs-utils")
    url = f"'nfs://{empty.address}/files/name?version=4'"
    empty.ssh(f'timeout 120 sh -c "until nfs-cp /etc/hostname {url}; do sleep 1; done"')
    assert empty.ssh(f"nfs-cat {url}") == empty.ssh("cat /etc/hostname")
    assert empty.orchestrator("plan", documents=DOCUMENTS).code == 0
