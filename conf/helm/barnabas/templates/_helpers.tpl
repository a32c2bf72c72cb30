{{- define "barnabas.name" -}}
{{- $name := .Values.fullnameOverride | default (ternary .Release.Name (print .Release.Name "-barnabas") (contains "barnabas" .Release.Name)) -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,47}$" $name) -}}
{{- fail (printf "%s is not a valid name for Services and pods; expected a letter followed by up to 47 letters, digits and '-': set fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{/* The domain of the pods' names. */}}
{{- define "barnabas.domain" -}}
{{ include "barnabas.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The name that leads to any node that is ready. */}}
{{- define "barnabas.service" -}}
{{ include "barnabas.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "barnabas.release" -}}
app.kubernetes.io/name: barnabas
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "barnabas.selector" -}}
{{ include "barnabas.release" . }}
app.kubernetes.io/component: node
{{- end }}

{{- define "barnabas.labels" -}}
{{ include "barnabas.release" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ print .Chart.Name "-" .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The metadata of an object; takes the root and what follows the common name. */}}
{{- define "barnabas.metadata" -}}
{{- $ := first . -}}
name: {{ include "barnabas.name" $ }}{{ last . }}
namespace: {{ $.Release.Namespace | quote }}
labels:
  {{- include "barnabas.labels" $ | nindent 2 }}
{{- end }}

{{- define "barnabas.authority" -}}
{{ .Values.security.existingAuthority | default (print (include "barnabas.name" .) "-authority") }}
{{- end }}

{{- define "barnabas.passwords" -}}
{{ .Values.security.existingPasswords | default (print (include "barnabas.name" .) "-passwords") }}
{{- end }}

{{/* The number of first voters of the installed release; empty at an installation, or when Helm does not ask the cluster. */}}
{{- define "barnabas.installedVoters" -}}
{{- lookup "v1" "ConfigMap" .Release.Namespace (include "barnabas.name" .) | dig "data" "voters" "" -}}
{{- end }}

{{/* The number of first voters. It stays when replicas changes: the cluster chooses later voters itself. */}}
{{- define "barnabas.voters" -}}
{{- $installed := include "barnabas.installedVoters" . -}}
{{- $voters := .Values.voters | default $installed | default (ternary 3 1 (ge (int .Values.replicas) 3)) | int -}}
{{- if and (gt $voters (int .Values.replicas)) (ne (toString $voters) $installed) -}}
{{- fail (printf "replicas=%d is less than the %d voters that a new cluster waits for" (int .Values.replicas) $voters) -}}
{{- end -}}
{{- $voters -}}
{{- end }}

{{/* Not empty when nodes have a listener for clients outside. Load balancers get their addresses before that. */}}
{{- define "barnabas.servesOutside" -}}
{{- with .Values.external -}}
{{- if and .host .hosts -}}
{{- fail "set only one of external.host and external.hosts" -}}
{{- else if and (eq .type "None") (or .host .hosts) -}}
{{- fail "external.host and external.hosts need external.type NodePort or LoadBalancer" -}}
{{- else if and (eq .type "LoadBalancer") .host (not (contains "{node}" .host)) (gt (int $.Values.replicas) 1) -}}
{{- fail "each node has its own load balancer, so external.host needs {node}, as in kafka-{node}.example.com" -}}
{{- else if or (eq .type "NodePort") .host .hosts -}}
true
{{- end -}}
{{- end -}}
{{- end }}

{{/* What pods of nodes and of jobs have in common. */}}
{{- define "barnabas.pod" -}}
automountServiceAccountToken: false
# Else a Service named barnabas would set variables BARNABAS_*.
enableServiceLinks: false
securityContext: {{ toJson (.Values.podSecurityContext | default dict) }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $key := list "nodeSelector" "tolerations" "priorityClassName" }}
{{- with get $.Values $key }}
{{ $key }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "barnabas.container" -}}
image: {{ print .Values.image.repository ":" (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{ toJson (.Values.securityContext | default dict) }}
terminationMessagePolicy: FallbackToLogsOnError
{{- end }}
