{{- /* The rights are those of deploy/rbac, in the namespace of the release. */ -}}
{{- $namespace := printf "namespace: %s" .Release.Namespace }}
{{- range $name, $_ := .Files.Glob "rbac/*.yaml" }}
{{ $.Files.Get $name | replace "namespace: rook-ceph" $namespace }}
{{- end }}
