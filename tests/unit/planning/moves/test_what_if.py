"""Test what the loss of an OSD, a host or a rack does, and what the status promises.

The hosts store-a to store-c have one mon and one OSD each. In a summary, `level` is the largest
failure domain whose loss the cluster survives, or "" if there is none.
"""

from dataclasses import replace

import pytest

from orchestrator.console import what_if_answers
from orchestrator.model.applications import mds_outages
from orchestrator.model.daemons.containers import Containers, OtherContainer
from orchestrator.model.disks.forecast import Damage, Forecast, Healing
from orchestrator.model.facts import Certificate, CrushRule, DaemonType, Filesystem, Taint
from orchestrator.planning.moves import survived
from orchestrator.planning.moves.what_if import LossEvaluator, UnknownPartError
from tests.fakes import facts
from tests.fakes.retirement import three_host_facts, with_ceph_state, with_osd2, with_store_c


def facts_with_racks(racks="112"):
    """Return the facts of three hosts. Each digit of `racks` is the rack of one host."""
    crush_hosts = {
        host: {"root": "default", "rack": f"r{digit}"}
        for host, digit in zip(three_host_facts().hosts, racks, strict=True)
    }
    return with_ceph_state(three_host_facts(3), crush_hosts=crush_hosts)


def result_of_losing(cluster_facts, name, **damage):
    evaluator = LossEvaluator(cluster_facts, cluster_facts.cluster)
    return evaluator.loss_result([evaluator.find(name)], Damage(**damage))


def test_a_rack_with_two_mons_is_the_worst_and_stops_all_pools():
    cluster_facts = facts_with_racks()
    worst = LossEvaluator(cluster_facts, cluster_facts.cluster).evaluate_each("rack", Forecast())[0]
    (lost_rack,) = worst.lost
    assert (str(lost_rack), worst.has_quorum, worst.pools) == ("rack/r1", False, ("data",))
    assert result_of_losing(facts_with_racks(), "rack/r2").survives


def test_a_mon_on_a_silent_host_is_lost_with_it():
    assert (
        result_of_losing(
            facts.with_changes(facts_with_racks(), facts.unreachable_host("store-c")), "store-c"
        ).mons_left
        == 2
    )


def test_a_wrong_name_gets_examples():
    with pytest.raises(UnknownPartError, match="no rack/r9; name one such as rack/r1, rack/r2"):
        result_of_losing(facts_with_racks(), "rack/r9")


def test_a_move_gets_no_root_that_ceph_would_not_give_it():
    cluster_facts = facts_with_racks()
    move = LossEvaluator(cluster_facts, cluster_facts.cluster).move("store-a\track=r9")
    assert move["location"] == {"rack": "r9"}


def test_a_filesystem_stops_with_its_last_mds_or_with_a_pool():
    files = Filesystem(name="files", metadata_pool="data", ranks=1, active=("files-a",))
    mds = facts.daemon(DaemonType.MDS, "files-a", running_seconds=9)
    cluster_facts = with_store_c(
        with_ceph_state(facts_with_racks(), filesystems=(files,)), daemons=(facts.mon("c"), mds)
    )
    assert result_of_losing(cluster_facts, "host/store-c").filesystems == ("files",)
    assert result_of_losing(cluster_facts, "osd.2").filesystems == ()
    assert result_of_losing(cluster_facts, "osd.2", inactive_pgs={"data": 1}).filesystems == (
        "files",
    )


@pytest.mark.parametrize(
    ("healing", "expected_text"),
    [
        (Healing(), "by itself"),
        (Healing(held_by="noout is set"), "only by hand"),
        (Healing(overfull=(1,)), "not enough capacity: osd.1"),
        (Healing(unknown="no crushtool"), "not known: no crushtool"),
        (Healing(short_pgs={"data": 2}), "no: too few"),
    ],
)
def test_healing_is_told(healing, expected_text):
    rows = dict(
        what_if_answers.rows(result_of_losing(facts_with_racks(), "osd.2", healing=healing), 0)
    )
    assert rows["healing"].startswith(expected_text)


BY_RACK = (CrushRule(name="r", root="default", failure_domain="rack"),)


@pytest.mark.parametrize(
    ("cluster_facts", "level", "warning"),
    [
        (facts_with_racks(), "host", ""),
        (facts_with_racks("123"), "rack", ""),
        (with_osd2(facts_with_racks(), up=False), "", "host can stop the pools data"),
        (with_osd2(facts_with_racks(), in_=False), "", "host can stop the pools data"),
        (
            with_ceph_state(facts_with_racks(), quorum_names=("a", "b")),
            "osd",
            "host can end the mons' quorum",
        ),
        (
            with_ceph_state(facts_with_racks(), crush_rules=BY_RACK),
            "",
            "rack can stop the pools data",
        ),
        (
            with_ceph_state(
                facts_with_racks(),
                pools=(replace(facts_with_racks().cluster.pools[0], size=1, min_size=1),),
            ),
            "",
            "",
        ),
    ],
)
def test_the_status_warns_of_less_than_pools_promise(cluster_facts, level, warning):
    summary = survived.summary(cluster_facts, cluster_facts.cluster)
    assert (summary["level"], summary["warning"].rpartition("the loss of one ")[2]) == (
        level,
        warning,
    )


@pytest.mark.parametrize(
    ("state", "level"),
    [("active+clean", "host"), ("active+undersized", ""), ("active+remapped", "osd")],
)
def test_the_status_promises_nothing_while_pgs_lack_copies(state, level):
    cluster_facts = with_ceph_state(
        three_host_facts(3), status={"pgmap": {"pgs_by_state": [{"state_name": state}]}}
    )
    assert (
        survived.summary(with_two_osds(cluster_facts), with_two_osds(cluster_facts).cluster)[
            "level"
        ]
        == level
    )


def with_two_osds(cluster_facts):
    """Return the facts with a second OSD on each host: osd.10 to osd.12."""
    osds = cluster_facts.cluster.osds
    return with_ceph_state(
        cluster_facts, osds=(*osds, *(replace(osd, id=osd.id + 10) for osd in osds))
    )


def running_gateway(name):
    return facts.daemon(DaemonType.RGW, name, running_seconds=9)


def test_the_status_promises_no_host_that_has_the_only_gateway():
    cluster_facts = with_store_c(
        facts_with_racks(), daemons=(facts.mon("c"), running_gateway("objects.a"))
    )
    summary = survived.summary(cluster_facts, cluster_facts.cluster)
    assert (summary["level"], summary["warning"]) == (
        "osd",
        "the loss of one host can stop rgw.objects",
    )
    assert result_of_losing(cluster_facts, "store-c").gateways == ("rgw.objects",)


def test_an_adopted_gateway_stands_in_for_an_added_one():
    daemons = {"7": {"metadata": {"id": "s3.store-a.xyzabc", "zone_name": "default"}}}
    cluster_facts = with_ceph_state(
        facts_with_racks(), status={"servicemap": {"services": {"rgw": {"daemons": daemons}}}}
    )
    adopted = Containers(services={"rgw.s3.store-a.xyzabc": "rgw.s3"})
    first = cluster_facts.hosts["store-a"]
    first = replace(
        first, daemons=(*first.daemons, running_gateway("s3.store-a.xyzabc")), containers=adopted
    )
    cluster_facts = with_store_c(
        facts.with_changes(cluster_facts, first),
        daemons=(facts.mon("c"), running_gateway("default.a")),
    )
    assert result_of_losing(cluster_facts, "store-c").survives
    assert result_of_losing(cluster_facts, "store-a").survives


def test_the_nfs_server_of_cephadm_counts():
    name = "nfs.share.0.0.store-c.abcdef"
    server = OtherContainer(name=name, unit="", active="active")
    cluster_facts = with_store_c(
        facts_with_racks(), containers=Containers(others=(server,), services={name: "nfs.share"})
    )
    assert result_of_losing(cluster_facts, "store-c").gateways == ("nfs.share",)
    assert result_of_losing(cluster_facts, "store-a").survives


def test_mons_on_hosts_that_the_inventory_lacks_do_not_count_as_alive():
    cluster_facts = replace(
        facts_with_racks(), hosts={"store-a": facts_with_racks().hosts["store-a"]}
    )
    evaluator = LossEvaluator(cluster_facts, cluster_facts.cluster)
    result = evaluator.loss_result([evaluator.find("store-b"), evaluator.find("store-c")], Damage())
    assert what_if_answers.headline(result).endswith("CANNOT TELL")
    assert "where the mons b, c are" in result.unknown


def test_a_mon_without_a_rack_may_be_in_the_one_that_is_lost():
    cluster_facts = facts_with_racks("123")
    osds = tuple(
        replace(osd, host="store-b") if osd.host == "store-c" else osd
        for osd in cluster_facts.cluster.osds
    )
    crush_hosts = {name: cluster_facts.cluster.crush_hosts[name] for name in ("store-a", "store-b")}
    cluster_facts = with_store_c(
        with_ceph_state(cluster_facts, osds=osds, crush_hosts=crush_hosts),
        daemons=(facts.mon("c"),),
    )
    assert result_of_losing(cluster_facts, "rack/r1").unknown == ("where the mons c are",)


def test_an_empty_pool_loses_no_data():
    cluster_facts = with_ceph_state(
        facts_with_racks(),
        df={"pools": {}},
        pools=(replace(facts_with_racks().cluster.pools[0], stored=0),),
    )
    result = result_of_losing(
        cluster_facts, "osd.2", lost_pgs={"data": 1}, inactive_pgs={"data": 1}
    )
    assert what_if_answers.headline(result).endswith("CLIENTS STOP")


def test_a_host_in_two_trees_serves_the_pools_of_both():
    links = dict.fromkeys(facts_with_racks().cluster.crush_hosts, ({"root": "fast"},))
    rule = CrushRule(name="r", root="fast", failure_domain="host")
    cluster_facts = with_ceph_state(facts_with_racks(), crush_links=links, crush_rules=(rule,))
    assert survived.summary(cluster_facts, cluster_facts.cluster)["level"] == "host"


def status_with_pg_state(state, **status):
    return {"pgmap": {"pgs_by_state": [{"state_name": state, "count": 1}]}, **status}


def evaluator_for(status, **pool):
    """Return a `LossEvaluator` for this status and these fields of the pool. osd.12 is out."""
    cluster_facts = with_two_osds(three_host_facts(3))
    osds = tuple(replace(osd, in_=osd.id != 12) for osd in cluster_facts.cluster.osds)
    pools = (replace(cluster_facts.cluster.pools[0], **pool),)
    cluster_facts = with_ceph_state(cluster_facts, status=status, osds=osds, pools=pools)
    return LossEvaluator(cluster_facts, cluster_facts.cluster)


@pytest.mark.parametrize("lost", ["osd.0", "osd.12"])
@pytest.mark.parametrize(
    "status",
    [
        status_with_pg_state("active+clean+remapped"),
        status_with_pg_state("active+clean", osdmap={"num_remapped_pgs": 1}),
    ],
)
@pytest.mark.parametrize(
    ("pool", "is_known"),
    [
        ({}, True),
        ({"data_chunks": 2, "min_size": 2}, False),
        ({"size": 1, "min_size": 1}, False),
        ({"size": 2, "min_size": 2}, False),
    ],
)
def test_rules_do_not_tell_what_an_osd_holds_while_pgs_are_remapped(lost, status, pool, is_known):
    evaluator = evaluator_for(status, **pool)
    answer = evaluator.estimate_from_rules([evaluator.find(lost)])
    assert what_if_answers.headline(answer).endswith("served" if is_known else "CANNOT TELL")
    assert ("all of it" in dict(what_if_answers.rows(answer, 0))["data"]) == is_known


@pytest.mark.parametrize("has_forecast", [True, False])
@pytest.mark.parametrize(
    ("status", "doubt"),
    [
        (status_with_pg_state("active+clean+scrubbing+deep"), ""),
        (status_with_pg_state("active+recovery_unfound"), "objects are unfound"),
        (status_with_pg_state("active+backfill_unfound"), "objects are unfound"),
        (status_with_pg_state("incomplete"), "PGs are incomplete"),
        (status_with_pg_state("down"), "PGs are down"),
        (status_with_pg_state("active+clean+inconsistent"), "PGs are inconsistent"),
        (status_with_pg_state("stale+active+clean"), "PGs have not reported"),
        (
            status_with_pg_state("active+clean", health={"checks": {"MGR_DOWN": {}}}),
            "PGs have not reported",
        ),
    ],
)
def test_no_loss_is_safe_while_pgs_may_lack_their_data(status, doubt, has_forecast):
    evaluator = evaluator_for(status)
    forecast = Forecast(losses=(Damage(),)) if has_forecast else Forecast(error="no crushtool")
    answer, _ = evaluator.evaluate_loss([evaluator.find("osd.0")], lambda _question: forecast)
    assert (answer.damage.doubt, answer.survives) == (doubt, not doubt)


@pytest.mark.parametrize(
    ("allowed", "stopped"),
    [
        (None, ()),
        (["store-a", "store-c"], ()),
        (["store-c"], ("rgw.s3",)),
        (["store-c", "gone"], ("rgw.s3",)),
    ],
)
def test_a_pod_survives_its_node_only_if_its_placement_allows_another(allowed, stopped):
    rule = {"key": "kubernetes.io/hostname", "operator": "In", "values": allowed}
    affinity = {"nodeSelectorTerms": [{"matchExpressions": [rule]}]} if allowed else {}
    gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=9, node_affinity=affinity)
    cluster_facts = with_store_c(facts_with_racks(), daemons=(facts.mon("c"), gateway))
    cluster_facts = facts.with_changes(
        cluster_facts, *(replace(host, pods=True) for host in cluster_facts.hosts.values())
    )

    assert result_of_losing(cluster_facts, "host/store-c").gateways == stopped
    assert result_of_losing(cluster_facts, "host/store-b").gateways == ()


@pytest.mark.parametrize(
    ("problem", "serving_nodes", "lost_node", "stopped"),
    [
        ("", ("store-c",), "store-c", ()),
        ("has expired", ("store-c",), "store-c", ("rgw.s3",)),
        ("has expired", ("store-b", "store-c"), "store-c", ()),
        ("has expired", ("store-b",), "store-b", ("rgw.s3",)),
        ("has expired", ("store-b",), "store-c", ()),
    ],
)
def test_a_pod_that_would_get_an_unusable_certificate_does_not_survive(
    problem, serving_nodes, lost_node, stopped
):
    name = "tls"
    pods = {"served_secret": name, "serving_nodes": serving_nodes}
    gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=9, **pods)
    cluster_facts = with_store_c(facts_with_racks(), daemons=(facts.mon("c"), gateway))
    certificates = {name: Certificate(problem=problem)}
    nodes = (
        replace(host, pods=True, certificates=certificates) for host in cluster_facts.hosts.values()
    )

    lost = result_of_losing(facts.with_changes(cluster_facts, *nodes), f"host/{lost_node}")

    assert lost.gateways == stopped


@pytest.mark.parametrize(
    ("ready", "refusing", "stopped"),
    [(1, 0, ()), (2, 1, ()), (1, 1, ("rgw.s3",)), (0, 0, ("rgw.s3",))],
)
def test_a_store_serves_while_one_of_its_pods_does(ready, refusing, stopped):
    names = ("pod-1",)[:refusing]
    pods = {"ready_pods": ready, "pods_refusing_tls": names, "not_serving": "not all pods"}
    gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=9, **pods)
    cluster_facts = with_store_c(facts_with_racks(), daemons=(facts.mon("c"), gateway))
    nodes = (replace(host, pods=True) for host in cluster_facts.hosts.values())

    lost = result_of_losing(facts.with_changes(cluster_facts, *nodes), "host/store-b")

    assert lost.gateways == stopped


def test_a_pod_does_not_move_to_a_cordoned_node():
    cordon = (Taint(key="node.kubernetes.io/unschedulable", effect="NoSchedule"),)
    gateway = facts.daemon(DaemonType.RGW, "s3.a", running_seconds=9)
    cluster_facts = with_store_c(facts_with_racks(), daemons=(facts.mon("c"), gateway))
    nodes = (
        replace(host, pods=True, taints=() if name == "store-c" else cordon)
        for name, host in cluster_facts.hosts.items()
    )

    assert result_of_losing(facts.with_changes(cluster_facts, *nodes), "host/store-c").gateways


@pytest.mark.parametrize("size", [2, 3])
def test_no_promise_rests_on_an_osd_of_a_host_that_does_not_answer(size):
    cluster_facts = facts.with_changes(three_host_facts(size), facts.unreachable_host("store-c"))

    summary = survived.summary(cluster_facts, cluster_facts.cluster)

    assert summary["level"] == ""
    assert summary["unknown"].endswith("unreachable hosts still run: osd.2")
    assert result_of_losing(cluster_facts, "host/store-c").survives


@pytest.mark.parametrize(("active", "warns"), [((), True), (("files-a",), False)])
def test_the_summary_names_a_filesystem_that_has_stopped_already(active, warns):
    state = three_host_facts(3)
    files = Filesystem(name="files", metadata_pool="data", ranks=1, active=active)
    cluster = replace(state.cluster, filesystems=(files,))

    warning = survived.summary(replace(state, cluster=cluster), cluster)["warning"]

    assert ("lacks an active MDS already: files" in warning) is warns


@pytest.mark.parametrize(
    ("active", "is_reachable", "warns"),
    [("files-c", False, True), ("files-a", False, False), ("files-c", True, False)],
)
def test_a_standby_does_not_serve_until_it_has_replaced_the_mds_of_a_silent_host(
    active, is_reachable, warns
):
    states = {"files-a": "up:standby", "files-c": "up:standby", active: "up:active"}
    files = Filesystem(
        name="files", metadata_pool="data", ranks=1, active=(active,), mds_states=states
    )
    state = with_ceph_state(three_host_facts(3), filesystems=(files,))
    for letter in "ac":
        host = state.hosts[f"store-{letter}"]
        mds = facts.daemon(DaemonType.MDS, f"files-{letter}", running_seconds=9)
        state = facts.with_changes(state, replace(host, daemons=(*host.daemons, mds)))
    if not is_reachable:
        state = facts.with_changes(state, facts.unreachable_host("store-c"))

    warning = survived.summary(state, state.cluster)["warning"]

    assert ("not known to serve now: files" in warning) is warns
    assert bool(mds_outages.describe("files", state)) is warns


def test_the_summary_names_a_filesystem_whose_active_mds_has_stopped_unnoticed():
    files = Filesystem(name="files", metadata_pool="data", ranks=1, active=("files-a",))
    stopped = facts.daemon(DaemonType.MDS, "files-a", active="inactive")
    standby = facts.daemon(DaemonType.MDS, "files-b", running_seconds=9)
    state = with_ceph_state(three_host_facts(3), filesystems=(files,))
    state = with_store_c(state, daemons=(facts.mon("c"), stopped, standby))

    assert "not known to serve now: files" in survived.summary(state, state.cluster)["warning"]
    assert mds_outages.describe("files", state)


def test_what_has_stopped_already_hides_no_other_warning():
    state = three_host_facts(3)
    cluster = replace(
        state.cluster,
        filesystems=(Filesystem(name="files", metadata_pool="data", ranks=1, active=()),),
        osd_flags={"": ("pausewr",)},
        quorum_names=("a", "b"),
    )

    assert survived.summary(replace(state, cluster=cluster), cluster)["warning"].split("; ") == [
        "clients are paused (pausewr)",
        "`ceph osd unpause` ends that",
        "CephFS lacks an active MDS already: files",
        "the loss of one host can end the mons' quorum",
    ]


@pytest.mark.parametrize("is_full", [True, False])
def test_a_pool_at_its_quota_has_stopped_already(is_full):
    state = three_host_facts(3)
    first, *others = state.cluster.pools
    cluster = replace(state.cluster, pools=(replace(first, max_objects=1, full=is_full), *others))

    warning = survived.summary(replace(state, cluster=cluster), cluster)["warning"]

    assert (f"the quota of {first.name} is reached" in warning) is is_full
