"""An option that the orchestrator set is unset when it is removed from the manifest.

Options that others have set stay.

`Owned` is the record of what the orchestrator has set, and of the values that it `replaced`. A step
sets its `settings` and unsets its `removed` options. Its `released` options keep their value, but
are no longer managed. An `OwnedSecret` has the digests of the value that was set (`given`) and of
the value that Ceph made of it (`stored`).
"""

import pytest

from orchestrator.model.facts import Mgr, MgrModules, Owned, OwnedSecret, Setting
from orchestrator.model.plan import SecretKey
from orchestrator.planning.config import config
from tests.fakes import facts
from tests.fakes.mon_store import digest
from tests.fakes.plans import plan_for

SECRETS = {"dns": {"password": digest("hunter2")}}
FROM_SECRET = {"client": {"rgw_dns": {"name": "dns", "key": "password"}}}


def make_setting(section, name, value, mask=""):
    return Setting(section=section, name=name, value=value, mask=mask)


def facts_with_settings(*present, owned=None, secrets=None, **view):
    """Return the facts of a healthy cluster whose mons have the settings `present`."""
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(),
        cluster=facts.ceph_state(config=present, owned=owned or Owned(), **view),
    )
    host = cluster_facts.hosts["store-a"]
    with_secrets = facts.host(
        "store-a", daemons=host.daemons, conf=host.conf, secrets=secrets or {}
    )
    return facts.with_changes(cluster_facts, with_secrets, cluster=cluster_facts.cluster)


def change_lines(cluster_facts, **spec):
    """Return "ACTION SUBJECT: REASON" for each option change, given these facts."""
    steps = config.steps(facts.planner_context(cluster_facts, **spec))
    return [
        f"{change.action} {change.subject}: {change.reason}"
        for step in steps
        for change in step.changes
    ]


def owned_options_record(**names):
    """Return the record that says that the orchestrator has set these options of `osd`."""
    return Owned(settings={"osd": names})


def test_an_option_of_ours_that_left_the_manifest_is_unset():
    cluster_facts = facts_with_settings(
        make_setting("osd", "osd_max_backfills", "3"),
        owned=owned_options_record(osd_max_backfills="3"),
    )

    (step,) = config.steps(facts.planner_context(cluster_facts))

    assert [(option.section, option.name) for option in step.removed] == [
        ("osd", "osd_max_backfills")
    ]
    assert change_lines(cluster_facts) == [
        "unset config osd/osd_max_backfills: it is 3, and the manifest no longer sets it"
    ]


def test_an_option_that_had_another_value_before_gets_it_back():
    owned = Owned(settings={"osd": {"x": "7000"}}, replaced={"osd": {"x": "8443"}})
    cluster_facts = facts_with_settings(make_setting("osd", "x", "7000"), owned=owned)

    (step,) = config.steps(facts.planner_context(cluster_facts))

    assert step.removed == ()
    assert [(option.name, option.value, option.owned) for option in step.settings] == [
        ("x", "8443", False)
    ]
    assert change_lines(cluster_facts) == [
        "set config osd/x: 8443 again instead of 7000: the manifest no longer sets it"
    ]


def test_our_option_is_recognised_in_cephs_own_form():
    cluster_facts = facts_with_settings(
        make_setting("osd", "osd_memory_target", "4294967296"),
        owned=owned_options_record(osd_memory_target="4Gi"),
    )

    assert [line.split(":")[0] for line in change_lines(cluster_facts)] == [
        "unset config osd/osd_memory_target"
    ]


@pytest.mark.parametrize(
    ("present", "reason"),
    [
        ([make_setting("osd", "x", "9")], "somebody else has set it to 9, and it stays so"),
        ([make_setting("osd", "x", "")], "somebody else has set it to empty, and it stays so"),
        ([], "it is not set"),
    ],
)
def test_a_value_that_somebody_has_changed_stays_and_is_no_longer_ours(present, reason):
    cluster_facts = facts_with_settings(*present, owned=owned_options_record(x="3"))

    (step,) = config.steps(facts.planner_context(cluster_facts))

    assert step.removed == ()
    assert [(option.section, option.name) for option in step.released] == [("osd", "x")]
    assert change_lines(cluster_facts) == [
        f"release config osd/x: {reason}; the orchestrator no longer manages it"
    ]


def test_options_of_others_stay():
    assert change_lines(facts_with_settings(make_setting("osd", "osd_max_backfills", "3"))) == []


def test_a_mask_and_another_order_of_its_parts_are_the_same_option():
    cluster_facts = facts_with_settings(
        make_setting("osd", "osd_max_backfills", "2", mask="rack:r1/class:ssd"),
        owned=Owned(settings={"osd/rack:r1/class:ssd": {"osd_max_backfills": "2"}}),
    )

    assert (
        change_lines(
            cluster_facts, cephConfig={"osd/class:ssd/rack:r1": {"osd max-backfills": "2"}}
        )
        == []
    )
    assert change_lines(cluster_facts) == [
        (
            "unset config osd/rack:r1/class:ssd/osd_max_backfills: it is 2, "
            "and the manifest no longer sets it"
        )
    ]


def test_the_plan_names_a_secret_option_and_hides_its_value():
    cluster_facts = facts_with_settings(secrets=SECRETS)

    (step,) = config.steps(facts.planner_context(cluster_facts, cephConfigFromSecret=FROM_SECRET))

    (option,) = step.settings
    assert option.secret == SecretKey(name="dns", key="password")
    assert "hunter2" not in repr(step)
    assert step.changes[0].reason == "(secret) instead of nothing"


@pytest.mark.parametrize(
    ("value", "value_we_set", "stored", "same"),
    [
        ("hunter2", None, None, True),
        ("hunter3", None, None, False),
        ("4294967296", "hunter2", "4294967296", True),
        ("4294967296", "hunter3", "4294967296", False),
    ],
    ids=["equal", "other", "stored in another form", "another was given"],
)
def test_secrets_are_compared_by_digests(value, value_we_set, stored, same):
    owned_secret = (
        OwnedSecret(given=digest(value_we_set), stored=digest(stored)) if value_we_set else None
    )
    owned = Owned(secrets={"client": {"rgw_dns": owned_secret}}) if owned_secret else Owned()
    cluster_facts = facts_with_settings(
        make_setting("client", "rgw_dns", digest(value)), owned=owned, secrets=SECRETS
    )

    assert (change_lines(cluster_facts, cephConfigFromSecret=FROM_SECRET) == []) is same


def test_a_missing_secret_is_named_and_the_old_value_stays():
    owned = Owned(secrets={"client": {"rgw_dns": OwnedSecret(given="sha256:1", stored="sha256:1")}})
    cluster_facts = facts_with_settings(make_setting("client", "rgw_dns", "sha256:1"), owned=owned)

    assert change_lines(cluster_facts, cephConfigFromSecret=FROM_SECRET) == []
    plan = plan_for(
        facts.make_spec(mgr={"count": 2}, cephConfigFromSecret=FROM_SECRET), cluster_facts
    )
    (reason,) = plan.blocked
    assert reason.code == "SecretMissing"
    assert "rgw_dns from the key password of dns" in reason.message


def test_a_missing_optional_secret_is_ignored():
    source = {"client": {"rgw_dns": {"name": "dns", "key": "password", "optional": True}}}
    owned = Owned(secrets={"client": {"rgw_dns": OwnedSecret(given="sha256:1", stored="sha256:1")}})
    cluster_facts = facts_with_settings(make_setting("client", "rgw_dns", "sha256:1"), owned=owned)

    assert (
        list(
            config.blocking_reasons(
                facts.planner_context(cluster_facts, cephConfigFromSecret=source)
            )
        )
        == []
    )
    assert [
        line.split(":")[0] for line in change_lines(cluster_facts, cephConfigFromSecret=source)
    ] == ["unset config client/rgw_dns"]


def test_ceph_config_wins_over_a_secret_as_in_rook():
    cluster_facts = facts_with_settings(secrets=SECRETS)
    spec = {"cephConfig": {"client": {"rgw_dns": "x"}}, "cephConfigFromSecret": FROM_SECRET}

    (step,) = config.steps(facts.planner_context(cluster_facts, **spec))

    assert [(option.value, option.secret) for option in step.settings] == [("x", None)]


def test_a_new_cluster_gets_its_secrets_in_a_step_after_its_mons():
    cluster_facts = facts.with_changes(
        facts.empty_hosts("store-a"), facts.host("store-a", secrets=SECRETS), cluster=None
    )
    plain = {"client": {"rgw_keystone_admin_password": "x", "rgw_cache_enabled": "true"}}
    context = facts.planner_context(
        cluster_facts, cephConfig=plain, cephConfigFromSecret=FROM_SECRET
    )

    (step,) = config.steps(context)

    assert [option.name for option in step.settings] == ["rgw_dns", "rgw_keystone_admin_password"]
    initial_options = [
        option.name for option in config.for_new_cluster(context.spec) if option.owned
    ]
    assert initial_options == ["rgw_cache_enabled"]


def test_only_the_running_module_with_changed_options_is_restarted():
    modules = MgrModules(enabled=("prometheus", "dashboard"))
    spec = {"monitoring": {"port": 9999}}

    (step,) = config.steps(facts.planner_context(facts_with_settings(mgr_modules=modules), **spec))

    assert step.restarts == ("prometheus",)
    assert [change.subject for change in step.changes] == [
        "config mgr/mgr/prometheus/server_port",
        "mgr module prometheus",
    ]
    (step_without_mgr,) = config.steps(
        facts.planner_context(facts_with_settings(mgr=Mgr(), mgr_modules=modules), **spec)
    )
    assert step_without_mgr.restarts == ()
