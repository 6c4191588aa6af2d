# Defaults of the application. Every key can be set from outside, as everywhere in Spring: REFUNDS_LEASE=20s, SERVER_PORT=8180, …
# The keys are described in docs/reference/settings.md.
spring:
  application:
    name: refund-fence
  main:
    banner-mode: off
  threads:
    virtual:
      enabled: true
  temporal:
    connection:
      target: ${TEMPORAL_ADDRESS:127.0.0.1:7233}
    namespace: ${TEMPORAL_NAMESPACE:default}
    # The application starts and stops the workers itself: the starter's own stop does not wait for a call in flight.
    start-workers: false
    workers:
      - task-queue: refunds
        name: refunds
    workflow-cache.using-virtual-workflow-threads: true

  jackson:
    property-naming-strategy: SNAKE_CASE
    default-property-inclusion: non_null
  mvc.formcontent.filter.enabled: false
  servlet.multipart.enabled: false
  # No static files but the desk's: a path that no controller serves is a 404.
  web.resources.add-mappings: false
  # The webjars locator would turn it on, and with it a filter that rewrites the pages' links.
  web.resources.chain.enabled: false
  thymeleaf:
    prefix: classpath:/desk/templates/
    # A failure while rendering gives an error page instead of half a page.
    servlet.produce-partial-output-while-processing: false

server:
  port: 8080
  shutdown: graceful
  # By default on Kubernetes, Boot trusts X-Forwarded-* from every private address.
  forward-headers-strategy: none
  # A body is read before its sender is authenticated. This many of maximum size fit into half of a 512 MiB heap.
  tomcat.max-connections: 1000
  # Longer than the 60 s of nginx and AWS's load balancer, which answer 502 if we close a connection just as they use it again.
  tomcat.keep-alive-timeout: 75s
  # An authenticating proxy's tokens and cookies exceed the default of 8 KB. HeaderLimitFilter limits the headers that we parse.
  max-http-request-header-size: 64KB

springdoc:
  # The operator API's document, behind the operators' login. CallersDocument serves the callers' at /v3/api-docs.
  api-docs.path: /operator/v1/api-docs
  auto-tag-classes: false
  default-produces-media-type: application/json
  # ApiDocumentCustomizer describes the errors.
  override-with-generic-response: false
  # Else each new Accept-Language builds the document again and keeps it, until the heap is full.
  allowed-locales: en
  # So that the documents can be compared with those in docs/reference.
  writer-with-order-by-keys: true
  writer-with-default-pretty-printer: true

management:
  # It would tell the exact version to anybody who reaches that port.
  info.build.enabled: false
  observations.enable:
    # Else every request is timed again in each security filter.
    spring.security: false
    # Else each run of a background task is a trace.
    tasks.scheduled: false
  metrics.distribution.slo:
    refund.provider.calls: 50ms,100ms,250ms,500ms,1s,2s,5s,10s,30s,60s
  # Spans are exported only if an endpoint is set: see docs/reference/metrics.md.
  tracing:
    sampling.probability: 1.0
    propagation.type: w3c
    # A caller's baggage may be personal, and would be copied into the workflow's history.
    baggage.enabled: false
  # OTEL_EXPORTER_OTLP_ENDPOINT is meant for traces only.
  logging.export.otlp.enabled: false
  server:
    port: 8081
  endpoints:
    web:
      exposure:
        include: health,info,prometheus
  endpoint:
    health:
      probes:
        enabled: true
      show-components: always
      show-details: always
      group:
        # Accepting refunds needs only the database, so a Temporal outage does not affect readiness.
        readiness:
          include: readinessState,database
        liveness:
          include: livenessState,tasks
  health:
    db:
      enabled: false

logging:
  structured:
    format:
      console: logstash
  level:
    root: warn
    # After a rejected start it only logs a stack trace about the failed shutdown.
    org.springframework.boot.SpringApplication: error
    # It repeats why a start failed.
    org.springframework.boot.web.server.servlet.context: error
    dev.refundfence: info
