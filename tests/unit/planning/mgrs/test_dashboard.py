"""The dashboard is set up last, and nothing waits for it.

`CONFIGURED_DASHBOARD` is a dashboard that is fully set up, with the password "x". The facts hold
only a `digest` of each secret. A `transient` reason is expected to pass by itself.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.ansible.kubernetes import manifest_secrets
from orchestrator.model import certificates, terms
from orchestrator.model.facts import Dashboard, Mgr, MgrModules, Setting
from orchestrator.model.facts.host import Certificate, UnreadableSecret
from orchestrator.model.manifest.checks import mgr_rules
from orchestrator.model.plan import CreationStep, MgrStep, OsdStep, SecretKey
from orchestrator.planning.mgrs import dashboard
from orchestrator.reconcile.memory import Memory
from tests import pem
from tests.fakes import facts
from tests.fakes.mon_store import digest
from tests.fakes.plans import plan_for
from tests.fakes.retirement import with_ceph_state

NAMES = ("dashboard", "prometheus")
MODULES_ENABLED = MgrModules(enabled=NAMES, available=NAMES)
SSL_DASHBOARD = {"enabled": True, "ssl": True}
CONFIGURED_DASHBOARD = Dashboard(certificate=True, users=("admin",), password=digest("x"))
URL = "https://10.0.0.1:8443/"


def dashboard_facts(state, *, services=None, secrets=None, **view):
    """Return healthy facts with the dashboard in this `state`, and with these Secrets."""
    mgr = Mgr(available=True, active="a", standbys=("b",), services=services or {})
    cluster = facts.ceph_state(
        **{"mgr": mgr, "mgr_modules": MODULES_ENABLED, "dashboard": state, **view}
    )
    cluster_facts = facts.with_changes(facts.healthy_cluster(), cluster=cluster)
    host = replace(cluster_facts.hosts["store-a"], secrets=secrets or {})
    return facts.with_changes(cluster_facts, host)


def dashboard_change_lines(cluster_facts, **spec):
    """Return the planned changes of the dashboard as texts. `spec` goes into spec.dashboard."""
    context = facts.planner_context(cluster_facts, dashboard={**SSL_DASHBOARD, **spec})
    return [
        f"{change.action} {change.subject}: {change.reason}"
        for change in dashboard.plan_setup(context)[1]
    ]


def password_secret(value):
    """Return the Secret that gives the dashboard this password."""
    return {"rook-ceph-dashboard-password": {"password": digest(value)}}


def test_a_new_dashboard_gets_a_certificate_and_an_admin():
    assert dashboard_change_lines(dashboard_facts(Dashboard())) == [
        (
            "create dashboard certificate: spec.dashboard.ssl is on and there is none: "
            "a self-signed one is made"
        ),
        "create dashboard user admin: there is none; it gets a random password",
    ]


def test_an_existing_certificate_is_kept():
    assert dashboard_change_lines(dashboard_facts(CONFIGURED_DASHBOARD)) == []
    files = (Setting(section="mgr", name="mgr/dashboard/crt_file", value="/etc/x.pem"),)
    assert (
        dashboard_change_lines(
            dashboard_facts(replace(CONFIGURED_DASHBOARD, certificate=False), config=files)
        )
        == []
    )


def test_without_ssl_no_certificate_is_created():
    assert (
        dashboard_change_lines(
            dashboard_facts(replace(CONFIGURED_DASHBOARD, certificate=False)), ssl=False
        )
        == []
    )


def test_another_password_is_planned_and_not_shown():
    assert (
        dashboard_change_lines(dashboard_facts(CONFIGURED_DASHBOARD, secrets=password_secret("x")))
        == []
    )
    assert dashboard_change_lines(
        dashboard_facts(CONFIGURED_DASHBOARD, secrets=password_secret("y"))
    ) == ["update dashboard password: (secret) instead of (secret)"]
    assert dashboard_change_lines(
        dashboard_facts(replace(CONFIGURED_DASHBOARD, password=""), secrets=password_secret("y"))
    ) == ["update dashboard password: (secret) instead of one that others set"]


def test_nothing_is_planned_while_ceph_does_not_answer():
    assert dashboard_change_lines(dashboard_facts(None)) == []
    unknown = {"mgr_modules": MgrModules(), "unanswered": ("mgr_modules",)}
    assert dashboard_change_lines(dashboard_facts(None, **unknown)) == []


def test_the_dashboard_is_set_up_after_the_osds():
    cluster_facts = facts.with_changes(
        facts.empty_hosts("store-a"), facts.host("store-a", devices=(facts.disk("sdb"),))
    )
    spec = facts.make_spec(mon={"count": 1}, mgr={"count": 1}, dashboard=SSL_DASHBOARD)

    steps = plan_for(spec, cluster_facts).steps

    assert [type(step).__name__ for step in steps] == ["CreationStep", "MgrStep"]
    assert isinstance(steps[0], CreationStep)
    _, mgrs, osds = steps[0].parts
    assert isinstance(mgrs, MgrStep)
    assert mgrs.dashboard is None
    assert isinstance(osds, OsdStep)
    assert isinstance(steps[1], MgrStep)
    assert steps[1].dashboard


@pytest.mark.parametrize(
    ("state", "services", "checks", "waits", "fails"),
    [
        (CONFIGURED_DASHBOARD, {"dashboard": URL}, {}, False, False),
        (CONFIGURED_DASHBOARD, {}, {}, True, False),
        (Dashboard(), {}, {}, False, False),
        (
            CONFIGURED_DASHBOARD,
            {},
            {"MGR_MODULE_DEPENDENCY": {"summary": {"message": "Module 'dashboard': no cherrypy"}}},
            False,
            True,
        ),
    ],
    ids=["serves", "starts", "is set up first", "cannot run"],
)
def test_the_dashboard_is_awaited_only_while_it_may_still_start(
    state, services, checks, waits, fails
):
    status = {"health": {"checks": checks}}
    context = facts.planner_context(
        dashboard_facts(state, services=services, status=status), dashboard=SSL_DASHBOARD
    )

    assert [
        (reason.code, reason.transient) for reason in dashboard.still_starting_reasons(context)
    ] == ([("MgrModuleStarting", True)] if waits else [])
    assert [reason.code for reason in dashboard.notices(context)] == (
        ["MgrModuleFailed"] if fails else []
    )


def test_the_named_secret_gives_the_certificate():
    pair = {"tls.crt": digest("chain"), "tls.key": digest("key")}
    cluster_facts = dashboard_facts(
        CONFIGURED_DASHBOARD, secrets={"web": pair, certificates.DASHBOARD: {"cert": digest("old")}}
    )
    context = facts.planner_context(
        cluster_facts, dashboard={**SSL_DASHBOARD, "sslCertificateRef": "web"}
    )
    setup, (change,) = dashboard.plan_setup(context)

    assert change.reason == "from the Secret web; the mgrs restart in turn to load it"
    assert (setup.chain, setup.private_key) == (
        SecretKey(name="web", key="tls.crt"),
        SecretKey(name="web", key="tls.key"),
    )
    served = dashboard_facts(
        replace(CONFIGURED_DASHBOARD, certificate_digest=digest("chain")), secrets={"web": pair}
    )
    assert dashboard_change_lines(served, sslCertificateRef="web") == []


@pytest.mark.parametrize(
    ("annotation", "value", "code"),
    [
        (terms.REQUIRE_APPROVAL, "true", "ApprovalNeeded"),
        (terms.RESTART_HOURS, "02:00-03:00", "OutsideRestartHours"),
        (terms.LIMIT, "store-a", "RolloutLimited"),
    ],
)
@pytest.mark.parametrize(
    ("served_until", "waits"),
    [("2030-03-01T00:00:00Z", True), ("2030-01-05T00:00:00Z", False), ("", False)],
    ids=["two months left", "four days left", "the first certificate"],
)
def test_a_certificate_that_restarts_the_mgrs_waits_for_the_terms(  # noqa: PLR0917 - two tables
    monkeypatch, annotation, value, code, served_until, waits
):
    expiries = {certificates.DASHBOARD: served_until} if served_until else {}
    monkeypatch.setattr(certificates, "expiries", lambda _facts: expiries)
    pair = {"tls.crt": digest("chain"), "tls.key": digest("key")}
    state = replace(CONFIGURED_DASHBOARD, certificate=bool(served_until))

    planned = plan_for(
        facts.make_spec(mgr={"count": 2}, dashboard={**SSL_DASHBOARD, "sslCertificateRef": "web"}),
        dashboard_facts(state, secrets={"web": pair}),
        annotations={annotation: value},
        memory=Memory(now=datetime(2030, 1, 1, tzinfo=UTC)),
    )

    changes = planned.postponed if waits else planned.changes
    assert "dashboard certificate" in [change.subject for change in changes]
    assert not waits or code in {why.code for why in planned.blocked}


def test_only_a_named_secret_is_missed():
    """A missing Secret blocks only if sslCertificateRef names it."""
    context = facts.planner_context(
        dashboard_facts(CONFIGURED_DASHBOARD),
        dashboard={**SSL_DASHBOARD, "sslCertificateRef": "web"},
    )
    (reason,) = dashboard.certificate_blockers(context)

    assert (reason.code, reason.message) == (
        "SecretMissing",
        (
            "spec.dashboard.sslCertificateRef needs the Secret web with tls.crt and tls.key in "
            "ceph_secrets of the inventory; add it, or remove the field"
        ),
    )
    assert (
        dashboard_change_lines(dashboard_facts(CONFIGURED_DASHBOARD), sslCertificateRef="web") == []
    )
    assert not list(
        dashboard.certificate_blockers(
            facts.planner_context(dashboard_facts(CONFIGURED_DASHBOARD), dashboard=SSL_DASHBOARD)
        )
    )


def test_the_named_secret_is_read():
    asked = {"dashboard": {**SSL_DASHBOARD, "sslCertificateRef": "web"}}
    assert manifest_secrets.names(asked) == ("rook-ceph-dashboard-password", "web")
    assert certificates.dashboard_secret_name(facts.make_spec(**asked)) == "web"


def test_a_certificate_without_ssl_gets_a_warning():
    spec = facts.make_spec(dashboard={"enabled": True, "sslCertificateRef": "web"})
    (finding,) = mgr_rules.warn_unused_certificate(spec)
    assert finding.remedy == "set spec.dashboard.ssl to true"


@pytest.mark.parametrize(
    ("bits", "version", "is_served", "is_refused"),
    [
        (2048, "20.2.4", False, False),
        (0, "20.2.4", False, True),
        (0, "20.2.4", True, False),
        (0, "21.2.0", False, False),
    ],
)
def test_a_key_that_would_end_the_dashboard_is_refused(bits, version, is_served, is_refused):
    certificate = certificates.read(pem.make_tls_secret(30, bits=bits)["tls.crt"])
    state = replace(
        CONFIGURED_DASHBOARD, certificate_digest=digest("chain" if is_served else "old")
    )
    found = dashboard_facts(state, secrets={"web": {"cert": digest("chain")}})
    hosts = (replace(host, certificates={"web": certificate}) for host in found.hosts.values())
    cluster = replace(
        found.cluster,
        versions={"mon": {f"ceph version {version} (0) x": 3}},
        mgr=replace(found.cluster.mgr, services={"dashboard": "https://192.0.2.1:8443/"}),
    )
    context = facts.planner_context(
        facts.with_changes(found, *hosts, cluster=cluster),
        dashboard={**SSL_DASHBOARD, "sslCertificateRef": "web"},
    )

    codes = [reason.code for reason in dashboard.certificate_blockers(context)]

    assert codes == ["CertificateRefused"] * is_refused


@pytest.mark.parametrize(
    ("serves_former", "intents", "codes"),
    [(False, {}, []), (True, {}, ["RestartCanceled"]), (True, {"restart/mgr.a": {}}, [])],
)
@pytest.mark.parametrize("on_standby", [False, True])
def test_a_stored_certificate_that_no_restart_will_load_blocks(
    serves_former, intents, codes, on_standby
):
    former, renewed = (pem.make_tls_secret(days, bits=0)["tls.crt"] for days in (10, 80))
    served = former if serves_former else renewed
    state = replace(CONFIGURED_DASHBOARD, certificate_digest=digest("chain"), served=served)
    if on_standby:
        state = replace(state, served=renewed, served_by_standbys=(served,))
    found = dashboard_facts(state, secrets={"web": {"cert": digest("chain")}})
    in_secret = {"web": certificates.read(renewed)}
    hosts = (replace(host, certificates=in_secret) for host in found.hosts.values())
    mgr = replace(found.cluster.mgr, active="a", services={"dashboard": "https://192.0.2.1:8443/"})
    context = facts.planner_context(
        with_ceph_state(facts.with_changes(found, *hosts), mgr=mgr, intents=intents),
        dashboard={**SSL_DASHBOARD, "sslCertificateRef": "web"},
    )

    assert [reason.code for reason in dashboard.blockers(context)] == codes
    assert certificates.expiries(context.view, "web") == {"web": certificates.read(served).expires}


@pytest.mark.parametrize(
    "secrets",
    [
        {},
        {"unreadable_secrets": {"web": UnreadableSecret(problem="its lookup fails")}},
        {
            "certificates": {"web": Certificate(problem="has expired")},
            "secrets": {"web": {"cert": digest("c")}},
        },
    ],
)
def test_the_dashboard_stays_on_http_until_its_certificate_can_be_used(secrets):
    options = {"mgr/dashboard/ssl": "false", "mgr/dashboard/server_port": "7000"}
    state = dashboard_facts(
        replace(CONFIGURED_DASHBOARD, certificate=False),
        services={"dashboard": "http://10.0.0.1:7000/"},
        config=tuple(Setting(section="mgr", name=name, value=options[name]) for name in options),
    )
    state = facts.with_changes(state, *(replace(host, **secrets) for host in state.hosts.values()))
    spec = facts.make_spec(dashboard={**SSL_DASHBOARD, "sslCertificateRef": "web"})

    plan = plan_for(spec, state)

    assert not [change for change in plan.changes if "dashboard" in str(change.subject)]
    assert sum("web" in reason.message for reason in plan.blocked) == 1


def test_a_dashboard_that_is_off_is_not_said_to_lack_its_certificate_and_user():
    state = dashboard_facts(None)
    off = replace(state.cluster, mgr_modules=replace(MODULES_ENABLED, enabled=("prometheus",)))
    context = facts.planner_context(replace(state, cluster=off), dashboard=SSL_DASHBOARD)

    _, changes = dashboard.plan_setup(context)

    assert [(change.action, "unless" in change.reason) for change in changes] == [("set", True)] * 2
