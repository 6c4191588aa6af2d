apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "refund-fence.fullname" . }}
  labels: {{- include "refund-fence.labels" . | nindent 4 }}
data:
  settings.yml: |
    {{- toYaml .Values.settings | nindent 4 }}
