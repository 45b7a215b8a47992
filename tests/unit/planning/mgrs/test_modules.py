"""Test which mgr modules are enabled, where they listen, and their options."""

from dataclasses import replace

import pytest

from orchestrator import status
from orchestrator.model.daemons.directive import Directive
from orchestrator.model.facts import DaemonType, Mgr, MgrModules, Setting
from orchestrator.model.plan import Plan, Service
from orchestrator.model.view import View
from orchestrator.planning.mgrs import modules
from orchestrator.planning.options import module_options
from tests.fakes import facts

DASHBOARD = {"enabled": True, "ssl": True}
RUNNING = MgrModules(enabled=("dashboard", "prometheus"), available=("dashboard", "prometheus"))


def facts_with_modules(services, *config, **mgr):
    """Return healthy facts with the modules' URLs (`services`) and the options in `config`."""
    serving = Mgr(available=True, active="a", services=services, **mgr)
    view = facts.ceph_state(mgr=serving, mgr_modules=RUNNING, config=config)
    return facts.with_changes(facts.healthy_cluster(), cluster=view)


def module_changes(cluster_facts, restarted=(), **spec):
    """Return (module, reason) for each change. An earlier step restarts those in `restarted`."""
    context = facts.planner_context(cluster_facts, **spec)
    return [
        (module.name, modules.change(context, module).reason)
        for module in modules.modules_to_change(context, restarted)
    ]


@pytest.mark.parametrize(
    ("spec", "options"),
    [
        ({}, {}),
        ({"monitoring": {"port": 9283}}, {}),
        ({"monitoring": {"port": 9999}}, {"prometheus/server_port": "9999"}),
        ({"monitoring": {"interval": "1m30s"}}, {"prometheus/scrape_interval": "90"}),
        ({"monitoring": {"interval": "100s"}}, {"prometheus/scrape_interval": "100"}),
        ({"monitoring": {"interval": "500ms"}}, {"prometheus/scrape_interval": "0.5"}),
        ({"monitoring": {"port": 9999, "metricsDisabled": True}}, {}),
        ({"dashboard": {"ssl": True, "port": 9443}}, {}),
        (
            {"dashboard": DASHBOARD},
            {"dashboard/ssl": "true", "dashboard/ssl_server_port": "8443"},
        ),
        (
            {"dashboard": {"enabled": True}},
            {"dashboard/ssl": "false", "dashboard/server_port": "7000"},
        ),
        (
            {"dashboard": {**DASHBOARD, "port": 443}},
            {"dashboard/ssl": "true", "dashboard/ssl_server_port": "8443"},
        ),
        (
            {
                "dashboard": {
                    "enabled": True,
                    "port": 8080,
                    "urlPrefix": "/ceph",
                    "prometheusEndpoint": "http://prometheus:9090",
                }
            },
            {
                "dashboard/PROMETHEUS_API_HOST": "http://prometheus:9090",
                "dashboard/PROMETHEUS_API_SSL_VERIFY": "false",
                "dashboard/server_port": "8080",
                "dashboard/ssl": "false",
                "dashboard/url_prefix": "/ceph",
            },
        ),
        (
            {"mgr": {"modules": [{"name": "balancer", "enabled": True}]}},
            {"balancer/active": "true", "balancer/mode": "upmap"},
        ),
        (
            {
                "mgr": {
                    "modules": [
                        {
                            "name": "balancer",
                            "enabled": True,
                            "settings": {"balancerMode": "crush-compat"},
                        }
                    ]
                }
            },
            {"balancer/active": "true", "balancer/mode": "crush-compat"},
        ),
        ({"mgr": {"modules": [{"name": "balancer"}]}}, {"balancer/active": "false"}),
    ],
)
def test_fields_of_the_manifest_set_options_of_modules(spec, options):
    options_by_key = module_options.options_from_spec(facts.make_spec(**spec))

    assert options_by_key == {("mgr", f"mgr/{name}"): value for name, value in options.items()}


@pytest.mark.parametrize(
    ("spec", "services", "expected"),
    [
        ({}, {"prometheus": "http://10.0.0.1:9284/"}, []),
        (
            {"monitoring": {"port": 9999}},
            {"prometheus": "http://10.0.0.1:9283/"},
            [
                (
                    "prometheus",
                    "it serves at http://10.0.0.1:9283/, and spec.monitoring wants port 9999",
                )
            ],
        ),
        ({"monitoring": {"port": 9999}}, {"prometheus": "http://[2001:db8::1]:9999/"}, []),
        ({"monitoring": {"port": 9999}}, {}, []),
        (
            {"dashboard": {**DASHBOARD, "urlPrefix": "ceph"}},
            {"dashboard": "https://10.0.0.1:8443/"},
            [
                (
                    "dashboard",
                    (
                        "it serves at https://10.0.0.1:8443/, and spec.dashboard wants https, "
                        "port 8443 and /ceph/"
                    ),
                )
            ],
        ),
        (
            {"dashboard": {**DASHBOARD, "urlPrefix": "/ceph/"}},
            {"dashboard": "https://10.0.0.1:8443/ceph/"},
            [],
        ),
        (
            {"dashboard": {"enabled": True, "port": 8443}},
            {"dashboard": "https://10.0.0.1:8443/"},
            [
                (
                    "dashboard",
                    "it serves at https://10.0.0.1:8443/, and spec.dashboard wants http, port 8443",
                )
            ],
        ),
    ],
)
def test_a_module_that_serves_at_another_place_is_restarted(spec, services, expected):
    on = {"dashboard": DASHBOARD, **spec}

    assert module_changes(facts_with_modules(services), **on) == expected


def test_a_module_that_an_earlier_step_restarts_is_not_restarted_twice():
    cluster_facts = facts_with_modules({"prometheus": "http://10.0.0.1:9283/"})

    assert (
        module_changes(
            cluster_facts, {"prometheus"}, dashboard=DASHBOARD, monitoring={"port": 9999}
        )
        == []
    )


@pytest.mark.parametrize(
    "own",
    [
        Setting(section="mgr.a", name="mgr/prometheus/server_port", value="9283"),
        Setting(section="mgr", name="mgr/prometheus/a/server_port", value="9283"),
    ],
)
def test_a_mgr_with_its_own_port_is_not_restarted_again_and_again(own):
    cluster_facts = facts_with_modules({"prometheus": "http://10.0.0.1:9283/"}, own)

    assert module_changes(cluster_facts, dashboard=DASHBOARD, monitoring={"port": 9999}) == []


def test_the_field_of_the_dashboard_turns_it_off_and_the_list_of_modules_does_not():
    cluster_facts = facts_with_modules({})
    listed = {"mgr": {"count": 2, "modules": [{"name": "dashboard", "enabled": True}]}}

    assert module_changes(cluster_facts, **listed) == [
        ("dashboard", "spec.dashboard has it off; all mgrs restart")
    ]


def test_a_module_that_is_turned_on_restarts_the_active_mgr_if_there_is_one():
    none_on = MgrModules(available=("prometheus",))
    for active, expected in (
        (True, "spec.monitoring has it on; all mgrs restart"),
        (False, "spec.monitoring has it on"),
    ):
        view = facts.ceph_state(mgr=Mgr(available=active), mgr_modules=none_on)
        cluster_facts = facts.with_changes(facts.healthy_cluster(), cluster=view)
        assert module_changes(cluster_facts) == [("prometheus", expected)]


def test_before_the_first_mgr_runs_the_hosts_say_which_modules_exist():
    known = replace(facts.host("store-a"), mgr_modules=("prometheus",))
    context = facts.planner_context(
        facts.with_changes(facts.empty_hosts("store-a"), known), dashboard=DASHBOARD
    )

    assert [module.name for module in modules.modules_to_change(context)] == ["prometheus"]
    assert [(reason.code, reason.message) for reason in modules.notices(context)] == [
        (
            "UnknownMgrModule",
            "the mgr has no module named dashboard; its package may not be installed",
        )
    ]


@pytest.mark.parametrize(
    ("name", "spec"),
    [
        ("dashboard", {"dashboard": DASHBOARD}),
        ("zabbix", {"mgr": {"count": 2, "modules": [{"name": "zabbix", "enabled": True}]}}),
    ],
)
@pytest.mark.parametrize("on_all_hosts", [True, False])
def test_a_module_that_was_installed_after_the_mgrs_began_is_forced_on(name, spec, on_all_hosts):
    cluster = facts.healthy_cluster()
    hosts = [replace(host, mgr_modules=(name,)) for host, _ in cluster.daemons(DaemonType.MGR)]
    lists = MgrModules(available=("prometheus",), enabled=("prometheus",))
    cluster = facts.with_changes(
        cluster, *hosts[: None if on_all_hosts else 1], cluster=facts.ceph_state(mgr_modules=lists)
    )
    context = facts.planner_context(cluster, **spec)

    changed = [(module.name, module.force) for module in modules.modules_to_change(context)]
    codes = [reason.code for reason in modules.notices(context)]

    assert (changed, codes) == (
        ([(name, True)], []) if on_all_hosts else ([], ["UnknownMgrModule"])
    )


@pytest.mark.parametrize(
    ("hosts_with_module", "message"),
    [
        (0, "the mgr has no module named dashboard; its package may not be installed"),
        (1, "the mgr module dashboard stays off until its package is also on store-b"),
        (2, "the mgr module dashboard stays off until the mgrs are upgraded"),
    ],
)
def test_a_module_that_waits_for_an_upgrade_is_not_said_to_lack_its_package(
    hosts_with_module, message
):
    cluster = facts.healthy_cluster()
    mgrs = list(cluster.daemons(DaemonType.MGR))
    hosts = [replace(host, mgr_modules=("dashboard",)) for host, _ in mgrs[:hosts_with_module]]
    lists = MgrModules(available=("prometheus",), enabled=("prometheus",))
    cluster = facts.with_changes(cluster, *hosts, cluster=facts.ceph_state(mgr_modules=lists))
    pins = {(host.name, mgr.name): Directive(is_pinned=True) for host, mgr in mgrs}
    context = facts.planner_context(View.of(cluster).with_directives(pins), dashboard=DASHBOARD)

    assert [reason.message for reason in modules.notices(context)] == [message]


def test_a_cluster_that_lacks_a_wanted_module_is_not_up_to_date():
    lists = MgrModules(available=("prometheus",), enabled=("prometheus",))
    cluster = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(mgr_modules=lists)
    )
    notices = tuple(modules.notices(facts.planner_context(cluster, dashboard=DASHBOARD)))

    condition = status.end_of_pass_condition(Plan(notices=notices), None)

    assert condition.cause == "MgrModulesMissing"
    assert "no module named dashboard" in condition.remaining_problem


def test_a_module_that_ceph_always_runs_cannot_be_turned_off():
    spec = {"mgr": {"count": 2, "modules": [{"name": "status"}, {"name": "balancer"}]}}
    view = facts.ceph_state(mgr_modules=MgrModules(always_on=("balancer", "status")))
    context = facts.planner_context(
        facts.with_changes(facts.healthy_cluster(), cluster=view), **spec
    )

    assert [reason.code for reason in modules.notices(context)] == ["MgrModuleAlwaysOn"]


def test_the_place_where_a_module_must_serve_follows_ceph_config_too():
    options = {"mgr": {"mgr/prometheus/server_port": "9000"}}
    context = facts.planner_context(facts.healthy_cluster(), cephConfig=options)

    assert modules.expected_endpoint(context, facts.ceph_state(), "prometheus") == Service(
        port=9000
    )


def test_a_notice_says_that_rooks_module_finds_no_operator():
    view = facts.ceph_state(mgr_modules=MgrModules(enabled=("rook",)))
    cluster_facts = facts.with_changes(facts.healthy_cluster(), cluster=view)
    codes = [reason.code for reason in modules.notices(facts.planner_context(cluster_facts))]
    assert codes[0] == "RookModuleOn"
    assert "RookModuleOn" not in {
        reason.code for reason in modules.notices(facts.planner_context(facts.healthy_cluster()))
    }


def test_a_module_that_cannot_load_is_named_and_is_not_turned_on():
    names = ("dashboard", "influx", "volumes")
    known = MgrModules(
        enabled=("prometheus",),
        always_on=("volumes",),
        available=(*names, "prometheus"),
        failed=dict.fromkeys(names, "No module named 'yaml'"),
    )
    broken = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(mgr_modules=known)
    )

    assert module_changes(broken, dashboard=DASHBOARD) == []
    (note,) = modules.notices(facts.planner_context(broken, dashboard=DASHBOARD))
    assert note.message.startswith(
        "the mgr cannot load dashboard, volumes (No module named 'yaml'). "
        "So the cluster lacks: the dashboard, subvolumes and their group csi. "
    )
