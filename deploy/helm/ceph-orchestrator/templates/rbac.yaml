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
{{- $rights := "" }}
{{- range $name, $_ := .Files.Glob "rbac/*.yaml" }}
{{- if not (or (get $leftOut $name) (eq $name "rbac/daemons.yaml")) }}
{{- $rights = print $rights ($.Files.Get $name) }}
{{- end }}
{{- end }}
{{- /* Ceph's daemons outlive `helm uninstall`, and so must their accounts and the policies that guard them. */}}
{{- $lasting := .Files.Get "rbac/daemons.yaml" }}
{{- if $limited }}
{{- $lasting = print $lasting (.Files.Get "admission.yaml" | replace "metadata.name: rook-ceph" (printf "metadata.name: %q" .Release.Namespace)) }}
{{- end }}
{{- $suffix := include "clusterWideSuffix" . }}
{{- range $part, $text := dict "rights" $rights "lasting" $lasting }}
{{- range $text | replace "namespace: rook-ceph" $namespace | splitList "\n---\n" }}
{{- $object := fromYaml . }}
{{- if and (eq $part "lasting") (ne $object.metadata.name "rook-discover") }}
{{- $_ := set $object.metadata "annotations" (dict "helm.sh/resource-policy" "keep") }}
{{- end }}
{{- if and $.Values.allNamespaces (eq $object.metadata.name "rook-ceph-installation") }}
{{- $_ := set $object "spec" (omit $object.spec "paramKind" "paramRef") }}
{{- end }}
{{- if not $object.metadata.namespace }}
{{- $_ := set $object.metadata "name" (print $object.metadata.name $suffix) }}
{{- with $object.roleRef }}
{{- $_ := set . "name" (print .name $suffix) }}
{{- end }}
{{- if eq $object.kind "ValidatingAdmissionPolicyBinding" }}
{{- $_ := set $object.spec "policyName" (print $object.spec.policyName $suffix) }}
{{- end }}
{{- end }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- if .Values.allNamespaces }}
{{ .Files.Get "all-namespaces.yaml" | replace "namespace: rook-ceph" $namespace }}
{{- end }}
