"""Translates manifest fields such as `spec.dashboard` into options of mgr modules.

These options are stored in the mons' config database before the first mgr starts, like
the options in `cephConfig`. As in Rook, an option is usually left out if its value equals
Ceph's default.
"""

from collections.abc import Collection, Iterator, Mapping

from orchestrator.model.formats import durations
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.plan import Service
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.options import option_values

SECTION = "mgr"
PROMETHEUS = "prometheus"
DASHBOARD = "dashboard"
BALANCER = "balancer"
PROMETHEUS_PORT = 9283
HTTP_PORT, HTTPS_PORT = 7000, 8443
"""Rook's default ports for the dashboard. Ceph's own default for HTTP is 8080."""

LOWEST_PORT = 1024
"""The lowest port that a mgr may use, because it runs as the unprivileged user `ceph`."""

BALANCER_MODE = "upmap"
PREFIXES_WITHOUT_RESTART = (
    "mgr/dashboard/PROMETHEUS_API_",
    "mgr/dashboard/ALERTMANAGER_API_",
    "mgr/balancer/",
    "mgr/crash/",
)
"""Options that a mgr module reads at every use. Changing them needs no restart."""


SERVING = (DASHBOARD, PROMETHEUS)


def enabled_web_modules(spec: CephClusterSpec) -> set[str]:
    """Return the enabled mgr modules that run a web server (`dashboard` and `prometheus`)."""
    is_enabled = {
        DASHBOARD: spec.dashboard.enabled,
        PROMETHEUS: not spec.monitoring.metrics_disabled,
    }
    return {name for name in SERVING if is_enabled[name]}


def options_from_spec(spec: CephClusterSpec) -> dict[tuple[str, str], str]:
    """Return the options of mgr modules that follow from the manifest, by section and name."""
    options = (*_prometheus(spec), *_dashboard(spec), *_balancer(spec))
    return {(SECTION, f"mgr/{name}"): value for name, value in options}


def _prometheus(spec: CephClusterSpec) -> Iterator[tuple[str, str]]:
    monitoring = spec.monitoring
    if monitoring.metrics_disabled:
        return
    if monitoring.port != PROMETHEUS_PORT:
        yield "prometheus/server_port", str(monitoring.port)
    interval = durations.seconds(monitoring.interval)
    if interval:
        yield "prometheus/scrape_interval", format(interval.normalize(), "f")


def _dashboard(spec: CephClusterSpec) -> Iterator[tuple[str, str]]:
    dashboard = spec.dashboard
    if not dashboard.enabled:
        return
    yield "dashboard/ssl", _format_bool(on=dashboard.ssl)
    yield f"dashboard/{_port_option(spec)}", str(dashboard_port(spec))
    if dashboard.url_prefix:
        yield "dashboard/url_prefix", dashboard.url_prefix
    if dashboard.prometheus_endpoint:
        yield "dashboard/PROMETHEUS_API_HOST", dashboard.prometheus_endpoint
        verify = _format_bool(on=dashboard.prometheus_endpoint_ssl_verify)
        yield "dashboard/PROMETHEUS_API_SSL_VERIFY", verify


def ports(spec: CephClusterSpec) -> dict[str, tuple[str, int]]:
    """Return (name of the port option, port) for each mgr module with a web server."""
    ports_by_module = {
        DASHBOARD: (_port_option(spec), dashboard_port(spec)),
        PROMETHEUS: ("server_port", spec.monitoring.port),
    }
    return {name: ports_by_module[name] for name in sorted(enabled_web_modules(spec))}


def _port_option(spec: CephClusterSpec) -> str:
    return "ssl_server_port" if spec.dashboard.ssl else "server_port"


def dashboard_port(spec: CephClusterSpec) -> int:
    """Return the port of the dashboard.

    As in Rook, a port below 1024 means the default port.
    """
    default = HTTPS_PORT if spec.dashboard.ssl else HTTP_PORT
    return spec.dashboard.port if spec.dashboard.port >= LOWEST_PORT else default


def _balancer(spec: CephClusterSpec) -> Iterator[tuple[str, str]]:
    """Yield the options that turn the balancer on or off.

    The module `balancer` itself is always on, so these options decide whether it does any work.
    """
    for module in spec.mgr.modules:
        if module.name == BALANCER:
            yield "balancer/active", _format_bool(on=module.enabled)
            if module.enabled:
                yield "balancer/mode", module.settings.balancer_mode or BALANCER_MODE


def _format_bool(*, on: bool) -> str:
    return "true" if on else "false"


def module_to_restart(option_name: str, mgrs: Collection[str]) -> str:
    """Return the mgr module that must restart to read this option, or "" for no restart.

    A module reads most options only when it starts. `mgrs` lists the running mgrs. An option for
    a single mgr needs a restart only if that mgr is running. For example, `mgr/dashboard/b/ssl`
    is only for mgr `b`.
    """
    if not option_name.startswith("mgr/") or option_name.startswith(PREFIXES_WITHOUT_RESTART):
        return ""
    _, module, *mgr_and_option = option_name.split("/")
    is_for_single_mgr = len(mgr_and_option) > 1
    if is_for_single_mgr and mgr_and_option[0] not in mgrs:
        return ""
    return module


def web_endpoint(
    module: str, options: Mapping[tuple[str, str], str], mgr: str = ""
) -> Service | None:
    """Return the port and the path that the web server of `module` should use.

    `options` has all wanted options, and `mgr` is the mgr that runs the module. Return None
    if the options do not name a port.
    """

    def option(name: str) -> str:
        common = options.get((SECTION, f"mgr/{module}/{name}"), "")
        return options.get((SECTION, f"mgr/{module}/{mgr}/{name}"), common)

    if module == PROMETHEUS and is_whole(option("server_port")):
        return Service(port=int(option("server_port")))
    if module == DASHBOARD and option("ssl"):
        ssl = option("ssl").lower() in option_values.TRUE
        port = option("ssl_server_port" if ssl else "server_port")
        if port and not is_whole(port):
            return None
        path = f"/{option('url_prefix').strip('/')}".rstrip("/")
        return Service(port=int(port or 0), scheme="https" if ssl else "http", path=f"{path}/")
    return None
