---
# Writes the disks of each node into the ConfigMap local-device-<node>, so that the operator notices a new
# disk at once. Without it, the operator finds the disk after the next change of the manifest.
# It opens no device and needs no rights on the node: everybody may read what the kernel and udev say of disks.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rook-discover
  namespace: rook-ceph
  labels:
    app: rook-discover
spec:
  selector:
    matchLabels:
      app: rook-discover
  template:
    metadata:
      labels:
        app: rook-discover
    spec:
      serviceAccountName: rook-discover
      # It has nothing to save.
      terminationGracePeriodSeconds: 5
      # It must also run on nodes that are reserved for storage.
      tolerations:
        - operator: Exists
      securityContext:
        runAsNonRoot: true
        runAsUser: 2016
        runAsGroup: 2016
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: rook-discover
          image: localhost/ceph-orchestrator:0.4.0
          imagePullPolicy: IfNotPresent
          args: [discover]
          env:
            - name: ROOK_DISCOVER_DEVICES_INTERVAL
              value: 60m
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          resources:
            requests:
              cpu: 10m
              memory: 32Mi
            limits:
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: udev
              mountPath: /run/udev
              readOnly: true
            - name: scratch
              mountPath: /tmp
      volumes:
        - name: udev
          hostPath:
            path: /run/udev
            type: DirectoryOrCreate
        - name: scratch
          emptyDir: {}
