# docs/how-to/deploy.md has an example. No value of this file is a secret.

image:
  # Required. No image is published: build deploy/Dockerfile and push it to your registry.
  repository: ""
  # Required, and new for each build: otherwise an upgrade would migrate the tables and keep the old pods.
  tag: ""
  pullSecrets: []

replicas: 2

database:
  # Required, like jdbc:mysql://mysql-router:6446/refunds. One host, which always leads to the primary.
  url: ""
  user: refunds_app

migration:
  user: refunds_migrate
  # Required: a Secret whose key "password" is that user's. Only the migration job gets it.
  secret: ""

temporal:
  # Required, like temporal-frontend:7233.
  address: ""
  namespace: default

# Required: a Secret that is mounted as files. Each key is a setting, such as refunds.db.password, or a name that "settings" uses as ${name}.
secret: ""

# Any other settings, as in an application.yml (docs/reference/settings.md).
settings: {}

# Such as /refunds, if the application shares its host name. The ingress must not strip it.
subPath: ""

ingress:
  # Empty means no ingress.
  host: ""
  className: ""
  tlsSecret: ""
  annotations: {}

resources:
  requests: {cpu: "1", memory: 1Gi}
  limits: {memory: 1Gi}

# Two settlement files of 1 GiB each and four files of refunds of 256 MiB each may be imported at once.
tmpSize: 3500Mi

# Added to the pods of both the application and the migration, for example for certificates or OpenTelemetry.
env: []
volumes: []
volumeMounts: []
podAnnotations: {}
