"""Test which images may be used, based on their output of `ceph --version`.

A `ImageDetector` runs that command in a Job, and caches the output in a ConfigMap. It takes
functions for the API, the CephCluster and a cancel, and optionally one (`begun`) that announces a
detection. `image_error()` returns why the image is refused, or "". `detected()` returns the cached
result, and `detected_or_from_tag()` falls back on the image's tag.
"""

from unittest import mock

import pytest

from orchestrator.ansible.kubernetes import job_pods, versions
from orchestrator.stores import StoreError

IMAGE = "quay.io/ceph/ceph:x"
JOB = {"metadata": {"name": "rook-ceph-detect-version", "uid": "job"}}
POD_METADATA = {"name": "p", "ownerReferences": [{"uid": "job"}]}


@pytest.mark.parametrize(
    ("output", "allowed", "message"),
    [
        ("ceph version 20.2.4 (0123) tentacle (stable)", False, ""),
        ("ceph version 18.2.0 (0123) reef (stable)", False, ""),
        ("ceph version 18.1.9 (0123) reef (rc)", False, "18.2.0 is the oldest"),
        ("ceph version 17.2.7 (0123) quincy (stable)", True, "18.2.0 is the oldest"),
        ("ceph version 21.2.0 (0123) umbrella (stable)", False, ""),
        ("ceph version 22.0.0 (0123) next (dev)", False, "21 is the newest"),
        ("ceph version 22.0.0 (0123) next (dev)", True, ""),
        ("ErrImagePull no such image", False, "no version of Ceph can be read"),
        ("", False, "no answer"),
    ],
)
def test_rooks_rules_say_which_image_may_be_used(output, allowed, message):
    error = versions.image_error(output, IMAGE, allow_unsupported=allowed)
    if message:
        assert message in error
    else:
        assert error == ""


def test_the_job_is_rooks_and_runs_where_a_mon_could():
    cluster = {
        "metadata": {"name": "c", "namespace": "rook-ceph", "uid": "u"},
        "spec": {
            "cephVersion": {"image": IMAGE},
            "placement": {"mon": {"nodeAffinity": {"a": 1}, "podAntiAffinity": {"b": 2}}},
        },
    }
    job = versions.detection_job(cluster)
    assert job["metadata"]["name"] == "rook-ceph-detect-version"
    pod = job["spec"]["template"]["spec"]
    assert pod["serviceAccountName"] == "rook-ceph-cmd-reporter"
    assert pod["affinity"] == {"nodeAffinity": {"a": 1}}
    assert pod["containers"][0]["image"] == IMAGE


class CacheServer:
    """An API server that has one ConfigMap."""

    def __init__(self, **data):
        self.data = data

    def config_map(self, name):
        assert name == "rook-ceph-detect-version"
        return {"data": self.data} if self.data else None


def cached_image_info(**data):
    """Return what is known about the image if the ConfigMap has this data."""
    cluster = {"spec": {"cephVersion": {"image": IMAGE}}}
    return versions.ImageDetector(
        lambda: CacheServer(**data), lambda: cluster, lambda: False
    ).detected()


@pytest.mark.parametrize(
    ("name", "expected"),
    [("ceph:v20.2.4", "20.2.4"), ("ceph:v19.2.3-20250717", "19.2.3"), ("ceph:v20", "")],
)
def test_only_a_preview_trusts_the_tag(name, expected):
    cluster = {"spec": {"cephVersion": {"image": name}}}
    detector = versions.ImageDetector(CacheServer, lambda: cluster, lambda: False)
    assert (detector.detected_or_from_tag().version, detector.detected().version) == (expected, "")


def test_what_an_image_holds_is_remembered():
    output = "ceph version 20.2.4 (0123) tentacle (stable)"
    assert cached_image_info(image=IMAGE, stdout=output, programs="ceph-crash") == versions.Image(
        version="20.2.4", programs=("ceph-crash",)
    )
    assert cached_image_info(image=IMAGE, stdout=output) == versions.Image(
        version="20.2.4", programs=None
    )
    assert cached_image_info(image="another", stdout=output, programs="") == versions.Image()
    assert cached_image_info() == versions.Image()


def test_an_image_tells_which_programs_it_has():
    output = "ceph version 20.2.4 (0123) tentacle (stable)\nprogram ceph-crash\nprogram\n"
    assert versions.parse_programs(output) == ("ceph-crash",)
    assert versions.parse_version(output) == "20.2.4"


def test_only_cephs_own_line_is_stored():
    output = "a warning\nceph version 20.2.4 (0123) tentacle (stable)\nprogram ceph-crash\n"
    assert versions._version_line(output) == "ceph version 20.2.4 (0123) tentacle (stable)"


class JobServer(CacheServer):
    """A fake API server that logs the creation and deletion of Jobs in `calls`."""

    def __init__(self, calls, **data):
        super().__init__(**data)
        self.calls = calls

    def create_job(self, body, _seconds, _canceled):
        self.calls.append(f"create {body['metadata']['name']}")
        return JOB

    def delete_job(self, name):
        self.calls.append(f"delete {name}")

    def pods(self, _selector):
        ended = {"terminated": {"message": "ceph version 20.2.4 (0123) tentacle (stable)"}}
        return [{"metadata": POD_METADATA, "status": {"containerStatuses": [{"state": ended}]}}]

    def delete_pod(self, _name): ...

    def put_config_map(self, _body): ...


def check_image(**data):
    """Check the image with this cached data, and return the calls."""
    meta = {"namespace": "rook-ceph", "name": "c", "uid": "u"}
    cluster = {"metadata": meta, "spec": {"cephVersion": {"image": IMAGE}}}
    calls = []
    api = JobServer(calls, **data)
    detector = versions.ImageDetector(
        lambda: api, lambda: cluster, lambda: False, lambda: calls.append("announce")
    )
    assert detector.image_error() == ""
    return calls


def test_begun_is_called_only_before_an_image_is_asked():
    assert check_image()[0] == "announce"
    assert "create rook-ceph-detect-version" in check_image()
    output = "ceph version 20.2.4 (0123) tentacle (stable)"
    assert check_image(image=IMAGE, stdout=output, programs="") == []


@pytest.mark.parametrize(
    ("tag", "checked", "expected"),
    [
        ("v20.2.4", False, True),
        ("v20.2.4", True, False),
        ("v17.2.7", False, False),
        ("v22.0.0", False, False),
        ("latest", False, False),
    ],
)
def test_an_unchecked_image_is_plausible_if_its_tag_is_a_supported_version(tag, checked, expected):
    name = f"quay.io/ceph/ceph:{tag}"
    api = CacheServer(image=name, stdout="ceph version 20.2.4") if checked else CacheServer()
    cluster = {"spec": {"cephVersion": {"image": name}}}
    detector = versions.ImageDetector(lambda: api, lambda: cluster, lambda: False)
    assert detector.is_unchecked_but_plausible() is expected


def test_an_image_that_cannot_be_pulled_is_named_without_waiting():
    states = iter(("ContainerCreating", "ErrImagePull", "ImagePullBackOff"))
    api = mock.Mock(**{"config_map.return_value": None, "pods.return_value": []})

    def pods(_selector):
        reason = next(states, "") if api.create_job.called else ""
        waiting = {"state": {"waiting": {"reason": reason, "message": "no such tag"}}}
        return (
            [{"metadata": POD_METADATA, "status": {"containerStatuses": [waiting]}}]
            if reason
            else []
        )

    api.pods.side_effect, api.create_job.return_value = pods, JOB
    cluster = {"metadata": {"name": "c", "namespace": "n", "uid": "u"}}
    cluster["spec"] = {"cephVersion": {"image": IMAGE}}
    detector = versions.ImageDetector(lambda: api, lambda: cluster, lambda: api.pods.call_count > 6)
    assert detector.image_error().endswith(f"{IMAGE}: ImagePullBackOff no such tag")
    assert api.pods.call_count == 5


def test_a_retry_is_not_announced_but_another_image_is():
    waiting = {"state": {"waiting": {"reason": "ImagePullBackOff"}}}
    pod = {"metadata": POD_METADATA, "status": {"containerStatuses": [waiting]}}
    api = mock.Mock(**{"config_map.return_value": None, "pods.return_value": []})
    api.create_job.side_effect = lambda *_: api.pods.return_value.append(pod) or JOB
    api.delete_job.side_effect = lambda _: api.pods.return_value.clear()
    version = {}
    announced = []
    cluster = {"metadata": {"name": "c", "namespace": "n", "uid": "u"}}
    cluster["spec"] = {"cephVersion": version}
    detector = versions.ImageDetector(
        lambda: api, lambda: cluster, lambda: False, lambda: announced.append(version["image"])
    )
    for image in ("one", "one", "two"):
        version["image"] = image
        assert "ImagePullBackOff" in detector.image_error()
    assert (announced, api.create_job.call_count) == (["one", "two"], 3)


def detector_with(pods, refusal=""):
    """Return a detector that sees these pods. `refusal` is why the Job cannot create one."""
    api = mock.Mock(**{"config_map.return_value": None, "pods.return_value": pods})
    api.create_job.return_value, api.pod_refusal.return_value = JOB, refusal
    cluster = {"metadata": {"name": "c", "namespace": "n", "uid": "u"}}
    cluster["spec"] = {"cephVersion": {"image": IMAGE}}
    return versions.ImageDetector(lambda: api, lambda: cluster, lambda: False)


def test_the_pod_of_an_earlier_job_does_not_answer_for_the_image():
    def ended(metadata, message):
        state = {"terminated": {"message": message}}
        return {"metadata": metadata, "status": {"containerStatuses": [{"state": state}]}}

    earlier = {"name": "old", "ownerReferences": [{"uid": "earlier job"}]}
    pods = [
        ended(earlier, "could not be located"),
        ended(POD_METADATA, "ceph version 20.2.4 (0) t"),
    ]
    assert detector_with(pods).image_error() == ""


UNSCHEDULABLE = {"type": "PodScheduled", "status": "False", "message": "0/3 nodes are available"}


@pytest.mark.parametrize(
    ("pods", "refusal", "reason"),
    [
        ([{"metadata": POD_METADATA, "status": {"conditions": [UNSCHEDULABLE]}}], "", "0/3 nodes"),
        ([], "exceeded quota: tight", "exceeded quota: tight"),
    ],
)
def test_a_job_that_cannot_start_ends_the_wait_with_the_reason(monkeypatch, pods, refusal, reason):
    monkeypatch.setattr(job_pods.pending_pods, "GRACE_SECONDS", 0.0)
    with pytest.raises(StoreError, match=f"detect-version does not start: {reason}"):
        detector_with(pods, refusal).image_error(is_upgrade=True)
