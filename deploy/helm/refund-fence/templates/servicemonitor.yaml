{{- if .Values.serviceMonitor.enabled }}
# A separate Service, so that service.type never publishes the management port.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "refund-fence.fullname" . }}-metrics
  labels: {{- include "refund-fence.labels" . | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- include "refund-fence.selectorLabels" . | nindent 4 }}
  ports:
    - {name: management, port: 8081, targetPort: management}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "refund-fence.fullname" . }}
  labels: {{- merge (include "refund-fence.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "refund-fence.selectorLabels" . | nindent 6 }}
  endpoints:
    - port: management
      path: /actuator/prometheus
      interval: {{ .Values.serviceMonitor.interval }}
      # The alert rules in deploy/prometheus expect this job name.
      relabelings:
        - {action: replace, targetLabel: job, replacement: refunds}
{{- end }}
