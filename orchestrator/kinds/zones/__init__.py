"""The entries for CephObjectRealm, CephObjectZoneGroup and CephObjectZone in the table of kinds.

The less obvious fields of a `Kind`:

- `open_spec_paths`: the paths in the spec where the API server keeps unknown fields
- `access`: returns the connection details for `orchestrator credentials`
- `created_objects`: lists the objects that we created; on hosts, only these can be deleted
- `needed_by`: the kinds that depend on this kind, each with the field that refers to it
"""

from orchestrator.kinds import field_effects, sites
from orchestrator.kinds.object_stores import rules as store_rules
from orchestrator.kinds.object_stores import zone_blockers
from orchestrator.kinds.zones import planning, realms, removal, replication, rules
from orchestrator.kinds.zones.spec import RealmSpec, SiteStatus, ZoneGroupSpec, ZoneSpec
from orchestrator.model.manifest.kind import RECONCILE_PHASES, Kind
from orchestrator.model.manifest.support import FieldEffects

REALM = Kind(
    name=sites.REALM,
    short_names=("cephor",),
    about="The users and buckets that object stores in several clusters have in common.",
    spec=RealmSpec,
    needs_spec=False,
    status=SiteStatus,
    error_rules=rules.REALM_ERROR_RULES,
    supported_fields=FieldEffects(everywhere=("defaultRealm", "pull.endpoint")),
    phase_names=RECONCILE_PHASES,
    plan=realms.plan,
    access=realms.access,
    needed_secrets=lambda child: (zone_blockers.secret_name(child.key.name),),
    remove=removal.plan,
    has_finalizer=False,
    created_objects=removal.created_realms,
    needed_by={sites.GROUP: "realm"},
)

ZONE_GROUP = Kind(
    name=sites.GROUP,
    short_names=("cephozg",),
    about="The zones of a realm that copy their objects to each other.",
    spec=ZoneGroupSpec,
    status=SiteStatus,
    error_rules=rules.GROUP_ERROR_RULES,
    supported_fields=FieldEffects(everywhere=("realm",)),
    phase_names=RECONCILE_PHASES,
    plan=realms.plan_groups,
    remove=removal.plan,
    has_finalizer=False,
    created_objects=removal.created_groups,
    needed_by={sites.ZONE: "zoneGroup"},
)

ZONE = Kind(
    name=sites.ZONE,
    short_names=("cephoz",),
    about="This cluster's copy of the objects of a zone group: its pools, and the addresses at "
    "which other zones reach it.",
    spec=ZoneSpec,
    status=SiteStatus,
    open_spec_paths=frozenset(
        f"{pool}.{field}"
        for pool in ("dataPool", "metadataPool")
        for field in ("parameters", "statusCheck")
    ),
    error_rules=rules.ZONE_ERROR_RULES,
    warnings=rules.ZONE_WARNINGS,
    check_against_cluster=store_rules.check_against_cluster,
    supported_fields=field_effects.OBJECT_ZONE,
    phase_names=RECONCILE_PHASES,
    plan=planning.plan,
    replication_states=replication.zone_replication,
    poll_seconds=lambda _zone: replication.POLL_SECONDS,
    remove=removal.plan,
    created_objects=removal.created_zones,
    needed_by={"CephObjectStore": "zone"},
)
