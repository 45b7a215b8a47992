"""A cluster of Ceph 18 is upgraded to 20 while clients write, with pauses and a killed operator.

The tests follow each other. They replace the example's cluster, and end with one like it.

`site` is the Kubernetes under test.
"""

import json
import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from itertools import dropwhile
from typing import Any

import pytest
import yaml
from click.testing import CliRunner

from lab.kubernetes import demo, operator_image
from lab.kubernetes import pods as images
from orchestrator.cli import cli
from tests.applications import use, witness
from tests.kubernetes.deletion import (
    ALL_PODS_SELECTOR,
    CLEANUP_CONFIRMED,
    cluster_manifest,
    delete_cluster,
    is_cluster_gone,
    kubectl_apply,
    pod_uids,
    wait_until_cluster_gone,
)
from tests.kubernetes.served import (
    FILESYSTEM_AND_STORE,
    TIMEOUT_SECONDS,
    apply_filesystem_and_store,
    delete_filesystem_and_store,
    wait_until_ready,
)
from tests.kubernetes.site import MANIFESTS_DIR, Site, wait_until
from tests.waiting import eventually

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]

OLD, NEW = "18.2.7", "20.2.4"
ORDER = ("mon", "mgr", "osd", "mds", "rgw")


def small_cluster(image: str) -> dict[str, Any]:
    """Return the example's CephCluster with this image, one disk on each node and few PGs."""
    spec = yaml.safe_load(demo.EXAMPLE.read_text())["spec"]
    del spec["storage"]["devices"][1:]
    spec["cephConfig"]["global"] |= {
        "osd_pool_default_pg_autoscale_mode": "off",
        "osd_pool_default_pg_num": "8",
    }
    spec["healthCheck"]["livenessProbe"] = {kind: {"disabled": True} for kind in ORDER[:3]}
    # On a busy node, a pod without a request gets hardly any processor time beside the operator.
    spec["resources"] = {kind: {"requests": {"cpu": "200m"}} for kind in ORDER[:3]}
    return cluster_manifest({**spec, "cephVersion": {"image": image}})


def destroy_cluster(site: Site) -> None:
    site.patch(
        {"cleanupPolicy": {**CLEANUP_CONFIRMED["cleanupPolicy"], "allowUninstallWithVolumes": True}}
    )
    delete_cluster(site)
    delete_filesystem_and_store(site)
    wait_until_cluster_gone(site)


@pytest.fixture(scope="module")
def reef_site(site: Site) -> Site:
    """Return the site with a cluster of Ceph 18, which has a filesystem and an object store."""
    if site.cluster is None:
        pytest.skip("it destroys the cluster, and needs the lab's image of Ceph 18")
    image = operator_image.ensure_older_ceph()
    images.load(site.cluster.lab, site.cluster.nodes, image)
    if not is_cluster_gone(site) and site.get(demo.NAME)["spec"]["cephVersion"]["image"] != image:
        destroy_cluster(site)
    kubectl_apply(site, small_cluster(image))
    wait_until_ready(site, demo.NAME)
    apply_filesystem_and_store(site)
    site.kubectl("apply", "--filename", str(MANIFESTS_DIR / "toolbox.yaml"))
    site.restart_toolbox()
    wait_until_ready(site, *FILESYSTEM_AND_STORE)
    witness.create_pool(shell_of(site))
    return site


def shell_of(site: Site) -> use.Shell:
    """Return a function that runs a script in the toolbox."""
    return partial(site.toolbox, "bash", "-c", timeout=2 * TIMEOUT_SECONDS)


def wait_for(read: Callable[[], Any], good: Callable[[Any], bool]) -> None:
    eventually(read, TIMEOUT_SECONDS, until=good, pause=5)


def until_status_says(site: Site, words: str) -> None:
    wait_for(site.status, lambda status: words in status.get("message", ""))


def upgraded_types(site: Site) -> list[str]:
    """Return the daemon types of which at least one daemon runs the new Ceph version."""
    versions = site.ceph("versions")
    return [kind for kind in ORDER if any(NEW in text for text in versions.get(kind, ()))]


def pod_creation_times(site: Site, kind: str) -> list[str]:
    """Return the creation times of the pods of one daemon type, oldest first."""
    daemon_pods = site.get("pods", "--selector", f"app=rook-ceph-{kind}")["items"]
    return sorted(pod["metadata"]["creationTimestamp"] for pod in daemon_pods)


@contextmanager
def writing_files(shell: use.Shell) -> Iterator[None]:
    """Write files to CephFS during the block, and read them back afterwards.

    The writer creates the file `use.WRITING_MARKER` after its first write, and ends when that is
    removed.
    """
    with ThreadPoolExecutor() as pool:
        writer = pool.submit(use.run_files_client, shell, "write", use.WRITING_MARKER)
        try:
            wait_for(lambda: writer.done() or shell(f"ls {use.WRITING_MARKER} || true"), bool)
            yield
        finally:
            shell(f"rm -f {use.WRITING_MARKER}")
    use.run_files_client(shell, "read", writer.result())


def run_upgrade_command(site: Site, *words: str) -> None:
    """Run `orchestrator upgrade` with these arguments in this process."""
    result = CliRunner().invoke(cli, ["upgrade", *words, "--kubeconfig", str(site.kubeconfig)])
    assert result.exit_code == 0, result.output


def test_the_plan_shows_the_path_before_the_manifest_is_applied(reef_site: Site) -> None:
    newer = json.dumps(small_cluster(operator_image.CEPH))
    # Exit code 10 means that the plan has changes.
    text = reef_site.orchestrator("plan", "-f", "-", stdin=newer, code=10)
    tag = operator_image.CEPH.rpartition(":v")[2]  # a preview does not look into the image
    assert f"upgrade from Ceph {OLD} to {tag}" in text
    assert re.findall(r"(?:now|later) +(\w+) +0 of", text) == list(ORDER)
    assert upgraded_types(reef_site) == []
    detected = reef_site.get("configmap/rook-ceph-detect-version")["data"]
    assert detected["image"] == operator_image.OLDER_CEPH  # it did not act as the operator


def test_the_upgrade_waits_for_its_approval_and_its_hours(reef_site: Site) -> None:
    later, before = datetime.now(UTC) + timedelta(days=3), pod_uids(reef_site, ALL_PODS_SELECTOR)
    reef_site.annotate(require_approval="true", restart_hours=f"{later:%a} 02:00-06:00")
    reef_site.patch({"cephVersion": {"image": operator_image.CEPH}})

    until_status_says(reef_site, "waits for approval")
    (plan_id,) = set(re.findall("the plan (p[0-9a-f]{8})", reef_site.status()["message"]))
    reef_site.annotate(approved_plan=plan_id)

    until_status_says(reef_site, f"until {later:%a %Y-%m-%d} 02:00 UTC")
    assert pod_uids(reef_site, ALL_PODS_SELECTOR) == before
    assert "noautoscale" not in reef_site.ceph("osd", "dump")["flags_set"]


def test_clients_lose_nothing_in_an_upgrade(reef_site: Site, record_property: Any) -> None:
    shell = shell_of(reef_site)
    with witness.verified_writes(shell) as client:
        run_upgrade_command(reef_site, "pause", "--before", "mds")
        reef_site.annotate(restart_hours=None, limit_to="node-2")
        until_status_says(reef_site, "edits are limited to node-2")
        osds = reef_site.ceph("osd", "metadata")
        assert [osd["hostname"] for osd in osds if NEW in osd["ceph_version"]] == ["node-2"]

        reef_site.annotate(limit_to=None)
        until_status_says(reef_site, "Processing OSD")
        assert reef_site.names("jobs", "app=rook-ceph-try-image") == []
        upgraded_pods = pod_uids(reef_site, "app in (rook-ceph-mon,rook-ceph-mgr)")
        reef_site.kill(*reef_site.operator_pods())

        until_status_says(reef_site, "paused before the next mds")
        assert upgraded_types(reef_site) == ["mon", "mgr", "osd"]
        assert reef_site.ceph("osd", "dump")["require_osd_release"] == "reef"
        assert "noautoscale" in reef_site.ceph("osd", "dump")["flags_set"]

        with writing_files(shell):
            run_upgrade_command(reef_site, "resume")
            wait_until_ready(reef_site, demo.NAME, *FILESYSTEM_AND_STORE)
    reef_site.annotate(require_approval=None, approved_plan=None)
    record_property("acknowledged", client.acknowledged)
    record_property("longest_pause", client.longest_pause)
    # The operator that took over did not restart the mons and mgrs again.
    assert upgraded_pods.items() <= pod_uids(reef_site).items()


def test_all_daemons_were_upgraded_in_cephs_order(reef_site: Site) -> None:
    wait_until(
        lambda: OLD not in str(reef_site.ceph("versions")),
        120,
        "Ceph has forgotten the old gateway",
    )
    assert upgraded_types(reef_site) == list(ORDER)
    moments = [
        moment
        for kind in (*ORDER, "crashcollector")
        for moment in pod_creation_times(reef_site, kind)
    ]
    assert moments == sorted(moments)
    assert operator_image.OLDER_CEPH not in reef_site.kubectl(
        "get", "deployments", "--output", "wide"
    )
    assert reef_site.ceph("osd", "dump")["require_osd_release"] == "tentacle"
    assert "noautoscale" not in reef_site.ceph("osd", "dump")["flags_set"]


def test_osds_stopped_one_by_one_and_the_mons_knew_at_once(reef_site: Site) -> None:
    """OSDs must stop one at a time, and each OSD must tell the mons that it is dead.

    Without that message, clients wait for timeouts.
    """
    log = reef_site.toolbox("ceph", "log", "last", "10000", "info", "cluster")
    events = re.findall(r"osd\.(\d+) (?:\S+ )?(marked itself down and dead|failed|boot)", log)
    restarts = list(dropwhile(lambda event: event[1] == "boot", events))
    assert [what for _, what in restarts] == ["marked itself down and dead", "boot"] * 3
    assert sorted(osd for osd, _ in restarts[::2]) == ["0", "1", "2"]


def test_standby_replay_was_off_while_the_mds_were_upgraded(reef_site: Site) -> None:
    now = reef_site.ceph("fs", "get", "files")["mdsmap"]
    (active,) = (mds for mds in now["info"].values() if mds["state"] == "up:active")
    # `incarnation` is the epoch of the FSMap in which this MDS took its rank.
    (at_failover,) = reef_site.ceph("fs", "dump", str(active["incarnation"]))["filesystems"]
    assert not at_failover["mdsmap"]["flags_state"]["allow_standby_replay"]
    assert now["flags_state"]["allow_standby_replay"]


def test_the_time_of_each_part_is_recorded(reef_site: Site) -> None:
    stored = reef_site.ceph("config-key", "dump", f"ceph-orchestrator/intents/upgrade/times/{NEW}/")
    times = {key.rpartition("/")[2]: json.loads(text) for key, text in stored.items()}
    assert times.keys() == set(ORDER)
    assert all(float(timing["seconds"]) > 0 for timing in times.values())


def test_the_upgraded_cluster_makes_room_for_the_example(reef_site: Site) -> None:
    """Destroy the upgraded cluster and build the example's again, for the files that follow."""
    destroy_cluster(reef_site)
    demo.build(reef_site.kubeconfig)
    reef_site.restart_toolbox()
    assert upgraded_types(reef_site) == ["mon", "mgr", "osd"]
