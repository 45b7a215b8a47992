"""Test the plan for the COSI driver and for NVMe-oF gateways.

`DRIVER` and `GATEWAYS` are the example manifests of the guide. `A` and `B` are the Deployments of
the two gateways. In a `Workload`, `record` is the hash of its settings, `held` means that it has
the label `do-not-reconcile`, and `problem` says why its pod is not ready.
"""

import configparser
from dataclasses import replace

import pytest
import yaml

from orchestrator.kinds import all_resources, workloads
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications.workloads import Workload
from orchestrator.model.facts import Pool
from orchestrator.model.objects import Objects
from tests import guides
from tests.fakes import facts, manifests

DRIVER, _, GATEWAYS = guides.manifests("cosi-and-nvmeof.md")
CLUSTER = manifests.whole({}) | {"metadata": {"name": "c", "namespace": "rook-ceph"}}
A, B = "rook-ceph-nvmeof-blocks-a", "rook-ceph-nvmeof-blocks-b"


def edited(document, name="", **spec):
    """Return the manifest with these spec fields replaced, and renamed if `name` is given."""
    metadata = document["metadata"] | ({"name": name} if name else {})
    return document | {"metadata": metadata, "spec": document["spec"] | spec}


def text(*documents):
    """Return a YAML file with the CephCluster and these manifests."""
    return yaml.safe_dump_all([CLUSTER, *documents])


def room(*there, pods=True, pools=("nvmeof",)):
    """Return facts with the workloads `there`, in Kubernetes unless `pods` is false."""
    view = facts.view(pools=tuple(Pool(id=1, name=name) for name in pools))
    cluster_facts = replace(facts.empty(), cluster=view)
    return facts.changed(cluster_facts, facts.host("node-a", pods=pods, workloads=there))


def wanted(*documents):
    """Return the desired state that is parsed from the CephCluster and these manifests."""
    parsed = manifests.parse(text(*documents), kinds=CHILDREN)
    return Objects(cluster=parsed.cluster, children=parsed.children)


def plan(*documents, on):
    """Return the plan for these manifests, which are of one kind, given the facts `on`."""
    (kind_plan,) = all_resources.plan_each_kind(wanted(*documents), on)
    return kind_plan


def entries(found):
    """Return the desired Deployments that the plan `found` passes to the Ansible role."""
    return found.roles["workloads"]["workloads_wanted"]


def running(document):
    """Return the workloads that exist after this manifest was applied."""
    return [
        Workload(
            name=entry["name"],
            kind=document["kind"],
            owner=entry["object"]["name"],
            record=entry["record"],
        )
        for entry in entries(plan(document, on=room()))
    ]


def lines(found):
    """Return "ACTION NAME" for each Deployment that the plan `found` changes."""
    return [
        f"{change.action} {change.subject.removeprefix('Deployment ')}" for change in found.changes
    ]


@pytest.mark.parametrize("document", [DRIVER, GATEWAYS])
def test_hosts_get_a_notice_and_nothing_else(document):
    kind_plan = plan(document, on=room(pods=False))
    assert (kind_plan.changes, kind_plan.blocked) == ((), ())
    assert [notice.code for notice in kind_plan.notices] == ["NoEquivalentOnHosts"]


@pytest.mark.parametrize("document", [DRIVER, GATEWAYS])
def test_what_runs_needs_nothing(document):
    kind_plan = plan(document, on=room(*running(document)))
    assert (kind_plan.changes, kind_plan.blocked, kind_plan.notices) == ((), (), ())


def test_gateways_restart_one_after_the_other():
    changed = edited(GATEWAYS, image="other")
    (old_a, old_b), (new_a, _) = running(GATEWAYS), running(changed)
    assert lines(plan(changed, on=room(old_a, old_b))) == [f"update {A}"]
    waiting = plan(changed, on=room(replace(new_a, problem="it starts"), old_b))
    assert (waiting.changes, [reason.transient for reason in waiting.blocked]) == ((), [True])
    assert lines(plan(changed, on=room(new_a, old_b))) == [f"update {B}"]


def test_a_broken_gateway_is_changed_before_a_ready_one():
    a, b = running(GATEWAYS)
    kind_plan = plan(edited(GATEWAYS, image="other"), on=room(a, replace(b, problem="no image")))
    assert lines(kind_plan) == [f"update {B}"]


def test_a_marked_deployment_stays_as_it_is():
    a, b = (replace(workload, held=True) for workload in running(GATEWAYS))
    kind_plan = plan(edited(GATEWAYS, image="other", instances=1), on=room(a, b))
    assert (kind_plan.changes, len(kind_plan.notices)) == ((), 2)


def test_fewer_instances_and_a_deletion_remove_gateways():
    cluster_facts = room(*running(GATEWAYS))
    assert lines(plan(edited(GATEWAYS, instances=1), on=cluster_facts)) == [f"remove {B}"]
    (child,) = wanted(GATEWAYS).children
    assert lines(workloads.plan_removal(child, cluster_facts)) == [f"remove {A}", f"remove {B}"]


def test_gateways_wait_for_their_pool_and_need_a_name_for_a_service():
    assert [reason.code for reason in plan(GATEWAYS, on=room(pools=())).blocked] == [
        "WorkloadWaits"
    ]
    (reason,) = plan(edited(GATEWAYS, "a.b"), on=room()).blocked
    assert reason.code == "WorkloadImpossible"


def test_options_and_ports_reach_the_configuration_file():
    options = {"gateway": {"Enable_Auth": "True"}, "own": {"a": "b = c"}}
    changed = edited(GATEWAYS, nvmeofConfig=options, ports={"discoveryPort": 9})
    config = configparser.ConfigParser()
    config.read_string(entries(plan(changed, on=room()))[1]["settings"]["config"])
    assert (config["gateway"]["name"], config["gateway"]["enable_auth"]) == (B, "True")
    assert (config["discovery"]["port"], config["own"]["a"]) == ("9", "b = c")


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        ({"ports": {"ioPort": 5500}}, "is also the gatewayPort"),
        ({"nvmeofConfig": {"a": {"b": "1\n"}}}, "must be one line"),
        ({"nvmeofConfig": {"a]": {"b": "1"}}}, "is not the name of a section"),
        ({"group": "$(x)"}, "must be a plain name"),
        ({"resources": {"limits": {"cpu": 1}, "requests": {"cpu": 2}}}, "raise the limit"),
    ],
)
def test_wrong_gateways_are_refused(spec, words):
    (problem,) = manifests.refusals(text(edited(GATEWAYS, **spec)), kinds=CHILDREN)
    assert words in problem


def test_the_strategy_decides_whether_the_driver_runs():
    auto, never = (edited(DRIVER, deploymentStrategy=strategy) for strategy in ("Auto", "Never"))
    store = guides.manifests("object-stores.md")[0]
    assert plan(auto, on=room()).changes == ()
    assert lines(all_resources.plan_each_kind(wanted(auto, store), room())[0]) == [
        "create ceph-cosi-driver"
    ]
    assert plan(auto, on=room(*running(DRIVER))).changes == ()
    assert lines(plan(never, on=room(*running(DRIVER)))) == ["remove ceph-cosi-driver"]


def test_a_second_driver_is_refused_and_the_running_one_stays():
    kind_plan = plan(edited(DRIVER, "another"), DRIVER, on=room(*running(DRIVER)))
    assert kind_plan.changes == ()
    assert [reason.message.split(":")[0] for reason in kind_plan.blocked] == [
        "CephCOSIDriver another"
    ]


def test_a_surplus_gateway_serves_until_the_one_that_stays_does():
    changed = edited(GATEWAYS, image="other", instances=1)
    (old_a, b), (new_a,) = running(GATEWAYS), running(changed)
    assert lines(plan(changed, on=room(old_a, b))) == [f"update {A}"]
    assert lines(plan(changed, on=room(replace(new_a, problem="ErrImagePull"), b))) == []
    assert lines(plan(changed, on=room(new_a, b))) == [f"remove {B}"]
