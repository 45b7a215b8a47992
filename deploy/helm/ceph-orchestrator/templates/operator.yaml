---
# Settings, with the names of Rook's operator. If they change, the operator starts again by itself.
apiVersion: v1
kind: ConfigMap
metadata:
  name: rook-ceph-operator-config
  namespace: {{ .Release.Namespace }}
data:
  {{- $scope := ternary (dict "ROOK_CURRENT_NAMESPACE_ONLY" "false") (dict) (eq (toString .Values.allNamespaces) "true") }}
  {{- $drivers := ternary (dict) (dict "CEPH_ORCHESTRATOR_CREATE_DRIVERS" "true") (empty (include "bringsDrivers" .)) }}
  {{- toYaml (merge $scope .Values.config $drivers) | nindent 2 }}
---
# Prometheus finds the operator's metrics here, through the ServiceMonitor of each cluster.
apiVersion: v1
kind: Service
metadata:
  name: rook-ceph-operator
  namespace: {{ .Release.Namespace }}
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
  namespace: {{ .Release.Namespace }}
  labels:
    app: rook-ceph-operator
spec:
  # With a second replica one works, and the other one waits and takes over within about 30 seconds.
  replicas: {{ .Values.replicas }}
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
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: rook-ceph-system
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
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
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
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
            {{- $settings := list
              "CEPH_ORCHESTRATOR_BACKUP_FOLDER"
              "CEPH_ORCHESTRATOR_BACKUP_RECIPIENTS"
              "CEPH_ORCHESTRATOR_CREATE_DRIVERS"
              "CEPH_ORCHESTRATOR_PLAIN_ANSIBLE"
              "ROOK_CEPH_ALLOW_LOOP_DEVICES"
              "ROOK_CEPH_COMMANDS_TIMEOUT_SECONDS"
              "ROOK_CEPH_STATUS_CHECK_INTERVAL"
              "ROOK_CURRENT_NAMESPACE_ONLY"
              "ROOK_CUSTOM_HOSTNAME_LABEL"
              "ROOK_DISABLE_OBJECT_BUCKET_CLAIM"
              "ROOK_ENFORCE_HOST_NETWORK"
              "ROOK_HOSTPATH_REQUIRES_PRIVILEGED"
              "ROOK_LOG_LEVEL"
              "ROOK_MON_HEALTHCHECK_INTERVAL"
              "ROOK_OBC_ALLOW_ADDITIONAL_CONFIG_FIELDS"
              "ROOK_OBC_PROVISIONER_NAME_PREFIX"
              "ROOK_OBC_WATCH_OPERATOR_NAMESPACE"
              "ROOK_REVISION_HISTORY_LIMIT"
            }}
            {{- range $settings }}
            - name: {{ . }}
              valueFrom:
                configMapKeyRef:
                  name: rook-ceph-operator-config
                  key: {{ . }}
                  optional: true
            {{- end }}
            {{- range $name, $value := .Values.config }}
            {{- if not (has $name $settings) }}
            - name: {{ quote $name }}
              value: {{ quote $value }}
            {{- end }}
            {{- end }}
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
            {{- toYaml .Values.resources | nindent 12 }}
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
            {{- if .Values.backupVolume }}
            - name: backups
              mountPath: /backups
            {{- end }}
      volumes:
        {{- with .Values.backupVolume }}
        - name: backups
          {{- toYaml . | nindent 10 }}
        {{- end }}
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
