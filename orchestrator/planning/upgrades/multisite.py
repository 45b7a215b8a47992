"""Keeps multisite sync working during an upgrade to RGWs that check signatures strictly.

These RGWs reject requests from older RGWs of other zones, unless `rgw_sigv4_insecure` is set. That
option disables a security fix, and only the user knows when the last site is upgraded. So we never
set or remove it ourselves.

`STRICT_SIGNATURES` contains the Ceph versions with the strict check. `OWN_SIGNATURES` contains
those with a bug in it: they can reject even the requests of their own zones.
"""

from collections.abc import Collection, Iterator

from orchestrator.model.daemons.upgrade import UpgradeBlocker
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.model.view import View
from orchestrator.planning.options import option_values
from orchestrator.planning.upgrades import releases
from orchestrator.planning.upgrades.known_versions import OWN_SIGNATURES, STRICT_SIGNATURES
from orchestrator.planning.upgrades.releases import Version

OPTION = "rgw_sigv4_insecure"
_REMEDY = (
    f"run `ceph config set client.rgw {OPTION} true --force`, or set that option in the store's "
    "gateway.rgwConfig"
)


def blockers(
    spec: CephClusterSpec, cluster: Cluster, target: Version, lenient_zones: Collection[str]
) -> Iterator[UpgradeBlocker]:
    """Yield a blocker while a gateway with peer zones would start without the option.

    The gateways of `lenient_zones` get the option from their manifests when they restart.
    `cluster.gateways_with_peers` maps each gateway whose zone has peers to that zone. It is None if
    the period could not be read.
    """
    if spec.skip_upgrade_checks or not _becomes_strict(cluster, target):
        return
    if cluster.gateways_with_peers is None:
        if not _is_stored_for("client.rgw", cluster):
            text = (
                "the RGWs wait until `radosgw-admin period get` tells whether their zones have "
                "peers; it does not answer while the PGs of the pool .rgw.root are inactive"
            )
            yield UpgradeBlocker(code="UpgradeWaits", message=text)
        return
    strict_zones = {
        zone
        for gateway, zone in cluster.gateways_with_peers.items()
        if zone not in lenient_zones and not _is_stored_for(f"client.rgw.{gateway}", cluster)
    }
    for zone in sorted(strict_zones):
        text = (
            f"no RGW is upgraded, because with Ceph {releases.format_version(target)} the zone "
            f"{zone} would reject the requests of its older peers; {_REMEDY}"
        )
        yield UpgradeBlocker(code="MultisiteSignatures", message=text, transient=False)


def notices(view: View) -> Iterator[Reason]:
    """Advise setting the option before the gateways are upgraded, and removing it afterwards."""
    cluster = view.cluster
    upgrade = view.upgrade
    if cluster is None:
        return
    if upgrade is None:
        running = releases.count_daemons_by_version(cluster, DaemonType.RGW)
        if any(version in STRICT_SIGNATURES for version in running) and _is_in_use(view, cluster):
            text = f"{OPTION} turns off the fix for CVE-2026-54330; remove it when all sites of "
            yield Reason(
                code="MultisiteSignatures",
                message=f"{text}the realm are upgraded{_fixed_version_hint(running)}",
            )
    elif (
        _becomes_strict(cluster, releases.parse_version(upgrade.target))
        and cluster.gateways_with_peers is None
        and not _is_in_use(view, cluster)
    ):
        text = (
            f"RGWs of Ceph {upgrade.target} reject the requests of older zones; only if a zone "
            f"syncs with others, {_REMEDY}"
        )
        yield Reason(code="MultisiteSignatures", message=text)


def is_on(value: str) -> bool:
    return option_values.are_equivalent("true", value)


def _fixed_version_hint(running: Collection[Version]) -> str:
    if not any(version in OWN_SIGNATURES for version in running):
        return ""
    first = releases.format_version(OWN_SIGNATURES.first)
    fixed = releases.format_version(OWN_SIGNATURES.fixed)
    return f" to {fixed} or later, because {first} {OWN_SIGNATURES.effect}"


def _becomes_strict(cluster: Cluster, target: Version | None) -> bool:
    running = releases.count_daemons_by_version(cluster, DaemonType.RGW)
    return target in STRICT_SIGNATURES and any(old not in STRICT_SIGNATURES for old in running)


def _is_stored_for(entity: str, cluster: Cluster) -> bool:
    """Return whether the option is on for this entity in the mons' config database.

    As in Ceph, the longest section that the name starts with wins, and `global` comes last.
    """
    stored = {setting.who: setting.value for setting in cluster.config if setting.name == OPTION}
    sections = (section for section in stored if f"{entity}.".startswith(f"{section}."))
    most_specific = max(sections, key=len, default="global")
    return is_on(stored.get(most_specific, "false"))


def _is_in_use(facts: Facts, cluster: Cluster) -> bool:
    """Return whether the option is on anywhere in the mons' config, or in a running daemon."""
    values = [setting.value for setting in cluster.config if setting.name == OPTION]
    for host in facts.hosts.values():
        values += [
            options[OPTION].value for options in host.running_options.values() if OPTION in options
        ]
    return any(map(is_on, values))
