{{- /* The job sees the chart's values, with those under "migration" in place of the application's. */}}
{{- $values := deepCopy .Values }}
{{- range $key, $value := omit .Values.migration "user" "secret" "serviceAccountName" }}
{{- $_ := set $values $key $value }}
{{- end }}
{{- $job := dict "Values" $values "Chart" .Chart "Release" .Release "component" "migration" }}
{{- $name := printf "%s-migration" (include "refund-fence.fullname" .) }}
{{- $account := .Values.migration.serviceAccountName | default (include "refund-fence.serviceAccountName" .) }}

{{- /* On the first install the job runs before the release's ServiceAccount and NetworkPolicy exist, so hooks create copies for the job. */}}
{{- if and .Values.serviceAccount.create (not .Values.migration.serviceAccountName) }}
{{- $account = $name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- include "refund-fence.labels" $job | nindent 4 }}
  annotations:
    {{- include "refund-fence.migrationHook" . | nindent 4 }}
    helm.sh/hook-weight: "-1"
    {{- with .Values.serviceAccount.annotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
---
{{- end }}
{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "refund-fence.labels" $job | nindent 4 }}
  annotations:
    {{- include "refund-fence.migrationHook" . | nindent 4 }}
    helm.sh/hook-weight: "-1"
spec:
  podSelector:
    matchLabels: {{- include "refund-fence.selectorLabels" $job | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress: {{- include "refund-fence.egress" . | nindent 4 }}
---
{{- end }}
# Runs before the application's pods are replaced. Those pods never get the password that can change tables.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels: {{- include "refund-fence.labels" $job | nindent 4 }}
  annotations: {{- include "refund-fence.migrationHook" . | nindent 4 }}
spec:
  backoffLimit: 2
  template:
    metadata:
      labels: {{- include "refund-fence.podLabels" $job | nindent 8 }}
      annotations: {{- toYaml $values.podAnnotations | nindent 8 }}
    spec:
      serviceAccountName: {{ quote $account }}
      {{- include "refund-fence.pod" $job | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migration
          {{- include "refund-fence.container" $job | nindent 10 }}
          args: [migrate]
          env:
            - name: REFUNDS_DB_MIGRATION_USER
              value: {{ quote .Values.migration.user }}
            - name: REFUNDS_DB_MIGRATION_PASSWORD_FILE
              value: /run/secrets/refunds/password
            {{- include "refund-fence.env" $job | nindent 12 }}
          volumeMounts: {{- include "refund-fence.volumeMounts" $job | nindent 12 }}
      volumes:
        - name: secrets
          secret:
            secretName: {{ required "migration.secret must name a Secret with the key password" .Values.migration.secret | quote }}
            defaultMode: 0440
        {{- include "refund-fence.volumes" $job | nindent 8 }}
