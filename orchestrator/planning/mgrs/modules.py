"""Decides which mgr modules are turned on, turned off or restarted."""

from collections.abc import Collection, Iterator, Mapping
from urllib.parse import urlsplit

from orchestrator.model import addon_requests
from orchestrator.model.daemons import mgr_report
from orchestrator.model.facts import Cluster, DaemonType, MgrModules
from orchestrator.model.formats.raw import mapping_at, text_at
from orchestrator.model.plan import Action, Change, ModuleSetting, Reason, Service
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.subjects import Noun, Subject
from orchestrator.model.view import View
from orchestrator.planning.config import config
from orchestrator.planning.context import Context
from orchestrator.planning.mgrs import failed_modules
from orchestrator.planning.options import earlier_values, module_options
from orchestrator.planning.placement import host_choice
from orchestrator.shared.stored import ORCH_MODULE

ROOK_MODULE_NAME = "rook"
"""Rook's own mgr module. It needs Rook's operator, and crashes the mgr of Ceph 20.2.2 to 20.2.4."""

_OUR_BACKEND = f'the annotation {addon_requests.ORCH_BACKEND}: "true"'

ROOKS_MODULE = Reason(
    code="RookModuleOn",
    message="the mgr module rook is on, but it only works with Rook's operator: `ceph orch` and "
    "`ceph nfs export` fail. Turn it off: ceph orch set backend '' && ceph mgr module disable "
    f"rook. Then {_OUR_BACKEND} brings `ceph orch` back",
)
ROOKS_MODULE_IGNORED = Reason(
    code="RookModuleIgnored",
    message="spec.mgr.modules has rook, which only works with Rook's operator, and stays off. For "
    f"`ceph orch` and the dashboard's pages on hosts, disks and services, set {_OUR_BACKEND}",
)

FIELDS: Mapping[str, str] = {"dashboard": "spec.dashboard", "prometheus": "spec.monitoring"}
"""Modules that have their own field in the manifest. `spec.mgr.modules` has no effect on them."""

NEEDED_BY_RESOURCES = ("nfs", "mirroring", "snap_schedule")
"""A CephNFS or CephFilesystem may need these modules, so only `enabled: false` turns them off."""

MODULE_HEALTH_CHECKS = ("MGR_MODULE_DEPENDENCY", "MGR_MODULE_ERROR")
"""Ceph's health checks for mgr modules that cannot run until an admin fixes them."""


def desired_states(spec: CephClusterSpec) -> dict[str, bool]:
    """Return a map from each mgr module's name to whether the module must be on.

    The manifest says nothing about modules that are not in the map.
    """
    listed_states = {module.name: module.enabled for module in spec.mgr.modules}
    listed_states.pop(ROOK_MODULE_NAME, None)
    return {
        **listed_states,
        "dashboard": spec.dashboard.enabled,
        "prometheus": not spec.monitoring.metrics_disabled,
    }


def modules_to_change(context: Context, restarted: Collection[str] = ()) -> Iterator[ModuleSetting]:
    """Yield the mgr modules that must be turned on, turned off or restarted.

    The modules in `restarted` need no restart here, because an earlier step handles that.
    """
    cluster = context.view.cluster
    if cluster and "mgr_modules" in cluster.failed_queries:
        return
    module_lists = cluster.mgr_modules if cluster else MgrModules()
    for name, is_enabled in sorted(desired_states(context.spec).items()):
        # Skip a module that Ceph always runs, and one that should be on but cannot run.
        if name in module_lists.always_on or (is_enabled and not is_wanted(context, name)):
            continue
        if is_enabled != (name in module_lists.enabled):
            force = is_enabled and _is_newer_than_mgrs(context.view, name)
            yield ModuleSetting(name=name, enabled=is_enabled, force=force)
        elif cluster and is_enabled and name not in restarted:
            yield from _restart_if_url_differs(context, cluster, name)
    yield from _dropped_modules(context, module_lists)


def _dropped_modules(context: Context, module_lists: MgrModules) -> Iterator[ModuleSetting]:
    """Yield the modules that we turned on or off, and that the manifest no longer names.

    Each is `released`, that is, we stop managing it. A module that still has the state which we
    set, and had the other state before, is switched back. There are two exceptions: a module that a
    resource may need stays on, and one that cannot run stays off.
    """
    # The mons store the state that each module had before we changed it. 1 stands for on.
    record = earlier_values.stored_values("mgr-modules", context.view.cluster)
    states = dict.fromkeys(module_lists.enabled, 1)
    dropped = earlier_values.dropped(record, desired_states(context.spec), states)
    for name in dropped.names:
        is_on_now = name in module_lists.enabled
        unusable = name in module_lists.failed or _is_not_installed(context.view, name)
        if name not in dropped.values_to_restore:
            enabled = is_on_now
        elif is_on_now:
            enabled = name in NEEDED_BY_RESOURCES
        else:
            enabled = not unusable
        yield ModuleSetting(name=name, enabled=enabled, released=True)


def _restart_if_url_differs(
    context: Context, cluster: Cluster, name: str
) -> Iterator[ModuleSetting]:
    """Yield a restart of the module if its web server uses the wrong port or path.

    A module reads these options only when it starts.
    """
    url = cluster.mgr.services.get(name, "") if cluster.mgr.available else ""
    endpoint = expected_endpoint(context, cluster, name)
    if url and endpoint and not url_matches(url, endpoint):
        yield ModuleSetting(name=name, enabled=True, serves=endpoint)


def expected_endpoint(context: Context, cluster: Cluster, name: str) -> Service | None:
    """Return the port and the path that the web server of a mgr module should use.

    Return None to skip the check of the URL. This happens if the active mgr has its own
    option for this module, and the option is not from the manifest. An example for mgr `a`
    is `mgr/dashboard/a/server_port`.
    """
    active = cluster.mgr.active
    prefix = f"mgr/{name}/"
    options = {
        (setting.section, setting.name): setting.value
        for setting in config.manifest_settings(context)
    }
    for option in cluster.config:
        is_for_active_mgr = (
            option.name.startswith(f"{prefix}{active}/") or option.who == f"mgr.{active}"
        )
        if (
            is_for_active_mgr
            and option.name.startswith(prefix)
            and (option.who, option.name) not in options
        ):
            return None
    return module_options.web_endpoint(name, options, active)


def url_matches(url: str, endpoint: Service) -> bool:
    """Return whether the URL has the expected scheme, port and path."""
    parts = urlsplit(url)
    return (
        endpoint.port in (0, parts.port)
        and endpoint.scheme in ("", parts.scheme)
        and endpoint.path in ("", parts.path)
    )


def _is_newer_than_mgrs(facts: View, name: str) -> bool:
    """Return whether all mgrs have the module, but have not seen it. They look only at their start.

    A mgr that awaits its upgrade cannot load a module of the new packages.
    """
    known = facts.cluster.mgr_modules.available if facts.cluster else ()
    mgrs = list(facts.daemons(DaemonType.MGR))
    return bool(known and mgrs and name not in known) and all(
        name in host.mgr_modules and not facts.directive(host, mgr).is_pinned for host, mgr in mgrs
    )


def _is_not_installed(facts: View, name: str) -> bool:
    """Return whether the mgr module `name` is not installed.

    Normally, a running mgr reports which modules it has. If no mgr has run yet, look at the
    modules that are installed on the hosts.
    """
    module_lists = facts.cluster.mgr_modules if facts.cluster else MgrModules()
    if module_lists.available:
        return name not in module_lists.available and not _is_newer_than_mgrs(facts, name)
    hosts = host_choice.eligible_hosts(facts, DaemonType.MGR)
    installed = {module for host in hosts if host.reachable for module in host.mgr_modules}
    return bool(installed) and name not in installed


RESTARTING = "; all mgrs restart"
"""A note in the plan: Ceph restarts all mgrs whenever a module is turned on or off."""


def change(context: Context, module: ModuleSetting) -> Change:
    """Return the line of the plan for a module that is turned on, turned off or restarted."""
    cluster = context.view.cluster
    field = FIELDS.get(module.name, "spec.mgr.modules")
    subject = Subject(Noun.MGR_MODULE, module.name)
    # `serves` is set only for a restart. It has the endpoint that the module should listen at.
    if module.serves and cluster:
        url = cluster.mgr.services.get(module.name, "")
        reason = f"it serves at {url}, and {field} wants {_format_endpoint(module.serves)}"
        return Change(action=Action.RESTART, subject=subject, reason=reason)
    is_on_now = module.name in cluster.mgr_modules.enabled if cluster else None
    if module.released and module.enabled == is_on_now:  # we only stop managing it
        return earlier_values.release(subject)
    manifest_text = f"{field} has it {'on' if module.enabled else 'off'}"
    # For a released module, the reason is `earlier_values.WHY`: "the manifest no longer sets it".
    restarting = RESTARTING if cluster and cluster.mgr.available else ""
    return Change(
        action=Action.ENABLE if module.enabled else Action.DISABLE,
        subject=subject,
        reason=f"{earlier_values.WHY if module.released else manifest_text}{restarting}",
    )


def _format_endpoint(endpoint: Service) -> str:
    scheme = f"{endpoint.scheme}, " if endpoint.scheme else ""
    path = f" and {endpoint.path}" if endpoint.path not in ("", "/") else ""
    return f"{scheme}port {endpoint.port}{path}"


def notices(context: Context) -> Iterator[Reason]:
    """Report mgr modules that cannot be turned on or off as the manifest asks.

    Also report the module `rook` if it is on.
    """
    cluster = context.view.cluster
    enabled_now = cluster.mgr_modules.enabled if cluster else ()
    if ROOK_MODULE_NAME in enabled_now:
        yield ROOKS_MODULE
    elif _asks_for_rooks_module(context.spec) and ORCH_MODULE not in enabled_now:
        yield ROOKS_MODULE_IGNORED
    always_on = cluster.mgr_modules.always_on if cluster else ()
    states = desired_states(context.spec)
    future_states = dict.fromkeys(enabled_now, True) | states
    will_run = {name for name, is_enabled in future_states.items() if is_enabled}
    yield from failed_modules.notices(context.view, {*always_on, *will_run})
    yield from port_clashes(context.spec)
    for name, is_enabled in sorted(states.items()):
        if name in always_on:
            if not is_enabled and name != module_options.BALANCER:
                text = f"spec.mgr.modules has {name} off, but Ceph always runs it"
                yield Reason(code="MgrModuleAlwaysOn", message=text)
        elif is_enabled and _is_not_installed(context.view, name):
            yield Reason(code="UnknownMgrModule", message=_why_unknown(context.view, name))


def _why_unknown(view: View, name: str) -> str:
    """Say why the mgrs do not offer a module. The view has the packages that this plan installs."""
    hosts = {host.name: host for host, _ in view.daemons(DaemonType.MGR)}
    lacking = [host.name for host in hosts.values() if name not in host.mgr_modules]
    if len(lacking) == len(hosts):
        return f"the mgr has no module named {name}; its package may not be installed"
    if lacking:
        return f"the mgr module {name} stays off until its package is also on {', '.join(lacking)}"
    return f"the mgr module {name} stays off until the mgrs are upgraded"


def web_server_failures(context: Context) -> Iterator[Reason]:
    """Yield a reason if the dashboard or the metrics are wanted, and their module has failed."""
    cluster = context.view.cluster
    if cluster is None:
        return
    wanted = (name for name in FIELDS if is_wanted(context, name))
    failures = {name: mgr_report.module_failure(name, cluster) for name in wanted}
    for name, why in failures.items():
        # Both share one web server, so Ceph may blame one module for the failure of the other.
        if why or (any(failures.values()) and name not in cluster.mgr.services):
            text = f"{FIELDS[name]} is not served: {why or 'its module has no URL'}"
            yield Reason(code="MgrModuleFailed", message=f"{text}. Mend that, and restart the mgrs")


def _asks_for_rooks_module(spec: CephClusterSpec) -> bool:
    return any(module.enabled for module in spec.mgr.modules if module.name == ROOK_MODULE_NAME)


def port_clashes(spec: CephClusterSpec) -> Iterator[Reason]:
    ports = [port for _, port in module_options.ports(spec).values()]
    if len(set(ports)) < len(ports):
        text = f"the dashboard and the mgr's metrics both want port {ports[0]}, so only one can "
        text += "start; change spec.dashboard.port or spec.monitoring.port"
        yield Reason(code="MgrPortsClash", message=text)


def is_wanted(context: Context, name: str) -> bool:
    """Return whether a mgr module is enabled in the manifest, is installed, and can load."""
    unusable = _is_not_installed(context.view, name) or name in failed_modules.errors(context.view)
    return desired_states(context.spec).get(name, False) and not unusable


def health_error_text(cluster: Cluster) -> str:
    """Return what Ceph says about modules that failed or cannot run.

    The result is empty if there are none.
    """
    checks = mapping_at(cluster.status, "health", "checks")
    failing = (code for code in MODULE_HEALTH_CHECKS if code in checks)
    return "; ".join(text_at(checks, code, "summary", "message") or code for code in failing)
