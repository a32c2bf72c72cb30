{{/* The settings that all nodes share. Nothing here may depend on replicas: a change restarts them. */}}
{{- define "barnabas.settings" -}}
{{- $name := include "barnabas.name" . -}}
{{- $count := include "barnabas.voters" . | int -}}
{{- $protocol := ternary "SASL_SSL" "PLAINTEXT" .Values.security.enabled -}}
{{- $service := print $name "." .Release.Namespace -}}
{{- $hosts := list $name $service (print $service ".svc") (include "barnabas.service" .) -}}
{{ include "barnabas.quorumVoters" (list . $count) }}
default.replication.factor.auto=true
log.dirs=/var/lib/barnabas/data
listener.security.protocol.map=INTERNAL:{{ $protocol }},EXTERNAL:{{ $protocol }}
insecure.listeners={{ not .Values.security.enabled }}
http.listener=0.0.0.0:9090
http.allowed.hosts={{ concat $hosts (.Values.security.extraHosts | default list) | join "," }}
schema.registry.listener=0.0.0.0:8081
{{- end }}

{{/* The setting quorum.voters; takes the root and the number of nodes that it names. */}}
{{- define "barnabas.quorumVoters" -}}
{{- $ := first . -}}
{{- $voters := list -}}
{{- range until (last . | int) -}}
{{- $voters = append $voters (printf "%d@%s-%d.%s:9192" . (include "barnabas.name" $) . (include "barnabas.domain" $)) -}}
{{- end -}}
quorum.voters={{ join "," $voters }}
{{- end }}

{{/*
Settings of a cluster that has grown from one node; pods take them at their next start. A node with an empty volume finds the
cluster by quorum.voters, and node 0 would found a second cluster if that named no other node.
*/}}
{{- define "barnabas.grownSettings" -}}
{{- $count := min (int .Values.replicas) 3 -}}
{{- if and (include "barnabas.installedVoters" .) (gt $count (include "barnabas.voters" . | int)) -}}
{{ include "barnabas.quorumVoters" (list . $count) }}
{{- end -}}
{{- end }}

{{/* The value settings as lines of a properties file. */}}
{{- define "barnabas.ownSettings" -}}
{{- $fixed := list "node.id" "broker.id" "quorum.voters" "controller.quorum.voters" "listeners" "advertised.listeners" "listener.security.protocol.map" "raft.listener" "partition.raft.listener" "http.listener" "http.allowed.hosts" "schema.registry.listener" "log.dir" "log.dirs" "metadata.log.dir" "insecure.listeners" -}}
{{- range $key, $value := .Values.settings }}
{{- if or (has $key $fixed) (hasPrefix "raft.ssl." $key) }}
{{- fail (printf "settings has %s, which the chart derives from its other values; remove it" $key) }}
{{- end }}
{{- if and (has $key (list "ssl.client.auth" "listener.name.internal.ssl.client.auth")) (eq (toString $value) "required") }}
{{- fail (printf "settings has %s=required, but the probes present no client certificate; set listener.name.external.ssl.client.auth instead" $key) }}
{{- end }}
{{- /* YAML's numbers are floats, which would be printed as 6.048e+08. */}}
{{- $text := ternary (toString $value) (toJson $value) (kindIs "string" $value) }}
{{- if eq $key "super.users" }}
{{- $text = print "User:admin;" $text }}
{{- end }}
{{ $key }}={{ $text | replace "\\" "\\\\" | replace "\r" "" | replace "\n" "\\n" }}
{{- end }}
{{- end }}

{{/* A digest of all in the ConfigMap that a running node has read. */}}
{{- define "barnabas.checksum" -}}
{{- $hosts := .Values.external.hosts | default list -}}
{{- $ofVoters := slice $hosts 0 (min (len $hosts) (include "barnabas.voters" .)) -}}
{{- list (include "barnabas.settings" .) (include "barnabas.ownSettings" .) $ofVoters (.Files.Get "scripts/prepare") (.Files.Get "scripts/start") | toJson | sha256sum -}}
{{- end }}
