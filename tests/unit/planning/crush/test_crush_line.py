"""`crush_location` in ceph.conf never changes a CRUSH location that somebody chose.

The "line" is that option. A mapping such as `{0: "ceph-1"}` gives the CRUSH host bucket of each
OSD. A step's `initial_crush_location` is where OSDs with an initial weight are added before they
start.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Setting
from orchestrator.planning.crush import crush_line
from orchestrator.planning.crush.crush_names import Buckets
from orchestrator.planning.osds import osds
from tests.fakes import crush, facts
from tests.fakes.osds import USE_ALL_DEVICES

FULL_HOSTNAME = "ceph-1.example.test"
CUSTOM_LOCATION = "root=default rack=r1 host=ceph-1"
HOOK = {"crush_location_hook": "/usr/local/bin/place"}
SHORT_NAME_LOCATION = "root=default host=ceph-1"


def wanted_crush_location(
    bucket_by_osd, *, conf=None, config=(), name=FULL_HOSTNAME, **host_fields
):
    """Return the desired `crush_location` of a host, or "" if ceph.conf stays as it is."""
    host = crush.host_with_osds(name, bucket_by_osd, conf=conf, **host_fields)
    cluster_facts = crush.facts_with_crush_map(host, places={name: bucket_by_osd}, config=config)
    return crush_line.desired_location(facts.make_spec(), Buckets(facts=cluster_facts), host)


def sections_with_location(text):
    """Return the sections of a ceph.conf with this `crush_location` in [osd]."""
    return {"osd": {"crush_location": text}}


def test_osds_stay_in_the_bucket_that_ceph_has_named():
    assert wanted_crush_location({0: "ceph-1"}) == "", "Ceph puts them there by itself"
    assert wanted_crush_location({0: "hall-7"}) == "root=default host=hall-7"
    assert (
        wanted_crush_location(
            {0: "ceph-1"}, conf=sections_with_location("root=default host=ceph-1-example-test")
        )
        == SHORT_NAME_LOCATION
    )


def test_our_own_cluster_with_whole_names_is_not_changed():
    full_name_location = "root=default host=ceph-1-example-test"

    assert (
        wanted_crush_location(
            {0: "ceph-1-example-test"}, conf=sections_with_location(full_name_location)
        )
        == full_name_location
    )


def test_a_line_that_somebody_has_written_is_not_changed():
    assert (
        wanted_crush_location({0: "ceph-1"}, conf=sections_with_location(CUSTOM_LOCATION))
        == CUSTOM_LOCATION
    )
    assert (
        wanted_crush_location({}, conf=sections_with_location(CUSTOM_LOCATION)) == CUSTOM_LOCATION
    ), "before the first OSD, too"


def test_a_line_copied_from_another_host_is_ignored():
    assert wanted_crush_location({}, conf=sections_with_location("root=default host=ceph-2")) == (
        "root=default host=ceph-1-example-test"
    )


@pytest.mark.parametrize(
    "option",
    [
        Setting(section="osd", name="crush_location_hook", value="/usr/local/bin/place"),
        Setting(section="osd.0", name="crush_location", value="root=default host=ssd-1"),
        Setting(section="global", name="osd_crush_update_on_start", value="false"),
    ],
    ids=["hook", "own-place", "no-update"],
)
def test_places_set_in_the_mons_are_respected(option):
    assert wanted_crush_location({0: "hall-7"}, config=(option,)) == ""


@pytest.mark.parametrize(
    "sections",
    [{"osd": HOOK}, {"global": HOOK}, {"osd.0": {"crush_location": "root=default host=x"}}],
    ids=["osd", "global", "one-osd"],
)
def test_places_set_elsewhere_in_the_file_are_respected(sections):
    assert wanted_crush_location({0: "hall-7"}, conf=sections) == ""


@pytest.mark.parametrize(
    "option",
    [
        Setting(section="osd.7", name="crush_location", value="root=default host=ssd-1"),
        Setting(section="osd", name="osd_crush_update_on_start", value="true"),
        Setting(section="osd", name="osd_max_scrubs", value="2"),
    ],
)
def test_options_of_other_daemons_or_about_other_things_do_not_count(option):
    assert wanted_crush_location({0: "hall-7"}, config=(option,)) == "root=default host=hall-7"


def test_no_line_is_written_if_the_osds_of_a_host_are_in_several_places():
    assert wanted_crush_location({0: "ceph-1-hdd", 1: "ceph-1-ssd"}) == ""
    assert wanted_crush_location({0: "ceph-1", 1: ""}) == "", "up, and in no host of the map"


def test_a_pod_is_always_told_its_place():
    option = Setting(section="osd", name="crush_location_hook", value="x")

    assert (
        wanted_crush_location({0: "x"}, config=(option,), pods=True)
        == "root=default host=ceph-1-example-test"
    )


def test_no_line_is_written_while_ceph_does_not_answer():
    host = crush.host_with_osds(FULL_HOSTNAME, {0: "hall-7"})
    cluster_facts = crush.facts_with_crush_map(
        host, places={FULL_HOSTNAME: {0: "hall-7"}}, unanswered=("config",)
    )

    assert crush_line.desired_location(facts.make_spec(), Buckets(facts=cluster_facts), host) == ""


def test_an_initial_weight_has_a_place_even_if_no_line_is_written():
    host = crush.host_with_osds("ceph-1", {0: "ceph-1"})
    blank = replace(host, devices=(*host.devices, facts.disk("sdx")))
    cluster_facts = crush.facts_with_crush_map(blank, places={"ceph-1": {0: "ceph-1"}})

    for weight, place in (("0", SHORT_NAME_LOCATION), ("", "")):
        storage = {**USE_ALL_DEVICES, "config": {"initialWeight": weight}}
        (step,) = osds.plan_osds(facts.planner_context(cluster_facts, storage=storage)).steps
        assert [
            (osd_host.crush_location, osd_host.initial_crush_location) for osd_host in step.hosts
        ] == [("", place)]


def moving_osd_notices(places, **conf):
    """Return the notices about OSDs that move at their start. `conf` has ceph.conf's sections."""
    host = crush.host_with_osds("ceph-1", places, conf=conf)
    cluster_facts = crush.facts_with_crush_map(
        host, places={"ceph-1": places}, df={"total_used_raw_bytes": 6 * 1024**3}
    )
    return [
        (notice.code, notice.message) for notice in crush_line.notices(Buckets(facts=cluster_facts))
    ]


def test_osds_that_will_move_at_their_start_are_named():
    places = {0: "ceph-1", 1: "ssd-1", 2: "ssd-1"}
    text = (
        "osd.1, osd.2: now in host ssd-1 of the CRUSH map, and in host ceph-1 after the next "
        "start, which moves data (`orchestrator what-if --move 'osd.1 host=ceph-1'`); "
        "`crush_location` in a section [osd.N] of this host's "
        "ceph.conf keeps an OSD where it is"
    )

    assert moving_osd_notices(places) == [("OsdMovesAtStart", text)]
    assert moving_osd_notices(places, osd={"crush_location": SHORT_NAME_LOCATION}) == [
        ("OsdMovesAtStart", text)
    ]


def test_the_data_of_a_disk_moves_with_it_to_another_host():
    new_host = crush.host_with_osds("store-b", {1: "store-b"})
    old_host = crush.host_with_osds("store-a", {0: "store-a"})
    host_with_moved_disk = replace(
        new_host, devices=(*new_host.devices, facts.osd_disk("sdx", osd_id=2))
    )
    places = {"store-a": {0: "store-a", 2: "store-a"}, "store-b": {1: "store-b"}}
    cluster_facts = crush.facts_with_crush_map(
        old_host, host_with_moved_disk, places=places, df={"total_used_raw_bytes": 3 * 1024**3}
    )
    down = tuple(replace(osd, up=osd.id != 2) for osd in cluster_facts.cluster.osds)
    facts_with_osd_down = replace(cluster_facts, cluster=replace(cluster_facts.cluster, osds=down))

    (step,) = osds.plan_osds(facts.planner_context(facts_with_osd_down)).steps

    (reason,) = [change.reason for change in step.changes if change.subject == "osd.2"]
    assert reason == (
        "its disk is here and no unit starts it; in the CRUSH map it goes from host store-a to "
        "store-b"
    )


def test_osds_that_keep_their_place_are_not_mentioned():
    places = {0: "ceph-1", 1: "ssd-1"}
    osd_section = {"crush_location": "root=default host=ssd-1"}

    assert moving_osd_notices({0: "ceph-1"}) == []
    assert moving_osd_notices(places, osd=HOOK) == []
    assert moving_osd_notices(places, **{"osd.1": osd_section}) == []
    assert moving_osd_notices(places, osd={"osd_crush_update_on_start": "false"}) == []


def test_a_taken_over_host_with_a_full_name_keeps_its_place():
    host = crush.host_with_osds(
        FULL_HOSTNAME,
        {0: "ceph-1"},
        conf=sections_with_location("root=default host=ceph-1-example-test"),
    )
    cluster_facts = crush.facts_with_crush_map(host, places={FULL_HOSTNAME: {0: "ceph-1"}})

    (step,) = osds.plan_osds(facts.planner_context(cluster_facts)).steps

    (change,) = step.changes
    assert change.reason == (
        "its crush_location is root=default host=ceph-1-example-test, and should be "
        "root=default host=ceph-1"
    )
    assert [osd_host.crush_location for osd_host in step.hosts] == [SHORT_NAME_LOCATION]
