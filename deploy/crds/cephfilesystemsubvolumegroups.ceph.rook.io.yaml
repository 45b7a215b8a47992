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
              description: A subvolume group. Its name in Ceph is `name`, or by default `metadata.name`.
              type: object
              required:
                - filesystemName
              properties:
                clusterID:
                  type: string
                  pattern: ^([a-zA-Z0-9_-]{1,36})$
                  nullable: true
                csiMetadataRadosNamespace:
                  type: string
                  minLength: 1
                  maxLength: 1024
                  nullable: true
                dataPoolName:
                  type: string
                  nullable: true
                filesystemName:
                  type: string
                  minLength: 1
                name:
                  type: string
                  nullable: true
                pinning:
                  type: object
                  properties:
                    distributed:
                      type: integer
                      minimum: 0
                      maximum: 1
                      nullable: true
                    export:
                      type: integer
                      minimum: -1
                      maximum: 256
                      nullable: true
                    random:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                  nullable: true
                quota:
                  pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                  x-kubernetes-int-or-string: true
                  nullable: true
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
                      lastTransitionTime:
                        type: string
                        format: date-time
                        nullable: true
                      message:
                        type: string
                        nullable: true
                      reason:
                        type: string
                        nullable: true
                      status:
                        type: string
                        nullable: true
                      type:
                        type: string
                        nullable: true
                  nullable: true
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
