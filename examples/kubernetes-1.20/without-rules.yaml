# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/dataDirHostPath/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/healthCheck/properties/muteHealthWarning/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/mon/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/network/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/network/properties/provider/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/security/properties/cephx/properties/csi/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/security/properties/cephx/properties/csi/properties/keyGeneration/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/security/properties/cephx/properties/daemon/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/security/properties/cephx/properties/daemon/properties/keyGeneration/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/security/properties/cephx/properties/rbdMirrorPeer/x-kubernetes-validations
- op: remove
  path: /spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/security/properties/cephx/properties/rbdMirrorPeer/properties/keyGeneration/x-kubernetes-validations
