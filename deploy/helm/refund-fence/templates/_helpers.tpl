{{/* The templates read .component, which only migration.yaml sets. Without it they describe the application. */}}

{{- define "refund-fence.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{/* At most 53 characters, so that NAME-migration fits into a label. */}}
{{- define "refund-fence.fullname" -}}
{{- $name := include "refund-fence.name" . }}
{{- $full := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) }}
{{- .Values.fullnameOverride | default $full | trunc 53 | trimSuffix "-" }}
{{- end }}

{{- define "refund-fence.selectorLabels" -}}
app.kubernetes.io/name: {{ include "refund-fence.name" . | quote }}
app.kubernetes.io/instance: {{ quote .Release.Name }}
app.kubernetes.io/component: {{ .component | default "application" }}
{{- end }}

{{- define "refund-fence.labels" -}}
{{ include "refund-fence.selectorLabels" . }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* The chart's own labels win, so that podLabels cannot take a pod out of its Service or its NetworkPolicy. */}}
{{- define "refund-fence.podLabels" -}}
{{ merge (include "refund-fence.labels" . | fromYaml) .Values.podLabels | toYaml }}
{{- end }}

{{- define "refund-fence.serviceAccountName" -}}
{{ .Values.serviceAccount.name | default (ternary (include "refund-fence.fullname" .) "default" .Values.serviceAccount.create) }}
{{- end }}

{{/* Helm reads an unquoted 1234567 as a float, and would print it as 1.234567e+06. */}}
{{- define "refund-fence.image" -}}
{{- $tag := required "image.tag must be set to a tag that is unique to the build" .Values.image.tag }}
{{- required "image.repository must be set to your image" .Values.image.repository }}:{{ ternary (int64 $tag) $tag (kindIs "float64" $tag) }}
{{- end }}

{{/* The fields that both pods' specs have. */}}
{{- define "refund-fence.pod" -}}
automountServiceAccountToken: {{ .Values.serviceAccount.automount }}
# A Service named "refunds" or "temporal" would add variables that look like settings.
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $field, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" "initContainers" }}
{{- if $value }}
{{ dict $field $value | toYaml }}
{{- end }}
{{- end }}
{{- with .Values.topologySpreadConstraints }}
topologySpreadConstraints:
  {{- range . }}
  {{- $selector := .labelSelector | default (dict "matchLabels" (include "refund-fence.selectorLabels" $ | fromYaml)) }}
  {{- set (deepCopy .) "labelSelector" $selector | list | toYaml | nindent 2 }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The fields that both containers have. */}}
{{- define "refund-fence.container" -}}
image: {{ include "refund-fence.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
resources: {{- toYaml .Values.resources | nindent 2 }}
{{- with .Values.envFrom }}
envFrom: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "refund-fence.env" -}}
- name: REFUNDS_DB_URL
  value: {{ required "database.url must be a URL like jdbc:mysql://host:3306/schema" .Values.database.url | quote }}
- name: REFUNDS_DB_USER
  value: {{ quote .Values.database.user }}
{{- with .Values.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "refund-fence.volumeMounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: secrets, mountPath: /run/secrets/refunds, readOnly: true}
{{- with .Values.volumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "refund-fence.volumes" -}}
- name: tmp
  emptyDir: {sizeLimit: {{ quote .Values.tmpSize }}}
{{- with .Values.volumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "refund-fence.egress" -}}
- ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
{{ toYaml .Values.networkPolicy.egress }}
{{- end }}

{{- define "refund-fence.migrationHook" -}}
helm.sh/hook: pre-install,pre-upgrade
helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
