"""Defines the resource kind CephClient, which describes a Ceph user for an application.

Some arguments of `Kind`:

- `open_spec_paths`: the spec fields in which the API server keeps unknown fields
- `access`: returns the connection details for `orchestrator credentials`
"""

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
    open_spec_paths=frozenset({"caps"}),
    error_rules=rules.ERROR_RULES,
    supported_fields=field_effects.CLIENT,
    immutable=("secretName",),
    default_status={"cephx": {"keyGeneration": 1}},
    plan=planning.plan,
    access=access.client_access,
    remove=removal.plan,
    status_fields=secrets.status_fields,
    created_objects=removal.created_clients,
    name_in_ceph=lambda child: access.ceph_user_name(child).removeprefix("client."),
)
