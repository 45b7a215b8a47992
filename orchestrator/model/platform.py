"""Defines the two platforms, bare hosts and Kubernetes, and the ways in which they differ.

Planners never compare the platform itself. They test the specific property that they depend on, so
that each branch shows why it exists.
"""

from enum import StrEnum


class Platform(StrEnum):
    """Where daemons run."""

    HOSTS = "hosts"
    KUBERNETES = "Kubernetes"

    @property
    def places_daemons(self) -> bool:
        """Whether a scheduler starts, moves and restarts daemons. If not, the plan picks hosts."""
        return self is Platform.KUBERNETES

    @property
    def has_inventory(self) -> bool:
        """Whether users name, group and label hosts in an inventory.

        If not, nodes register themselves.

        A host's inventory name may differ from its hostname and from its name in the CRUSH map.
        """
        return self is Platform.HOSTS

    @property
    def runs_tasks_on_hosts(self) -> bool:
        """Whether a host carries out its own tasks. If not, they only talk to an API server."""
        return self is Platform.HOSTS

    @property
    def assigns_addresses(self) -> bool:
        """Whether the platform assigns daemon addresses. If not, the plan picks a host address."""
        return self is Platform.KUBERNETES

    @property
    def owns_all_daemons(self) -> bool:
        """Whether we manage every daemon in the facts, even before we have taken it over."""
        return self is Platform.KUBERNETES

    @property
    def has_volume_claims(self) -> bool:
        """Whether daemons and applications can claim volumes, which CSI drivers provide."""
        return self is Platform.KUBERNETES

    @property
    def has_one_image(self) -> bool:
        """Whether all daemons get Ceph from the manifest's image, not from a host's packages."""
        return self is Platform.KUBERNETES

    @property
    def has_secrets(self) -> bool:
        """Whether keys are in Secrets. If not, they are in the inventory and in files on hosts."""
        return self is Platform.KUBERNETES

    @property
    def has_services(self) -> bool:
        """Whether clients reach daemons under a name that does not depend on a host."""
        return self is Platform.KUBERNETES

    @property
    def has_tenants(self) -> bool:
        """Whether objects outside the cluster's namespace may come from less privileged users."""
        return self is Platform.KUBERNETES

    @property
    def has_api_server(self) -> bool:
        """Whether an API server keeps each object, with a uid, until somebody deletes it there.

        It also keeps what we write for other programs, such as ObjectBuckets and CSI's settings.
        """
        return self is Platform.KUBERNETES

    @property
    def missing_objects_may_appear(self) -> bool:
        """Whether a missing object may still be created. Manifest files are all read at once."""
        return self is Platform.KUBERNETES

    @property
    def deletes_like_rook(self) -> bool:
        """Whether deletion follows Rook's rules, with no plan for a user to confirm.

        Deleting a resource then removes exactly what it has created or taken over. Rook's settings
        for forced and automatic removal apply.
        """
        return self is Platform.KUBERNETES

    @property
    def examines_disks_late(self) -> bool:
        """Whether the disks of a new cluster are only examined while its mons are created."""
        return self is Platform.KUBERNETES

    def place_of_secrets(self, namespace: str) -> str:
        """Return where a user must put a Secret. `namespace` is the text to use in Kubernetes."""
        return namespace if self.has_secrets else "ceph_secrets of the inventory"
