{{- /* Not empty if this release brings the CSI drivers. */ -}}
{{- define "bringsDrivers" }}
{{- $wish := dig "csi" "installCsiOperator" "auto" .Values.AsMap }}
{{- if kindIs "bool" $wish }}
{{- if $wish }}yes{{ end }}
{{- else }}
{{- $operator := lookup "apps/v1" "Deployment" .Release.Namespace "ceph-csi-controller-manager" }}
{{- $others := .Capabilities.APIVersions.Has "csi.ceph.io/v1" }}
{{- range (lookup "storage.k8s.io/v1" "CSIDriver" "" "").items }}
{{- $others = or $others (hasSuffix ".csi.ceph.com" .metadata.name) }}
{{- end }}
{{- $ours := dig "metadata" "annotations" "ceph-orchestrator/chart" "" $operator }}
{{- if or $ours (and .Release.IsInstall (not $others) (.Files.Get "csi.yaml")) }}yes{{ end }}
{{- end }}
{{- end }}
