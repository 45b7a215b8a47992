"""Test the order of daemons in an upgrade, and what stops an upgrade.

Each test runs for hosts and for pods.

`intents` is what the orchestrator has stored in the mons, such as a pause or the times of an
upgrade. `plan.first` is the first step, and `variables.for_step(...).extra` has its Ansible
variables. The change "oldest release of OSDs" sets `require-osd-release`, which ends an upgrade.
"""

from collections import Counter
from dataclasses import replace

import pytest

from orchestrator.ansible import locking
from orchestrator.ansible.arguments import variables
from orchestrator.console import documents, plans
from orchestrator.model.daemons.upgrade import PAUSE_ANNOTATION
from orchestrator.model.facts import DaemonType, StopAnswer
from orchestrator.model.names import ClusterKey
from orchestrator.model.plan import Action, Plan, Reason
from orchestrator.planning.upgrades import target, upgrade_reasons
from tests.fakes import facts
from tests.fakes.plans import plan_for
from tests.unit.kinds.filesystems import test_filesystem_planning as filesystems

OLD = "18.2.7"
NEW = "20.2.4"
TEXTS = {OLD: f"ceph version {OLD} (1) reef (stable)", NEW: f"ceph version {NEW} (2) tentacle"}
CORE_TYPES = ("mon", "mgr", "osd")


@pytest.fixture(params=["hosts", "pods"])
def upgrade_facts(request, monkeypatch):
    """Return the facts of a healthy cluster, on hosts or in pods, whose target is `NEW`."""
    monkeypatch.setattr(target, "desired_version", lambda _spec, _facts: (20, 2, 4))
    cluster_facts = facts.healthy_cluster()
    hosts = (replace(host, pods=request.param == "pods") for host in cluster_facts.hosts.values())
    return facts.with_changes(cluster_facts, *hosts)


def with_upgraded(cluster_facts, *done, **ceph_fields):
    """Return the facts after a part of the upgrade.

    A daemon has the new version if its name begins with one of the prefixes in `done`.
    """

    def with_running_version(daemon):
        return replace(
            daemon, version=NEW if daemon.name.startswith(done) else OLD, running_seconds=9
        )

    hosts = [
        replace(host, ceph_version=NEW, daemons=tuple(map(with_running_version, host.daemons)))
        for host in cluster_facts.hosts.values()
    ]
    daemons = [daemon for host in hosts for daemon in host.daemons]
    versions = {"overall": Counter(TEXTS[daemon.version] for daemon in daemons)}
    for kind in DaemonType:
        versions[kind] = Counter(TEXTS[daemon.version] for daemon in daemons if daemon.type == kind)
    defaults = {
        "versions": versions,
        "status": {"health": {"status": "HEALTH_OK"}},
        "intents": {},
        "osd_flags": {"": ("noautoscale",)},
        "gateways_with_peers": {} if "osd" in done else None,
        "required_osd_release": "reef",
        "ok_to_stop": tuple(StopAnswer(osd=osd, ok=True, osds=(0, 1, 2)) for osd in range(3)),
    }
    return facts.with_changes(
        cluster_facts, *hosts, cluster=replace(cluster_facts.cluster, **{**defaults, **ceph_fields})
    )


def status_with_checks(*codes, severity="HEALTH_WARN", muted=False):
    """Return a Ceph status with these health checks. The message of each is "why"."""
    check = {"severity": severity, "summary": {"message": "why"}, "muted": muted}
    return {"health": {"status": severity, "checks": dict.fromkeys(codes, check)}}


def plan_upgrade(cluster_facts, pause="false", children=(), **fields):
    """Return the plan for these facts. `pause` is the value of the pause annotation."""
    spec = facts.make_spec(mgr={"count": 2}, **fields)
    return plan_for(spec, cluster_facts, children=children, annotations={PAUSE_ANNOTATION: pause})


def upgraded_names(changes):
    """Return the names of the daemons that these changes upgrade."""
    return [change.subject for change in changes if change.action is Action.UPGRADE]


def blocker_codes(plan):
    """Return the codes of the reasons that block the plan."""
    return [reason.code for reason in plan.blocked]


def with_filesystem(cluster_facts, **filesystem):
    """Add the filesystem `files`, whose active MDS is files-a."""
    ceph_state = filesystems.facts_with_filesystem(
        filesystems=(replace(filesystems.FILESYSTEM_IN_CEPH, **filesystem),)
    ).cluster
    host = cluster_facts.hosts["store-a"]
    mds_daemons = (facts.daemon(DaemonType.MDS, f"files-{letter}", record="r") for letter in "ab")
    return facts.with_changes(
        cluster_facts, replace(host, daemons=(*host.daemons, *mds_daemons)), cluster=ceph_state
    )


def test_daemons_are_upgraded_in_cephs_order_from_facts_alone(upgrade_facts):
    upgrade_facts = facts.with_daemon_fields(
        upgrade_facts, "store-a", DaemonType.MON, mon_state="leader"
    )
    done, batches = [], []
    while (plan := plan_upgrade(with_upgraded(upgrade_facts, *done))).upgrade:
        assert "oldest release of OSDs" not in [change.subject for change in plan.changes]
        first_upgrade = next(step for step in plan.steps if upgraded_names(step.changes))
        batch = upgraded_names(first_upgrade.changes)
        done += batch
        batches.append(" ".join(batch))
    leader_last = not upgrade_facts.hosts["store-a"].pods
    assert batches[:3] == [f"mon.{name}" for name in ("bca" if leader_last else "abc")]
    assert batches[3:] == ["mgr.b", "mgr.a", "osd.0", "osd.1 osd.2"]
    assert "oldest release of OSDs" in [change.subject for change in plan.changes]


def test_no_other_change_restarts_a_daemon_before_its_turn(upgrade_facts):
    limits = {"limits": {"memory": "8Gi"}}
    plan = plan_upgrade(with_upgraded(upgrade_facts), resources={"mgr": limits, "osd": limits})
    assert not [change for change in plan.changes if change.subject.startswith(("mgr.", "osd."))]


@pytest.mark.parametrize(("done", "expected"), [("mon.a", False), ("mon", True)])
def test_no_osd_is_made_that_is_newer_than_the_mons(upgrade_facts, done, expected):
    host = upgrade_facts.hosts["store-a"]
    cluster_facts = facts.with_changes(
        upgrade_facts, replace(host, devices=(*host.devices, facts.disk("sdc")))
    )
    plan = plan_upgrade(
        with_upgraded(cluster_facts, done), storage={"useAllNodes": True, "useAllDevices": True}
    )
    assert any(change.action is Action.PREPARE for change in plan.changes) is expected


def test_osds_wait_for_cephs_consent(upgrade_facts):
    answers = tuple(StopAnswer(osd=osd, ok=False, reason="pg 1.0") for osd in range(3))
    plan = plan_upgrade(with_upgraded(upgrade_facts, "mon", "mgr", ok_to_stop=answers))
    assert (upgraded_names(plan.changes), blocker_codes(plan)) == ([], ["NotOkToStop"])


def test_each_check_that_blocks_is_named(upgrade_facts):
    cluster_facts = with_upgraded(
        upgrade_facts,
        "mon",
        status=status_with_checks("MON_DOWN", "PG_DAMAGED", "FS_DEGRADED", "OTHER"),
    )
    plan = plan_upgrade(cluster_facts)
    assert (upgraded_names(plan.changes), blocker_codes(plan)) == ([], ["UpgradeUnhealthy"] * 2)
    assert "MON_DOWN (why)" in plan.blocked[0].message
    assert "PG_DAMAGED (why)" in plan.blocked[1].message
    assert upgraded_names(plan_upgrade(cluster_facts, skipUpgradeChecks=True).changes)
    assert upgraded_names(
        plan_upgrade(
            with_upgraded(upgrade_facts, status=status_with_checks("MON_DOWN", muted=True))
        ).changes
    )


def test_any_error_prevents_the_start_but_not_the_rest(upgrade_facts):
    status = status_with_checks("MGR_MODULE_ERROR", severity="HEALTH_ERR")
    plan = plan_upgrade(with_upgraded(upgrade_facts, status=status))
    assert (upgraded_names(plan.changes), blocker_codes(plan)) == ([], ["UpgradeRefused"])
    assert "MGR_MODULE_ERROR (why)" in plan.blocked[0].message
    assert upgraded_names(
        plan_upgrade(with_upgraded(upgrade_facts, "mon.a", status=status)).changes
    )


@pytest.mark.parametrize(("done", "listed"), [("mgr.b", OLD), ("mgr", NEW)])
def test_nothing_follows_a_daemon_that_is_not_back(upgrade_facts, done, listed):
    """The upgrade waits while Ceph lists the version of only one of the two mgrs."""
    versions = {
        **with_upgraded(upgrade_facts, "mon", done).cluster.versions,
        "mgr": {TEXTS[listed]: 1},
    }
    plan = plan_upgrade(with_upgraded(upgrade_facts, "mon", done, versions=versions))
    assert (upgraded_names(plan.changes), blocker_codes(plan)) == ([], ["UpgradeWaits"])


def test_the_wait_names_what_holds_the_next_daemon(upgrade_facts):
    seen = with_upgraded(upgrade_facts, "mon")
    hold = Reason(code="RestartWaits", message="the change of mgr.b waits for mgr.a to serve")
    plan = Plan(upgrade=plan_upgrade(seen).upgrade, blocked=(hold,))

    (wait,) = upgrade_reasons.waiting_reasons(plan, seen)

    assert wait.message.endswith(f"({hold.message})")


@pytest.mark.parametrize(
    ("restarting", "words"), [(1, "the restart of 1 mgr daemon"), (0, "only Ceph knows of")]
)
def test_a_daemon_in_its_restart_is_not_called_foreign(upgrade_facts, restarting, words):
    with_foreign_mgr = replace(upgrade_facts.cluster.mgr, standbys=("b", "by-hand"))
    seen = with_upgraded(upgrade_facts, "mon", mgr=with_foreign_mgr)
    upgrade = plan_upgrade(seen).upgrade
    parts = tuple(replace(part, unseen=1, restarting=restarting) for part in upgrade.parts)

    (wait,) = upgrade_reasons.waiting_reasons(Plan(upgrade=replace(upgrade, parts=parts)), seen)

    assert words in wait.message
    assert ("only Ceph" in wait.message) != restarting


@pytest.mark.parametrize("kind", ["mon", "mgr", "osd", "mds"])
@pytest.mark.parametrize(
    ("case", "words"),
    [
        ("ours", "the restart of 1 {} daemon"),
        ("foreign", "1 {} daemon that only Ceph knows of"),
        ("unreachable", "1 {} daemon that may be on an unreachable host: store-d"),
    ],
)
def test_only_a_name_that_is_not_ours_makes_a_daemon_foreign(upgrade_facts, kind, case, words):
    """Ceph counts an old process, although all our daemons of the type have the new version."""
    states = {"files-a": "up:active", "files-b": "up:standby"}
    done = (*CORE_TYPES, "mds")[: (*CORE_TYPES, "mds").index(kind) + 1]
    seen = with_upgraded(with_filesystem(upgrade_facts, mds_states=states), *done)
    seen.cluster.versions[kind][TEXTS[OLD]] += 1
    if case != "ours":  # Ceph's maps still name the daemon that no host reports
        host, daemon = list(seen.daemons(DaemonType(kind)))[-1]
        others = tuple(other for other in host.daemons if other is not daemon)
        seen = facts.with_changes(seen, replace(host, daemons=others))
        seen.cluster.versions[kind][TEXTS[NEW]] -= 1
    if case == "unreachable":
        seen = facts.with_changes(seen, facts.unreachable_host("store-d"))

    (wait,) = upgrade_reasons.waiting_reasons(Plan(upgrade=plan_upgrade(seen).upgrade), seen)

    assert f"waits for {words.format(kind)}" in wait.message
    assert ("only Ceph" in wait.message) == (case == "foreign")


def test_an_old_mon_on_an_unreachable_host_holds_back_the_mgrs(upgrade_facts):
    plan = plan_upgrade(
        facts.with_changes(
            with_upgraded(upgrade_facts, "mon.a", "mon.b"), facts.unreachable_host("store-c")
        )
    )
    assert (upgraded_names(plan.changes), plan.upgrade.current) == ([], "mon")


@pytest.mark.parametrize("is_in", [True, False])
def test_the_upgrade_waits_for_a_dead_osd_only_while_it_is_in(upgrade_facts, is_in):
    first, *others = upgrade_facts.cluster.osds
    osds = (replace(first, up=False, in_=is_in), *others)
    versions = with_upgraded(upgrade_facts, *CORE_TYPES).cluster.versions
    plan = plan_upgrade(
        with_upgraded(upgrade_facts, "mon", "mgr", "osd.1", "osd.2", osds=osds, versions=versions)
    )
    assert bool(plan.upgrade) is is_in


@pytest.mark.parametrize("upgrade_facts", ["hosts"], indirect=True)
@pytest.mark.parametrize(
    ("down_since", "is_in", "waits"),
    [
        (99, False, False),
        (99, True, True),
        (139, False, False),
        (141, False, True),
        (None, False, True),
    ],
)
def test_osds_go_on_without_one_that_was_dead_before_the_upgrade(
    upgrade_facts, down_since, is_in, waits
):
    """osd.0 is down. The upgrade of the mons began at the time 100, that of the mgrs at 140."""
    first, *others = upgrade_facts.cluster.osds
    osds = (replace(first, up=False, in_=is_in, down_since=down_since), *others)
    times = {
        f"upgrade/times/{NEW}/{kind}": {
            "began": began,
            "ended": began + 30,
            "seconds": 9,
            "daemons": 3,
        }
        for kind, began in (("mon", 100), ("mgr", 140))
    }
    cluster_facts = with_upgraded(upgrade_facts, "mon", "mgr", osds=osds, intents=times)
    plan = plan_upgrade(
        facts.with_daemon_fields(
            cluster_facts, "store-a", DaemonType.OSD, version="", active="failed"
        )
    )
    assert upgraded_names(plan.changes) == ([] if waits else ["osd.1"])


def test_osds_are_upgraded_on_a_host_that_gets_no_new_ones(upgrade_facts):
    storage = {"useAllNodes": False, "nodes": [{"name": "store-b"}]}
    assert upgraded_names(
        plan_upgrade(with_upgraded(upgrade_facts, "mon", "mgr"), storage=storage).changes
    ) == ["osd.0"]


def test_no_working_mon_gets_the_new_version_while_ceph_does_not_answer(upgrade_facts):
    cluster_facts = facts.with_daemon_fields(
        with_upgraded(upgrade_facts), "store-a", DaemonType.MON, record="stale"
    )
    assert plan_upgrade(facts.with_changes(cluster_facts, cluster=None)).changes == ()


@pytest.mark.parametrize("upgrade_facts", ["hosts"], indirect=True)
def test_a_gateway_that_does_not_tell_its_version_is_not_taken_for_upgraded(upgrade_facts):
    host = upgrade_facts.hosts["store-a"]
    gateway = facts.daemon(DaemonType.RGW, "s.a", record="r")
    cluster_facts = with_upgraded(
        facts.with_changes(upgrade_facts, replace(host, daemons=(*host.daemons, gateway))),
        *CORE_TYPES,
    )
    plan = plan_upgrade(
        facts.with_daemon_fields(cluster_facts, "store-a", DaemonType.RGW, version="")
    )
    assert "rgw.s.a (its admin socket" in plan.blocked[0].message


def test_a_newer_patch_release_behind_the_same_tag_is_no_upgrade(upgrade_facts):
    newer = {"ceph version 20.2.5 (3) tentacle": 3}
    versions = {**with_upgraded(upgrade_facts, *CORE_TYPES).cluster.versions, "osd": newer}
    assert (
        plan_upgrade(with_upgraded(upgrade_facts, *CORE_TYPES, versions=versions)).upgrade is None
    )


@pytest.mark.parametrize(
    ("before", "paused"), [("true", True), ("mon", True), ("mgr", True), ("osd", False)]
)
def test_both_kinds_of_pause_hold_from_the_named_daemons_on(upgrade_facts, before, paused):
    """A pause is a stored request or an annotation. Here the mgrs are next."""
    stored = with_upgraded(upgrade_facts, "mon", intents={"upgrade/pause": {"before": before}})
    for plan in (
        plan_upgrade(stored),
        plan_upgrade(with_upgraded(upgrade_facts, "mon"), pause=before),
    ):
        assert blocker_codes(plan) == (["UpgradePaused"] if paused else [])
        assert bool(upgraded_names(plan.changes)) is not paused
        stage = f"  {'waits' if paused else 'now  '}  mgr  0 of 2"
        assert stage in plans.plan_text(ClusterKey("a", "b"), plan)


@pytest.mark.parametrize("missing_answer", [{"intents": None}, {"versions": {}}, {"status": {}}])
def test_nothing_is_upgraded_without_cephs_answers(upgrade_facts, missing_answer):
    assert (
        upgraded_names(plan_upgrade(with_upgraded(upgrade_facts, **missing_answer)).changes) == []
    )


def test_the_plan_shows_the_whole_path_with_the_last_times(upgrade_facts):
    times = {"began": 0, "ended": 900, "seconds": 300, "daemons": 3}
    intents = {
        "upgrade/times/16.2.15/osd": {**times, "ended": 400},
        f"upgrade/times/{OLD}/osd": times,
        f"upgrade/times/{OLD}/mon": {"seconds": "damaged"},
        f"upgrade/times/{NEW}/mon": times,
    }
    plan = plan_upgrade(with_upgraded(upgrade_facts, "mon", intents=intents))
    assert plans.plan_text(ClusterKey("a", "b"), plan).split("\n\n")[1].splitlines() == [
        "upgrade from Ceph 18.2.7 to 20.2.4",
        "  done   mon  3 of 3: one at a time, while the others keep the quorum",
        "  now    mgr  0 of 2: one at a time, the active one last",
        "              left: mgr.a, mgr.b",
        "  later  osd  0 of 3: one first, then in batches that Ceph allows to stop",
        "              left: osd.0, osd.1, osd.2",
        "              last time (to 18.2.7): 5 min for 3 daemons, and 10 min of waits and pauses",
        "  last   services such as the crash collector; require-osd-release tentacle",
    ]
    assert "current: mgr" in documents.dumps(documents.plan_document(plan), "yaml")


def test_the_upgrade_of_a_mon_is_locked_on_its_host_too(upgrade_facts):
    cluster_facts = with_upgraded(upgrade_facts, "mon.a")
    run = variables.for_step(plan_upgrade(cluster_facts).first, cluster_facts, facts.OUR_FSID)
    assert locking.hosts_to_lock(run, cluster_facts) == ("store-a", "store-b")


def test_a_run_gets_its_daemons_and_the_time_so_far(upgrade_facts):
    cluster_facts = with_upgraded(
        upgrade_facts, "mon.a", intents={f"upgrade/times/{NEW}/mon": {"seconds": 7}}
    )
    extra = variables.for_step(
        plan_upgrade(cluster_facts).first, cluster_facts, facts.OUR_FSID
    ).extra
    assert (extra["upgrade_daemons"], extra["upgrade_times"]) == (["mon.b"], {"seconds": 7})


@pytest.mark.parametrize("kind", CORE_TYPES)
def test_only_a_daemon_on_a_host_that_needs_nothing_else_gets_the_short_playbook(
    upgrade_facts, kind
):
    def playbook(**fields):
        steps = plan_upgrade(
            with_upgraded(upgrade_facts, *CORE_TYPES[: CORE_TYPES.index(kind)]), **fields
        ).steps
        return variables.playbook(next(step for step in steps if upgraded_names(step.changes)))

    assert playbook() == (f"{kind}.yml" if upgrade_facts.hosts["store-a"].pods else "upgrade.yml")
    assert playbook(resources={kind: {"limits": {"memory": "8Gi"}}}) == f"{kind}.yml"


@pytest.mark.parametrize("upgrade_facts", ["hosts"], indirect=True)
def test_the_short_playbook_asks_consent_for_the_whole_batch(upgrade_facts):
    cluster_facts = with_upgraded(upgrade_facts, "mon", "mgr", "osd.0")
    extra = variables.for_step(
        plan_upgrade(cluster_facts).first, cluster_facts, facts.OUR_FSID
    ).extra
    assert extra["upgrade_consent_osds"] == [1, 2]
    assert extra["upgrade_daemons_by_host"] == {"store-b": ["osd.1"], "store-c": ["osd.2"]}


@pytest.mark.parametrize("upgrade_facts", ["hosts"], indirect=True)
@pytest.mark.parametrize(
    ("done", "queried_osds"),
    [("mon.a", None), ("mon.a mon.b", [0, 1, 2]), ("mon", None), ("mon mgr.b", [0, 1, 2])],
)
def test_the_last_mon_and_the_last_mgr_ask_which_osds_may_follow(upgrade_facts, done, queried_osds):
    cluster_facts = with_upgraded(upgrade_facts, *done.split())
    extra = variables.for_step(
        plan_upgrade(cluster_facts).first, cluster_facts, facts.OUR_FSID
    ).extra
    assert extra.get("facts_restarting_osds") == queried_osds
    assert bool(extra.get("upgrade_respawning_mgrs")) is (done == "mon.a mon.b")


def test_the_host_of_an_upgraded_mon_is_locked_too(upgrade_facts):
    cluster_facts = with_upgraded(upgrade_facts, "mon.a")
    run = variables.for_step(plan_upgrade(cluster_facts).first, cluster_facts, facts.OUR_FSID)
    assert locking.hosts_to_lock(run, cluster_facts) == ("store-a", "store-b")


def test_errors_about_old_keys_are_announced_and_explained_until_they_end(upgrade_facts):
    def note(*done, **ceph_fields):
        notices = plan_upgrade(with_upgraded(upgrade_facts, *done, **ceph_fields)).notices
        return "".join(notice.message for notice in notices if notice.code == "KeysInsecure")

    code = "AUTH_INSECURE_SERVICE_TICKETS"
    assert "after the upgrade, in spec.security.cephx.daemon set keyType: aes256k" in note()
    assert note(*CORE_TYPES, status=status_with_checks(code, severity="HEALTH_ERR")) == (
        f"Ceph reports HEALTH_ERR for the old type of keys ({code}), but clients keep working; "
        "run `ceph mon set auth_service_cipher aes256k`"
    )
    assert (
        note(*CORE_TYPES, status=status_with_checks(code, severity="HEALTH_ERR", muted=True))
        == note(*CORE_TYPES)
        == ""
    )


def test_the_upgrade_is_not_finished_before_the_mds(upgrade_facts):
    plan = plan_upgrade(with_upgraded(with_filesystem(upgrade_facts), *CORE_TYPES))
    assert "oldest release of OSDs" not in [change.subject for change in plan.changes]
    assert not plan.converged


def filesystem_plan(cluster_facts, pause="false"):
    """Return the plan for a manifest that also has the CephFilesystem `files`."""
    return plan_upgrade(cluster_facts, pause, (filesystems.make_filesystem(),))


@pytest.mark.parametrize("upgrade_facts", ["pods"], indirect=True)
def test_mds_do_not_get_an_image_whose_version_is_not_known_yet(upgrade_facts, monkeypatch):
    monkeypatch.undo()
    cluster_facts = with_upgraded(with_filesystem(upgrade_facts))
    hosts = (replace(host, ceph_version="") for host in cluster_facts.hosts.values())
    assert filesystem_plan(facts.with_changes(cluster_facts, *hosts)).changes == ()


def test_a_filesystem_is_left_alone_until_the_osds_are_upgraded(upgrade_facts):
    changes = filesystem_plan(with_upgraded(with_filesystem(upgrade_facts), "mon", "mgr")).changes
    assert [change.subject for change in changes] == ["osd.0"]


@pytest.mark.parametrize("state", [{}, {"standby_replay": False, "ranks": 2}])
def test_a_filesystem_has_one_rank_before_its_standby_is_upgraded(upgrade_facts, state):
    plan = filesystem_plan(with_upgraded(with_filesystem(upgrade_facts, **state), *CORE_TYPES))
    assert upgraded_names(plan.changes)[0] == "mds.files-b"
    (before,) = plan.first.roles["mds"]["mds_alone"]
    (afterwards,) = plan.first.roles["filesystems"]["filesystems_wanted"]
    assert {
        (settings["max_mds"], settings["standby_replay"]) for settings in (before, afterwards)
    } == {(1, False)}


@pytest.mark.parametrize(("done", "restored"), [("mds.files-b", False), ("mds", True)])
def test_its_settings_return_only_when_all_its_mds_are_upgraded(upgrade_facts, done, restored):
    plan = filesystem_plan(
        with_upgraded(with_filesystem(upgrade_facts, standby_replay=False), *CORE_TYPES, done),
        pause="true",
    )
    assert ("set standby_replay of filesystem files" in filesystems.change_lines(plan)) is restored


def test_a_known_passing_cause_is_named_without_an_override(upgrade_facts):
    def message(code, **ceph_fields):
        status = {**status_with_checks(code), "pgmap": ceph_fields.pop("pgmap", {})}
        return (
            plan_upgrade(with_upgraded(upgrade_facts, "mon", status=status, **ceph_fields))
            .blocked[0]
            .message
        )

    peering = {"num_pgs": 1, "pgs_by_state": [{"state_name": "peering", "count": 1}]}
    assert message("PG_AVAILABILITY", pgmap=peering) == (
        "the upgrade waits while placement groups peer or recover, "
        "and Ceph reports PG_AVAILABILITY (why)"
    )
    assert message("MON_DOWN", quorum_names=("a", "b")) == (
        "the upgrade waits while mon.c has just started, and Ceph reports MON_DOWN (why)"
    )
    assert "skipUpgradeChecks" in message("PG_DAMAGED", pgmap=peering)
