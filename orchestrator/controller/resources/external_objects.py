"""Reconciles the child resources of an external cluster, whose mons are never changed.

- A RADOS namespace or subvolume group gets a ClientProfile for the CSI drivers. Only these kinds
  have a `kind.csi_profile`.
- An object store gets its endpoints in its status. If a Secret has the keys of its admin API, a
  playbook also manages its users and OBCs (the kinds in `external.SERVED`).

The namespace, group or store must already exist in Ceph.
"""

from collections.abc import Sequence
from functools import partial

from orchestrator.controller.object_changes import cluster_view
from orchestrator.controller.resources.object_removals import Removals
from orchestrator.controller.resources.object_writer import ObjectWriter, Profiles
from orchestrator.kinds import states
from orchestrator.kinds.object_stores import external
from orchestrator.kinds.states import Phase, State
from orchestrator.model.facts import Facts
from orchestrator.model.spec import CephCluster
from orchestrator.shared.stored import RGW_ADMIN_USER
from orchestrator.stores.kubernetes.connection import SECRET
from orchestrator.stores.kubernetes.events import WARNING
from orchestrator.stores.kubernetes.objects import ChildResource

UNSUPPORTED_STATE = State(
    phase=Phase.FAILURE,
    message="an external cluster serves only users and OBCs, and these need a store with "
    "externalRgwEndpoints and the Secret rgw-admin-ops-user",
)
USER_LEFT_MESSAGE = (
    "its S3 user stays in the external cluster, and the keys stay valid: the store or the Secret "
    "rgw-admin-ops-user is gone. Remove the user there with `radosgw-admin user rm`"
)


def reconcile_without_ceph(
    writer: ObjectWriter, cluster: CephCluster, resources: Sequence[ChildResource]
) -> list[ChildResource]:
    """Reconcile the resources that need no playbook, and return those that need one."""
    profiles = writer.list_profiles(resources)
    external_stores = [resource for resource in resources if _is_external(resource)]
    admin_secret = None
    if external_stores:
        admin_secret = writer.objects.connection.get(SECRET, cluster.key.namespace, RGW_ADMIN_USER)
    users_and_obcs = (resource for resource in resources if resource.kind.name in external.SERVED)
    for_playbook = [*external_stores, *users_and_obcs] if admin_secret else []
    playbook_resource_keys = {resource.child.key for resource in for_playbook}
    for resource in resources:
        if resource.child.key not in playbook_resource_keys:
            writer.call_or_report_error(
                resource, partial(_serve_without_ceph, writer, resource, profiles)
            )
    return for_playbook


def _serve_without_ceph(writer: ObjectWriter, resource: ChildResource, profiles: Profiles) -> None:
    """Write the status and the ClientProfile of one resource, or remove its finalizer."""
    kind = resource.kind
    is_supported = kind.csi_profile is not None or _is_external(resource)
    # Only kinds that may be in any namespace, such as an OBC, have `cluster_namespace`.
    is_of_tenant = bool(kind.cluster_namespace)
    is_handled = is_supported or is_of_tenant
    if not is_handled or cluster_view(resource.raw).do_not_reconcile:
        return
    if resource.deleting:
        # Go on only if a user meant this resource, and did not just delete its CRD, for example.
        if Removals(writer=writer).indirect_deletions.deleted_on_purpose([resource]):
            if resource.has_finalizer and kind.name in external.SERVED:
                writer.write_event(resource.raw, WARNING, "LeftInCeph", USER_LEFT_MESSAGE)
            writer.remove_finalizer(resource)
    elif not is_supported:
        writer.write_status(resource, UNSUPPORTED_STATE)
    elif writer.validate(resource) and writer.add_finalizer(resource):
        fields = states.status_fields(kind, resource.child, Facts(hosts={}))
        state = State(phase=Phase.READY, fields=fields)
        writer.write_profile_and_status(resource, profiles, state)


def _is_external(resource: ChildResource) -> bool:
    """Return whether the resource could be parsed, and describes an external object store."""
    return not resource.is_unparsable and resource.kind.is_external(resource.child.spec)
