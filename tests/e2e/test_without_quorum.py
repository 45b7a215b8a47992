"""Two of three mons lose their stores. They get new names, so this is the last test of its lab.

The fixture `site` is a lab of three hosts, and `initial_run` creates the cluster on them. A
finished command has `code`, `out`, `err`, and both outputs as `text`.
"""

import pytest

from tests.e2e import bad_days, mons
from tests.e2e.site import EXIT_BLOCKED, Site, assert_succeeded
from tests.waiting import eventually

RADOS = "rados --id kept --keyring /root/kept.keyring --pool kept"


@pytest.mark.usefixtures("initial_run")
def test_a_lost_quorum_comes_back(site: Site) -> None:
    site.ssh(
        "ceph-1",
        f"""set -e; ceph osd pool create kept 1; ceph osd pool application enable kept rbd
        ceph auth get-or-create client.kept mon 'allow r' osd 'allow rw' -o /root/kept.keyring
        {RADOS} put kept /usr/bin/bash""",
    )
    needless = site.orchestrator("recover", "--yes")
    assert (needless.code, "quorum" in needless.text) == (EXIT_BLOCKED, True), needless.text
    site.ssh("ceph-2", bad_days.EMPTY_MON_STORE)
    site.ssh("ceph-3", bad_days.REMOVE_MON_STORE)
    eventually(lambda: site.orchestrator("plan").text, 120, until=lambda text: "QuorumLost" in text)
    site.ssh("ceph-3", bad_days.REMOVE_MON_DATA)
    # Exit code 10 means that there are changes to make.
    assert site.orchestrator("recover", "--check").code == 10

    output = assert_succeeded(site.orchestrator("recover", "--yes"))

    site.ssh("ceph-1", f"{RADOS} get kept - | cmp - /usr/bin/bash")
    site.ssh(
        "ceph-1", f"test -s {output.partition('was copied to ')[2].split()[0]}/store.db/CURRENT"
    )
    assert output.count("was copied to") == 1
    assert len(mons.mon_addresses(site)) == 3
