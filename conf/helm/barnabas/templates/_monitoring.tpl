{{/* Restricts a query of conf/monitoring to this release, since one Prometheus may watch several clusters; takes the root and the query. */}}
{{- define "barnabas.query" -}}
{{- $ := first . -}}
{{- $own := printf "${1}{namespace=\"%s\",service=\"%s-nodes\"}" $.Release.Namespace (include "barnabas.name" $) -}}
{{- regexReplaceAll "\\b(up|(?:kafka|barnabas|jvm|process)_\\w+)\\b" (last .) $own | replace "}{" "," -}}
{{- end }}

{{/* A file of conf/monitoring, to which the chart has a link; takes the root and the file's name. */}}
{{- define "barnabas.monitoringFile" -}}
{{- (first .).Files.Get (print "monitoring/" (last .)) | required (printf "monitoring/%s is missing from the chart; copy the chart with 'cp -rL' or 'helm package'" (last .)) -}}
{{- end }}
