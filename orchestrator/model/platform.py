"""Defines the platforms, and the questions that they answer differently.

A rule of the plan never asks which platform it is on. It asks the question that it depends on, so
each branch says why it exists.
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
        """Whether people name, group and label the hosts. If not, each machine registers itself.

        A name in an inventory may differ from those that the machine and the CRUSH map use.
        """
        return self is Platform.HOSTS

    @property
    def runs_tasks_on_hosts(self) -> bool:
        """Whether a host carries out its own tasks. If not, they only talk to an API server."""
        return self is Platform.HOSTS

    @property
    def assigns_addresses(self) -> bool:
        """Whether daemons are given their addresses. If not, the plan picks one of the host's."""
        return self is Platform.KUBERNETES

    @property
    def owns_all_daemons(self) -> bool:
        """Whether each daemon in the facts is ours to manage, also before it is taken over."""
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
        """Whether objects outside the cluster's namespace come from people with fewer rights."""
        return self is Platform.KUBERNETES

    @property
    def stores_objects(self) -> bool:
        """Whether an API server keeps each object, with a uid, until somebody deletes it there.

        It also keeps what we write for other programs, such as ObjectBuckets and CSI's settings.
        """
        return self is Platform.KUBERNETES

    @property
    def objects_may_follow(self) -> bool:
        """Whether a missing object may still come. Files of manifests are read all at once."""
        return self is Platform.KUBERNETES

    @property
    def deletes_like_rook(self) -> bool:
        """Whether things are deleted by Rook's rules, without a plan that somebody confirms.

        An object then takes with it what it has created or taken over, and nothing else. Rook's
        switches for forced and automatic removal apply.
        """
        return self is Platform.KUBERNETES

    @property
    def examines_disks_late(self) -> bool:
        """Whether the disks of a new cluster are only examined while its mons are created."""
        return self is Platform.KUBERNETES

    def place_of_secrets(self, namespace: str) -> str:
        """Say where a user must put a Secret. `namespace` has the words for its namespace."""
        return namespace if self.has_secrets else "ceph_secrets of the inventory"
