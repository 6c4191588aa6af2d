# The application's defaults. Override any key in the usual Spring Boot ways: REFUNDS_LEASE=20s, SERVER_PORT=8180, …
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
  # Only the desk serves static files. Any other path without a controller returns 404.
  web.resources.add-mappings: false
  # The webjars locator would enable the resource chain, which adds a filter that rewrites links.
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
  # A request in progress takes about 150 KB of heap. SlowClientProtocol limits those that are not authenticated further.
  tomcat.max-connections: 1000
  # Longer than the 60 s idle timeout of nginx and AWS load balancers, which return 502 if we close a connection as they reuse it.
  tomcat.keep-alive-timeout: 75s
  # An authenticating proxy's tokens and cookies exceed the default of 8 KB. HeaderLimitFilter limits the headers that we parse.
  max-http-request-header-size: 64KB

springdoc:
  # The operator API's OpenAPI document, which requires a login. The callers' API document is served separately, at /v3/api-docs.
  api-docs.path: /operator/v1/api-docs
  auto-tag-classes: false
  default-produces-media-type: application/json
  # ApiDocumentCustomizer describes the errors.
  override-with-generic-response: false
  # Otherwise each new Accept-Language value caches another copy of the document, until the heap is full.
  allowed-locales: en
  # So that the documents can be compared with those in docs/reference.
  writer-with-order-by-keys: true
  writer-with-default-pretty-printer: true

management:
  # Do not reveal the exact version to anyone who can reach the management port.
  info.build.enabled: false
  observations.enable:
    # Otherwise every request is timed again in each security filter.
    spring.security: false
    # Otherwise each run of a background task creates a trace.
    tasks.scheduled: false
  # For refund.provider.calls.active.
  metrics.observations.include-active-long-task-timer: true
  metrics.distribution.slo:
    refund.provider.calls: 50ms,100ms,250ms,500ms,1s,2s,5s,10s,30s,60s
  # Spans are exported only if an endpoint is set: see docs/reference/metrics.md.
  tracing:
    sampling.probability: 1.0
    propagation.type: w3c
    # A caller's trace baggage may contain personal data, and would be copied into the workflow's history.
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
    # After a failed startup, this logger only adds an irrelevant stack trace about the shutdown.
    org.springframework.boot.SpringApplication: error
    # This logger repeats the startup error that the command line already prints.
    org.springframework.boot.web.server.servlet.context: error
    dev.refundfence: info
