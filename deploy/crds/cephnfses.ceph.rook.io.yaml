# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephnfses.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephNFS
    listKind: CephNFSList
    plural: cephnfses
    shortNames:
      - nfs
    singular: cephnfs
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: Servers (NFS-Ganesha) through which clients use filesystems with the protocol NFS
            4, and the directories that they export.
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
              type: object
              required:
                - server
              properties:
                exports:
                  type: array
                  items:
                    type: object
                    required:
                      - filesystemName
                      - pseudoPath
                    properties:
                      clients:
                        type: array
                        items:
                          type: string
                        nullable: true
                        description: The addresses, networks or host names that may use the export. Without
                          any, everybody may.
                      filesystemName:
                        type: string
                        pattern: ^([-A-Za-z0-9_.]+)$
                        description: The filesystem that has the directory.
                      path:
                        type: string
                        pattern: ^(/|(/[^\x00-\x20\x7f/"'\\,;={}#%]+)+)$
                        nullable: true
                        description: The directory in the filesystem. It is created if it is missing.
                          The default is /.
                      pseudoPath:
                        type: string
                        pattern: ^((/[^\x00-\x20\x7f/"'\\,;={}#%]+)+)$
                        description: The path that clients mount, such as `/files`.
                      readOnly:
                        type: boolean
                        nullable: true
                        description: Lets clients only read.
                      securityTypes:
                        type: array
                        items:
                          type: string
                          enum:
                            - none
                            - sys
                            - krb5
                            - krb5i
                            - krb5p
                        nullable: true
                        description: How clients may identify users, such as `sys` or `krb5p`. Without
                          any, Ganesha's default counts.
                      squash:
                        type: string
                        enum:
                          - none
                          - root
                          - rootid
                          - all
                        nullable: true
                        description: Which users of the clients become the anonymous user. `rootid` changes
                          only the ids that are 0. The default is none.
                  nullable: true
                  description: The directories that clients can mount. Exports that `ceph nfs export`
                    made stay beside them.
                rados:
                  type: object
                  properties:
                    namespace:
                      type: string
                      nullable: true
                      description: The namespace in the pool. It is always the name of this object. This
                        release does not act on it.
                    pool:
                      type: string
                      nullable: true
                      description: The pool for exports and the state of clients. It is always `.nfs`.
                        This release does not act on it.
                  nullable: true
                  description: Has no effect, as in Rook. The pool is `.nfs`, and the namespace is the
                    name of this object. This release does not act on it.
                security:
                  type: object
                  properties:
                    kerberos:
                      type: object
                      properties:
                        configFiles:
                          type: object
                          properties:
                            volumeSource:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                          nullable: true
                          description: A volume with files that `krb5.conf` includes.
                        domainName:
                          type: string
                          pattern: ^([-A-Za-z0-9._/@]*)$
                          nullable: true
                          description: The domain of the users' names, for `idmapd.conf`.
                        keytabFile:
                          type: object
                          properties:
                            volumeSource:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                          nullable: true
                          description: A volume with the file `krb5.keytab`.
                        principalName:
                          type: string
                          pattern: ^([-A-Za-z0-9._/@]*)$
                          nullable: true
                          description: The first part of the servers' principal. The default is nfs.
                      nullable: true
                      description: Turns Kerberos on.
                    sssd:
                      type: object
                      properties:
                        sidecar:
                          type: object
                          required:
                            - image
                          properties:
                            additionalFiles:
                              type: array
                              items:
                                type: object
                                required:
                                  - subPath
                                  - volumeSource
                                properties:
                                  subPath:
                                    type: string
                                    pattern: ^([^:]+)$
                                  volumeSource:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: More volumes for SSSD. Each is mounted in `/etc/sssd/rook-additional/`,
                                under its `subPath`.
                            debugLevel:
                              type: integer
                              minimum: 0
                              maximum: 10
                              nullable: true
                              description: How much SSSD logs, from 0 to 10.
                            image:
                              type: string
                              minLength: 1
                              description: The image with SSSD.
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
                              description: Requests and limits of CPU and memory for SSSD.
                            sssdConfigFile:
                              type: object
                              properties:
                                volumeSource:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                              nullable: true
                              description: A volume with the file `sssd.conf`.
                          nullable: true
                          description: Runs SSSD in the pod of each server.
                      nullable: true
                      description: Finds the names of users with SSSD, for example in LDAP.
                  nullable: true
                  description: Kerberos, and the names of users.
                server:
                  type: object
                  required:
                    - active
                  properties:
                    active:
                      type: integer
                      minimum: 1
                      maximum: 100
                      description: How many servers run. Each has its own address.
                    annotations:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Annotations for the pods.
                    hostNetwork:
                      type: boolean
                      nullable: true
                      description: Whether the pods use the network of their nodes. Without it they follow
                        the cluster.
                    image:
                      type: string
                      nullable: true
                      description: The image with NFS-Ganesha. Without it that is the image of Ceph.
                    imagePullPolicy:
                      type: string
                      enum:
                        - IfNotPresent
                        - Always
                        - Never
                        - ''
                      nullable: true
                      description: When the image is pulled.
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Labels for the pods.
                    livenessProbe:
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
                      description: The liveness probe of the pods.
                    logLevel:
                      type: string
                      pattern: ^(((NIV_)?(NULL|FATAL|MAJ|CRIT|WARN|EVENT|INFO|DEBUG|MID_DEBUG|M_DBG|FULL_DEBUG|F_DBG))?)$
                      nullable: true
                      description: How much Ganesha logs, such as `NIV_WARN` or `NIV_DEBUG`. Without it
                        that is `NIV_INFO`.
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
                      description: Where the servers may run. Affinities, tolerations and spread constraints
                        have the same fields as in a pod.
                    port:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                      description: The TCP port for clients. The default is 2049.
                    priorityClassName:
                      type: string
                      nullable: true
                      description: The PriorityClass of the pods.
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
                      description: Requests and limits of CPU and memory for each server.
                  description: The NFS servers.
              description: The desired state of the CephNFS.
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
                      description: The keys of the servers.
                  nullable: true
                  description: The generation of the servers' keys.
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
                  description: Details about the phase.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The last generation of the spec that was applied.
                phase:
                  type: string
                  nullable: true
                  description: The state of the servers and exports, such as `Ready`.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephNFS that the operator last observed.
