{{- range $key, $suffix := dict "ingress" "" "webhookIngress" "-webhooks" }}
{{- $ingress := get $.Values $key }}
{{- if $ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "refund-fence.fullname" $ }}{{ $suffix }}
  labels: {{- include "refund-fence.labels" $ | nindent 4 }}
  annotations: {{- toYaml $ingress.annotations | nindent 4 }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tlsSecret }}
  tls:
    - hosts: [{{ quote $ingress.host }}]
      secretName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ required (printf "%s.host must be like refunds.example.com" $key) $ingress.host | quote }}
      http:
        paths:
          {{- range $ingress.paths }}
          - path: {{ print $.Values.subPath . | clean | quote }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "refund-fence.fullname" $ }}
                port: {name: http}
          {{- end }}
{{- end }}
{{- end }}
