# docs/how-to/deploy.md has an example. No value of this file is a secret. values.schema.json rejects any value that is not listed here.

image:
  # Required. No image is published: build deploy/Dockerfile and push it to your registry.
  repository: ""
  # Required, and new for each build: otherwise an upgrade would migrate the tables and keep the old pods.
  # Quote it: YAML reads 0123456, 12345e2 and 1.0 as other numbers before the chart sees them. It may end in @sha256:DIGEST.
  tag: ""
  pullPolicy: IfNotPresent
# Like [{name: my-registry}].
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""

# Each pod takes its own database connections: see "Scaling" in docs/how-to/deploy.md.
replicaCount: 2

database:
  # Required, like jdbc:mysql://mysql-router:6446/refunds. One host, which always leads to the primary.
  url: ""
  user: refunds_app

temporal:
  # Required, like temporal-frontend:7233.
  address: ""
  namespace: default

# Required: who may request a refund by starting its workflow (docs/explanation/security.md).
# "namespace" trusts every user of the Temporal namespace. "signature" requires each request to be signed with its caller's secret.
workflowAuthentication: ""

# Required: a Secret that is mounted as files. Each key is a setting, such as refunds.db.password, or a name that "settings" uses as ${name}.
secret: ""

# Any other settings, as in an application.yml (docs/reference/settings.md). The application validates them when it starts.
settings: {}

# Such as /refunds, if the application shares its host name. It is put before each ingress path, and the ingress must not strip it.
subPath: ""

# The job that migrates the database before each install and upgrade.
migration:
  user: refunds_migrate
  # Required: a Secret whose key "password" is that user's. Only the migration job gets it.
  secret: ""
  # An existing service account for the job. If empty, the job uses the application's, or a copy named NAME-migration if the chart creates it.
  serviceAccountName: ""
  # Any value of the section "Pods" may be repeated here. For the job it replaces the application's value. Example:
  # resources: {requests: {cpu: 250m, memory: 512Mi}}

serviceAccount:
  create: true
  # If empty: the release's full name, or "default" if create is false.
  name: ""
  annotations: {}
  # The application never calls the Kubernetes API.
  automount: false

# Never includes the management port, which has no login.
service:
  type: ClusterIP
  port: 8080
  annotations: {}

ingress:
  enabled: false
  className: ""
  annotations: {}
  # Required if enabled.
  host: ""
  tlsSecret: ""
  # Path prefixes. Callers use /v1, operators /desk and /operator, and providers /webhooks.
  paths: [/]

# A second ingress, to publish the providers' webhooks while the desk stays internal.
webhookIngress:
  enabled: false
  className: ""
  annotations: {}
  # Required if enabled.
  host: ""
  tlsSecret: ""
  paths: [/webhooks]

# Needs the Prometheus Operator. Adds a headless Service for the management port.
serviceMonitor:
  enabled: false
  # The labels by which your Prometheus selects ServiceMonitors.
  labels: {}
  interval: 15s

networkPolicy:
  enabled: false
  # Required if enabled: the NetworkPolicy peers that may reach the HTTP port, such as callers and ingress controllers. Example:
  # [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]
  httpFrom: []
  # The peers that may reach the management port. Required with a ServiceMonitor. The kubelet's probes need no entry.
  managementFrom: []
  # NetworkPolicy egress rules. The default allows everything, because a policy cannot name a provider's host. DNS is always allowed.
  egress: [{}]

podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
  # If set, it is used in place of maxUnavailable.
  # minAvailable: 1

startupProbe:
  httpGet: {path: /actuator/health/liveness, port: management}
  periodSeconds: 3
  failureThreshold: 60
# Liveness fails if a background task hangs or keeps crashing (docs/how-to/operate.md).
# It does not depend on MySQL or Temporal: a restart would lose the providers' responses that wait for the database.
livenessProbe:
  httpGet: {path: /actuator/health/liveness, port: management}
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /actuator/health/readiness, port: management}
  periodSeconds: 5
  timeoutSeconds: 5

# For the application and the migration job. The defaults meet the "restricted" Pod Security Standard.
# Where the cluster assigns the ids, as OpenShift does, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}

# Pods: the values from here on apply to the application and to the migration job.

podAnnotations: {}
podLabels: {}

resources:
  requests: {cpu: "1", memory: 1Gi}
  limits: {memory: 1Gi}

# The size limit of /tmp. Two settlement files of 1 GiB each and four files of refunds of 256 MiB each may be imported at once.
tmpSize: 3500Mi

nodeSelector: {}
tolerations: []
affinity: {}
# A constraint without a labelSelector gets the pod's own.
topologySpreadConstraints:
  - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}
priorityClassName: ""

# Added to the chart's own, for example for certificates or OpenTelemetry.
env: []
envFrom: []
volumes: []
volumeMounts: []
# With restartPolicy: Always, an init container is a sidecar, such as a database proxy.
initContainers: []
