{{- if and .Values.secret (eq .Values.secret .Values.migration.secret) }}
{{- fail "secret and migration.secret must differ: the application must not have the password that can change tables" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "labels" . | nindent 4 }}
data:
  settings.yml: |
    {{- toYaml .Values.settings | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels: {{- include "selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "selector" . | nindent 8 }}
      annotations: {{ merge (dict "checksum/settings" (toYaml .Values.settings | sha256sum)) .Values.podAnnotations | toJson }}
    spec:
      {{- include "pod" . | nindent 6 }}
      # 5 s for the Service to drop the pod, then 27 s for calls in flight, and up to 30 s for requests.
      terminationGracePeriodSeconds: 70
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "selector" . | nindent 14 }}
      containers:
        - name: application
          {{- include "container" . | nindent 10 }}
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
              value: {{ .Values.temporal.namespace | quote }}
            {{- with .Values.subPath }}
            - name: SERVER_SERVLET_CONTEXT_PATH
              value: {{ quote . }}
            {{- end }}
            {{- include "env" . | nindent 12 }}
          lifecycle:
            preStop: {exec: {command: [sleep, "5"]}}
          # After a failover a start takes 20 s longer.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: management}
            periodSeconds: 3
            failureThreshold: 60
          # It does not depend on MySQL or Temporal: a restart would lose the replies that wait for the database.
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: management}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: management}
            periodSeconds: 5
            timeoutSeconds: 5
          volumeMounts:
            - {name: settings, mountPath: /etc/refunds, readOnly: true}
            {{- include "mounts" . | nindent 12 }}
      volumes:
        - name: settings
          configMap: {name: {{ .Release.Name }}}
        - name: secrets
          secret:
            secretName: {{ required "secret must name a Secret with at least the key refunds.db.password" .Values.secret | quote }}
            defaultMode: 0440
        {{- include "volumes" . | nindent 8 }}
---
# Without the management port, which has no login.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  selector: {{- include "selector" . | nindent 4 }}
  ports:
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "selector" . | nindent 6 }}
