"""The fields of a CephObjectStoreUser: the permissions and quotas of an RGW user."""

from typing import Annotated, Literal

from pydantic import AfterValidator, Field

from orchestrator.kinds.object_stores import placements
from orchestrator.kinds.object_stores.spec import SecretValue
from orchestrator.model.spec.base import Int64, Quantity, Section, matching, unique

Right = Literal["*", "read", "write", "read, write"] | None
AccountName = Annotated[
    str,
    Field(min_length=1, max_length=2048),
    matching(
        "[a-zA-Z0-9 ._-]+",
        "must be the name of an account",
        "use letters, digits, spaces, and any of . _ -",
    ),
]
PlacementName = Annotated[
    str,
    Field(min_length=1, max_length=2048),
    matching(
        placements.NAME,
        "must be the name of a placement or of a storage class",
        "use letters, digits, and any of . _ -",
    ),
]


class Capabilities(Section):
    """The admin caps of an RGW user. Each field is a cap type, such as `buckets`."""

    accounts: Right = None
    amz_cache: Right = Field(default=None, alias="amz-cache")
    bilog: Right = None
    bucket: Right = None
    buckets: Right = None
    datalog: Right = None
    info: Right = None
    mdlog: Right = None
    metadata: Right = None
    oidc_provider: Right = Field(default=None, alias="oidc-provider")
    ratelimit: Right = None
    roles: Right = None
    usage: Right = None
    user: Right = None
    user_policy: Right = Field(default=None, alias="user-policy")
    user_info_without_keys: Right = Field(default=None, alias="userInfoWithoutKeys")
    users: Right = None
    zone: Right = None


class UserQuotas(Section):
    """The quotas of one RGW user.

    `max_buckets` defaults to 1000. `max_objects` and `max_size` default to no limit.
    """

    max_buckets: int | None = None
    max_objects: Int64 | None = None
    max_size: Quantity | None = None


class GivenKey(Section):
    access_key_ref: SecretValue | None = None
    secret_key_ref: SecretValue | None = None


class Account(Section):
    name: AccountName


class ObjectStoreUserSpec(Section):
    account_ref: Account | None = None
    capabilities: Capabilities = Capabilities()
    cluster_namespace: str = ""
    default_placement: PlacementName | None = None
    default_storage_class: PlacementName | None = None
    display_name: str = ""
    keys: tuple[GivenKey, ...] = ()
    op_mask: (
        Annotated[
            tuple[Literal["read", "write", "delete"], ...],
            Field(max_length=3, json_schema_extra={"x-kubernetes-list-type": "set"}),
            AfterValidator(unique("operation")),
        ]
        | None
    ) = None
    quotas: UserQuotas = UserQuotas()
    store: str = ""
