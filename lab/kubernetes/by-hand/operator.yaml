---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-operator
  namespace: rook-ceph
spec:
  template:
    spec:
      containers:
        - name: rook-ceph-operator
          command: [sleep, infinity]
          args: []
          env:
            # The roles write this file, so that Ceph's commands find the cluster.
            - name: CEPH_CONF
              value: /etc/ceph/ceph.conf
          livenessProbe: null
          readinessProbe: null
