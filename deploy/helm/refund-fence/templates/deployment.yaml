{{- if and .Values.secret (eq .Values.secret .Values.migration.secret) }}
{{- fail "secret and migration.secret must differ: the application must not have the password that can change tables" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "refund-fence.fullname" . }}
  labels: {{- include "refund-fence.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  selector:
    matchLabels: {{- include "refund-fence.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "refund-fence.podLabels" . | nindent 8 }}
      annotations: {{- merge (dict "checksum/settings" (toYaml .Values.settings | sha256sum)) .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      serviceAccountName: {{ include "refund-fence.serviceAccountName" . | quote }}
      {{- include "refund-fence.pod" . | nindent 6 }}
      # 5 s for the Service to drop the pod, then 27 s for calls in flight, and up to 30 s for requests.
      terminationGracePeriodSeconds: 70
      containers:
        - name: application
          {{- include "refund-fence.container" . | nindent 10 }}
          args: [serve]
          ports:
            - {name: http, containerPort: 8080}
            - {name: management, containerPort: 8081}
          env:
            - name: SPRING_CONFIG_IMPORT
              value: file:/etc/refunds/settings.yml,configtree:/run/secrets/refunds/
            - name: TEMPORAL_ADDRESS
              value: {{ required "temporal.address must be like host:7233" .Values.temporal.address | quote }}
            - name: TEMPORAL_NAMESPACE
              value: {{ quote .Values.temporal.namespace }}
            - name: REFUNDS_WORKFLOW_AUTHENTICATION
              value: {{ required "workflowAuthentication must be namespace, to trust every user of the Temporal namespace, or signature, to require signed requests" .Values.workflowAuthentication | quote }}
            {{- with .Values.subPath }}
            - name: SERVER_SERVLET_CONTEXT_PATH
              value: {{ quote . }}
            {{- end }}
            {{- include "refund-fence.env" . | nindent 12 }}
          lifecycle:
            preStop: {exec: {command: [sleep, "5"]}}
          {{- pick .Values "startupProbe" "livenessProbe" "readinessProbe" | toYaml | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /etc/refunds, readOnly: true}
            {{- include "refund-fence.volumeMounts" . | nindent 12 }}
      volumes:
        - name: settings
          configMap:
            name: {{ include "refund-fence.fullname" . }}
        - name: secrets
          secret:
            secretName: {{ required "secret must name a Secret with at least the key refunds.db.password" .Values.secret | quote }}
            defaultMode: 0440
        {{- include "refund-fence.volumes" . | nindent 8 }}
