"""The fields of a CephClient, a user of Ceph with its own key."""

from orchestrator.model.spec.base import Section, StringMap
from orchestrator.model.spec.security import KeyPolicy


class Security(Section):
    cephx: KeyPolicy = KeyPolicy()


class ClientSpec(Section):
    """The user for an application.

    `name` is the user's name in Ceph, without `client.`.
    If `name` is missing, the name of the object is used.
    """

    caps: StringMap
    name: str = ""
    remove_secret: bool = False
    secret_name: str = ""
    security: Security = Security()
