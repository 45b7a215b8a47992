"""The order in which the steps of a plan run."""

from enum import IntEnum, auto


class Phase(IntEnum):
    """The place of a step in the plan. Steps of one phase keep the order of their planners."""

    BUDGETS = auto()  # they guard against what others do, so they wait for nothing
    LEAVE_CEPHADM = auto()  # any other step would fight with it
    RETURNING_OSDS = auto()  # the throttle takes them in before anything else can
    PACKAGES = auto()
    IMAGES = auto()
    ADOPTION_RECORD = auto()  # the state that `release` restores, before anything changes it
    INTERRUPTED_KEYS = auto()  # some keyrings may have the new key already
    MONS = auto()
    RETIREMENT = auto()  # a new OSD can have an id only after the old OSD was destroyed
    SETTINGS = auto()
    MGRS = auto()
    OSDS = auto()
    RESOURCES_BEFORE_RESTARTS = auto()  # a rolling restart of OSDs may take hours
    OSD_RESTARTS = auto()
    OSD_CLEANUP = auto()
    HOST_SERVICES = auto()
    MGR_MODULES = auto()  # each change of them restarts the mgrs
    KEYS = auto()
    STRETCH_MODE = auto()
    DRAINED_HOSTS = auto()
    RESOURCES = auto()  # pools may need the new OSDs
    BACKFILL = auto()
    ADDONS = auto()
    REQUESTED_RESTARTS = auto()
    REMOVAL = auto()  # the deletion of the cluster, or its release to another tool
