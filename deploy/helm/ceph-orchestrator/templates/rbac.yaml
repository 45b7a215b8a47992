{{- /* The rights are those of deploy/rbac, in the namespace of the release. */ -}}
{{- $namespace := printf "namespace: %s" .Release.Namespace }}
{{- $served := .Capabilities.APIVersions }}
{{- $cosi := .Values.serveCOSI }}
{{- if not (kindIs "bool" $cosi) }}
{{- $cosi = or ($served.Has "objectstorage.k8s.io/v1alpha1") ($served.Has "objectstorage.k8s.io/v1alpha2") }}
{{- end }}
{{- $limited := .Values.admissionPolicy }}
{{- if not (kindIs "bool" $limited) }}
{{- $limited = $served.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}
{{- end }}
{{- $leftOut := dict "rbac/tenants.yaml" (not .Values.serveTenants) "rbac/cosi.yaml" (not $cosi) }}
{{- range $name, $_ := .Files.Glob "rbac/*.yaml" }}
{{- if not (get $leftOut $name) }}
{{ $.Files.Get $name | replace "namespace: rook-ceph" $namespace }}
{{- end }}
{{- end }}
{{- if $limited }}
{{ .Files.Get "admission.yaml" | replace "metadata.name: rook-ceph" (printf "metadata.name: %q" .Release.Namespace) }}
{{- end }}
{{- if .Values.allNamespaces }}
{{ .Files.Get "all-namespaces.yaml" | replace "namespace: rook-ceph" $namespace }}
{{- end }}
