"""The COSI driver and NVMe-oF gateways.

Their programs exist only as images of a registry, and the lab reaches none. So the pods run
`pause`, and no client can ask for a bucket or a volume: "served" means that the pod is ready, and
for a gateway that its Service leads to it. The container that prepares a gateway is the real one.

tests/laws/cases.py explains the fields of a `KindCases` and its cases.
"""

from lab.kubernetes.pods import PAUSE
from tests.laws.cases import Edit, InvalidEdit, KindCases, ManualChange, kubectl, make_manifest
from tests.laws.rows.pools import SHARED_POOL

DRIVER, GATEWAY = "deployment/law-cosi", "rook-ceph-nvmeof-law-a"
LIMITS = {"resources": {"limits": {"memory": "512Mi"}}}


ROWS = [
    KindCases(
        only="kubernetes",
        manifest=make_manifest(
            "CephCOSIDriver",
            "law-cosi",
            deploymentStrategy="Always",
            image=PAUSE,
            objectProvisionerImage=PAUSE,
        ),
        use=kubectl("get", DRIVER, "--output=jsonpath={.status.readyReplicas}"),
        sees="1",
        shape=kubectl("get", DRIVER, "--output=jsonpath={.spec.template.spec}"),
        edits={"limits": Edit(spec=LIMITS)},
        mistakes={
            "misspelt image": InvalidEdit(
                spec={"image": "No Image"},
                says="InvalidImageName",
                stops="only one driver may run, and only its node can try an image",
            )
        },
        by_hand={
            "removed": ManualChange(do=kubectl("delete", DRIVER), says="law-cosi"),
            "pod removed": ManualChange(
                do=kubectl("delete", "pods", "-l=app=law-cosi"), says="law-cosi"
            ),
        },
        lacks={"daemons": "it is no daemon of Ceph; the case `pod removed` restarts it"},
    ),
    KindCases(
        only="kubernetes",
        manifest=make_manifest(
            "CephNVMeOFGateway", "law", image=PAUSE, pool="law-shared", group="law", instances=1
        ),
        needs=[SHARED_POOL],
        empty=f"ceph nvme-gw delete {GATEWAY} law-shared law",
        use=kubectl(
            "get", f"endpoints/{GATEWAY}", "--output=jsonpath={..addresses[*].targetRef.kind}"
        ),
        sees="Pod",
        shape=kubectl(
            "get",
            *(f"deployment/{GATEWAY}", f"service/{GATEWAY}", f"configmap/{GATEWAY}-config"),
            "--output=jsonpath={.items[0].spec.template.spec}{.items[1].spec.ports}{.items[2].data}",
        ),
        daemons=["nvmeof"],
        edits={"port and limits": Edit(spec={"ports": {"gatewayPort": 5600}, **LIMITS})},
        mistakes={
            "unknown pool": InvalidEdit(spec={"pool": "law-typo"}, says="law-typo"),
            "unknown ConfigMap": InvalidEdit(spec={"configMapRef": "law-typo"}, says="law-typo"),
        },
        by_hand={
            "removed": ManualChange(
                do=kubectl("delete", f"service/{GATEWAY}", f"configmap/{GATEWAY}-config"),
                says=GATEWAY,
            )
        },
    ),
]
