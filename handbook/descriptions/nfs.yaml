# The spec and the status of NFS servers.

kinds.nfs.spec.NfsSpec:
  server: The NFS servers.
  exports: The directories that clients can mount. Exports that `ceph nfs export` made stay beside them.
  rados: Has no effect, as in Rook. The pool is `.nfs`, and the namespace is the name of this object.
  security: Kerberos, and the names of users.

kinds.nfs.spec.Rados:
  namespace: The namespace in the pool. It is always the name of this object.
  pool: The pool for exports and the state of clients. It is always `.nfs`.

kinds.nfs.spec.Server:
  active: How many servers run. Each has its own address.
  annotations: Annotations for the pods.
  hostNetwork: Whether the pods use the network of their nodes. Without it they follow the cluster.
  image: The image with NFS-Ganesha. Without it that is the image of Ceph.
  imagePullPolicy: When the image is pulled.
  labels: Labels for the pods.
  livenessProbe: The liveness probe of the pods.
  logLevel: How much Ganesha logs, such as `NIV_WARN` or `NIV_DEBUG`. Without it that is `NIV_INFO`.
  placement: Where the servers may run. Affinities, tolerations and spread constraints have the same fields as in a pod.
  port: The TCP port for clients.
  priorityClassName: The PriorityClass of the pods.
  resources: Requests and limits of CPU and memory for each server.

kinds.nfs.spec.Export:
  filesystemName: The filesystem that has the directory.
  pseudoPath: The path that clients mount, such as `/files`.
  clients: The addresses, networks or host names that may use the export. Without any, everybody may.
  path: The directory in the filesystem. It is created if it is missing.
  readOnly: Lets clients only read.
  securityTypes: How clients may identify users, such as `sys` or `krb5p`. Without any, Ganesha's default counts.
  squash: Which users of the clients become the anonymous user. `rootid` changes only the ids that are 0.

kinds.nfs.spec.Security:
  kerberos: Turns Kerberos on.
  sssd: Finds the names of users with SSSD, for example in LDAP.

kinds.nfs.spec.Kerberos:
  configFiles: A volume with files that `krb5.conf` includes.
  domainName: The domain of the users' names, for `idmapd.conf`.
  keytabFile: A volume with the file `krb5.keytab`.
  principalName: The first part of the servers' principal.

kinds.nfs.spec.Sssd:
  sidecar: Runs SSSD in the pod of each server.

kinds.nfs.spec.Sidecar:
  image: The image with SSSD.
  additionalFiles: More volumes for SSSD. Each is mounted in `/etc/sssd/rook-additional/`, under its `subPath`.
  debugLevel: How much SSSD logs, from 0 to 10.
  resources: Requests and limits of CPU and memory for SSSD.
  sssdConfigFile: A volume with the file `sssd.conf`.

kinds.nfs.status.NfsStatus:
  cephx: The generation of the servers' keys.
  conditions: Details about the phase.
  observedGeneration: The last generation of the spec that was applied.
  phase: The state of the servers and exports, such as `Ready`.

kinds.nfs.status.Cephx:
  daemon: The keys of the servers.
