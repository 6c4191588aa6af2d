# This Service omits the management port, which has no authentication.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "refund-fence.fullname" . }}
  labels: {{- include "refund-fence.labels" . | nindent 4 }}
  annotations: {{- toYaml .Values.service.annotations | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "refund-fence.selectorLabels" . | nindent 4 }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
