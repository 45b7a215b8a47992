"""Several mgrs on one host use different ports for their web servers.

`places` maps the id of each mgr to its host.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Setting
from orchestrator.model.plan import Service
from orchestrator.planning.config import config
from orchestrator.planning.mgrs import modules
from orchestrator.planning.options import mgr_ports
from tests.fakes import facts
from tests.fakes.plans import plan_for

DASHBOARD = {"enabled": True, "ssl": True}


def wanted_port_options(places, **spec):
    """Return the port options of single mgrs, by their names without "mgr/"."""
    options_by_key = mgr_ports.port_options(facts.make_spec(**spec), places)
    assert {section for section, _ in options_by_key} <= {"mgr"}
    return {name.removeprefix("mgr/"): value for (_, name), value in options_by_key.items()}


@pytest.mark.parametrize(
    ("places", "spec", "expected"),
    [
        ({"a": "x", "b": "y"}, {"dashboard": DASHBOARD}, {}),
        (
            {"a": "x", "b": "x"},
            {"dashboard": DASHBOARD},
            {"dashboard/b/ssl_server_port": "8444", "prometheus/b/server_port": "9284"},
        ),
        (
            {"b": "x", "aa": "x", "a": "x", "c": "y"},
            {},
            {"prometheus/b/server_port": "9284", "prometheus/aa/server_port": "9285"},
        ),
        (
            {"a": "x", "b": "x"},
            {"dashboard": {"enabled": True, "port": 8000}, "monitoring": {"metricsDisabled": True}},
            {"dashboard/b/server_port": "8001"},
        ),
        (
            {"a": "x", "b": "x"},
            {"monitoring": {"port": 65535}},
            {"prometheus/b/server_port": "65534"},
        ),
    ],
    ids=["apart", "both", "three", "plain", "the-last-port"],
)
def test_each_further_mgr_of_a_host_gets_the_next_port(places, spec, expected):
    assert wanted_port_options(places, **spec) == expected


def both_mgrs_on_one_host(**spec):
    """Return the facts and the spec of a healthy cluster with both mgrs on store-a."""
    cluster_facts = facts.healthy_cluster()
    hosts = dict(cluster_facts.hosts)
    mgr_b = next(daemon for daemon in hosts["store-b"].daemons if daemon.name == "mgr.b")
    left = tuple(daemon for daemon in hosts["store-b"].daemons if daemon is not mgr_b)
    both = (*hosts["store-a"].daemons, mgr_b)
    hosts["store-a"] = replace(hosts["store-a"], daemons=both)
    hosts["store-b"] = replace(hosts["store-b"], daemons=left)
    return replace(cluster_facts, hosts=hosts), facts.make_spec(
        mgr={"count": 2, "allowMultiplePerNode": True}, **spec
    )


def test_the_plan_sets_the_port_of_the_second_mgr_and_restarts_the_module():
    cluster_facts, spec = both_mgrs_on_one_host()

    (step,) = plan_for(spec, cluster_facts).steps

    assert [(change.action, change.subject) for change in step.changes] == [
        ("set", "config mgr/mgr/prometheus/b/server_port"),
        ("restart", "mgr module prometheus"),
    ]


def test_a_module_that_cannot_load_gets_its_option_and_no_restart():
    cluster_facts, spec = both_mgrs_on_one_host()
    failing = replace(cluster_facts.cluster.mgr_modules, failed={"prometheus": "no yaml"})
    cluster = replace(cluster_facts.cluster, mgr_modules=failing)

    plan = plan_for(spec, facts.with_changes(cluster_facts, cluster=cluster))

    (step,) = plan.steps
    assert ([change.action for change in step.changes], step.restarts) == (["set"], ())
    assert "MgrModuleFailed" in [notice.code for notice in plan.notices]


def test_a_new_cluster_has_the_ports_before_its_mgrs_start():
    spec = facts.make_spec(mgr={"count": 2, "allowMultiplePerNode": True}, mon={"count": 1})

    first = plan_for(spec, facts.empty_hosts("store-a")).steps[0]

    assert "config mgr/mgr/prometheus/b/server_port" in [change.subject for change in first.changes]


def test_no_module_restarts_for_a_mgr_that_does_not_exist_yet():
    cluster_facts = facts.healthy_cluster()
    hosts = {name: host for name, host in cluster_facts.hosts.items() if name != "store-c"}
    places = {"a": "store-a", "b": "store-b", "c": "store-a"}
    spec = facts.make_spec(mgr={"count": 3, "allowMultiplePerNode": True})

    context = replace(
        facts.planner_context(replace(cluster_facts, hosts=hosts)), spec=spec, mgrs=places
    )
    (step,) = config.steps(context)

    assert [change.subject for change in step.changes] == [
        "config mgr/mgr/prometheus/c/server_port"
    ]


@pytest.mark.parametrize(
    ("network", "own", "shared"),
    [
        ({}, None, False),
        ({}, True, True),
        ({"provider": "host"}, None, True),
        ({"provider": "host"}, False, False),
        ({"hostNetwork": True}, None, True),
    ],
)
def test_pods_share_an_address_only_if_they_use_that_of_their_host(network, own, shared):
    """`own` is the value of spec.mgr.hostNetwork."""
    cluster_facts, _ = both_mgrs_on_one_host()
    on_nodes = {name: replace(host, pods=True) for name, host in cluster_facts.hosts.items()}
    places = {"a": "store-a", "b": "store-a"}

    spec = facts.make_spec(network=network, mgr={"count": 2, "hostNetwork": own})
    on_host_network = mgr_ports.mgrs_on_host_network(
        spec, replace(cluster_facts, hosts=on_nodes), places
    )

    assert bool(on_host_network) is shared


def test_an_active_mgr_with_its_own_port_serves_at_the_right_place():
    cluster_facts, spec = both_mgrs_on_one_host()
    own = Setting(section="mgr", name="mgr/prometheus/b/server_port", value="9284")
    mgr = replace(facts.ceph_state().mgr, active="b", standbys=("a",))
    context = replace(
        facts.planner_context(cluster_facts), spec=spec, mgrs={"a": "store-a", "b": "store-a"}
    )

    endpoint = modules.expected_endpoint(
        context, facts.ceph_state(config=(own,), mgr=mgr), "prometheus"
    )

    assert endpoint == Service(port=9284)


def test_ceph_config_wins():
    name = "mgr/prometheus/b/server_port"
    spec = facts.make_spec(cephConfig={"mgr": {name: "9999"}})

    settings = config.settings_from_spec(spec, (), {"a": "x", "b": "x"})

    assert {setting.name: setting.value for setting in settings}[name] == "9999"
