---
# The operator and all that it needs: `kubectl apply --kustomize deploy`.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - crds/cephclusters.ceph.rook.io.yaml
  - crds/cephblockpools.ceph.rook.io.yaml
  - crds/cephblockpoolradosnamespaces.ceph.rook.io.yaml
  - crds/cephclients.ceph.rook.io.yaml
  - crds/cephfilesystems.ceph.rook.io.yaml
  - crds/cephfilesystemsubvolumegroups.ceph.rook.io.yaml
  - crds/cephcosidrivers.ceph.rook.io.yaml
  - crds/cephfilesystemmirrors.ceph.rook.io.yaml
  - crds/cephnfses.ceph.rook.io.yaml
  - crds/cephnvmeofgateways.ceph.rook.io.yaml
  - crds/cephobjectrealms.ceph.rook.io.yaml
  - crds/cephobjectzonegroups.ceph.rook.io.yaml
  - crds/cephobjectzones.ceph.rook.io.yaml
  - crds/cephobjectstores.ceph.rook.io.yaml
  - crds/cephobjectstoreaccounts.ceph.rook.io.yaml
  - crds/cephobjectstoreusers.ceph.rook.io.yaml
  - crds/objectbucketclaims.objectbucket.io.yaml
  - crds/objectbuckets.objectbucket.io.yaml
  - crds/cephrbdmirrors.ceph.rook.io.yaml
  - crds/cephbuckettopics.ceph.rook.io.yaml
  - crds/cephbucketnotifications.ceph.rook.io.yaml
  - rbac/tenants.yaml
  - rbac/operator.yaml
  - rbac/daemons.yaml
  - rbac/cosi.yaml
  - operator.yaml
  - discover.yaml
  - admission.yaml
