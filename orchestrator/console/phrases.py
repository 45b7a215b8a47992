"""Chooses the wording for steps and changes in text output. JSON output keeps the raw names.

A change's subject can be a part of something else, which is then in `subject.of`. An example is the
disk of an OSD.
"""

from collections.abc import Callable

from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.phases import Phase
from orchestrator.model.plan import (
    Action,
    AdoptionStep,
    CephadmStep,
    Change,
    ConfigStep,
    CreationStep,
    DecommissionStep,
    MonStep,
    MoveStep,
    Plan,
    Step,
)
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.wording import pluralize

_TITLES = {
    Phase.BUDGETS: "disruption budgets",
    Phase.LEAVE_CEPHADM: "take-over from cephadm",
    Phase.LATE_HOSTS: "hosts that missed the start",
    Phase.RETURNING_OSDS: "backfill",
    Phase.PACKAGES: "packages",
    Phase.IMAGES: "container images",
    Phase.ADOPTION_RECORD: "adoption",
    Phase.INTERRUPTED_KEYS: "keys",
    Phase.OSD_STARTS: "OSDs",
    Phase.ADDON_STARTS: "add-ons",
    Phase.MONS: "mons",
    Phase.RETIREMENT: "drain and maintenance",
    Phase.SETTINGS: "settings",
    Phase.MGRS: "mgrs",
    Phase.OSDS: "OSDs",
    Phase.RESOURCES_BEFORE_RESTARTS: "pools and services",
    Phase.OSD_RESTARTS: "OSDs",
    Phase.OSD_CLEANUP: "OSDs",
    Phase.HOST_SERVICES: "host services",
    Phase.MGR_MODULES: "mgr modules",
    Phase.KEYS: "keys",
    Phase.STRETCH_MODE: "stretch mode",
    Phase.DRAINED_HOSTS: "drained hosts",
    Phase.RESOURCES: "pools and services",
    Phase.BACKFILL: "backfill",
    Phase.PROBE_TARGETS: "add-ons",
    Phase.ADDONS: "add-ons",
    Phase.REQUESTED_RESTARTS: "restart",
    Phase.REMOVAL: "removal",
}

_PHRASES_OF_PARTS = {
    (Action.SET, "disk"): ("reserve", "disk of the removed {}"),
    (Action.SET, "our note"): ("set", "deletion policy of {}"),
    (Action.RELEASE, "id"): ("free", "id of {}"),
    (Action.RELEASE, "request"): ("finish", "replacement of {}"),
    (Action.REMOVE, "request"): ("end", "drain of {}"),
}
"""The verb and the object to show, by the action and the name of a part of an OSD or of a pool.

`{}` stands for the OSD or the pool. "our note" is the tag on a pool that names the resource which
owns it, and says whether the pool stays when that resource is deleted.
"""


def title(step: Step) -> str:
    """Return what the step is about, such as `mons`."""
    if isinstance(step, ConfigStep):
        return _TITLES[Phase.SETTINGS]  # it may prepare a step of any phase
    if isinstance(step, MoveStep):
        return _TITLES[Phase.BACKFILL]
    if isinstance(step, AdoptionStep | CephadmStep) and step.phase is Phase.REMOVAL:
        return "release"
    return "new cluster" if isinstance(step, CreationStep) else _TITLES[step.phase]


def verbs_of(plan: Plan) -> Callable[[Change], str]:
    """Return a function that gives the verb to display for a change of this plan.

    For example, an update that stops an OSD is shown as a restart.
    """
    restarting_osds = {str(osd) for osd in plan.restarts.waiting} if plan.restarts else set()

    def verb(change: Change) -> str:
        if phrase := _phrase_of_part(change):
            return phrase[0]
        # This action has nothing to do with the command `orchestrator release`. It lets throttled
        # data move, or returns a host to service.
        if change.action is Action.RELEASE:
            step = next((step for step in plan.steps if change in step.changes), None)
            if isinstance(step, MoveStep):
                return "backfill"
            if isinstance(step, DecommissionStep) and change.subject.noun is Noun.HOST:
                return "return"
        is_osd_update = change.action is Action.UPDATE and change.subject.noun is DaemonType.OSD
        return (
            Action.RESTART
            if is_osd_update and change.subject.name in restarting_osds
            else change.action
        )

    return verb


def subject(change: Change) -> str:
    """Return the name of what is changed, as the terminal shows it."""
    if phrase := _phrase_of_part(change):
        return phrase[1].format(change.subject.of)
    if getattr(change.subject, "noun", None) is Noun.SERVICE:
        # A service such as `drain.rgw.objects` takes a gateway out of haproxy before it stops.
        program, _, service = change.subject.name.partition(".")
        if program == "drain":
            return f"haproxy hook of {service}"
    return change.subject


def _phrase_of_part(change: Change) -> tuple[str, str] | None:
    is_part = getattr(change.subject, "of", None) is not None
    return _PHRASES_OF_PARTS.get((change.action, change.subject.name)) if is_part else None


def shown_changes(step: Step, *, verbose: bool = False) -> tuple[Change, ...]:
    """Return a step's changes, with a new cluster's default options summarized as one change."""
    first_step = step.parts[0] if isinstance(step, CreationStep) else step
    settings = first_step.settings if isinstance(first_step, MonStep) and not verbose else ()
    defaults = {
        Subject(Noun.OPTION, f"{option.section}/{option.name}")
        for option in settings
        # An option that is not `owned` is a default: we set it once, and do not manage it.
        if not option.owned
    }
    if len(defaults) <= 1:
        return step.changes
    summary = Change(
        action=Action.SET,
        subject=Subject(Noun.PART, pluralize(len(defaults), "default option")),
        reason="new cluster; -v lists them",
    )
    folded = (summary if change.subject in defaults else change for change in step.changes)
    return tuple(dict.fromkeys(folded))
