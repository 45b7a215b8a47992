"""Creates and removes the buckets and users of ObjectBucketClaims (called claims here).

A claim's `binding` describes its object store, bucket and user. It is `granted` if the claim only
gets access to an existing bucket. `BucketEntries` are the claim's entries in the config-key store.
"""

from __future__ import annotations

DOCUMENTATION = r"""
module: ceph_bucket_claim
short_description: Manage the buckets and users of bucket claims
version_added: 0.2.0
description:
  - Creates a user and a bucket for each ObjectBucketClaim, or grants the user access to an existing
    bucket.
  - A bucket that belongs to another user is never taken or deleted.
  - A bucket with object lock is deleted only if it is empty.
  - If one claim fails, the others are still processed. The module then fails and names that claim.
  - The result for O(claims) has keys, so use C(no_log).
extends_documentation_fragment:
  - ceph_orchestrator.ceph.cluster
  - ceph_orchestrator.ceph.changing
  - ceph_orchestrator.ceph.gateways
options:
  claims:
    description: The claims that must have their bucket.
    type: list
    elements: dict
    default: []
    suboptions:
      claim: &claim
        description: The claim, as C(NAMESPACE/NAME).
        type: str
        required: true
      binding: &binding
        description:
          - Which bucket and user belong to the claim. This is stored in the config-key store.
          - C(store), C(bucket) and C(user) are required. With C(granted) the bucket must exist,
            and the user gets only access to it. Without C(own_user) the user must exist, and is
            never changed. Without C(retain) the bucket is deleted with the claim.
        type: dict
        required: true
      location: &location
        description: The C(realm), C(zonegroup) and C(zone), if they are not named after the store.
        type: dict
        default: {}
      known:
        description: Whether an earlier run has already assigned this bucket to a claim.
        type: bool
        default: false
      grant_again:
        description: Whether to grant the user access to the bucket again, although I(binding) says
          that this was done.
        type: bool
        default: false
      config:
        description:
          - C(maxObjects), C(maxSize), C(bucketMaxObjects) and C(bucketMaxSize) as numbers,
            C(bucketPolicy) as JSON, and C(bucketLifecycle) as XML.
          - C(bucketPlacement) and C(bucketStorageClass) choose the pools of a new bucket.
          - C(bucketVersioning) is C(Enabled) or C(Suspended), and C(bucketObjectLock) is
            C(Enabled). These four are never cleared.
          - C(bucketDefaultRetention) is the XML element C(DefaultRetention).
        type: dict
        default: {}
      digests:
        description:
          - A hash of each value in I(config). A value is applied if its hash differs from the hash
            in the field C(config) of I(binding). A setting that only I(binding) has is cleared.
        type: dict
        default: {}
  removed:
    description: The claims whose bucket is deleted or whose access is revoked.
    type: list
    elements: dict
    default: []
    suboptions:
      claim: *claim
      binding: *binding
      location: *location
      unlocked:
        description: Whether the caller has just seen that the bucket has no object lock. Otherwise
          the module checks this.
        type: bool
        default: false
attributes:
  diff_mode:
    description: It shows the changes.
    support: full
author: The ceph-orchestrator authors (@ceph-orchestrator)
"""

EXAMPLES = r"""
- name: Give a claim its bucket
  ceph_orchestrator.ceph.ceph_bucket_claim:
    claims:
      - claim: shop/photos
        binding: {store: objects, bucket: photos, user: obc-shop-photos}
  register: served
  no_log: true
"""

RETURN = r"""
failures:
  description: What has failed, each with C(object), C(code) and C(message).
  returned: if single objects have failed
  type: list
  elements: dict
  sample: [{object: bucket claim shop/photos, code: Failed, message: AccessDenied}]
commands:
  description: What was done. In check mode it names the claims that would be worked on.
  returned: always
  type: list
  elements: str
  sample: ["objects: create bucket photos"]
secrets:
  description: The S3 access key and secret key of each provisioned claim.
  returned: always
  type: dict
  sample: {shop/photos: {AWS_ACCESS_KEY_ID: "********", AWS_SECRET_ACCESS_KEY: "********"}}
variables:
  description: The five non-secret environment variables of each provisioned claim.
  returned: always
  type: dict
  sample: {shop/photos: {BUCKET_NAME: photos, BUCKET_HOST: 192.0.2.1, BUCKET_PORT: "80"}}
reclaimed:
  description: The claims in O(removed) whose removal is finished.
  returned: always
  type: list
  elements: str
  sample: [shop/photos]
"""


from typing import TYPE_CHECKING, Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.buckets import reclaiming
from ..module_utils.buckets.provisioning import Provisioning
from ..module_utils.buckets.records import BucketEntries
from ..module_utils.buckets.store import ExternalStore, Store
from ..module_utils.cluster import cluster, commands
from ..module_utils.common.failure import ANY_ERROR, Failure
from ..module_utils.common.managed_file import HostError
from ..module_utils.sites import external

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from ..module_utils.ceph.ceph_client import CephClient

    Entry = Mapping[str, Any]

_COMMON_OPTIONS: dict[str, dict[str, Any]] = {
    "claim": {"type": "str", "required": True},
    "binding": {"type": "dict", "required": True},
    "location": {"type": "dict", "default": {}},
}
_REMOVED_OPTIONS = {**_COMMON_OPTIONS, "unlocked": {"type": "bool", "default": False}}
_CLAIM_OPTIONS: dict[str, dict[str, Any]] = {
    **_COMMON_OPTIONS,
    "known": {"type": "bool", "default": False},
    "grant_again": {"type": "bool", "default": False},
    "config": {"type": "dict", "default": {}},
    "digests": {"type": "dict", "default": {}},
}
_BINDING_DEFAULTS = {
    "granted": False,
    "own_user": True,
    "retain": True,
    "ready": False,
    "config": {},
    "host": "",
    "port": "",
    "region": "",
}


class Claims:
    """Processes the bucket claims one by one, and collects the results."""

    def __init__(self, ceph: CephClient, namespace: str, *, check: bool) -> None:
        self._ceph, self._namespace, self._check = ceph, namespace, check
        self._stores: dict[str, Store] = {}
        self.change_log: list[str] = []
        self.failures: list[Failure] = []
        self.results: dict[str, Any] = {"secrets": {}, "variables": {}, "reclaimed": []}

    def attempt(self, action: Callable[[Store, BucketEntries, Entry], None], entry: Entry) -> None:
        """Run `provision` or `reclaim` for one claim, and save its error in `failures`."""
        claim_options = {**entry, "binding": {**_BINDING_DEFAULTS, **entry["binding"]}}
        try:
            store = self._store(claim_options)
            action(
                store,
                BucketEntries(self._ceph, claim_options["claim"], claim_options["binding"]),
                claim_options,
            )
        except ANY_ERROR as error:
            self.failures.append(Failure(f"bucket claim {claim_options['claim']}", error))

    def provision(self, store: Store, bucket_entries: BucketEntries, claim_options: Entry) -> None:
        """Create the claim's user and bucket, and put its keys and address into `results`."""
        claim = claim_options["claim"]
        provisioning = Provisioning(store, bucket_entries, claim_options)
        if self._check:
            if store.exists():
                provisioning.check_and_read()  # raises if the claim may not have this bucket
            store.log_change(f"serve bucket claim {claim}")
        elif store.exists():
            secrets, variables = provisioning.apply()
            self.results["secrets"][claim] = secrets
            self.results["variables"][claim] = variables
        else:
            raise HostError(f"there is no object store {store.name}")

    def reclaim(self, store: Store, bucket_entries: BucketEntries, claim_options: Entry) -> None:
        """Delete the bucket of a deleted claim, or only revoke the claim's access to it."""
        if not self._check:
            # `unlocked` is true if the caller has seen that the bucket has no object lock.
            reclaiming.reclaim(
                store, bucket_entries, claim_options["binding"], unlocked=claim_options["unlocked"]
            )
        store.log_change(f"end bucket claim {claim_options['claim']}")
        self.results["reclaimed"].append(claim_options["claim"])

    def _store(self, claim_options: Entry) -> Store:
        name = claim_options["binding"]["store"]
        if not name:
            raise HostError("its ObjectBucket names no object store: create its StorageClass again")
        if name not in self._stores:
            location = {**claim_options["location"], "store": name}
            store_class = ExternalStore if location.get("external") else Store
            self._stores[name] = store_class(self._ceph, location, self._namespace, self.change_log)
        return self._stores[name]


def _uses_existing_bucket(claim_options: Entry) -> bool:
    return bool(claim_options["binding"].get("granted"))


def _reconcile(module: AnsibleModule) -> dict[str, Any]:
    # Without ceph.conf or the keyring there is no cluster to ask, so all claims count as new.
    if module.check_mode and cluster.lacks_connection_files():
        new = [f"serve bucket claim {obc['claim']}" for obc in module.params["claims"]]
        return {**commands.result(new), "secrets": {}, "variables": {}, "reclaimed": []}
    with external.connect(module.params) as ceph:
        claims = Claims(ceph, module.params["namespace"], check=module.check_mode)
        # A claim for access to an existing bucket comes after the claim that creates the bucket.
        for claim_options in sorted(module.params["claims"], key=_uses_existing_bucket):
            claims.attempt(claims.provision, claim_options)
        for claim_options in module.params["removed"]:
            claims.attempt(claims.reclaim, claim_options)
    result = commands.result_or_fail(module, claims.change_log, claims.failures, **claims.results)
    return {**result, **claims.results}


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **cluster.ARGUMENTS,
            "namespace": {"type": "str", "default": ""},
            "claims": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": _CLAIM_OPTIONS,
            },
            "removed": {
                "type": "list",
                "elements": "dict",
                "default": [],
                "options": _REMOVED_OPTIONS,
            },
        },
        supports_check_mode=True,
    )
    cluster.run_and_exit(module, _reconcile)


if __name__ == "__main__":
    main()
