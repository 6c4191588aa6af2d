# Runs before the application's pods are replaced. They never get the password that can change tables.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Release.Name }}-migration
  labels: {{- include "labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 2
  template:
    metadata:
      labels: {{- include "labels" . | nindent 8 }}
      annotations: {{ toJson .Values.podAnnotations }}
    spec:
      {{- include "pod" . | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: migration
          {{- include "container" . | nindent 10 }}
          args: [migrate]
          env:
            - name: REFUNDS_DB_MIGRATION_USER
              value: {{ .Values.migration.user | quote }}
            - name: REFUNDS_DB_MIGRATION_PASSWORD_FILE
              value: /run/secrets/refunds/password
            {{- include "env" . | nindent 12 }}
          volumeMounts: {{- include "mounts" . | nindent 12 }}
      volumes:
        - name: secrets
          secret:
            secretName: {{ required "migration.secret must name a Secret with the key password" .Values.migration.secret | quote }}
            defaultMode: 0440
        {{- include "volumes" . | nindent 8 }}
