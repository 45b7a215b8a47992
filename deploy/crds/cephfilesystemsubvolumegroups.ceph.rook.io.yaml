# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephfilesystemsubvolumegroups.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephFilesystemSubVolumeGroup
    listKind: CephFilesystemSubVolumeGroupList
    plural: cephfilesystemsubvolumegroups
    shortNames:
      - cephfssvg
      - cephsvg
    singular: cephfilesystemsubvolumegroup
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
        - name: Filesystem
          type: string
          jsonPath: .spec.filesystemName
          description: The name of the CephFilesystem
        - name: Quota
          type: string
          jsonPath: .spec.quota
        - name: Pinning
          type: string
          jsonPath: .status.info.pinning
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: A group of directories in a filesystem, in which volumes of applications are made.
            It can have a quota.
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
              description: The desired state of the CephFilesystemSubVolumeGroup.
              type: object
              required:
                - filesystemName
              properties:
                clusterID:
                  type: string
                  pattern: ^([a-zA-Z0-9_-]{1,36})$
                  nullable: true
                  description: The id by which StorageClasses name the group. Without it one is generated.
                    It cannot be changed.
                csiMetadataRadosNamespace:
                  type: string
                  minLength: 1
                  maxLength: 1024
                  nullable: true
                  description: The RADOS namespace for the CSI driver's own records. It cannot be changed.
                dataPoolName:
                  type: string
                  nullable: true
                  description: The data pool for the group's files, by its name in Ceph.
                filesystemName:
                  type: string
                  minLength: 1
                  description: The CephFilesystem that holds the group. It cannot be changed.
                name:
                  type: string
                  nullable: true
                  description: The name in Ceph, if it differs from `metadata.name`. It cannot be changed.
                pinning:
                  type: object
                  properties:
                    distributed:
                      type: integer
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: With 1, the subvolumes are spread over all active MDS.
                    export:
                      type: integer
                      minimum: -1
                      maximum: 256
                      nullable: true
                      description: The rank of the MDS that serves the whole group, or -1 for no fixed
                        rank.
                    random:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: The probability that a directory is pinned to a random rank.
                  nullable: true
                  description: How the group is spread over the active MDS. Set at most one field. Without
                    any it is distributed.
                quota:
                  pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                  x-kubernetes-int-or-string: true
                  nullable: true
                  description: The limit for all subvolumes of the group together, such as `20Gi`.
            status:
              type: object
              properties:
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
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Details such as the `clusterID` for StorageClasses.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The `metadata.generation` that this status is for.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word. It is `Ready` when the spec has been applied.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephFilesystemSubVolumeGroup that the operator last observed.
