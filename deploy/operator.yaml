---
# Settings, with the names of Rook's operator. If they change, the operator starts again by itself.
apiVersion: v1
kind: ConfigMap
metadata:
  name: rook-ceph-operator-config
  namespace: rook-ceph
data:
  # DEBUG, INFO, WARNING or ERROR.
  ROOK_LOG_LEVEL: INFO
  # rbac/ gives rights in one namespace only. all-namespaces/ adds the others.
  ROOK_CURRENT_NAMESPACE_ONLY: "true"
  # Only for tests: loop devices are gone after a reboot of the node.
  ROOK_CEPH_ALLOW_LOOP_DEVICES: "false"
  # How many seconds a command of Ceph may take.
  ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS: "15"
  # true: all pods use the network of their node, whatever the manifests say.
  ROOK_ENFORCE_HOST_NETWORK: "false"
  # What tenants may write into additionalConfig of their bucket claims.
  ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS: maxObjects,maxSize
---
# Prometheus finds the operator's metrics here, through the ServiceMonitor of each cluster.
apiVersion: v1
kind: Service
metadata:
  name: rook-ceph-operator
  namespace: rook-ceph
  labels:
    app: rook-ceph-operator
spec:
  clusterIP: None
  selector:
    app: rook-ceph-operator
  ports:
    - name: metrics
      port: 8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rook-ceph-operator
  namespace: rook-ceph
  labels:
    app: rook-ceph-operator
spec:
  # With a second replica one works, and the other one waits and takes over within about 30 seconds.
  replicas: 1
  # Rook's operator does not know the Lease: it must have ended before this one starts.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: rook-ceph-operator
  template:
    metadata:
      labels:
        app: rook-ceph-operator
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
    spec:
      serviceAccountName: rook-ceph-system
      # If the node is lost, the operator starts on another one after 5 seconds, not after 5 minutes.
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 5
      # SIGTERM stops the running playbook between two tasks and releases the Lease.
      terminationGracePeriodSeconds: 60
      # Ansible leaves ended processes behind; the first process of the pod removes them.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 2016
        runAsGroup: 2016
        fsGroup: 2016
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: rook-ceph-operator
          image: localhost/ceph-orchestrator:0.4.0
          imagePullPolicy: IfNotPresent
          args: [operator]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: CEPH_ORCHESTRATOR_TOOLS_DIR
              value: /var/lib/rook
            # Only these keys pass. With envFrom, a writer of the ConfigMap could set PYTHONPATH or a proxy.
            - name: CEPH_ORCHESTRATOR_BACKUP_FOLDER
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: CEPH_ORCHESTRATOR_BACKUP_FOLDER
                  optional: true
            - name: CEPH_ORCHESTRATOR_BACKUP_RECIPIENTS
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: CEPH_ORCHESTRATOR_BACKUP_RECIPIENTS
                  optional: true
            - name: CEPH_ORCHESTRATOR_CREATE_DRIVERS
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: CEPH_ORCHESTRATOR_CREATE_DRIVERS
                  optional: true
            - name: CEPH_ORCHESTRATOR_PLAIN_ANSIBLE
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: CEPH_ORCHESTRATOR_PLAIN_ANSIBLE
                  optional: true
            - name: ROOK_CEPH_ALLOW_LOOP_DEVICES
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_CEPH_ALLOW_LOOP_DEVICES
                  optional: true
            - name: ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS
                  optional: true
            - name: ROOK_CEPH_STATUS_CHECK_INTERVAL
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_CEPH_STATUS_CHECK_INTERVAL
                  optional: true
            - name: ROOK_CURRENT_NAMESPACE_ONLY
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_CURRENT_NAMESPACE_ONLY
                  optional: true
            - name: ROOK_CUSTOM_HOSTNAME_LABEL
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_CUSTOM_HOSTNAME_LABEL
                  optional: true
            - name: ROOK_DISABLE_OBJECT_BUCKET_CLAIM
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_DISABLE_OBJECT_BUCKET_CLAIM
                  optional: true
            - name: ROOK_ENFORCE_HOST_NETWORK
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_ENFORCE_HOST_NETWORK
                  optional: true
            - name: ROOK_HOSTPATH_REQUIRES_PRIVILEGED
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_HOSTPATH_REQUIRES_PRIVILEGED
                  optional: true
            - name: ROOK_LOG_LEVEL
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_LOG_LEVEL
                  optional: true
            - name: ROOK_MON_HEALTHCHECK_INTERVAL
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_MON_HEALTHCHECK_INTERVAL
                  optional: true
            - name: ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS
                  optional: true
            - name: ROOK_OBC_PROVISIONER_NAME_PREFIX
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_OBC_PROVISIONER_NAME_PREFIX
                  optional: true
            - name: ROOK_OBC_WATCH_OPERATOR_NAMESPACE
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_OBC_WATCH_OPERATOR_NAMESPACE
                  optional: true
            - name: ROOK_REVISION_HISTORY_LIMIT
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: ROOK_REVISION_HISTORY_LIMIT
                  optional: true
          ports:
            - name: metrics
              containerPort: 8080
          livenessProbe:
            httpGet:
              path: /healthz
              port: metrics
            initialDelaySeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /readyz
              port: metrics
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            # Ansible's output. It may be lost with the pod: the cluster itself holds the state.
            - name: state
              mountPath: /var/lib/ceph-orchestrator
            - name: scratch
              mountPath: /tmp
            # Ceph's commands read the address of the cluster here.
            - name: ceph
              mountPath: /etc/ceph
            # `kubectl rook-ceph ceph` reads the same here.
            - name: tools
              mountPath: /var/lib/rook
      volumes:
        - name: state
          emptyDir:
            sizeLimit: 2Gi
        - name: scratch
          emptyDir: {}
        - name: ceph
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
        - name: tools
          emptyDir:
            medium: Memory
            sizeLimit: 16Mi
