# Sets each optional value that the example leaves out. ChartTest finds them in the rendered objects.
image: {tag: 1234567, pullPolicy: Always}
imagePullSecrets: [{name: my-registry}]
nameOverride: payouts
replicaCount: 3
serviceAccount:
  name: refunder
  annotations: {example.com/role: refunds}
  automount: true
service:
  type: LoadBalancer
  port: 80
  annotations: {example.com/scheme: internal}
ingress: {paths: [/desk, /operator]}
serviceMonitor:
  enabled: true
  labels: {release: prometheus}
  interval: 30s
networkPolicy:
  enabled: true
  httpFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}]
  managementFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
  egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 6446}]}]
podDisruptionBudget: {minAvailable: 50%}
startupProbe: {failureThreshold: 90}
livenessProbe: {failureThreshold: 9}
readinessProbe: {failureThreshold: 2}
podAnnotations: {example.com/owner: payments}
# The second label would take the pods out of their Service.
podLabels: {team: payments, app.kubernetes.io/component: other}
podSecurityContext: {runAsUser: 1000680000, runAsGroup: null}
securityContext: {privileged: false}
resources:
  requests: {cpu: 500m, memory: 2Gi}
  limits: {memory: 2Gi}
tmpSize: 1Gi
nodeSelector: {pool: payments}
tolerations: [{key: payments, operator: Exists, effect: NoSchedule}]
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [amd64]}]}]
topologySpreadConstraints:
  - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
  - {topologyKey: rack, maxSkew: 2, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {team: payments}}}
priorityClassName: payments
env: [{name: OTEL_SERVICE_NAME, value: refunds}]
envFrom: [{configMapRef: {name: telemetry}}]
volumes: [{name: certificates, configMap: {name: certificates}}]
volumeMounts: [{name: certificates, mountPath: /etc/certificates}]
initContainers:
  - name: database-proxy
    image: registry.example/proxy:1.0.0
    restartPolicy: Always
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
