# An example for deploy/helm/refund-fence; docs/how-to/deploy.md makes its two Secrets.
fullnameOverride: refunds
image: {repository: registry.example/refund-fence, tag: "a15e4a8"}
database: {url: "jdbc:mysql://mysql-router:6446/refunds"}
temporal: {address: "temporal-frontend:7233"}
# Or "namespace", if every user of the Temporal namespace may refund any caller's payments.
workflowAuthentication: signature
migration: {secret: refunds-migration}
secret: refunds
subPath: /refunds
# The desk and both APIs, inside the company's network.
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
    callers.shop.limits.EUR: 5000000
    providers.ledger.base-url: https://ledger.example.com
    operators:
      - {name: ann, password: "${password-of-ann}", roles: [reviewer, approver]}
