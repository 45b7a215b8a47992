# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephobjectstores.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephObjectStore
    listKind: CephObjectStoreList
    plural: cephobjectstores
    shortNames:
      - cephos
    singular: cephobjectstore
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.gateway.instances
          statusReplicasPath: .status.replicas
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Endpoint
          type: string
          jsonPath: .status.info.endpoint
        - name: SecureEndpoint
          type: string
          jsonPath: .status.info.secureEndpoint
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: 'A store of objects in buckets, which clients reach over HTTP with the protocols
            S3 and Swift: its pools, and the RGWs that serve it.'
          type: object
          required:
            - metadata
            - spec
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              description: The desired state of the CephObjectStore.
              type: object
              properties:
                allowUsersInNamespaces:
                  type: array
                  items:
                    type: string
                  nullable: true
                  description: Other namespaces that may have users of this store.
                auth:
                  type: object
                  properties:
                    keystone:
                      type: object
                      required:
                        - acceptedRoles
                        - serviceUserSecretName
                        - url
                      properties:
                        acceptedRoles:
                          type: array
                          items:
                            type: string
                          description: The Keystone roles that may use the store.
                        implicitTenants:
                          type: string
                          nullable: true
                          description: For which protocols new users get a tenant of their own.
                        revocationInterval:
                          type: integer
                          format: int64
                          nullable: true
                          description: The seconds between two checks for revoked tokens. This release
                            does not act on it.
                        serviceUserSecretName:
                          type: string
                          description: The Secret with which RGWs log in to Keystone.
                        tokenCacheSize:
                          type: integer
                          format: int64
                          nullable: true
                          description: How many tokens an RGW caches.
                        url:
                          type: string
                          description: The URL of Keystone.
                      nullable: true
                      description: Authentication by OpenStack Keystone.
                  nullable: true
                  description: Authentication by an external service.
                dataPool:
                  type: object
                  properties:
                    application:
                      type: string
                      nullable: true
                      description: The application that Ceph records for the pool, such as `rbd`. This
                        release does not act on it.
                    compressionMode:
                      type: string
                      enum:
                        - none
                        - passive
                        - aggressive
                        - force
                        - ''
                      nullable: true
                      description: When OSDs compress the pool's data. `parameters.compression_mode` wins
                        over it.
                    crushRoot:
                      type: string
                      nullable: true
                      description: The CRUSH root whose OSDs hold the pool. A new pool gets that of the
                        cluster by default.
                    deviceClass:
                      type: string
                      nullable: true
                      description: Uses only OSDs of this class, such as `ssd`.
                    enableCrushUpdates:
                      type: boolean
                      nullable: true
                      description: Lets an existing replicated pool get another CRUSH rule if the manifest
                        asks for one. Data moves then.
                    enableRBDStats:
                      type: boolean
                      nullable: true
                      description: Collects I/O metrics for each RBD image. This release does not act
                        on it.
                    erasureCoded:
                      type: object
                      required:
                        - codingChunks
                        - dataChunks
                      properties:
                        algorithm:
                          type: string
                          enum:
                            - isa
                            - jerasure
                          nullable: true
                          description: Ceph's erasure code plugin.
                        codingChunks:
                          type: integer
                          minimum: 0
                          description: The number of parity chunks (m). So many chunks can be lost without
                            losing data.
                        crushNumFailureDomains:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                          description: Over how many failure domains the chunks are spread.
                        crushOSDsPerFailureDomain:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                          description: How many chunks one failure domain holds at most.
                        dataChunks:
                          type: integer
                          minimum: 0
                          description: The number of chunks into which data is split (k).
                        stripeUnit:
                          enum:
                            - 4Ki
                            - 16Ki
                            - 64Ki
                            - 256Ki
                            - 1Mi
                          x-kubernetes-int-or-string: true
                          nullable: true
                          description: The amount of data in one chunk of a stripe.
                      nullable: true
                      description: Stores data as chunks with parity. Use either this or `replicated`.
                    failureDomain:
                      type: string
                      nullable: true
                      description: The CRUSH type over which replicas or chunks are spread, such as `osd`,
                        `host` or `rack`. The default is host.
                    mirroring:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                          description: Turns mirroring on. `false` turns it off, unless images are still
                            mirrored. This release does not act on it.
                        mode:
                          type: string
                          enum:
                            - pool
                            - image
                            - init-only
                          nullable: true
                          description: Whether all images are mirrored, or only chosen ones. This release
                            does not act on it.
                        peers:
                          type: object
                          properties:
                            secretNames:
                              type: array
                              items:
                                type: string
                              nullable: true
                              description: The Secrets with the bootstrap tokens of the peers. This release
                                does not act on it.
                          nullable: true
                          description: The clusters to mirror with. This release does not act on it.
                        snapshotSchedules:
                          type: array
                          items:
                            type: object
                            properties:
                              interval:
                                type: string
                                nullable: true
                                description: The time between two snapshots, such as `30m`, `24h` or `7d`.
                                  This release does not act on it.
                              path:
                                type: string
                                nullable: true
                                description: The directory to take snapshots of, in a filesystem. This
                                  release does not act on it.
                              startTime:
                                type: string
                                nullable: true
                                description: When the schedule begins, in ISO 8601. This release does
                                  not act on it.
                          nullable: true
                          description: When mirror snapshots are taken. This release does not act on it.
                      nullable: true
                      description: Mirroring of RBD images to another cluster. This release does not act
                        on it.
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Pool settings as for `ceph osd pool set`. All values are strings.
                    quotas:
                      type: object
                      properties:
                        maxBytes:
                          type: integer
                          format: int64
                          nullable: true
                          description: The limit in bytes, or 0 for none. `maxSize` wins over it.
                        maxObjects:
                          type: integer
                          format: int64
                          nullable: true
                          description: The limit for the number of RADOS objects, or 0 for none.
                        maxSize:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]*)?([KMGTPE]i|[kMGTPE])?)$
                          nullable: true
                          description: The limit as a size, such as `10Gi`, or `"0"` for none.
                      nullable: true
                      description: Limits for the pool. If you remove a field, the pool gets its earlier
                        limit back.
                    replicated:
                      type: object
                      required:
                        - size
                      properties:
                        hybridStorage:
                          type: object
                          required:
                            - primaryDeviceClass
                            - secondaryDeviceClass
                          properties:
                            primaryDeviceClass:
                              type: string
                              minLength: 1
                              description: The device class for the first replica, which serves reads.
                            secondaryDeviceClass:
                              type: string
                              minLength: 1
                              description: The device class for the other replicas.
                          nullable: true
                          description: Puts the first replica on one class of disks, and the others on
                            another.
                        replicasPerFailureDomain:
                          type: integer
                          minimum: 1
                          nullable: true
                          description: How many replicas each failure domain holds.
                        requireSafeReplicaSize:
                          type: boolean
                          nullable: true
                          description: Refuses a `size` of 1.
                        size:
                          type: integer
                          minimum: 0
                          description: The number of replicas. With 1, losing a disk loses data.
                        subFailureDomain:
                          type: string
                          nullable: true
                          description: The CRUSH type over which the replicas within one failure domain
                            are spread. The default is host.
                        targetSizeRatio:
                          type: number
                          minimum: 0
                          nullable: true
                          description: The pool's expected size relative to other pools, for the number
                            of its placement groups.
                      nullable: true
                      description: Stores whole replicas of the data. Use either this or `erasureCoded`.
                    statusCheck:
                      type: object
                      properties:
                        mirror:
                          type: object
                          properties:
                            disabled:
                              type: boolean
                              nullable: true
                              description: Turns this check off. This release does not act on it.
                            interval:
                              type: string
                              nullable: true
                              description: The time between two checks. This release does not act on it.
                            timeout:
                              type: string
                              nullable: true
                              description: A time limit for this check. This release does not act on it.
                          nullable: true
                          description: The check of the mirroring status. This release does not act on
                            it.
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Periodic checks of the pool. This release does not act on it.
                  nullable: true
                  description: The pool for the contents of objects. Without this section it must exist
                    already.
                defaultRealm:
                  type: boolean
                  nullable: true
                  description: Makes the store's realm Ceph's default realm.
                gateway:
                  type: object
                  properties:
                    additionalVolumeMounts:
                      type: array
                      items:
                        type: object
                        required:
                          - subPath
                          - volumeSource
                        properties:
                          subPath:
                            type: string
                          volumeSource:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: More volumes for the pods.
                    annotations:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Annotations for the pods.
                    caBundleRef:
                      type: string
                      nullable: true
                      description: The Secret with the certificate authorities for the RGWs to trust.
                    dashboardEnabled:
                      type: boolean
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Whether the dashboard gets access to the store. This release does not
                        act on it.
                    disableMultisiteSyncTraffic:
                      type: boolean
                      nullable: true
                      description: Asks that these RGWs do not replicate to other zones.
                    externalRgwEndpoints:
                      type: array
                      items:
                        type: object
                        properties:
                          hostname:
                            type: string
                            nullable: true
                            description: The DNS name of an external RGW.
                          ip:
                            type: string
                            nullable: true
                            description: The IP address of an external RGW.
                      nullable: true
                      description: The RGWs of a store in an external cluster.
                    hostNetwork:
                      type: boolean
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Whether RGWs use the network of their node. Without it the CephCluster
                        decides.
                    instances:
                      type: integer
                      format: int32
                      nullable: true
                      description: The number of RGWs. As with Rook, 0 gives one. The default is 1.
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Labels for the pods.
                    opsLogSidecar:
                      type: object
                      properties:
                        resources:
                          type: object
                          properties:
                            claims:
                              type: array
                              items:
                                type: object
                                required:
                                  - name
                                properties:
                                  name:
                                    type: string
                                  request:
                                    type: string
                                    nullable: true
                              nullable: true
                            limits:
                              type: object
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                                x-kubernetes-int-or-string: true
                              nullable: true
                            requests:
                              type: object
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                                x-kubernetes-int-or-string: true
                              nullable: true
                          nullable: true
                          description: Requests and limits for the container that prints the log of requests.
                      nullable: true
                      description: A container that prints the log of requests.
                    placement:
                      type: object
                      properties:
                        nodeAffinity:
                          type: object
                          properties:
                            preferredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              items:
                                type: object
                                required:
                                  - preference
                                  - weight
                                properties:
                                  preference:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchFields:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                  weight:
                                    type: integer
                                    format: int32
                              nullable: true
                            requiredDuringSchedulingIgnoredDuringExecution:
                              type: object
                              required:
                                - nodeSelectorTerms
                              properties:
                                nodeSelectorTerms:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchFields:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                              nullable: true
                          nullable: true
                        podAffinity:
                          type: object
                          properties:
                            preferredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              items:
                                type: object
                                required:
                                  - podAffinityTerm
                                  - weight
                                properties:
                                  podAffinityTerm:
                                    type: object
                                    required:
                                      - topologyKey
                                    properties:
                                      labelSelector:
                                        type: object
                                        properties:
                                          matchExpressions:
                                            type: array
                                            items:
                                              type: object
                                              required:
                                                - key
                                                - operator
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  type: array
                                                  items:
                                                    type: string
                                                  nullable: true
                                            nullable: true
                                          matchLabels:
                                            type: object
                                            additionalProperties:
                                              type: string
                                            nullable: true
                                        nullable: true
                                      matchLabelKeys:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      mismatchLabelKeys:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      namespaceSelector:
                                        type: object
                                        properties:
                                          matchExpressions:
                                            type: array
                                            items:
                                              type: object
                                              required:
                                                - key
                                                - operator
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  type: array
                                                  items:
                                                    type: string
                                                  nullable: true
                                            nullable: true
                                          matchLabels:
                                            type: object
                                            additionalProperties:
                                              type: string
                                            nullable: true
                                        nullable: true
                                      namespaces:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      topologyKey:
                                        type: string
                                  weight:
                                    type: integer
                                    format: int32
                              nullable: true
                            requiredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              items:
                                type: object
                                required:
                                  - topologyKey
                                properties:
                                  labelSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  matchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  mismatchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  namespaceSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  topologyKey:
                                    type: string
                              nullable: true
                          nullable: true
                        podAntiAffinity:
                          type: object
                          properties:
                            preferredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              items:
                                type: object
                                required:
                                  - podAffinityTerm
                                  - weight
                                properties:
                                  podAffinityTerm:
                                    type: object
                                    required:
                                      - topologyKey
                                    properties:
                                      labelSelector:
                                        type: object
                                        properties:
                                          matchExpressions:
                                            type: array
                                            items:
                                              type: object
                                              required:
                                                - key
                                                - operator
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  type: array
                                                  items:
                                                    type: string
                                                  nullable: true
                                            nullable: true
                                          matchLabels:
                                            type: object
                                            additionalProperties:
                                              type: string
                                            nullable: true
                                        nullable: true
                                      matchLabelKeys:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      mismatchLabelKeys:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      namespaceSelector:
                                        type: object
                                        properties:
                                          matchExpressions:
                                            type: array
                                            items:
                                              type: object
                                              required:
                                                - key
                                                - operator
                                              properties:
                                                key:
                                                  type: string
                                                operator:
                                                  type: string
                                                values:
                                                  type: array
                                                  items:
                                                    type: string
                                                  nullable: true
                                            nullable: true
                                          matchLabels:
                                            type: object
                                            additionalProperties:
                                              type: string
                                            nullable: true
                                        nullable: true
                                      namespaces:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      topologyKey:
                                        type: string
                                  weight:
                                    type: integer
                                    format: int32
                              nullable: true
                            requiredDuringSchedulingIgnoredDuringExecution:
                              type: array
                              items:
                                type: object
                                required:
                                  - topologyKey
                                properties:
                                  labelSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  matchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  mismatchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  namespaceSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  topologyKey:
                                    type: string
                              nullable: true
                          nullable: true
                        tolerations:
                          type: array
                          items:
                            type: object
                            properties:
                              effect:
                                type: string
                                nullable: true
                              key:
                                type: string
                                nullable: true
                              operator:
                                type: string
                                nullable: true
                              tolerationSeconds:
                                type: integer
                                format: int64
                                nullable: true
                              value:
                                type: string
                                nullable: true
                          nullable: true
                        topologySpreadConstraints:
                          type: array
                          items:
                            type: object
                            required:
                              - maxSkew
                              - topologyKey
                              - whenUnsatisfiable
                            properties:
                              labelSelector:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchLabels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                nullable: true
                              matchLabelKeys:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              maxSkew:
                                type: integer
                                format: int32
                              minDomains:
                                type: integer
                                format: int32
                                nullable: true
                              nodeAffinityPolicy:
                                type: string
                                nullable: true
                              nodeTaintsPolicy:
                                type: string
                                nullable: true
                              topologyKey:
                                type: string
                              whenUnsatisfiable:
                                type: string
                          nullable: true
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Where RGWs may run. Affinities, tolerations and spread constraints
                        have the same fields as in a pod.
                    port:
                      type: integer
                      format: int32
                      nullable: true
                      description: The port for HTTP.
                    priorityClassName:
                      type: string
                      nullable: true
                      description: The PriorityClass of the pods.
                    readAffinity:
                      type: object
                      required:
                        - type
                      properties:
                        type:
                          type: string
                          enum:
                            - localize
                            - balance
                            - default
                          description: Whether to read from the nearest replica, from any, or from the
                            primary OSD. This release does not act on it.
                      nullable: true
                      description: From which OSDs the RGWs read. This release does not act on it.
                    resources:
                      type: object
                      properties:
                        claims:
                          type: array
                          items:
                            type: object
                            required:
                              - name
                            properties:
                              name:
                                type: string
                              request:
                                type: string
                                nullable: true
                          nullable: true
                        limits:
                          type: object
                          additionalProperties:
                            anyOf:
                              - type: integer
                              - type: string
                            pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                            x-kubernetes-int-or-string: true
                          nullable: true
                        requests:
                          type: object
                          additionalProperties:
                            anyOf:
                              - type: integer
                              - type: string
                            pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                            x-kubernetes-int-or-string: true
                          nullable: true
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Requests and limits of CPU and memory for each RGW.
                    rgwCommandFlags:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: Ceph options that RGWs get at their start. A change restarts them.
                        They win over `rgwConfig`.
                    rgwConfig:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: Ceph options for the RGWs. In Kubernetes a change restarts none that
                        is ready, so an option that Ceph reads only at a start needs `orchestrator restart`.
                    rgwConfigFromSecret:
                      type: object
                      additionalProperties:
                        type: object
                        required:
                          - key
                        properties:
                          key:
                            type: string
                          name:
                            type: string
                            nullable: true
                          optional:
                            type: boolean
                            nullable: true
                      nullable: true
                      description: Ceph options for the RGWs, with values from Secrets.
                    securePort:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                      description: The port for HTTPS. It needs a certificate.
                    service:
                      type: object
                      properties:
                        annotations:
                          type: object
                          additionalProperties:
                            type: string
                          nullable: true
                          description: Annotations for the Service.
                        labels:
                          type: object
                          additionalProperties:
                            type: string
                          nullable: true
                          description: Labels for the Service.
                      nullable: true
                      description: The Service in front of the RGWs.
                    sslCertificateRef:
                      type: string
                      nullable: true
                      description: The Secret with the certificate for HTTPS. RGWs read it when they start.
                  nullable: true
                  description: The RGWs, which serve the store over HTTP.
                healthCheck:
                  type: object
                  properties:
                    readinessProbe:
                      type: object
                      properties:
                        disabled:
                          type: boolean
                          nullable: true
                          description: Leaves this probe out of the pods.
                        probe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                                  nullable: true
                              nullable: true
                            failureThreshold:
                              type: integer
                              format: int32
                              nullable: true
                            grpc:
                              type: object
                              required:
                                - port
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                service:
                                  type: string
                                  nullable: true
                              nullable: true
                            httpGet:
                              type: object
                              required:
                                - port
                              properties:
                                host:
                                  type: string
                                  nullable: true
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    required:
                                      - name
                                      - value
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                  nullable: true
                                path:
                                  type: string
                                  nullable: true
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  nullable: true
                              nullable: true
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              nullable: true
                            periodSeconds:
                              type: integer
                              format: int32
                              nullable: true
                            successThreshold:
                              type: integer
                              format: int32
                              nullable: true
                            tcpSocket:
                              type: object
                              required:
                                - port
                              properties:
                                host:
                                  type: string
                                  nullable: true
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                              nullable: true
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                              nullable: true
                            timeoutSeconds:
                              type: integer
                              format: int32
                              nullable: true
                          nullable: true
                          description: Settings for the probe, with the same fields as in a container.
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The readiness probe of the pods.
                    startupProbe:
                      type: object
                      properties:
                        disabled:
                          type: boolean
                          nullable: true
                          description: Leaves this probe out of the pods.
                        probe:
                          type: object
                          properties:
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  items:
                                    type: string
                                  nullable: true
                              nullable: true
                            failureThreshold:
                              type: integer
                              format: int32
                              nullable: true
                            grpc:
                              type: object
                              required:
                                - port
                              properties:
                                port:
                                  type: integer
                                  format: int32
                                service:
                                  type: string
                                  nullable: true
                              nullable: true
                            httpGet:
                              type: object
                              required:
                                - port
                              properties:
                                host:
                                  type: string
                                  nullable: true
                                httpHeaders:
                                  type: array
                                  items:
                                    type: object
                                    required:
                                      - name
                                      - value
                                    properties:
                                      name:
                                        type: string
                                      value:
                                        type: string
                                  nullable: true
                                path:
                                  type: string
                                  nullable: true
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                scheme:
                                  type: string
                                  nullable: true
                              nullable: true
                            initialDelaySeconds:
                              type: integer
                              format: int32
                              nullable: true
                            periodSeconds:
                              type: integer
                              format: int32
                              nullable: true
                            successThreshold:
                              type: integer
                              format: int32
                              nullable: true
                            tcpSocket:
                              type: object
                              required:
                                - port
                              properties:
                                host:
                                  type: string
                                  nullable: true
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                              nullable: true
                            terminationGracePeriodSeconds:
                              type: integer
                              format: int64
                              nullable: true
                            timeoutSeconds:
                              type: integer
                              format: int32
                              nullable: true
                          nullable: true
                          description: Settings for the probe, with the same fields as in a container.
                      nullable: true
                      description: The startup probe of the pods.
                  nullable: true
                  description: The probes of the RGWs' pods.
                hosting:
                  type: object
                  properties:
                    advertiseEndpoint:
                      type: object
                      required:
                        - dnsName
                        - port
                        - useTls
                      properties:
                        dnsName:
                          type: string
                          minLength: 1
                          description: The host name that applications are given.
                        port:
                          type: integer
                          minimum: 1
                          maximum: 65535
                          description: The port that applications are given.
                        useTls:
                          type: boolean
                          description: Whether that address uses HTTPS.
                      nullable: true
                      description: The address that applications are given, such as that of a load balancer.
                    dnsNames:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The host names that RGWs answer to. Buckets can be addressed as their
                        subdomains.
                  nullable: true
                  description: The host names by which clients reach the store.
                metadataPool:
                  type: object
                  properties:
                    application:
                      type: string
                      nullable: true
                      description: The application that Ceph records for the pool, such as `rbd`. This
                        release does not act on it.
                    compressionMode:
                      type: string
                      enum:
                        - none
                        - passive
                        - aggressive
                        - force
                        - ''
                      nullable: true
                      description: When OSDs compress the pool's data. `parameters.compression_mode` wins
                        over it.
                    crushRoot:
                      type: string
                      nullable: true
                      description: The CRUSH root whose OSDs hold the pool. A new pool gets that of the
                        cluster by default.
                    deviceClass:
                      type: string
                      nullable: true
                      description: Uses only OSDs of this class, such as `ssd`.
                    enableCrushUpdates:
                      type: boolean
                      nullable: true
                      description: Lets an existing replicated pool get another CRUSH rule if the manifest
                        asks for one. Data moves then.
                    enableRBDStats:
                      type: boolean
                      nullable: true
                      description: Collects I/O metrics for each RBD image. This release does not act
                        on it.
                    erasureCoded:
                      type: object
                      required:
                        - codingChunks
                        - dataChunks
                      properties:
                        algorithm:
                          type: string
                          enum:
                            - isa
                            - jerasure
                          nullable: true
                          description: Ceph's erasure code plugin.
                        codingChunks:
                          type: integer
                          minimum: 0
                          description: The number of parity chunks (m). So many chunks can be lost without
                            losing data.
                        crushNumFailureDomains:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                          description: Over how many failure domains the chunks are spread.
                        crushOSDsPerFailureDomain:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                          description: How many chunks one failure domain holds at most.
                        dataChunks:
                          type: integer
                          minimum: 0
                          description: The number of chunks into which data is split (k).
                        stripeUnit:
                          enum:
                            - 4Ki
                            - 16Ki
                            - 64Ki
                            - 256Ki
                            - 1Mi
                          x-kubernetes-int-or-string: true
                          nullable: true
                          description: The amount of data in one chunk of a stripe.
                      nullable: true
                      description: Stores data as chunks with parity. Use either this or `replicated`.
                    failureDomain:
                      type: string
                      nullable: true
                      description: The CRUSH type over which replicas or chunks are spread, such as `osd`,
                        `host` or `rack`. The default is host.
                    mirroring:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                          description: Turns mirroring on. `false` turns it off, unless images are still
                            mirrored. This release does not act on it.
                        mode:
                          type: string
                          enum:
                            - pool
                            - image
                            - init-only
                          nullable: true
                          description: Whether all images are mirrored, or only chosen ones. This release
                            does not act on it.
                        peers:
                          type: object
                          properties:
                            secretNames:
                              type: array
                              items:
                                type: string
                              nullable: true
                              description: The Secrets with the bootstrap tokens of the peers. This release
                                does not act on it.
                          nullable: true
                          description: The clusters to mirror with. This release does not act on it.
                        snapshotSchedules:
                          type: array
                          items:
                            type: object
                            properties:
                              interval:
                                type: string
                                nullable: true
                                description: The time between two snapshots, such as `30m`, `24h` or `7d`.
                                  This release does not act on it.
                              path:
                                type: string
                                nullable: true
                                description: The directory to take snapshots of, in a filesystem. This
                                  release does not act on it.
                              startTime:
                                type: string
                                nullable: true
                                description: When the schedule begins, in ISO 8601. This release does
                                  not act on it.
                          nullable: true
                          description: When mirror snapshots are taken. This release does not act on it.
                      nullable: true
                      description: Mirroring of RBD images to another cluster. This release does not act
                        on it.
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Pool settings as for `ceph osd pool set`. All values are strings.
                    quotas:
                      type: object
                      properties:
                        maxBytes:
                          type: integer
                          format: int64
                          nullable: true
                          description: The limit in bytes, or 0 for none. `maxSize` wins over it.
                        maxObjects:
                          type: integer
                          format: int64
                          nullable: true
                          description: The limit for the number of RADOS objects, or 0 for none.
                        maxSize:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]*)?([KMGTPE]i|[kMGTPE])?)$
                          nullable: true
                          description: The limit as a size, such as `10Gi`, or `"0"` for none.
                      nullable: true
                      description: Limits for the pool. If you remove a field, the pool gets its earlier
                        limit back.
                    replicated:
                      type: object
                      required:
                        - size
                      properties:
                        hybridStorage:
                          type: object
                          required:
                            - primaryDeviceClass
                            - secondaryDeviceClass
                          properties:
                            primaryDeviceClass:
                              type: string
                              minLength: 1
                              description: The device class for the first replica, which serves reads.
                            secondaryDeviceClass:
                              type: string
                              minLength: 1
                              description: The device class for the other replicas.
                          nullable: true
                          description: Puts the first replica on one class of disks, and the others on
                            another.
                        replicasPerFailureDomain:
                          type: integer
                          minimum: 1
                          nullable: true
                          description: How many replicas each failure domain holds.
                        requireSafeReplicaSize:
                          type: boolean
                          nullable: true
                          description: Refuses a `size` of 1.
                        size:
                          type: integer
                          minimum: 0
                          description: The number of replicas. With 1, losing a disk loses data.
                        subFailureDomain:
                          type: string
                          nullable: true
                          description: The CRUSH type over which the replicas within one failure domain
                            are spread. The default is host.
                        targetSizeRatio:
                          type: number
                          minimum: 0
                          nullable: true
                          description: The pool's expected size relative to other pools, for the number
                            of its placement groups.
                      nullable: true
                      description: Stores whole replicas of the data. Use either this or `erasureCoded`.
                    statusCheck:
                      type: object
                      properties:
                        mirror:
                          type: object
                          properties:
                            disabled:
                              type: boolean
                              nullable: true
                              description: Turns this check off. This release does not act on it.
                            interval:
                              type: string
                              nullable: true
                              description: The time between two checks. This release does not act on it.
                            timeout:
                              type: string
                              nullable: true
                              description: A time limit for this check. This release does not act on it.
                          nullable: true
                          description: The check of the mirroring status. This release does not act on
                            it.
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Periodic checks of the pool. This release does not act on it.
                  nullable: true
                  description: The settings of the pools for bucket indexes, users and logs. Without this
                    section they must exist already.
                preservePoolsOnDelete:
                  type: boolean
                  nullable: true
                  description: Keeps the pools when this object is deleted.
                protocols:
                  type: object
                  properties:
                    enableAPIs:
                      type: array
                      items:
                        type: string
                        enum:
                          - s3
                          - s3website
                          - swift
                          - swift_auth
                          - admin
                          - sts
                          - iam
                          - notifications
                      nullable: true
                      description: The APIs to serve. Without this list Ceph's default counts.
                    s3:
                      type: object
                      properties:
                        authUseKeystone:
                          type: boolean
                          nullable: true
                          description: Asks to check S3 credentials with Keystone.
                        enabled:
                          type: boolean
                          nullable: true
                          description: The older switch for S3. Use `enableAPIs` instead.
                      nullable: true
                      description: Settings of the S3 API.
                    swift:
                      type: object
                      properties:
                        accountInUrl:
                          type: boolean
                          nullable: true
                          description: Whether Swift URLs contain the account's name.
                        urlPrefix:
                          type: string
                          nullable: true
                          description: The path below which Swift is served, in place of `swift`.
                        versioningEnabled:
                          type: boolean
                          nullable: true
                          description: Allows versioning of objects through Swift.
                      nullable: true
                      description: Settings of the Swift API.
                  nullable: true
                  description: Which APIs the RGWs serve.
                security:
                  type: object
                  properties:
                    cipherSuites:
                      type: array
                      maxItems: 1000
                      items:
                        type: string
                      nullable: true
                      description: The cipher suites for TLS 1.3.
                    ciphers:
                      type: array
                      maxItems: 1000
                      items:
                        type: string
                      nullable: true
                      description: The ciphers for TLS 1.2 and older.
                    keyRotation:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                          description: Rotates encryption keys periodically. This release does not act
                            on it.
                        schedule:
                          type: string
                          nullable: true
                          description: When to rotate encryption keys, in cron format. This release does
                            not act on it.
                      nullable: true
                      description: Periodic rotation of encryption keys. This release does not act on
                        it.
                    kms:
                      type: object
                      properties:
                        connectionDetails:
                          type: object
                          additionalProperties:
                            type: string
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: The type, address and options of the key management service.
                        tokenSecretName:
                          type: string
                          nullable: true
                          description: The Secret with the token for the key management service.
                      nullable: true
                      description: The key management service for SSE-KMS.
                    s3:
                      type: object
                      properties:
                        connectionDetails:
                          type: object
                          additionalProperties:
                            type: string
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: The type, address and options of the key management service.
                        tokenSecretName:
                          type: string
                          nullable: true
                          description: The Secret with the token for the key management service.
                      nullable: true
                      description: The key management service for SSE-S3.
                    sslOptions:
                      type: object
                      properties:
                        defaultWorkarounds:
                          type: boolean
                          nullable: true
                          description: Whether OpenSSL works around known bugs of clients.
                        noCompression:
                          type: boolean
                          nullable: true
                          description: Whether TLS compression is off.
                        singleDiffieHellmanUse:
                          type: boolean
                          nullable: true
                          description: Whether each handshake gets a new Diffie-Hellman key.
                        sslv2:
                          type: boolean
                          nullable: true
                          description: Whether SSL 2 is allowed.
                        sslv3:
                          type: boolean
                          nullable: true
                          description: Whether SSL 3 is allowed.
                        tlsv1_0:
                          type: boolean
                          nullable: true
                          description: Whether TLS 1.0 is allowed.
                        tlsv1_1:
                          type: boolean
                          nullable: true
                          description: Whether TLS 1.1 is allowed.
                        tlsv1_2:
                          type: boolean
                          nullable: true
                          description: Whether TLS 1.2 is allowed.
                      nullable: true
                      description: Versions and options of TLS.
                    tlsGroups:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The groups for the key exchange of TLS.
                  nullable: true
                  description: Server-side encryption and TLS settings.
                sharedPools:
                  type: object
                  properties:
                    dataPoolName:
                      type: string
                      nullable: true
                      description: The shared pool for the contents of objects.
                    metadataPoolName:
                      type: string
                      nullable: true
                      description: The shared pool for metadata.
                    poolPlacements:
                      type: array
                      items:
                        type: object
                        required:
                          - dataPoolName
                          - metadataPoolName
                          - name
                        properties:
                          dataNonECPoolName:
                            type: string
                            nullable: true
                            description: A replicated pool for the records of multipart uploads.
                          dataPoolName:
                            type: string
                            minLength: 1
                            description: The pool for the storage class STANDARD.
                          default:
                            type: boolean
                            nullable: true
                            description: Marks the target for buckets that name none.
                          metadataPoolName:
                            type: string
                            minLength: 1
                            description: The pool for bucket indexes.
                          name:
                            type: string
                            pattern: ^([a-zA-Z0-9._/-]+)$
                            minLength: 1
                            description: The name of the placement target.
                          storageClasses:
                            type: array
                            maxItems: 10
                            items:
                              type: object
                              required:
                                - dataPoolName
                                - name
                              properties:
                                dataPoolName:
                                  type: string
                                  minLength: 1
                                  description: The pool for objects of this storage class.
                                name:
                                  type: string
                                  pattern: ^([a-zA-Z0-9._/-]+)$
                                  minLength: 1
                                  description: The name of the S3 storage class.
                            nullable: true
                            description: More S3 storage classes of this target.
                      nullable: true
                      description: The placement targets from which a new bucket can choose.
                    preserveRadosNamespaceDataOnDelete:
                      type: boolean
                      nullable: true
                      description: Asks to keep the store's data in the shared pools after its deletion.
                        This release does not act on it.
                  nullable: true
                  description: Existing pools that several stores share.
                zone:
                  type: object
                  required:
                    - name
                  properties:
                    name:
                      type: string
                      description: The name of a CephObjectZone.
                  nullable: true
                  description: The multisite zone that the store belongs to.
            status:
              type: object
              properties:
                cephx:
                  type: object
                  properties:
                    daemon:
                      type: object
                      properties:
                        keyCephVersion:
                          type: string
                          nullable: true
                          description: The version of Ceph at the last rotation.
                        keyGeneration:
                          type: integer
                          format: int32
                          nullable: true
                          description: The generation that all these keys have reached.
                        keyType:
                          type: string
                          nullable: true
                          description: The type of the keys.
                      nullable: true
                      description: The keys of the RGWs.
                  nullable: true
                  description: How far keys have been rotated.
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      lastHeartbeatTime:
                        type: string
                        format: date-time
                        nullable: true
                        description: When the condition was last written.
                      lastTransitionTime:
                        type: string
                        format: date-time
                        nullable: true
                        description: When the condition last changed.
                      message:
                        type: string
                        nullable: true
                        description: The reason as a sentence.
                      reason:
                        type: string
                        nullable: true
                        description: The reason as a code.
                      status:
                        type: string
                        nullable: true
                        description: Whether the condition holds, as `True`, `False` or `Unknown`.
                      type:
                        type: string
                        nullable: true
                        description: The name of the condition.
                  nullable: true
                  description: Aspects of the state, such as `Ready`, each with its reason.
                endpoints:
                  type: object
                  properties:
                    insecure:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The URLs for HTTP.
                    secure:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The URLs for HTTPS.
                  nullable: true
                  description: The URLs at which the store answers.
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Details such as the `endpoint` for applications.
                message:
                  type: string
                  nullable: true
                  description: What is being done, or what prevents it.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The `metadata.generation` that this status is for.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word. It is `Ready` when the spec has been applied.
                replicas:
                  type: integer
                  format: int32
                  nullable: true
                  description: The number of RGWs that are ready, for `kubectl scale`.
                selector:
                  type: string
                  nullable: true
                  description: The label selector of the RGWs' pods.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephObjectStore that the operator last observed.
