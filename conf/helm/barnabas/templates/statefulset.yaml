{{- $name := include "barnabas.name" . }}
{{- $selector := include "barnabas.selector" . | fromYaml }}
{{- $secure := .Values.security.enabled }}
{{- $scheme := ternary "HTTPS" "HTTP" $secure }}
{{- $outside := include "barnabas.servesOutside" . }}
{{- $resources := .Values.resources | default dict }}
{{- $hasLimit := ($resources.limits | default dict).memory }}
{{- if not (or .Values.heap $hasLimit ($resources.requests | default dict).memory) }}
{{- fail "set heap, or set the memory in resources; the default heap depends on that memory" }}
{{- end }}
{{- $apart := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $selector) }}
{{- $antiAffinity := dict "requiredDuringSchedulingIgnoredDuringExecution" (list $apart) }}
{{- if eq .Values.spreadOverHosts "preferred" }}
{{- $antiAffinity = dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $apart)) }}
{{- end }}
{{- $affinity := deepCopy (.Values.affinity | default dict) }}
{{- if not (hasKey $affinity "podAntiAffinity") }}
{{- $_ := set $affinity "podAntiAffinity" $antiAffinity }}
{{- end }}
{{- $zones := dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" "ScheduleAnyway" "labelSelector" (dict "matchLabels" $selector) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "barnabas.metadata" (list . "") | nindent 2 }}
spec:
  replicas: {{ int .Values.replicas }}
  serviceName: {{ $name }}-nodes
  # A new cluster serves once all its voters run. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector:
    matchLabels: {{ toJson $selector }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
  template:
    metadata:
      labels: {{ merge (dict) $selector (.Values.podLabels | default dict) | toJson }}
      annotations:
        checksum/settings: {{ include "barnabas.checksum" . | quote }}
        kubectl.kubernetes.io/default-container: barnabas
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- include "barnabas.pod" . | nindent 6 }}
      serviceAccountName: {{ .Values.serviceAccount.name | default (ternary $name "default" .Values.serviceAccount.create) | quote }}
      terminationGracePeriodSeconds: {{ int .Values.terminationGracePeriodSeconds }}
      affinity: {{ toJson $affinity }}
      topologySpreadConstraints: {{ .Values.topologySpreadConstraints | default (list $zones) | toJson }}
      initContainers:
        - name: prepare
          {{- include "barnabas.container" . | nindent 10 }}
          command: [bash, /etc/barnabas/chart/prepare]
          resources: {{ toJson $resources }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            - {name: NODES_DOMAIN, value: {{ include "barnabas.domain" . }}}
            - {name: CLUSTER_ID, value: {{ .Values.clusterId | default (print .Release.Namespace "/" $name | sha256sum | trunc 21 | printf "%sA") | quote }}}
            - {name: SECURE, value: {{ quote $secure }}}
            - {name: XDG_CONFIG_HOME, value: /run/barnabas/config}
            {{- if $outside }}
            {{- with .Values.external }}
            {{- $byPort := eq .type "NodePort" }}
            - {name: EXTERNAL_PORT, value: {{ ternary .firstNodePort .port $byPort | int | quote }}}
            - {name: EXTERNAL_PORT_STEP, value: {{ ternary "1" "0" $byPort | quote }}}
            {{- if .host }}
            - {name: EXTERNAL_HOST, value: {{ quote .host }}}
            {{- else if not .hosts }}
            - {name: EXTERNAL_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            {{- end }}
            {{- end }}
            {{- end }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/barnabas}
            - {name: run, mountPath: /run/barnabas}
            - {name: tmp, mountPath: /tmp}
            - {name: chart, mountPath: /etc/barnabas/chart, readOnly: true}
            {{- if or $secure .Values.existingSettings }}
            - {name: secrets, mountPath: /etc/barnabas/secrets, readOnly: true}
            {{- end }}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      containers:
        - name: barnabas
          {{- include "barnabas.container" . | nindent 10 }}
          command: [bash, /etc/barnabas/chart/start]
          resources: {{ toJson $resources }}
          env:
            - {name: HEAP, value: {{ .Values.heap | default "" | quote }}}
            - name: MEMORY_MB
              valueFrom: {resourceFieldRef: {resource: {{ if $hasLimit }}limits{{ else }}requests{{ end }}.memory, divisor: 1Mi}}
            - {name: JAVA_OPTIONS, value: {{ .Values.javaOptions | default "" | quote }}}
            # With these, commands in the container find this node and the login of admin.
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: BARNABAS_BOOTSTRAP, value: "$(POD_NAME).{{ include "barnabas.domain" . }}:9092"}
            - {name: XDG_CONFIG_HOME, value: /run/barnabas/config}
            {{- range .Values.env }}
            - {{ toJson . }}
            {{- end }}
          {{- with .Values.envFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          ports:
            - {name: kafka, containerPort: 9092}
            {{- if $outside }}
            - {name: external, containerPort: 9094}
            {{- end }}
            - {name: console, containerPort: 9090}
            - {name: registry, containerPort: 8081}
            - {name: quorum, containerPort: 9192}
            - {name: partitions, containerPort: 9193}
          startupProbe:
            httpGet: {path: /health/live, port: console, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /health/live, port: console, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /health/ready, port: console, scheme: {{ $scheme }}}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          volumeMounts:
            - {name: data, mountPath: /var/lib/barnabas}
            - {name: run, mountPath: /run/barnabas, readOnly: true}
            # Native libraries for TLS, sockets and compression are unpacked here.
            - {name: tmp, mountPath: /tmp}
            - {name: chart, mountPath: /etc/barnabas/chart, readOnly: true}
            {{- range .Values.extraVolumeMounts }}
            - {{ toJson . }}
            {{- end }}
      volumes:
        - {name: run, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
        - {name: tmp, emptyDir: {}}
        - {name: chart, configMap: {name: {{ $name }}}}
        {{- if or $secure .Values.existingSettings }}
        - name: secrets
          projected:
            defaultMode: 288 # 0440
            sources:
              {{- if $secure }}
              - secret:
                  name: {{ include "barnabas.authority" . | quote }}
                  items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}]
              {{- with .Values.security.additionalAuthority }}
              - secret:
                  name: {{ quote . }}
                  items: [{key: tls.crt, path: additional.crt}]
              {{- end }}
              - secret:
                  name: {{ include "barnabas.passwords" . | quote }}
                  items: [{key: admin, path: admin}, {key: metrics, path: metrics}]
              {{- end }}
              {{- with .Values.existingSettings }}
              - secret:
                  name: {{ quote . }}
                  items: [{key: node.properties, path: node.properties}]
              {{- end }}
        {{- end }}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
