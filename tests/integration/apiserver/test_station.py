"""Tests `run`, `plan` and `status` for a cluster in Kubernetes.

These commands follow the operator's rules and respect its Lease.

`site` is the test's namespace. Within `site.running_operator()` the operator runs, with simulated
hosts. `site.apply(**spec)` creates or edits the CephCluster `c1`. `site.runner()` is the fake
Ansible runner of the cluster: its `machines` are the simulated hosts and Ceph, and `machines.runs`
lists the playbooks that ran. Exit code 2 means wrong usage, 3 that the run is blocked, and 10 that
the plan has changes.
"""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from click.testing import CliRunner

from lab.kubernetes.plane import ControlPlane
from orchestrator import cli
from orchestrator.controller import operator as composition
from orchestrator.controller.process import lease
from orchestrator.stores.kubernetes.connection import LEASE, Kind
from tests.integration.apiserver.site import CLUSTER_SPEC, Site
from tests.waiting import eventually

POOL = Kind("ceph.rook.io/v1", "CephBlockPool")
CREATION = ["facts.yml", "site.yml"]


@pytest.fixture
def orchestrator(
    site: Site, control_plane: ControlPlane, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """Return a function that runs `orchestrator`, with simulated hosts instead of nodes."""
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    monkeypatch.setattr(composition, "runner_for", lambda *_arguments: site.runners)
    common_options = ["--kubeconfig", str(control_plane.kubeconfig), "--namespace", site.namespace]
    operator_option = ["--operator-namespace", site.namespace]

    def call(command: str, *arguments: str, operator: bool = True):
        """Run a command. `operator=False` leaves out `--operator-namespace`."""
        options = common_options + operator_option if operator else common_options
        return CliRunner().invoke(cli.cli, [command, *options, *arguments])

    return call


def write_manifest(tmp_path: Path, site: Site, **spec: object) -> str:
    """Write a CephCluster manifest with these changes to its spec, and return the path."""
    path = tmp_path / "cluster.yaml"
    path.write_text(
        yaml.safe_dump(
            {
                "apiVersion": "ceph.rook.io/v1",
                "kind": "CephCluster",
                "metadata": {"name": "c1", "namespace": site.namespace},
                "spec": {**CLUSTER_SPEC, **spec},
            }
        )
    )
    return str(path)


def lease_holder(site: Site) -> str:
    """Return the identity that holds the Lease, or ""."""
    stored_lease = site.connection.get(LEASE, site.namespace, lease.NAME) or {"spec": {}}
    return stored_lease["spec"].get("holderIdentity") or ""


def test_a_run_does_what_the_operator_does_and_hands_the_lease_back(
    site: Site, orchestrator
) -> None:
    site.apply()
    result = orchestrator("run", "--output", "plain")

    assert result.exit_code == 0, result.output
    assert "converged, HEALTH_OK" in result.output
    assert site.runner().machines.runs[:2] == CREATION
    assert site.is_ready()
    assert site.get()["metadata"]["finalizers"] == ["cephcluster.ceph.rook.io"]
    assert [event[1] for event in site.events()] == ["ReconcileSucceeded"]
    assert lease_holder(site) == ""

    shown = orchestrator("status", "-o", "json", operator=False)
    assert json.loads(shown.output)["status"]["ceph"]["health"] == "HEALTH_OK"
    assert orchestrator("status", "--wait", "5").exit_code == 0


def test_while_the_operator_works_a_run_is_refused_and_a_plan_is_not(
    site: Site, orchestrator
) -> None:
    site.apply()
    with site.running_operator():
        eventually(lambda: site.count_passes("converged"))
        refused = orchestrator("run")
        planned = orchestrator("plan")

        assert refused.exit_code == 3
        assert f"the test holds the Lease {site.namespace}/ceph-orchestrator" in refused.output
        assert planned.exit_code == 0, planned.output
        assert lease_holder(site) == "the test"


def test_a_plan_of_an_edited_manifest_shows_its_changes_and_makes_none(
    site: Site, orchestrator, tmp_path: Path
) -> None:
    site.apply()
    assert orchestrator("run").exit_code == 0
    before = site.get()
    runs = list(site.runner().machines.runs)
    edited = write_manifest(tmp_path, site, mgr={"count": 1})
    planned = orchestrator("plan", "-f", edited)

    assert planned.exit_code == 10, planned.output
    assert "remove   mgr.b" in planned.output
    assert site.get() == before
    assert site.runner().machines.runs == [*runs, "facts.yml"]
    assert orchestrator("plan").exit_code == 0
    assert lease_holder(site) == ""


def test_a_run_makes_the_pools_of_kubernetes_and_names_one_that_is_not_ready(
    site: Site, orchestrator
) -> None:
    site.apply()
    chunks = {"erasureCoded": {"dataChunks": 2, "codingChunks": 1}}
    for name, more in (("images", {}), ("mixed", chunks)):
        meta = {"name": name, "namespace": site.namespace}
        body = {"apiVersion": POOL.api_version, "kind": POOL.name, "metadata": meta}
        site.connection.create(POOL, {**body, "spec": {"replicated": {"size": 3}, **more}})
    result = orchestrator("run", "--output", "plain")

    assert "CephBlockPool" in result.output
    assert "cannot stand beside replicated" in result.output
    assert list(site.runner().machines.pools) == ["images"]
    assert site.is_ready()
    shown = " ".join(orchestrator("status", operator=False).output.split())
    assert "not ready CephBlockPool mixed (Failure); `kubectl describe` says why" in shown
    assert "mixed is not in this plan: " in " ".join(orchestrator("plan").output.split())


def test_a_plan_names_the_pools_of_kubernetes_and_of_the_manifest(
    site: Site, orchestrator, tmp_path: Path
) -> None:
    def pool(name: str) -> dict[str, Any]:
        return {
            "apiVersion": POOL.api_version,
            "kind": POOL.name,
            "metadata": {"name": name, "namespace": site.namespace},
            "spec": {"replicated": {"size": 3}},
        }

    site.apply()
    assert orchestrator("run").exit_code == 0
    site.connection.create(POOL, pool("stored"))
    path = Path(write_manifest(tmp_path, site))
    path.write_text(f"{path.read_text()}---\n{yaml.safe_dump(pool('new'))}")

    stored, with_file = orchestrator("plan"), orchestrator("plan", "-f", str(path))
    assert (stored.exit_code, with_file.exit_code) == (10, 10), with_file.output
    assert "create   pool stored" in stored.output
    assert "create   pool new" not in stored.output
    assert "create   pool new" in with_file.output
    assert "objects of other kinds are ignored: CephBlockPool" in (
        orchestrator("run", "-f", str(path)).output
    )


def test_a_manifest_that_was_not_applied_is_not_run(
    site: Site, orchestrator, tmp_path: Path
) -> None:
    edited = write_manifest(tmp_path, site, mgr={"count": 1})
    nowhere = orchestrator("run", "-f", edited)
    assert nowhere.exit_code == 3
    assert f"there is no CephCluster {site.namespace}/c1 in Kubernetes" in nowhere.output

    site.apply()
    differs = orchestrator("run", "-f", edited)
    assert differs.exit_code == 3
    assert "differ; kubectl apply it first" in differs.output

    site.apply(mgr={"count": 1})
    assert orchestrator("run", "-f", edited).exit_code == 0


def test_the_rules_of_the_operator_hold_for_a_run_too(site: Site, orchestrator) -> None:
    site.apply("c1")
    site.apply("c2")
    several = orchestrator("run")
    assert several.exit_code == 3
    assert "c1, " in several.output
    assert "name one with --namespace and --name" in several.output

    blocked = orchestrator("run", "--name", "c1")
    assert blocked.exit_code == 3
    assert "other CephClusters too: c2" in blocked.output

    site.delete("c2")
    site.label("c1", **{"ceph.rook.io/do-not-reconcile": "true"})
    skipped = orchestrator("run")
    assert skipped.exit_code == 3
    assert "do-not-reconcile" in skipped.output


def test_a_run_removes_a_deleted_cluster(site: Site, orchestrator) -> None:
    site.apply()
    assert orchestrator("run").exit_code == 0
    site.delete()
    gone = orchestrator("run")

    assert gone.exit_code == 0, gone.output
    assert "deleted" in gone.output
    assert site.get() == {}


def test_hosts_and_kubernetes_are_not_mixed(orchestrator, tmp_path: Path) -> None:
    (tmp_path / "hosts.yml").write_text("")
    result = orchestrator("plan", "-i", str(tmp_path / "hosts.yml"))

    assert result.exit_code == 2
    assert "use only one" in result.output
