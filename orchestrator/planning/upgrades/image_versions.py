"""Tells whether the version of Ceph in an image can run in Kubernetes."""

import re
import textwrap

from orchestrator.planning.upgrades.known_versions import NEWEST, OLDEST_IN_PODS

NO_IMAGE = "spec.cephVersion.image is empty; name an image of Ceph"
VERSION = re.compile(r"ceph version (\d+)\.(\d+)\.(\d+)")
TAG = re.compile(r":v?(\d+\.\d+\.\d+)(?!\d)[^/:@]*(?:@\w+:\w+)?$")


def image_error(version_output: str, image: str, *, allow_unsupported: bool) -> str:
    """Return the reason to reject a container image, or "" if the image is acceptable.

    `version_output` is the output of `ceph --version` in the image.
    """
    match = VERSION.search(version_output)
    if match is None:
        output = textwrap.shorten(version_output, 600, placeholder=" …")
        return f"no version of Ceph can be read from the image {image}: {output or 'no answer'}"
    version = tuple(int(part) for part in match.groups())
    text = ".".join(map(str, version))
    if version < OLDEST_IN_PODS:
        oldest = ".".join(map(str, OLDEST_IN_PODS))
        return (
            f"the image {image} holds Ceph {text}, and {oldest} is the oldest that is supported; "
            "name a newer one in spec.cephVersion.image"
        )
    if version[0] > NEWEST and not allow_unsupported:
        return (
            f"the image {image} holds Ceph {text}, and {NEWEST} is the newest that is supported; "
            "name an older one in spec.cephVersion.image, or set spec.cephVersion.allowUnsupported"
        )
    return ""


def tag_error(image: str, *, allow_unsupported: bool) -> str:
    """Return the reason to reject an image, judging only by the version in its tag, or ""."""
    if not image:
        return NO_IMAGE
    tag = TAG.search(image)
    if tag is None:
        return ""
    return image_error(f"ceph version {tag[1]}", image, allow_unsupported=allow_unsupported)
