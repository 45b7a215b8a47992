# The specs of object stores and their users.

kinds.object_stores.spec.ObjectStoreSpec:
  allowUsersInNamespaces: Other namespaces that may have users of this store.
  auth: Authentication by an external service.
  dataPool: The pool for the contents of objects. Without this section it must exist already.
  defaultRealm: Makes the store's realm Ceph's default realm.
  gateway: The RGWs, which serve the store over HTTP.
  healthCheck: The probes of the RGWs' pods.
  hosting: The host names by which clients reach the store.
  metadataPool: The settings of the pools for bucket indexes, users and logs. Without this section they must exist
    already.
  preservePoolsOnDelete: Keeps the pools when this object is deleted.
  protocols: Which APIs the RGWs serve.
  security: Server-side encryption and TLS settings.
  sharedPools: Existing pools that several stores share.
  zone: The multisite zone that the store belongs to.

kinds.object_stores.spec.Gateway:
  additionalVolumeMounts: More volumes for the pods.
  annotations: Annotations for the pods.
  caBundleRef: The Secret with the certificate authorities for the RGWs to trust.
  dashboardEnabled: Whether the dashboard gets access to the store.
  disableMultisiteSyncTraffic: Asks that these RGWs do not replicate to other zones.
  externalRgwEndpoints: The RGWs of a store in an external cluster.
  hostNetwork: Whether RGWs use the network of their node. Without it the CephCluster decides.
  instances: The number of RGWs. As with Rook, 0 gives one.
  labels: Labels for the pods.
  opsLogSidecar: A container that prints the log of requests.
  placement: Where RGWs may run. Affinities, tolerations and spread constraints have the same fields as in a pod.
  port: The port for HTTP.
  priorityClassName: The PriorityClass of the pods.
  readAffinity: From which OSDs the RGWs read.
  resources: Requests and limits of CPU and memory for each RGW.
  rgwCommandFlags: Ceph options that RGWs get at their start. A change restarts them. They win over `rgwConfig`.
  rgwConfig: >-
    Ceph options for the RGWs. In Kubernetes a change restarts none that is ready, so an option that Ceph reads only at
    a start needs `orchestrator restart`.
  rgwConfigFromSecret: Ceph options for the RGWs, with values from Secrets.
  securePort: The port for HTTPS. It needs a certificate.
  service: The Service in front of the RGWs.
  sslCertificateRef: The Secret with the certificate for HTTPS. RGWs read it when they start.

kinds.object_stores.spec.RgwEndpoint:
  hostname: The DNS name of an external RGW.
  ip: The IP address of an external RGW.

kinds.object_stores.spec.OpsLogSidecar:
  resources: Requests and limits for the container that prints the log of requests.

kinds.object_stores.spec.ReadAffinity:
  type: Whether to read from the nearest replica, from any, or from the primary OSD.

kinds.object_stores.spec.ServiceSpec:
  annotations: Annotations for the Service.
  labels: Labels for the Service.

kinds.object_stores.spec.SharedPools:
  dataPoolName: The shared pool for the contents of objects.
  metadataPoolName: The shared pool for metadata.
  poolPlacements: The placement targets from which a new bucket can choose.
  preserveRadosNamespaceDataOnDelete: Asks to keep the store's data in the shared pools after its deletion.

kinds.object_stores.spec.PoolPlacement:
  dataPoolName: The pool for the storage class STANDARD.
  metadataPoolName: The pool for bucket indexes.
  name: The name of the placement target.
  dataNonECPoolName: A replicated pool for the records of multipart uploads.
  default: Marks the target for buckets that name none.
  storageClasses: More S3 storage classes of this target.

kinds.object_stores.spec.StorageClass:
  dataPoolName: The pool for objects of this storage class.
  name: The name of the S3 storage class.

kinds.object_stores.spec.Auth:
  keystone: Authentication by OpenStack Keystone.

kinds.object_stores.spec.Keystone:
  acceptedRoles: The Keystone roles that may use the store.
  serviceUserSecretName: The Secret with which RGWs log in to Keystone.
  url: The URL of Keystone.
  implicitTenants: For which protocols new users get a tenant of their own.
  revocationInterval: The seconds between two checks for revoked tokens.
  tokenCacheSize: How many tokens an RGW caches.

kinds.object_stores.spec.Protocols:
  enableAPIs: The APIs to serve. Without this list Ceph's default counts.
  s3: Settings of the S3 API.
  swift: Settings of the Swift API.

kinds.object_stores.spec.S3:
  authUseKeystone: Asks to check S3 credentials with Keystone.
  enabled: The older switch for S3. Use `enableAPIs` instead.

kinds.object_stores.spec.Swift:
  accountInUrl: Whether Swift URLs contain the account's name.
  urlPrefix: The path below which Swift is served, in place of `swift`.
  versioningEnabled: Allows versioning of objects through Swift.

kinds.object_stores.spec.Security:
  cipherSuites: The cipher suites for TLS 1.3.
  ciphers: The ciphers for TLS 1.2 and older.
  keyRotation: Periodic rotation of encryption keys.
  kms: The key management service for SSE-KMS.
  s3: The key management service for SSE-S3.
  sslOptions: Versions and options of TLS.
  tlsGroups: The groups for the key exchange of TLS.

kinds.object_stores.spec.SslOptions:
  defaultWorkarounds: Whether OpenSSL works around known bugs of clients.
  noCompression: Whether TLS compression is off.
  singleDiffieHellmanUse: Whether each handshake gets a new Diffie-Hellman key.
  sslv2: Whether SSL 2 is allowed.
  sslv3: Whether SSL 3 is allowed.
  tlsv1_0: Whether TLS 1.0 is allowed.
  tlsv1_1: Whether TLS 1.1 is allowed.
  tlsv1_2: Whether TLS 1.2 is allowed.

kinds.object_stores.spec.Hosting:
  advertiseEndpoint: The address that applications are given, such as that of a load balancer.
  dnsNames: The host names that RGWs answer to. Buckets can be addressed as their subdomains.

kinds.object_stores.spec.Endpoint:
  dnsName: The host name that applications are given.
  port: The port that applications are given.
  useTls: Whether that address uses HTTPS.

kinds.object_stores.spec.Zone:
  name: The name of a CephObjectZone.

kinds.object_stores.spec.StoreHealth:
  readinessProbe: The readiness probe of the pods.
  startupProbe: The startup probe of the pods.

kinds.object_stores.s3_users.user_spec.ObjectStoreUserSpec:
  accountRef: The account that the user belongs to.
  capabilities: Administrative permissions for the whole store. Users need none for their own buckets.
  clusterNamespace: The namespace of the store, if it is another one.
  defaultPlacement: The placement of the user's new buckets. Without it, the user keeps the one that it has.
  defaultStorageClass: The default storage class of the user's new buckets. It needs `defaultPlacement`.
  displayName: The user's name for display.
  keys: S3 keys from your own Secrets, in place of generated ones.
  opMask: The types of operations that the user may do.
  quotas: Limits for the user.
  store: The name of the user's CephObjectStore.

kinds.object_stores.s3_users.user_spec.Account:
  name: The name of a CephObjectStoreAccount.

kinds.object_stores.s3_users.user_spec.GivenKey:
  accessKeyRef: The Secret and its key that hold the access key.
  secretKeyRef: The Secret and its key that hold the secret key.

kinds.object_stores.s3_users.user_spec.UserQuotas:
  maxBuckets: How many buckets the user may own. Without it that is 1000.
  maxObjects: How many objects the user may store. Without it there is no limit.
  maxSize: How much data the user may store, such as `10Gi`. Without it there is no limit.

kinds.object_stores.s3_users.user_spec.Capabilities:
  accounts: Admin access to accounts.
  amz-cache: Access to the API for caching proxies.
  bilog: Admin access to the logs of bucket indexes.
  bucket: Another spelling of `buckets`.
  buckets: Admin access to all buckets.
  datalog: Admin access to the log of data changes.
  info: Admin access to information about the cluster.
  mdlog: Admin access to the log of metadata changes.
  metadata: Admin access to the metadata of users and buckets.
  oidc-provider: Admin access to OpenID Connect providers.
  ratelimit: Admin access to rate limits.
  roles: Admin access to IAM roles.
  usage: Admin access to usage statistics.
  user: The cap `user`, which is passed to Ceph as it is. For admin access to users, set `users`.
  user-policy: Admin access to the policies of users.
  userInfoWithoutKeys: Admin access to users, without their keys.
  users: Admin access to users, including their keys.
  zone: Admin access to the zone's settings.

kinds.object_stores.s3_users.account_spec.AccountSpec:
  accountID: The account's id, which is `RGW` and 17 digits. Without it the account gets one. It cannot change.
  name: The account's name in Ceph. By default it is `metadata.name`.
  rootUser: The user who may do everything in the account.
  store: The name of a CephObjectStore. It cannot change.

kinds.object_stores.s3_users.account_spec.RootUser:
  displayName: The root user's name for people and in policies. By default it is `root-NAME`.
  skipCreate: The account gets no root user. If it already has the one that was made for it, that user is deleted.
