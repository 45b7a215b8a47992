{{- /*
ceph-csi-operator, as `make chart` has fetched it. It is no subchart: that would come to existing releases unasked, and
the drivers' accounts are in a second chart that cannot be in one release with the first.
*/ -}}
{{- if include "bringsDrivers" . }}
{{- $text := required "the chart lacks the CSI drivers: run `make chart` first" (.Files.Get "csi.yaml") }}
{{- range $text | replace "namespace: rook-ceph" (printf "namespace: %q" $.Release.Namespace) | splitList "\n---\n" }}
{{- /* Pods cannot unmount their volumes without the drivers. */}}
{{- $marks := dict "helm.sh/resource-policy" "keep" "ceph-orchestrator/chart" "true" }}
---
{{ merge (fromYaml .) (dict "metadata" (dict "annotations" $marks)) | toYaml }}
{{- end }}
{{- end }}
