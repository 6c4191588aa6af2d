# Example values for deploy/helm/refund-fence (see docs/how-to/deploy.md).
# First create two Secrets. Put each secret in a file with the name shown here, without a trailing line break:
#   kubectl create secret generic refunds-migration --from-file=password
#   kubectl create secret generic refunds --from-file=refunds.db.password --from-file=refunds.callers.shop.secrets \
#     --from-file=refunds.providers.ledger.secret --from-file=refunds.desk.session-key --from-file=password-of-ann
# The file "password" contains the migration user's password. The file "password-of-ann" contains {bcrypt} followed by a bcrypt hash.
fullnameOverride: refunds
image: {repository: registry.example/refund-fence, tag: "a15e4a8"}
database: {url: "jdbc:mysql://mysql-router:6446/refunds"}
temporal: {address: "temporal-frontend:7233"}
# Or "namespace", if every user of the Temporal namespace may refund any caller's payments.
workflowAuthentication: signature
migration: {secret: refunds-migration}
secret: refunds
subPath: /refunds
# The desk and both APIs, inside the company's network. Use an ingress controller that the internet cannot reach.
# If a public controller serves this host too, anyone who knows the host name can reach the desk.
ingress:
  enabled: true
  className: internal
  host: tools.example.com
  tlsSecret: tools-tls
  # For settlement files.
  annotations: {nginx.ingress.kubernetes.io/proxy-body-size: 1g}
# Only the providers' webhooks, on the internet.
webhookIngress:
  enabled: true
  className: public
  host: hooks.example.com
  tlsSecret: hooks-tls
settings:
  server:
    forward-headers-strategy: native
    # The addresses of the ingress controllers' pods, and no others.
    tomcat.remoteip.internal-proxies: 10\.42\.7\.\d+
  refunds:
    # Temporal's UI and each workflow's result link to this address.
    desk.url: https://tools.example.com/refunds/desk
    callers.shop.limits.EUR: 5000000
    providers.ledger.base-url: https://ledger.example.com
    operators:
      - {name: ann, password: "${password-of-ann}", roles: [reviewer, approver]}
