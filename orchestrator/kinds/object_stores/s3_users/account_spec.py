"""The fields of a CephObjectStoreAccount, and its status."""

from typing import Annotated

from pydantic import Field

from orchestrator.model.spec.base import Int64, Section, matching

IAM_NAME = r"[\w+=,.@-]+"
"""The pattern for the display name of a user in an RGW account.

Only a few special characters are allowed, because IAM policies refer to users by this name.
"""
_VALID_ACCOUNT_NAME = matching(
    "[a-zA-Z0-9 ._-]+", "has a forbidden character", "use letters, digits, spaces and . _ -"
)
_VALID_ACCOUNT_ID = matching(r"RGW\d{17}", "must be RGW and 17 digits", "correct it, or remove it")
_VALID_DISPLAY_NAME = matching(
    IAM_NAME, "has a forbidden character", "use letters, digits and _ + = , . @ -"
)


class RootUser(Section):
    display_name: Annotated[str, Field(min_length=1, max_length=64), _VALID_DISPLAY_NAME] | None = (
        None
    )
    skip_create: bool = False


class AccountSpec(Section):
    """An RGW account. The users of an account own their buckets together.

    The account's root user manages the other users.
    """

    store: Annotated[str, Field(min_length=1, max_length=253)]
    account_id: Annotated[str, Field(min_length=20, max_length=20), _VALID_ACCOUNT_ID] | None = (
        Field(default=None, alias="accountID")
    )
    name: Annotated[str, Field(min_length=1, max_length=2048), _VALID_ACCOUNT_NAME] | None = None
    root_user: RootUser = RootUser()


class AccountStatus(Section):
    account_id: str = Field(default="", alias="accountID")
    observed_generation: Int64 = 0
    phase: str = ""
    root_account_secret_name: str = ""
