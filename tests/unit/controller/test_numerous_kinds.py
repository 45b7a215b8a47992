"""Test the informer of a kind that has thousands of objects."""

import threading

from orchestrator.controller.informers import Informer, WatchSpec
from orchestrator.controller.object_changes import cluster_view
from orchestrator.stores.kubernetes.connection import CEPH_CLUSTER
from tests.unit.controller.test_informers import SECONDS, Answer, Server, list_response, make_object

LAST_APPLIED = "orchestrator.ceph.io/last-applied"


def test_the_objects_are_listed_only_once_and_their_copies_are_not_kept():
    listed = make_object("c1", "u1", "90")
    listed["metadata"]["annotations"] = {LAST_APPLIED: "{}", "by": "hand"}
    server, annotations = Server([list_response("95", listed), Answer(open=True)]), []
    spec = WatchSpec(
        kind=CEPH_CLUSTER,
        compared_fields=cluster_view,
        metadata_only=True,
        reports_initial_list=True,
        resyncs=False,
    )
    informer = Informer(
        server,
        spec,
        lambda _what, raw: annotations.append(raw["metadata"]["annotations"]),
        resync_seconds=1,
    )
    threading.Timer(1.5, server.script[1].shutdown).start()
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert server.asked == [("list", None), ("watch", "95"), ("watch", "95")]
    assert annotations == [{LAST_APPLIED: "", "by": "hand"}]
