"""Lets the tests of hosts run with containers: `make test-long PART=… RUNTIME=podman`.

Tests name units and folders as the packages do. Here those names become cephadm's. The hosts keep
their packages, but only the tests' clients use them.
"""

import os
import re

PODMAN = os.environ.get("LAB_PODMAN") == "true"
# Pairs of a regular expression for a name with packages, and its replacement with containers.
_NAMES = (
    (
        r"ls /var/lib/ceph/(mon|mgr|osd)(?![\w/])",
        r"ls /var/lib/ceph/{fsid} | sed -n s/^\1[.]/ceph-/p",
    ),
    (r"ceph-(mon|mgr|osd|mds|nfs)@", r"ceph-{fsid}@\1."),
    (r"ceph-(?:radosgw|rbd-mirror|\*)@", "ceph-{fsid}@"),
    (r"(restart|-u) ceph-crash\b", r"\1 ceph-{fsid}@crash.$(hostname)"),
    (r"cephfs-mirror@", "ceph-{fsid}@cephfs-mirror."),
    (r"ceph-(mon|mgr|osd|mds)\.target", r"--all ceph-{fsid}@\1.*"),
    (
        r"/var/lib/ceph/(mon|mgr|osd|mds|nfs|rbd-mirror|\*)/(?:ceph-(?!77)|(?=\*))",  # 77: foreign
        r"/var/lib/ceph/{fsid}/\1.",
    ),
    (r"/var/lib/ceph/radosgw/ceph-", "/var/lib/ceph/{fsid}/"),
    (r"/var/lib/ceph/mon/removed-", "/var/lib/ceph/{fsid}/removed/mon/removed-"),
    (r"/var/lib/ceph/crash", "/var/lib/ceph/{fsid}/crash"),
    (r"/run/ceph/", "/run/ceph/{fsid}/"),
    (r"\bceph daemon ", "/usr/local/libexec/ceph-orchestrator/ceph daemon "),
)


def in_packages_terms(run, script):
    """Call `run` with cephadm's names in the script. Translate unit names in its output back."""
    if not any(re.search(old, script) for old, _ in _NAMES):
        return run(script)
    fsid = run("ls /var/lib/ceph | grep -m1 '^.\\{36\\}$' || true").strip()
    for old, new in _NAMES:
        script = re.sub(old, new.format(fsid=fsid), script)
    output = run(script).replace(f"ceph-{fsid}@rgw.", "ceph-radosgw@rgw.")
    return re.sub(rf"ceph-{fsid}@(mon|mgr|osd|mds|nfs)\.", r"ceph-\1@", output)
