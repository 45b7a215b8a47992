"""The order in which the steps of a plan run."""

from enum import IntEnum, auto


class Phase(IntEnum):
    """The place of a step in the plan. Steps of one phase keep the order of their planners."""

    BUDGETS = auto()  # PodDisruptionBudgets guard against node drains, so they come first
    LEAVE_CEPHADM = auto()  # cephadm would conflict with any other step
    LATE_HOSTS = auto()  # until then, the shutdown keeps their daemons from starting
    RETURNING_OSDS = auto()  # throttle their backfill before another step marks them in
    PACKAGES = auto()
    IMAGES = auto()
    ADOPTION_RECORD = auto()  # save the state that `release` restores, before it changes
    INTERRUPTED_KEYS = auto()  # some keyrings may have the new key already
    OSD_STARTS = auto()  # a stopped OSD need not wait while mons are replaced
    ADDON_STARTS = auto()  # clients of a virtual IP need not wait for rolling restarts
    MONS = auto()
    RETIREMENT = auto()  # a replacement OSD can reuse an id only after the old OSD is destroyed
    SETTINGS = auto()
    MGRS = auto()
    OSDS = auto()
    PROBE_TARGETS = auto()  # haproxy and the probe follow an RGW's new port before the next stops
    RESOURCES_BEFORE_RESTARTS = auto()  # a rolling restart of OSDs may take hours
    OSD_RESTARTS = auto()
    OSD_CLEANUP = auto()
    HOST_SERVICES = auto()
    MGR_MODULES = auto()  # each module change restarts the mgrs
    KEYS = auto()
    STRETCH_MODE = auto()
    DRAINED_HOSTS = auto()
    RESOURCES = auto()  # pools may need the new OSDs
    BACKFILL = auto()
    ADDONS = auto()
    REQUESTED_RESTARTS = auto()
    REMOVAL = auto()  # the deletion of the cluster, or its release to another tool
