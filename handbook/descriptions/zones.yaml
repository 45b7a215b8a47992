# The specs of realms, zone groups and zones, and their status.

kinds.zones.spec.RealmSpec:
  defaultRealm: Makes this realm Ceph's default realm.
  pull: Copies the realm from another cluster. It needs the keys of the realm in the Secret `NAME-keys`.

kinds.zones.spec.Pull:
  endpoint: The URL of an RGW of the realm's master zone.

kinds.zones.spec.ZoneGroupSpec:
  realm: The name of a CephObjectRealm. It cannot change.

kinds.zones.spec.ZoneSpec:
  customEndpoints: The URLs at which other zones reach this one. Without them, these are the addresses of its RGWs
    on hosts, and the names of their Services in Kubernetes.
  dataPool: The pool for the contents of objects. Without this section it must exist already.
  metadataPool: The settings of the pools for bucket indexes, users and logs. Without this section they must exist
    already.
  preservePoolsOnDelete: Keeps the pools when this object is deleted.
  sharedPools: Existing pools that several zones share.
  zoneGroup: The name of a CephObjectZoneGroup. It cannot change.
