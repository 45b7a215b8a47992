"""Images on simulated hosts, and daemons that move between packages and containers."""

from functools import partial


def report(machine, unit):
    """Return the additional facts of a daemon that runs in a container."""
    if not unit.image:
        return {}
    outdated = "it has another image" if machine.image not in {"", unit.image} else ""
    return {
        "unit": f"ceph-f@{unit.type}.{unit.id}.service",
        "image": unit.image,
        "outdated": outdated,
    }


def play(ceph, variables):
    """Simulate `image.yml`: each host pulls an image, begins to use it, or returns to packages."""
    for host in variables.targets:
        given = variables.hosts[host]
        name = given["image_name"]
        version = name.rpartition(":v")[2]
        image = {"name": name, "digest": f"ceph@sha256:{version}", "version": version}
        change = {
            "pulled": {"pulled": image},
            "used": {"image": image, "in_use": True, "has_commands": True},
            "packages": {"in_use": False, "has_commands": False},
        }[given["image_state"]]
        ceph.act(f"image.yml on {host}", partial(ceph.machines[host].containers.update, change))
