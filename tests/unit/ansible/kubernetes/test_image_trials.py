"""Before an upgrade, each node with daemons tries the new image."""

import pytest

from orchestrator.ansible.kubernetes import versions

IMAGE = "quay.io/ceph/ceph:v20.2.5"
TAINT = {"key": "storage", "operator": "Exists"}


def terminated_pod_status(message):
    """Return the status of a pod whose container has ended with this message."""
    return {"containerStatuses": [{"state": {"terminated": {"message": message}}}]}


SUCCESSFUL_POD = terminated_pod_status("ceph version 20.2.5 (0123) tentacle (stable)")


class Nodes:
    """A fake API server: node-1 and node-2 have daemons, node-3 has none, node-4 is not ready.

    `second` is the status of the trial's pod on node-2. `present` has the Jobs that exist,
    `created` all that were created, and `cached` the images whose result was stored.
    """

    def __init__(self, second=SUCCESSFUL_POD):
        self.second = second
        self.present = {}
        self.created = []
        self.cached = []

    def nodes(self):
        ready = {"conditions": [{"type": "Ready", "status": "True"}]}
        return [
            {"metadata": {"name": f"node-{number}"}, "status": ready if number < 4 else {}}
            for number in (1, 2, 3, 4)
        ]

    def pods(self, selector):
        if selector == "ceph_daemon_type,rook_cluster=n":
            specs = (
                {"nodeName": f"node-{number}", "tolerations": [TAINT]} for number in (1, 1, 2, 4)
            )
            return [{"spec": spec} for spec in (*specs, {})]
        names = ("earlier", *(job["metadata"]["name"] for job in self.jobs(selector)))
        return [
            {
                "metadata": {"name": name, "ownerReferences": [{"uid": name}]},
                "spec": {"nodeName": "node-2"},
                "status": self.second if name.endswith("node-2") else SUCCESSFUL_POD,
            }
            for name in names
        ]

    def jobs(self, selector):
        jobs = self.present.values()
        return [
            job
            for job in jobs
            if selector == f"app={job['metadata']['labels']['app']},rook_cluster=n"
        ]

    def create_job(self, body, _seconds, _canceled):
        self.present[body["metadata"]["name"]] = body
        self.created.append(body)
        return {"metadata": {"uid": body["metadata"]["name"]}}

    def delete_job(self, name):
        self.present.pop(name, None)

    def delete_pod(self, _name): ...

    def config_map(self, _name): ...

    def put_config_map(self, body):
        self.cached.append(body["data"]["image"])


def image_refusal(api, *, is_upgrade=True, **fields):
    """Check the image, and return why it is refused, or "". `fields` are added to the spec."""
    spec = {"cephVersion": {"image": IMAGE}, "placement": {"mon": {"nodeAffinity": {"x": 1}}}}
    cluster = {"metadata": {"name": "c", "namespace": "n", "uid": "u"}, "spec": spec | fields}
    detector = versions.ImageDetector(lambda: api, lambda: cluster, lambda: False)
    return detector.image_error(is_upgrade=is_upgrade)


def test_each_ready_node_with_daemons_tries_the_image_once():
    api = Nodes()
    assert (image_refusal(api), api.cached, api.present) == ("", [IMAGE], {})
    assert [job["metadata"]["name"] for job in api.created] == [
        "rook-ceph-detect-version",
        "rook-ceph-try-image-node-1",
        "rook-ceph-try-image-node-2",
    ]
    template = api.created[2]["spec"]["template"]
    pod = template["spec"]
    assert template["metadata"]["labels"] == {"app": "rook-ceph-try-image", "rook_cluster": "n"}
    assert (pod["nodeName"], pod["tolerations"], "affinity" in pod) == ("node-2", [TAINT], False)
    assert pod["containers"][0]["terminationMessagePolicy"] == "FallbackToLogsOnError"


@pytest.mark.parametrize(
    ("status", "reason"),
    [
        (
            terminated_pod_status("CPU does not support x86-64-v3\n"),
            "CPU does not support x86-64-v3",
        ),
        ({"phase": "Failed", "reason": "OutOfpods", "message": "no room"}, "OutOfpods no room"),
        ({"phase": "Pending"}, "its pod did not come up"),
    ],
)
def test_one_node_that_fails_refuses_the_image(status, reason, monkeypatch):
    monkeypatch.setattr(versions, "SECONDS", 1.0)
    api = Nodes(status)
    assert image_refusal(api) == f"the image {IMAGE} does not run on node-2: {reason}"
    assert (api.cached, api.present) == ([], {})


@pytest.mark.parametrize("case", [{"is_upgrade": False}, {"skipUpgradeChecks": True}])
def test_a_new_cluster_and_an_unchecked_upgrade_get_only_one_job(case):
    api = Nodes(terminated_pod_status("it fails"))
    assert (image_refusal(api, **case), len(api.created)) == ("", 1)
