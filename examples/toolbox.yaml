# A pod for Ceph's own commands: `kubectl -n rook-ceph exec deployment/rook-ceph-tools -- ceph status`. Like Rook's
# toolbox it reads the Secret rook-ceph-mon and the ConfigMap rook-ceph-mon-endpoints.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-tools
  namespace: rook-ceph
  labels: {app: rook-ceph-tools}
spec:
  strategy: {type: Recreate, rollingUpdate: null}  # so that `kubectl exec` never finds a pod that is ending
  selector:
    matchLabels: {app: rook-ceph-tools}
  template:
    metadata:
      labels: {app: rook-ceph-tools}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 1
      containers:
        - name: rook-ceph-tools
          image: quay.io/ceph/ceph:v20.2.5
          imagePullPolicy: IfNotPresent
          securityContext: {runAsNonRoot: true, runAsUser: 2016, runAsGroup: 2016}
          env:
            - name: ROOK_CEPH_USERNAME
              valueFrom: {secretKeyRef: {name: rook-ceph-mon, key: ceph-username}}
          command: [sh, -euc]
          args:
            - |
              mons=$(tr , '\n' < /etc/rook/mon-endpoints | sed 's/^[^=]*=//' | paste -s -d ,)
              printf '[global]\nmon_host = %s\n[%s]\nkeyring = /etc/ceph/keyring\n' \
                "$mons" "$ROOK_CEPH_USERNAME" > /etc/ceph/ceph.conf
              printf '[%s]\nkey = %s\n' "$ROOK_CEPH_USERNAME" \
                "$(cat /var/lib/rook-ceph-mon/secret.keyring)" > /etc/ceph/keyring
              exec sleep infinity
          volumeMounts:
            - {name: config, mountPath: /etc/ceph}
            - {name: endpoints, mountPath: /etc/rook}
            - {name: secret, mountPath: /var/lib/rook-ceph-mon, readOnly: true}
      securityContext: {fsGroup: 2016}
      volumes:
        - name: config
          emptyDir: {}
        - name: endpoints
          configMap:
            name: rook-ceph-mon-endpoints
            items: [{key: data, path: mon-endpoints}]
        - name: secret
          secret:
            secretName: rook-ceph-mon
            items: [{key: ceph-secret, path: secret.keyring}]
