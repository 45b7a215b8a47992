"""Makes the calls that `kubectl rook-ceph` 0.9 makes, or runs the plugin that ROOK_PLUGIN names."""

import json
import os
import subprocess

from lab.kubernetes import demo
from lab.proc import LabError
from tests.kubernetes.site import LONGEST_WAIT_SECONDS, Site, wait_until

CONF = "--conf=/var/lib/rook/rook-ceph/rook-ceph.config"
ENDPOINTS = "configmap/rook-ceph-mon-endpoints"


def run_plugin(site: Site, line: str) -> str:
    """Return the output of `kubectl rook-ceph LINE`, or raise LabError."""
    program = os.environ.get("ROOK_PLUGIN")
    if not program:
        return _imitate(site, line.split())
    settings = {"KUBECONFIG": str(site.kubeconfig), "ROOK_PLUGIN_SKIP_PROMPTS": "true"}
    done = subprocess.run(
        [program, *line.split()],
        env=os.environ | settings,
        input="",
        capture_output=True,
        text=True,
        timeout=LONGEST_WAIT_SECONDS,
        check=False,
    )
    if done.returncode:
        raise LabError(done.stdout + done.stderr)
    return done.stdout + done.stderr


def _imitate(site: Site, words: list[str]) -> str:
    """Make the calls that the plugin makes for the command line `words`."""
    _in_operator(site, "rook", "version")
    match words:
        case ["health"]:
            return "".join(
                _in_operator(site, "ceph", part, "-fjson", CONF) for part in ("-s", "df")
            )
        case ["operator", "restart"]:
            site.kubectl("rollout", "restart", demo.OPERATOR)
        case ["maintenance", "start", name]:
            _start_maintenance(site, name)
        case ["maintenance", "stop", name]:
            _stop_maintenance(site, name)
        case ["restore-deleted", kind, name]:
            _restore_deleted(site, f"{kind}/{name}")
        case ["mons", "restore-quorum", mon]:
            _restore_quorum(site, mon)
        case ["rook", "purge-osd", ids]:
            key = f"ROOK_CEPH_SECRET=$(ceph auth print-key client.admin {CONF})"
            purge = f"rook ceph osd remove --osd-ids={ids} --force-osd-removal=false"
            return _in_operator(site, "sh", "-c", f"{key} ROOK_CONFIG_DIR=/var/lib/rook {purge}")
        case _:
            return _in_operator(site, *words, CONF)
    return ""


def _in_operator(site: Site, *words: str) -> str:
    place = (demo.OPERATOR, "--container=rook-ceph-operator")
    return site.kubectl("exec", *place, "--", *words, timeout=LONGEST_WAIT_SECONDS)


def _patch(site: Site, name: str, **patch: object) -> None:
    site.kubectl("patch", name, "--type=merge", "--patch", json.dumps(patch))


def _start_maintenance(site: Site, name: str) -> None:
    """Replace a daemon's pod with one whose main container only sleeps."""
    copy = site.get("deployment", name)
    labels = copy["metadata"]["labels"] | {"ceph.rook.io/do-not-reconcile": "true"}
    copy["metadata"] = {"name": f"{name}-maintenance", "labels": labels}
    idle = {"command": ["sleep", "infinity"], "args": []}
    no_probes = dict.fromkeys(("livenessProbe", "startupProbe"))
    copy["spec"]["template"]["spec"]["containers"][0] |= idle | no_probes
    site.kubectl("scale", "deployment", name, "--replicas=0")
    site.kubectl("create", "--filename=-", stdin=json.dumps(copy))
    site.kubectl("rollout", "status", f"deployment/{name}-maintenance", timeout=300)


def _stop_maintenance(site: Site, name: str) -> None:
    site.kubectl("delete", "deployment", f"{name}-maintenance")
    site.kubectl("scale", "deployment", name, "--replicas=1")


def _restore_deleted(site: Site, name: str) -> None:
    """Create an object again whose deletion is pending, and keep the objects that it owns."""
    deleted = site.get(name)
    uid = deleted["metadata"].pop("uid")
    del deleted["metadata"]["resourceVersion"]
    site.kubectl("scale", demo.OPERATOR, "--replicas=0")
    for owned in site.get("secrets,configmaps,services,deployments,pvc")["items"]:
        metadata = owned["metadata"]
        if any(owner["uid"] == uid for owner in metadata.get("ownerReferences", ())):
            _patch(site, f"{owned['kind']}/{metadata['name']}", metadata={"ownerReferences": None})
    _patch(site, name, metadata={"finalizers": None})
    site.kubectl("create", "--filename=-", stdin=json.dumps(deleted))
    site.kubectl("scale", demo.OPERATOR, "--replicas=1")


def _restore_quorum(site: Site, mon: str) -> None:
    """Remove all other mons from the monmap of `mon`, so that it forms a quorum alone."""
    name, selector = f"rook-ceph-mon-{mon}", f"ceph_daemon_type=mon,ceph_daemon_id={mon}"

    def in_mon(script: str) -> str:
        (pod,) = site.names("pods", f"mon={mon}")
        return site.kubectl("exec", pod, "--container=mon", "--", "sh", "-ec", script)

    status = json.loads(in_mon(f"ceph daemon mon.{mon} mon_status --connect-timeout=10"))
    lost_endpoints = dict(
        entry.split("=") for entry in site.get(ENDPOINTS)["data"]["data"].split(",")
    )
    endpoint = lost_endpoints.pop(mon)
    others = [f"rook-ceph-mon-{other}" for other in lost_endpoints]
    site.kubectl("scale", "deployment", "rook-ceph-operator", *others, "--replicas=0")
    _start_maintenance(site, name)
    wait_until(lambda: len(site.names("pods", selector)) == 1, 60, "the mon has ended")
    program = (
        f"ceph-mon --id={mon} --fsid={status['monmap']['fsid']} --foreground "
        f"--keyring=/etc/ceph/keyring-store/keyring --public-addr={endpoint.rpartition(':')[0]} "
        f"--setuser-match-path=/var/lib/ceph/mon/ceph-{mon}/store.db"
    )
    in_mon(f"""{program} --extract-monmap=/tmp/monmap
        for other in {" ".join(lost_endpoints)}; do monmaptool /tmp/monmap --rm $other; done
        {program} --inject-monmap=/tmp/monmap""")
    _patch(site, ENDPOINTS, data={"data": f"{mon}={endpoint}"})
    _stop_maintenance(site, name)
    site.toolbox("ceph", "status", timeout=300)
    site.kubectl("delete", "deployment,service", *others, "--ignore-not-found")
    site.kubectl("scale", demo.OPERATOR, "--replicas=1")
