"""Test the cleanup decision for each point where an OSD preparation can be interrupted.

`decide` gets the OSD uuids that ceph-volume printed, the disk's content, and the OSD map (`known`).
In the map, a `NEW` OSD has never been up. On the disk, `CUT` is our OSD with an interrupted mkfs,
`FINISHED_CONTENT` is our finished OSD, and `OTHER_CONTENT` is data without a label. The decision's
`purge` has the OSD ids to release, and `dead` the uuids whose folders may be deleted.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import prepare_cleanup
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd.prepare_cleanup import (
    CleanupDecision,
    DeviceContent,
    OsdInMap,
)

OUR_UUID = "11111111-0000-4000-8000-000000000001"
RETRY = "11111111-0000-4000-8000-000000000002"
FOREIGN = "99999999-0000-4000-8000-000000000009"

NEW = {OUR_UUID: OsdInMap(4, new=True)}
STARTED = {OUR_UUID: OsdInMap(4, new=False)}
CUT = DeviceContent(uuid=OUR_UUID)
FINISHED_CONTENT = DeviceContent(uuid=OUR_UUID, finished=True)
BLANK = DeviceContent(blank=True)
OTHER_CONTENT = DeviceContent()


# The expected values: the OSD ids to release, whether to wipe, and whether to keep the record of
# the attempt.
@pytest.mark.parametrize(
    ("uuids", "found", "known", "expected"),
    [
        # before `osd new`: nothing exists yet
        ((), BLANK, {}, ((), False, False)),
        ((), OTHER_CONTENT, NEW, ((), False, False)),
        # ceph-volume printed the uuid, but Ceph never received it
        ((OUR_UUID,), BLANK, {}, ((), False, False)),
        # after `osd new`, before mkfs
        ((OUR_UUID,), BLANK, NEW, ((4,), False, False)),
        # in mkfs
        ((OUR_UUID,), CUT, NEW, ((4,), True, False)),
        # the OSD id was released, then the wipe was interrupted
        ((OUR_UUID,), CUT, {}, ((), True, False)),
        # after mkfs
        ((OUR_UUID,), FINISHED_CONTENT, NEW, ((), False, False)),
        # the OSD has been up since it was created
        ((OUR_UUID,), FINISHED_CONTENT, STARTED, ((), False, False)),
        ((OUR_UUID,), CUT, STARTED, ((), False, False)),
        # the OSD is complete, but somebody purged it; it may have held data
        ((OUR_UUID,), FINISHED_CONTENT, {}, ((), False, False)),
        # the disk has other content now
        ((OUR_UUID,), OTHER_CONTENT, NEW, ((4,), False, False)),
        ((OUR_UUID,), DeviceContent(uuid=FOREIGN), NEW, ((4,), False, False)),
        ((OUR_UUID,), DeviceContent(uuid=FOREIGN, finished=True), {}, ((), False, False)),
        ((OUR_UUID,), BLANK, STARTED, ((), False, False)),
        # the disk was pulled
        ((OUR_UUID,), DeviceContent(present=False), NEW, ((), False, True)),
        ((OUR_UUID,), DeviceContent(present=False), {}, ((), False, True)),
        # one attempt printed two uuids; only the id of the OSD without a label is released
        (
            (RETRY, OUR_UUID),
            FINISHED_CONTENT,
            {**NEW, RETRY: OsdInMap(5, new=True)},
            ((5,), False, False),
        ),
        ((RETRY, OUR_UUID), CUT, {**NEW, RETRY: OsdInMap(5, new=True)}, ((5, 4), True, False)),
    ],
)
def test_raw(
    uuids: tuple[str, ...],
    found: DeviceContent,
    known: dict[str, OsdInMap],
    expected: tuple[tuple[int, ...], bool, bool],
) -> None:
    verdict = prepare_cleanup.decide(uuids, found, known)
    assert (verdict.ids_to_purge, verdict.wipe, verdict.keep_record) == expected
    assert verdict.why


def test_only_an_abandoned_osd_loses_its_folder() -> None:
    assert prepare_cleanup.decide((OUR_UUID,), CUT, NEW).discarded_uuids == (OUR_UUID,)
    assert prepare_cleanup.decide((OUR_UUID,), BLANK, NEW).discarded_uuids == (OUR_UUID,)
    for known in (NEW, STARTED, {}):
        assert prepare_cleanup.decide((OUR_UUID,), FINISHED_CONTENT, known).discarded_uuids == ()
    assert prepare_cleanup.decide((OUR_UUID,), BLANK, STARTED).discarded_uuids == ()
    assert (
        prepare_cleanup.decide((OUR_UUID,), DeviceContent(present=False), NEW).discarded_uuids == ()
    )


@pytest.mark.parametrize(
    "found", [CUT, FINISHED_CONTENT, BLANK, OTHER_CONTENT, DeviceContent(present=False)]
)
def test_the_number_of_an_osd_that_has_run_is_kept(found: DeviceContent) -> None:
    assert prepare_cleanup.decide((OUR_UUID,), found, STARTED).ids_to_purge == ()


@pytest.mark.parametrize(
    ("finished", "known", "expected"),
    [
        ({}, {}, ((), ())),
        ({}, NEW, ((), (4,))),
        ({OUR_UUID: False}, NEW, ((OUR_UUID,), (4,))),
        ({OUR_UUID: True}, NEW, ((), ())),
        ({OUR_UUID: False}, STARTED, ((), ())),
        ({OUR_UUID: False}, {}, ((OUR_UUID,), ())),
        ({OUR_UUID: None}, NEW, ((OUR_UUID,), (4,))),
        ({OUR_UUID: None}, STARTED, ((), ())),
        # Ceph does not know the OSD, for example after a restore of the mons; it may have held data
        ({OUR_UUID: True}, {}, ((), ())),
        ({OUR_UUID: None}, {}, ((), ())),
        ({OUR_UUID: True, RETRY: False}, {**NEW, RETRY: OsdInMap(5, new=True)}, ((RETRY,), (5,))),
    ],
)
def test_volumes(
    finished: dict[str, bool | None],
    known: dict[str, OsdInMap],
    expected: tuple[tuple[str, ...], tuple[int, ...]],
) -> None:
    """`finished` says whether each local OSD's mkfs completed (None: unknown).

    The result has the uuids whose volumes are wiped, and the ids that are removed from Ceph.
    """
    assert prepare_cleanup.decide_volumes((OUR_UUID, RETRY), finished, known) == expected


def test_the_default_verdict_does_nothing() -> None:
    assert CleanupDecision() == CleanupDecision(
        ids_to_purge=(), discarded_uuids=(), wipe=False, keep_record=False, why=""
    )


@pytest.mark.parametrize(
    ("up_from", "epoch", "new"), [(7, 20, True), (21, 20, False), (7, 0, False)]
)
def test_a_reused_id_is_new_until_it_starts_again(up_from, epoch, new):
    """`up_from` is the last start of this id, `epoch` the epoch before the OSD was created."""
    assert (
        prepare_cleanup.OsdInMap(3, new=False, up_from=up_from).ignoring_starts_until(epoch).new
        is new
    )
