{{- /* The rights are those of deploy/rbac, in the namespace of the release. */ -}}
{{- $namespace := printf "namespace: %s" .Release.Namespace }}
{{- range $name, $_ := .Files.Glob "rbac/*.yaml" }}
{{- if or $.Values.serveTenants (ne $name "rbac/tenants.yaml") }}
{{ $.Files.Get $name | replace "namespace: rook-ceph" $namespace }}
{{- end }}
{{- end }}
