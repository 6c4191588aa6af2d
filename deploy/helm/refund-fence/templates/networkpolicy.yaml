{{- if .Values.networkPolicy.enabled }}
{{- if not .Values.networkPolicy.httpFrom }}
{{- fail "networkPolicy.httpFrom must list who may reach the application, such as the callers' and the ingress controller's namespaces" }}
{{- end }}
{{- if and .Values.serviceMonitor.enabled (not .Values.networkPolicy.managementFrom) }}
{{- fail "networkPolicy.managementFrom must list Prometheus, or the ServiceMonitor's scrapes are blocked" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "refund-fence.fullname" . }}
  labels: {{- include "refund-fence.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "refund-fence.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{port: 8080}]
      from: {{- toYaml .Values.networkPolicy.httpFrom | nindent 8 }}
    {{- /* A rule with an empty "from" would admit everybody. */}}
    {{- with .Values.networkPolicy.managementFrom }}
    - ports: [{port: 8081}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
  egress: {{- include "refund-fence.egress" . | nindent 4 }}
{{- end }}
