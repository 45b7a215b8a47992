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

DRIVER, _, GATEWAYS = guides.manifests_in_page("cosi-and-nvmeof.md")
CLUSTER = manifests.cluster_document({}) | {"metadata": {"name": "c", "namespace": "rook-ceph"}}
A = "rook-ceph-nvmeof-blocks-a"
B = "rook-ceph-nvmeof-blocks-b"


def with_spec_fields(document, name="", **spec):
    """Return the manifest with these spec fields replaced, and renamed if `name` is given."""
    metadata = document["metadata"] | ({"name": name} if name else {})
    return document | {"metadata": metadata, "spec": document["spec"] | spec}


def manifest_text(*documents):
    """Return a YAML file with the CephCluster and these manifests."""
    return yaml.safe_dump_all([CLUSTER, *documents])


def facts_with_workloads(*existing, pods=True, pools=("nvmeof",)):
    """Return facts with the workloads `existing`, in Kubernetes unless `pods` is false."""
    view = facts.ceph_state(pools=tuple(Pool(id=1, name=name) for name in pools))
    cluster_facts = replace(facts.empty_hosts(), cluster=view)
    return facts.with_changes(cluster_facts, facts.host("node-a", pods=pods, workloads=existing))


def parse_objects(*documents):
    """Return the desired state that is parsed from the CephCluster and these manifests."""
    parsed = manifests.parse_text(manifest_text(*documents), kinds=CHILDREN)
    return Objects(cluster=parsed.cluster, children=parsed.children)


def plan_workloads(*documents, on):
    """Return the plan for these manifests, which are of one kind, given the facts `on`."""
    (kind_plan,) = all_resources.plan_each_kind(parse_objects(*documents), on)
    return kind_plan


def desired_deployments(workload_plan):
    """Return the desired Deployments that the plan `workload_plan` passes to the Ansible role."""
    return workload_plan.roles["workloads"]["workloads_wanted"]


def workloads_after_apply(document):
    """Return the workloads that exist after this manifest was applied."""
    return [
        Workload(
            name=entry["name"],
            kind=document["kind"],
            owner=entry["object"]["name"],
            record=entry["record"],
        )
        for entry in desired_deployments(plan_workloads(document, on=facts_with_workloads()))
    ]


def change_lines(plan):
    """Return "ACTION NAME" for each Deployment that the plan changes."""
    return [
        f"{change.action} {change.subject.removeprefix('Deployment ')}" for change in plan.changes
    ]


@pytest.mark.parametrize("document", [DRIVER, GATEWAYS])
def test_hosts_get_a_notice_and_nothing_else(document):
    kind_plan = plan_workloads(document, on=facts_with_workloads(pods=False))
    assert (kind_plan.changes, kind_plan.blocked) == ((), ())
    assert [notice.code for notice in kind_plan.notices] == ["NoEquivalentOnHosts"]


@pytest.mark.parametrize("document", [DRIVER, GATEWAYS])
def test_what_runs_needs_nothing(document):
    kind_plan = plan_workloads(document, on=facts_with_workloads(*workloads_after_apply(document)))
    assert (kind_plan.changes, kind_plan.blocked, kind_plan.notices) == ((), (), ())


def test_gateways_restart_one_after_the_other():
    changed = with_spec_fields(GATEWAYS, image="other")
    old_a, old_b = workloads_after_apply(GATEWAYS)
    new_a, _ = workloads_after_apply(changed)
    assert change_lines(plan_workloads(changed, on=facts_with_workloads(old_a, old_b))) == [
        f"update {A}"
    ]
    waiting = plan_workloads(
        changed, on=facts_with_workloads(replace(new_a, problem="it starts"), old_b)
    )
    assert (waiting.changes, [reason.transient for reason in waiting.blocked]) == ((), [True])
    assert change_lines(plan_workloads(changed, on=facts_with_workloads(new_a, old_b))) == [
        f"update {B}"
    ]


def test_a_broken_gateway_is_changed_before_a_ready_one():
    a, b = workloads_after_apply(GATEWAYS)
    kind_plan = plan_workloads(
        with_spec_fields(GATEWAYS, image="other"),
        on=facts_with_workloads(a, replace(b, problem="no image")),
    )
    assert change_lines(kind_plan) == [f"update {B}"]


def test_a_marked_deployment_stays_as_it_is():
    marked = [replace(workload, held=True) for workload in workloads_after_apply(GATEWAYS)]
    a, b = marked
    kind_plan = plan_workloads(
        with_spec_fields(GATEWAYS, image="other", instances=1), on=facts_with_workloads(a, b)
    )
    assert (kind_plan.changes, len(kind_plan.notices)) == ((), 2)


def test_fewer_instances_and_a_deletion_remove_gateways():
    cluster_facts = facts_with_workloads(*workloads_after_apply(GATEWAYS))
    assert change_lines(
        plan_workloads(with_spec_fields(GATEWAYS, instances=1), on=cluster_facts)
    ) == [f"remove {B}"]
    (child,) = parse_objects(GATEWAYS).children
    assert change_lines(workloads.plan_removal(child, cluster_facts)) == [
        f"remove {A}",
        f"remove {B}",
    ]


def test_gateways_wait_for_their_pool_and_need_a_name_for_a_service():
    assert [
        reason.code
        for reason in plan_workloads(GATEWAYS, on=facts_with_workloads(pools=())).blocked
    ] == ["WorkloadWaits"]
    (reason,) = plan_workloads(with_spec_fields(GATEWAYS, "a.b"), on=facts_with_workloads()).blocked
    assert reason.code == "WorkloadImpossible"


def test_options_and_ports_reach_the_configuration_file():
    options = {"gateway": {"Enable_Auth": "True"}, "own": {"a": "b = c"}}
    changed = with_spec_fields(GATEWAYS, nvmeofConfig=options, ports={"discoveryPort": 9})
    config = configparser.ConfigParser()
    config.read_string(
        desired_deployments(plan_workloads(changed, on=facts_with_workloads()))[1]["settings"][
            "config"
        ]
    )
    assert (config["gateway"]["name"], config["gateway"]["enable_auth"]) == (B, "True")
    assert (config["discovery"]["port"], config["own"]["a"]) == ("9", "b = c")


@pytest.mark.parametrize(
    ("spec", "message"),
    [
        ({"ports": {"ioPort": 5500}}, "is also the gatewayPort"),
        ({"nvmeofConfig": {"a": {"b": "1\n"}}}, "must be one line"),
        ({"nvmeofConfig": {"a]": {"b": "1"}}}, "is not the name of a section"),
        ({"group": "$(x)"}, "must be a plain name"),
        ({"resources": {"limits": {"cpu": 1}, "requests": {"cpu": 2}}}, "raise the limit"),
    ],
)
def test_wrong_gateways_are_refused(spec, message):
    (problem,) = manifests.error_messages(
        manifest_text(with_spec_fields(GATEWAYS, **spec)), kinds=CHILDREN
    )
    assert message in problem


def test_the_strategy_decides_whether_the_driver_runs():
    auto = with_spec_fields(DRIVER, deploymentStrategy="Auto")
    never = with_spec_fields(DRIVER, deploymentStrategy="Never")
    store = guides.manifests_in_page("object-stores.md")[0]
    assert plan_workloads(auto, on=facts_with_workloads()).changes == ()
    assert change_lines(
        all_resources.plan_each_kind(parse_objects(auto, store), facts_with_workloads())[0]
    ) == ["create ceph-cosi-driver"]
    assert (
        plan_workloads(auto, on=facts_with_workloads(*workloads_after_apply(DRIVER))).changes == ()
    )
    assert change_lines(
        plan_workloads(never, on=facts_with_workloads(*workloads_after_apply(DRIVER)))
    ) == ["remove ceph-cosi-driver"]


def test_a_second_driver_is_refused_and_the_running_one_stays():
    kind_plan = plan_workloads(
        with_spec_fields(DRIVER, "another"),
        DRIVER,
        on=facts_with_workloads(*workloads_after_apply(DRIVER)),
    )
    assert kind_plan.changes == ()
    assert [reason.message.split(":")[0] for reason in kind_plan.blocked] == [
        "CephCOSIDriver another"
    ]


def test_a_surplus_gateway_serves_until_the_one_that_stays_does():
    changed = with_spec_fields(GATEWAYS, image="other", instances=1)
    old_a, b = workloads_after_apply(GATEWAYS)
    (new_a,) = workloads_after_apply(changed)
    assert change_lines(plan_workloads(changed, on=facts_with_workloads(old_a, b))) == [
        f"update {A}"
    ]
    assert (
        change_lines(
            plan_workloads(
                changed, on=facts_with_workloads(replace(new_a, problem="ErrImagePull"), b)
            )
        )
        == []
    )
    assert change_lines(plan_workloads(changed, on=facts_with_workloads(new_a, b))) == [
        f"remove {B}"
    ]
