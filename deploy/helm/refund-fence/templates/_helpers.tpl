{{- define "labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "selector" -}}
{{ include "labels" . }}
app.kubernetes.io/component: application
{{- end }}

{{- define "pod" -}}
automountServiceAccountToken: false
# A Service named "refunds" or "temporal" would add variables that look like settings.
enableServiceLinks: false
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
{{- end }}

{{- define "container" -}}
image: {{ printf "%s:%s" (required "image.repository must name your image" .Values.image.repository) (toString (required "image.tag must name one build" .Values.image.tag)) | quote }}
resources: {{ toJson .Values.resources }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
{{- end }}

{{- define "env" -}}
- name: REFUNDS_DB_URL
  value: {{ required "database.url must be like jdbc:mysql://host:3306/schema" .Values.database.url | quote }}
- name: REFUNDS_DB_USER
  value: {{ .Values.database.user | quote }}
{{- range .Values.env }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{- define "mounts" -}}
- {name: tmp, mountPath: /tmp}
- {name: secrets, mountPath: /run/secrets/refunds, readOnly: true}
{{- range .Values.volumeMounts }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{- define "volumes" -}}
- name: tmp
  emptyDir: {sizeLimit: {{ .Values.tmpSize | quote }}}
{{- range .Values.volumes }}
- {{ toJson . }}
{{- end }}
{{- end }}
