"""Defines the resource kind CephClient, which describes a Ceph user for an application."""

from orchestrator.kinds import field_effects
from orchestrator.kinds.clients import access, planning, removal, rules, secrets
from orchestrator.kinds.clients.spec import ClientSpec
from orchestrator.kinds.clients.status import ClientStatus
from orchestrator.model.manifest.kind import Kind

CLIENT = Kind(
    name="CephClient",
    short_names=("cephcl",),
    about="A user of Ceph for an application: its caps, and a key of its own.",
    spec=ClientSpec,
    status=ClientStatus,
    opened=frozenset({"caps"}),
    refusals=rules.REFUSALS,
    effects=field_effects.CLIENT,
    immutable=("secretName",),
    first_status={"cephx": {"keyGeneration": 1}},
    plan=planning.plan,
    access=access.client_access,
    remove=removal.plan,
    reported=secrets.status_fields,
    made=removal.created_clients,
    called=lambda child: access.ceph_user_name(child).removeprefix("client."),
)
