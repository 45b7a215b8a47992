{{- /*
What is added to the names of ClusterRoles, their bindings and admission policies. It is empty for
the first installation in a Kubernetes cluster, and "-NAMESPACE" for each further one.
*/ -}}
{{- define "clusterWideSuffix" }}
{{- $namespace := .Release.Namespace }}
{{- $isFurther := .Values.besideAnotherOperator }}
{{- if not (kindIs "bool" $isFurther) }}
{{- $rbac := "rbac.authorization.k8s.io/v1" }}
{{- $isFurther = lookup $rbac "ClusterRoleBinding" "" (print "rook-ceph-system-" $namespace) }}
{{- with (lookup $rbac "ClusterRoleBinding" "" "rook-ceph-system").subjects }}
{{- $isFurther = or $isFurther (ne (first .).namespace $namespace) }}
{{- end }}
{{- /* The policies of an uninstalled release stay. */}}
{{- if .Capabilities.APIVersions.Has "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy" }}
{{- with lookup "admissionregistration.k8s.io/v1" "ValidatingAdmissionPolicy" "" "rook-ceph-daemons" }}
{{- $labels := dig "spec" "matchConstraints" "namespaceSelector" "matchLabels" dict . }}
{{- $isFurther = or $isFurther (ne (get $labels "kubernetes.io/metadata.name") $namespace) }}
{{- end }}
{{- end }}
{{- end }}
{{- if $isFurther }}-{{ $namespace }}{{ end }}
{{- end }}
