"""Simulated hosts with a simulated Ceph, in place of Ansible.

Each playbook is a list of small operations. A test can interrupt it after any of them. Reports have
the same form as those of `ceph_host_info`, so their parsing is tested too.
"""

from tests.fakes.machines.hosts import Disk, Machine, Unit
from tests.fakes.machines.room import Machines

__all__ = ["Disk", "Machine", "Machines", "Unit"]
