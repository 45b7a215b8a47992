"""Pulls Ceph's container image on a host, or switches the host back to packages.

The option `state` is one of these:

- `pulled`: only pull the image
- `used`: pull it, and run Ceph's commands and new daemons from it
- `packages`: run them from the packages again
- `pruned`: remove former images

The host's state file names the image in use (field `image`) and the one pulled last (`pulled`).
Its field `packages` says that the host has switched back to packages.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_image
short_description: Take Ceph from an image
version_added: 0.2.0
description:
  - Installs the container engine and LVM if they are missing, pulls the image, and checks the
    image's CPU architecture, Ceph release and Python. No daemon restarts.
  - The other modules read the result from C(/var/lib/ceph-orchestrator/containers.json). There
    C(image) is the host's image, and C(aliases) are its other names. C(pulled) is an image that is
    not used yet, and C(known) lists images to remove once nothing uses them. C(packages) says that
    new daemons run from packages. C(engine) is set only for Docker.
extends_documentation_fragment: [ceph_orchestrator.ceph.changing]
options:
  name:
    description: The image, with its registry.
    type: str
    default: ""
  digest:
    description: The digest to which the name resolved on other hosts, as
      C(REPOSITORY@sha256:DIGEST).
    type: str
    default: ""
  state:
    description:
      - V(pulled) only pulls the image. With V(used), Ceph's commands and new daemons also run from
        it.
      - With V(packages), they run from the packages again. V(pruned) removes former images.
    type: str
    choices: [pulled, used, packages, pruned]
    default: used
  runtime:
    description: The container engine for a host that has no containers. The default is the engine
      that was used last, or podman.
    type: str
    choices: [packages, podman, docker]
  username:
    description: The user for the image's registry.
    type: str
    default: ""
  password:
    description: That user's password. The host does not keep it.
    type: str
    default: ""
  install:
    description: Whether missing packages may be installed.
    type: bool
    default: true
  timeout:
    description: Seconds for the pull.
    type: float
    default: 3600
attributes:
  diff_mode:
    description: There is no diff.
    support: none
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Take Ceph from an image
  ceph_orchestrator.ceph.ceph_image:
    name: quay.io/ceph/ceph:v20.2.5
"""

RETURN = r"""
actions:
  description: What was done.
  returned: success
  type: list
  elements: str
  sample: [install podman]
"""


from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.common import host_image, image_view, layout, managed_file
from ..module_utils.common.managed_file import HostError
from ..module_utils.daemon import container_setup
from ..module_utils.packages import images, installation
from ..module_utils.systemd import systemctl


def _install(module: AnsibleModule) -> list[str]:
    """Install the packages that containers need, and start Docker if the host uses it."""
    names = images.missing_packages()
    if names and not (module.params["install"] and installation.manager_name()):
        raise HostError(f"install {', '.join(names)} on this host, whose packages are not managed")
    if names and not module.check_mode:
        installation.install_from_host_repositories(names)
        if more := images.missing_packages():
            installation.install_from_host_repositories(more)
    if layout.engine() == layout.DOCKER and not module.check_mode:
        systemctl.run("start", ["docker.service"])
    return [f"install {name}" for name in names]


def _pull_and_select(module: AnsibleModule) -> list[str]:
    parameters = module.params
    state_before = host_image.read_state_file()
    name = parameters["name"]
    should_use = parameters["state"] == "used"
    if bool(parameters["username"]) != bool(parameters["password"]):
        raise HostError("ceph_secrets.registry needs the keys username and password")
    stored_digests = {}  # the digests of the images in the state file, by name
    for field in ("image", "pulled"):
        if stored_image := state_before.get(field):
            stored_digests[stored_image["name"]] = stored_image["digest"]
    actions = _install(module)
    if module.check_mode:
        return actions if name in stored_digests else [*actions, f"pull {name}"]
    digest = parameters["digest"] or stored_digests.get(name, "")
    login = parameters if parameters["username"] else {}
    image = images.pull(name, digest, login, parameters["timeout"])
    if should_use:
        for folder in ("/etc/ceph", "/var/log/ceph", "/var/lib/ceph"):
            managed_file.make_folder(folder, "root", 0o755)
        container_setup.install_commands()  # wrappers that run `ceph` and others from the image
        container_setup.mask_packaged_rule()  # the packages' udev rule for OSD volumes
        images.set_host_image(image)
    elif image != state_before.get("image"):
        images.update_state_file(pulled=image)
    if host_image.read_state_file() != state_before:
        actions.append(f"{'use' if should_use else 'pull'} {image['digest']}")
    return actions


def _switch_to_packages(module: AnsibleModule) -> list[str]:
    if not container_setup.uses_containers():
        return []
    if not module.check_mode:
        # Remove the links to the command wrappers, and unmask the packages' udev rule.
        for link in (*container_setup.command_symlinks(), *container_setup.rule_masks()):
            link.unlink()
        images.update_state_file(packages=True)
    return ["use the packages"]


def _prune(module: AnsibleModule) -> list[str]:
    actions = [f"remove {name}" for name in images.unused_images()]
    if actions and not module.check_mode:
        images.remove_unused()
        # On a host that is back on packages and has no container left, remove the setup for them.
        if host_image.read_state_file().get("packages") and not layout.containers():
            for path in (*container_setup.unit_paths(layout.conf_fsid()), image_view.RECORD):
                path.unlink(missing_ok=True)
    return actions


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    if module.params["state"] == "packages":
        actions = _switch_to_packages(module)
    elif module.params["state"] == "pruned":
        actions = _prune(module)
    else:
        actions = _pull_and_select(module)
    return {"changed": bool(actions), "actions": actions}


def main() -> None:
    states = ["pulled", "used", "packages", "pruned"]
    module = AnsibleModule(
        argument_spec={
            "name": {"type": "str", "default": ""},
            "digest": {"type": "str", "default": ""},
            "state": {"type": "str", "choices": states, "default": "used"},
            "runtime": {"type": "str", "choices": ["packages", "podman", "docker"]},
            "username": {"type": "str", "default": ""},
            "password": {"type": "str", "default": "", "no_log": True},
            "install": {"type": "bool", "default": True},
            "timeout": {"type": "float", "default": 3600.0},
        },
        supports_check_mode=True,
    )
    # Tell the helper modules which runtime the task asks for.
    layout.CALLER.runtime = module.params["runtime"] or ""
    managed_file.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
