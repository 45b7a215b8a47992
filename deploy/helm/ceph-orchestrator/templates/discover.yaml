{{- if .Values.enableDiscoveryDaemon }}
---
# Writes the disks of each node into the ConfigMap local-device-<node>, so that the operator notices a new
# disk at once. Without it, the operator finds the disk after the next change of the manifest.
# It opens no device and needs no rights on the node: everybody may read what the kernel and udev say of disks.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: rook-discover
  namespace: {{ .Release.Namespace }}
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
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.discover.tolerations }}
      # It must also run on nodes that are reserved for storage.
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 2016
        runAsGroup: 2016
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: rook-discover
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args: [discover]
          env:
            - name: ROOK_DISCOVER_DEVICES_INTERVAL
              value: {{ .Values.discoveryDaemonInterval | quote }}
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          resources:
            {{- toYaml .Values.discover.resources | nindent 12 }}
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
{{- end }}
