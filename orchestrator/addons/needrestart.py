"""Stops needrestart from restarting Ceph daemons that are installed from packages.

After an update of a library such as libc, it would restart all of a host's daemons without asking
Ceph. Ubuntu 24.04 lets it do so unattended, on all hosts in the same morning.
"""

from orchestrator.addons import wanted
from orchestrator.addons.wanted import Addon, Group
from orchestrator.model.facts import Facts, Host

NAME = "needrestart"
_PATH = "/etc/needrestart/conf.d/ceph-orchestrator.conf"


def group(facts: Facts) -> Group:
    """Return the add-on for each host that has needrestart and a daemon from packages."""
    why = "it must not restart Ceph's daemons after an update of the host"
    addons = [
        Addon(name=NAME, host=host, reason=why, files={_PATH: wanted.render("needrestart.conf")})
        for host in facts.hosts.values()
        if host.system.needrestart and _has_packaged_daemon(host)
    ]
    return Group(names=(NAME,), addons=addons)


def _has_packaged_daemon(host: Host) -> bool:
    # The field `unit` is set only for a daemon in a container, which has its own libraries.
    return any(not daemon.unit for daemon in host.daemons)
