# See docs/how-to/deploy.md for an example. Do not put secrets in this file. values.schema.json rejects any value that is not listed here.

image:
  # Required. No image is published: build deploy/Dockerfile and push it to your registry.
  repository: ""
  # Required. Use a new tag for each build; otherwise an upgrade would migrate the tables and keep the old pods.
  # Quote the tag, because YAML reads values such as 0123456, 12345e2 and 1.0 as numbers. The tag may end in @sha256:DIGEST.
  tag: ""
  pullPolicy: IfNotPresent
# For example, [{name: my-registry}].
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""

# Each pod uses 43 database connections.
replicaCount: 2

database:
  # Required, such as jdbc:mysql://mysql-router:6446/refunds. Use a single host that always points to the primary.
  url: ""
  user: refunds_app

temporal:
  # Required, such as temporal-frontend:7233.
  address: ""
  namespace: default

# Required: who may request a refund by starting its workflow (docs/explanation/security.md).
# "namespace" trusts every user of the Temporal namespace. "signature" requires each request to be signed with its caller's secret.
workflowAuthentication: ""

# Required: a Secret that is mounted as files. Each key is a setting, such as refunds.db.password, or a name that "settings" uses as ${name}.
secret: ""

# Any other settings, as in an application.yml (docs/reference/settings.md). The application validates them when it starts.
settings: {}

# A path prefix such as /refunds, if the application shares its host name. It is added to each ingress path. The ingress must not strip it.
subPath: ""

# The job that migrates the database before each install and upgrade.
migration:
  user: refunds_migrate
  # Required: a Secret with the migration user's password under the key "password". Only the migration job gets it.
  secret: ""
  # An existing service account for the job. If empty, the job uses the application's, or a copy named NAME-migration if the chart creates it.
  serviceAccountName: ""
  # To override any value from the "Pods" section for the job only, repeat it here. Example:
  # resources: {requests: {cpu: 250m, memory: 512Mi}}

serviceAccount:
  create: true
  # If empty: the release's full name, or "default" if create is false.
  name: ""
  annotations: {}
  # The application never calls the Kubernetes API.
  automount: false

# The Service never exposes the management port, which has no authentication.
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
  # NetworkPolicy egress rules. The default allows everything, because a policy cannot match a provider by host name. DNS is always allowed.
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
# Liveness ignores MySQL and Temporal, because a restart would lose provider responses that are not yet saved.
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

# The size limit of /tmp, enough to import two 1 GiB settlement files and four 256 MiB refund files concurrently.
tmpSize: 3500Mi

nodeSelector: {}
tolerations: []
affinity: {}
# A constraint without a labelSelector gets the pod's own.
topologySpreadConstraints:
  - {topologyKey: kubernetes.io/hostname, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}
priorityClassName: ""

# Added to the entries that the chart defines, for example for certificates or OpenTelemetry.
env: []
envFrom: []
volumes: []
volumeMounts: []
# With restartPolicy: Always, an init container is a sidecar, such as a database proxy.
initContainers: []
