"""Documents the option `daemons`, for modules that take daemons of any type."""

from __future__ import annotations

from ..module_utils.shared import daemon_types

_NAMED = f"""
options:
  daemons:
    type: list
    elements: dict
    suboptions:
      type:
        description: The kind of daemon, as in its name.
        type: str
        choices: [{", ".join(daemon_types.TYPES)}]
        required: true
      id:
        description: The daemon's id, as in its name.
        type: str
        required: true
"""

_DESCRIBED = """\
      record:
        description: A hash of the desired configuration, stored so that later runs detect changes.
        type: str
        default: ""
      program:
        description: The program that must be installed. By default it is that of the type.
        type: str
        default: ""
      data_dir:
        description: The folder of its data.
        type: path
        required: true
      owner:
        description: User and group of the data.
        type: str
        default: ceph
      init:
        description: Commands that create the data directory, in order.
        type: list
        elements: dict
        default: []
        suboptions: &step
          argv:
            description: The command.
            type: list
            elements: str
            required: true
          creates:
            description: The path that the command creates. The command runs only if it is missing.
            type: path
            required: true
          staging:
            description:
              - A folder that the command fills. Its entries are then moved to the parent folder.
            type: path
            default: ""
      before_start:
        description:
          - Commands that the supervisor runs before each start.
          - If its path is missing while the daemon runs, the command runs at once.
        type: list
        elements: dict
        default: []
        suboptions: *step
      environment:
        description: Environment of the process. A change restarts the daemon.
        type: dict
        default: {}
      settings:
        description: Settings for the daemon's own section of C(ceph.conf).
        type: dict
        default: {}
      resources:
        description:
          - Limits for the daemon. A change does not restart it.
        type: dict
        default: {}
        suboptions:
          memory_limit:
            description: Bytes of memory. 0 means no limit.
            type: int
            default: 0
          cpu_limit:
            description: Thousandths of a CPU. 0 means no limit.
            type: int
            default: 0
      state:
        description: Whether the daemon must exist.
        type: str
        choices: [present, absent]
        default: present
      data:
        description:
          - What happens to the data directory of an absent daemon. V(keep) leaves it, V(aside)
            renames it within its parent folder, and V(delete) deletes it. A directory in memory is
            always unmounted.
        type: str
        choices: [keep, aside, delete]
        default: keep
      restart:
        description:
          - Whether the daemon may be restarted. If it needs a restart that is not allowed, nothing
            about it is changed, and the result lists it as waiting.
        type: bool
        default: true
      restart_on:
        description:
          - Other content that the daemon reads only when it starts. A change restarts the daemon.
        type: str
        default: ""
      given_files:
        description:
          - Under systemd, files that only the daemon may read, each with C(name) and C(key) of a
            secret. The file C(NAME) is C(given-NAME) in I(data_dir).
          - If its name is a path below C(/var/rgw), the daemon sees it there.
        type: dict
        default: {}
      mounts:
        description: Under systemd, the host path to mount at each of these paths below C(/var/rgw).
        type: dict
        default: {}
      about:
        description: Information that other supervisors show. It has no effect under systemd.
        type: dict
        default: {}
"""


class ModuleDocFragment:
    # The yamllint of ansible-test crashes on a computed text, unless it has an annotation.
    DOCUMENTATION: str = _NAMED
    DESCRIBED: str = _NAMED + _DESCRIBED
