"""`make image`, with the lab's Debian and kubectl in place of the published images."""

from importlib.metadata import version

import pytest

from lab import podman, proc
from lab.kubernetes import operator_image

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]
IMAGE = "localhost/ceph-orchestrator-made:test"
PROGRAMS = """
orchestrator --version
python -c 'import kubernetes, rados'
ansible-doc --type connection kubernetes.core.kubectl >/dev/null
ceph --version
kubectl version --client
"""


def test_one_command_builds_an_image_whose_programs_start():
    make = ("make", "--directory", str(operator_image.ROOT), "image", f"IMAGE={IMAGE}")
    proc.run([*make, *operator_image.make_variables()], timeout=1200)
    try:
        shell = ("--rm", "--network=none", *podman.limits(), "--entrypoint=sh")
        output = podman.run("run", *shell, IMAGE, "-ec", PROGRAMS)
    finally:
        podman.run("rmi", IMAGE)
    assert version("ceph-orchestrator") in output.splitlines()[0]
