"""Pulls Ceph's image, checks that it can be used, and removes images that are no longer used.

The host's state file (`host_image.read_state_file()`) has `image` (in use), `pulled` (downloaded
but not yet in use), `aliases` (other names of the image in use), `known` (images that we may remove
once they are unused) and `packages` (set if the host has switched to packages).
"""

from __future__ import annotations

import base64
import json
import os
import re
import subprocess
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import host_image, image_view, layout, managed_file, program
from ..common.managed_file import HostError
from ..shared.secret_values import as_typed
from ..systemd.supervisor import Programs
from . import installation

if TYPE_CHECKING:
    from collections.abc import Mapping

_SECONDS = 120.0
_CEPHADM_AUTH_FILE = Path("/etc/ceph/podman-auth.json")
_CATATONIT = Path("/usr/libexec/podman/catatonit")
_TAG = re.compile(r":v?(\d\d(?:\.\d+){0,2})(?:[-@]|$)")
_IMAGE_ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
_REMEDY = "name another image in spec.cephVersion.image"
_USABLE_PYTHON = "import sys, rados; sys.exit(sys.version_info < (3, 9))"


def missing_packages() -> list[str]:
    """List the packages that this host lacks for containers.

    ceph-volume uses the host's LVM. Debian's container engines only recommend the other packages.
    Docker's client may be a separate package. We can detect that only after dockerd is installed.
    """
    path_of = Programs().path_of
    is_debian = installation.manager_name() == "apt"
    engine = path_of(layout.engine())
    # Each dict maps a package to a value that is true if the package is present or not needed.
    podman_packages = {
        "podman": engine,
        "catatonit": not is_debian or path_of("catatonit") or _CATATONIT.exists(),
    }
    docker_packages = {
        "docker.io" if is_debian else "docker-ce": engine or path_of("dockerd"),
        "docker-cli": engine or not path_of("dockerd"),
    }
    present = {
        **(docker_packages if layout.engine() == layout.DOCKER else podman_packages),
        "lvm2": path_of("lvcreate"),
        "ca-certificates": not is_debian or engine or path_of("update-ca-certificates"),
    }
    return [package for package in present if not present[package]]


def repository(name: str) -> str:
    """Return an image's name without its tag and digest."""
    path, slash, last = name.partition("@")[0].rpartition("/")
    return f"{path}{slash}{last.partition(':')[0]}"


def pull(name: str, digest: str, login: Mapping[str, str], seconds: float) -> dict[str, Any]:
    """Pull and check the image `name`. With a `digest`, pull exactly that image instead.

    Return the image's description. An image that is named by a digest is pulled only if it is
    missing. A new image is added to `known`. Raise HostError if this host cannot use the image.
    """
    if digest:
        source = digest
    elif "@" in name:
        source = f"{repository(name)}@{name.partition('@')[2]}"  # without its tag
    else:
        source = name
    is_tag_only = not digest and "@" not in name
    details_before_pull = _inspect(source)
    if is_tag_only or not details_before_pull:
        _download(source, login, seconds)
    details = _inspect(source)
    host_state = host_image.read_state_file()
    pinned = source if "@" in source else f"{repository(source)}@{_digest(source, details)}"
    if details["Id"] != details_before_pull.get("Id"):
        update_state_file(known=sorted({*host_state.get("known", ()), pinned}))
    machine = os.uname().machine
    host_architecture = _IMAGE_ARCHITECTURES.get(machine, machine)
    if details["Architecture"] != host_architecture:
        text = f"is for {details['Architecture']} processors, and this host has {host_architecture}"
        raise HostError(f"the image {name} {text}; {_REMEDY}")
    # Mount the image. `root` is the folder with its files.
    root = image_view.root_of(pinned, layout.engine())
    image = describe(name, pinned, root)
    _check_version(name, image["version"], root)
    check_python(name, root)
    # Existing containers' files belong to the user ceph of the present image, so its uid must stay.
    if layout.containers() and (uid := host_state.get("image", image)["uid"]) != image["uid"]:
        text = f"its user ceph has the id {image['uid']}, and the daemons' files belong to {uid}"
        raise HostError(f"the image {name} cannot follow the present one: {text}; {_REMEDY}")
    return image


def _digest(source: str, details: Mapping[str, Any]) -> str:
    """Return the digest of a pulled image, from the output of `image inspect`.

    Docker has one digest for each repository, and omits the registry's name if it is Docker Hub.
    """
    repo_digests = (name.partition("@") for name in details.get("RepoDigests") or ())
    matching = (
        digest for name, __, digest in repo_digests if f"/{repository(source)}".endswith(f"/{name}")
    )
    if digest := details.get("Digest") or next(matching, ""):
        return str(digest)
    raise HostError(f"the image {source} has no digest; push it to a registry")


def _download(source: str, login: Mapping[str, str], seconds: float) -> None:
    with tempfile.TemporaryDirectory(dir="/run") as folder:
        file = Path(folder, "config.json") if login else _CEPHADM_AUTH_FILE
        if login:
            username, password = as_typed(login["username"]), as_typed(login["password"])
            pair = base64.b64encode(f"{username}:{password}".encode()).decode()
            file.write_text(json.dumps({"auths": {source.partition("/")[0]: {"auth": pair}}}))
        if layout.engine() == layout.DOCKER:
            command = ["docker", f"--config={folder}", "pull"] if login else ["docker", "pull"]
        elif file.exists():
            command = ["podman", "pull", f"--authfile={file}"]
        else:
            command = ["podman", "pull"]
        try:
            program.run([*command, "--quiet", "--", source], seconds)
        except program.ProgramError as error:
            last_line = program.last_output_lines(error.output).rpartition("\n")[2]
            remedy = "check spec.cephVersion.image, and that this host reaches the registry"
            if re.search("authentic|authoriz|denied", last_line):
                remedy = "check the name, and username and password in ceph_secrets.registry"
            raise HostError(f"the image {source} cannot be pulled; {remedy}. {last_line}") from None


def _inspect(name: str) -> dict[str, Any]:
    with suppress(program.ProgramError):
        output = program.run([layout.engine(), "image", "inspect", name], _SECONDS)
        return dict(json.loads(output)[0])
    return {}


def describe(name: str, digest: str, root: Path) -> dict[str, Any]:
    version = Programs(root).version([])
    uid, gid = host_image.ceph_uid_gid_in(root) if version else (0, 0)
    return {"name": name, "digest": digest, "version": version, "uid": uid, "gid": gid}


def _check_version(name: str, version: str, root: Path) -> None:
    if not version:
        raise HostError(f"the image {name} has no Ceph; {_REMEDY}")
    tag = _TAG.search(name.rpartition("/")[2].partition("@")[0])
    if tag and not f"{version.partition('-')[0]}.".startswith(f"{tag[1]}."):
        raise HostError(f"the image {name} has Ceph {version}, not {tag[1]}; {_REMEDY}")
    if problem := _failure(root, "ceph-mon", "--version"):  # it may need a newer processor
        raise HostError(f"the image {name} does not run on this host ({problem}); {_REMEDY}")


def check_python(name: str, root: Path) -> None:
    if _failure(root, "python3", "-Ic", _USABLE_PYTHON):
        raise HostError(
            f"the image {name} has no Python 3.9 or newer with rados; Ceph's own images have it "
            "from 17.2.9 and 18.2.4 on. If cephadm runs an older one, upgrade with cephadm first"
        )


def _failure(root: Path, *command: str) -> str:
    """Run a command from the image at `root`. Return its error text, or "" on success."""
    options = host_image.subprocess_options(root, program.environment_with({}))
    try:
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=_SECONDS, check=False, **options
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        return str(error)
    if done.returncode == 0:
        return ""
    return str(done.stderr.strip() or f"exit code {done.returncode}")


def set_host_image(image: Mapping[str, Any]) -> None:
    """Make `image` the host's image. Containers that run it under another name need no restart."""
    host_state = host_image.read_state_file()
    image_id = _inspect(image["digest"])["Id"]
    names = {container.image for container in layout.containers() if container.image}
    # When we adopt a host and keep its image, all its containers count as running that image.
    is_take_over = "image" not in host_state and image["name"] == host_image.name()
    aliases = [name for name in names if is_take_over or _inspect(name).get("Id") == image_id]
    former_images = {daemon.image for daemon in layout.daemons_with_data_folder() if daemon.image}
    known = sorted({*host_state.get("known", ()), *former_images, image["digest"]})
    update_state_file(image=image, pulled=None, packages=None, aliases=sorted(aliases), known=known)


def update_state_file(**fields: object) -> None:
    """Update fields of the host's state file for images. An empty value deletes its field."""
    fields["engine"] = layout.engine().replace(layout.PODMAN, "")  # the default is not stored
    state = {
        name: value for name, value in {**host_image.read_state_file(), **fields}.items() if value
    }
    text = json.dumps(state, indent=1, sort_keys=True) + "\n"
    managed_file.write(managed_file.ManagedFile(str(image_view.RECORD), text))


def _images_in_use() -> set[str]:
    host_state = host_image.read_state_file()
    containers = layout.containers()
    switched_to_packages = host_state.get("packages") and not containers
    images = {container.image for container in containers}
    if not switched_to_packages:
        images.update(
            host_state[field]["digest"] for field in ("image", "pulled") if host_state.get(field)
        )
    return {image for image in images if image}


def unused_images() -> list[str]:
    """List the Ceph images that this host used for the cluster earlier and no longer needs."""
    return sorted({*host_image.read_state_file().get("known", ())} - _images_in_use())


def remove_unused() -> None:
    needed_ids = {_inspect(name).get("Id") for name in _images_in_use()}
    to_remove = unused_images()
    for name in to_remove:
        details = _inspect(name)
        if details and details["Id"] not in needed_ids:
            tags = (tag for tag in details["RepoTags"] or () if repository(tag) == repository(name))
            with suppress(OSError):
                image_view.unmount(name, layout.engine())
            with suppress(HostError):  # somebody else's container still uses the image
                program.run([layout.engine(), "rmi", *tags, details["Id"]], _SECONDS)
    update_state_file(
        known=[
            name for name in host_image.read_state_file().get("known", ()) if name not in to_remove
        ]
    )
