# The ledger's settings. Each can be overridden, as in any Spring application.

server:
  port: 8090
  # Signatures authenticate but do not encrypt, so the default is loopback only.
  address: 127.0.0.1
  # Limits memory. SlowClientProtocol limits the requests that are not authenticated further.
  tomcat.max-connections: 1000

management:
  server:
    port: 8091
    address: ${server.address}
  endpoints.web.exposure.include: health
  endpoint.health:
    show-components: always
    probes.enabled: true
    # A load balancer must not route to a ledger without its database.
    group.readiness.include: readinessState,db

spring:
  application.name: ledger
  main:
    banner-mode: "off"
    keep-alive: true
  # Requests wait for the database most of the time; the pool below is what bounds them.
  threads.virtual.enabled: true
  datasource:
    url: ${LEDGER_DB_URL:jdbc:mysql://127.0.0.1:3306/ledger}
    username: ${LEDGER_DB_USER:ledger}
    password: ${LEDGER_DB_PASSWORD:}
    # Also for MariaDB, so that only one driver needs testing.
    driver-class-name: com.mysql.cj.jdbc.Driver
    hikari:
      pool-name: ledger
      maximum-pool-size: 16
      connection-timeout: 3000
      # Explicit transactions only: a timed-out autocommit write may still be applied.
      auto-commit: false
      transaction-isolation: TRANSACTION_READ_COMMITTED
      data-source-properties:
        # Both timeouts are unlimited by default. socketTimeout exceeds the lock wait, which must not look like an outage.
        connectTimeout: 3000
        socketTimeout: 10000
        sessionVariables: innodb_lock_wait_timeout=2
        connectionTimeZone: UTC
        forceConnectionTimeZoneToSession: true
        # An UPDATE must count matched rows, not changed ones, because each guarded write checks that count.
        useAffectedRows: false
  flyway:
    # Not db/migration: that is the application's, and both may be on one class path.
    locations: classpath:ledger/migration
  jackson:
    property-naming-strategy: SNAKE_CASE
    default-property-inclusion: non_null
  mvc.formcontent.filter.enabled: false
  servlet.multipart.enabled: false
  # No static files: a path that no controller serves is a 404.
  web.resources.add-mappings: false

springdoc:
  # Leaves out fault injection, which does not exist in production.
  paths-to-match: /ledger/v1/**
  default-produces-media-type: application/json
  # ApiDocumentCustomizer describes the errors.
  override-with-generic-response: false
  # Otherwise each new Accept-Language builds the document again and keeps it, until the heap is full.
  allowed-locales: en
  api-docs.enabled: true

logging.level:
  org.jooq.Constants: warn
  # LedgerStartException.Analyzer prints a failed start; this logger would repeat it as a chain of bean names.
  org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext: error
  # A 404 is the client's error, not ours.
  org.springframework.web.servlet.PageNotFound: error
  # Warns at each start that MySQL is newer than Flyway knows; the tests run on that version.
  org.flywaydb.core.internal.database.base.Database: error
