# The ledger's settings. Everything can be set from outside, as in any Spring application; what people need is below.

server:
  port: 8090
  # Signatures keep others from calling and not from reading: nobody but this machine gets in unless someone says so.
  address: 127.0.0.1
  error.include-message: never
  # A body is in memory before its sender is known.
  tomcat.max-connections: 1000

management:
  server:
    port: 8091
    address: ${server.address}
  endpoints.web.exposure.include: health
  endpoint.health:
    show-components: always
    probes.enabled: true
    # Without its database the ledger can do nothing: a balancer must not send it anything.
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
    # Also for MariaDB: one driver, one measured behaviour.
    driver-class-name: com.mysql.cj.jdbc.Driver
    hikari:
      pool-name: ledger
      maximum-pool-size: 16
      connection-timeout: 3000
      # Every statement stands in an explicit transaction: a timed-out autocommit write may be applied all the same.
      auto-commit: false
      transaction-isolation: TRANSACTION_READ_COMMITTED
      data-source-properties:
        # Both are endless by default. The second is longer than the lock wait, or waiting would look like a dead server.
        connectTimeout: 3000
        socketTimeout: 10000
        sessionVariables: innodb_lock_wait_timeout=2
        connectionTimeZone: UTC
        forceConnectionTimeZoneToSession: true
        # Matched rows are counted, not changed ones.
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
  # The faults are left out: where the ledger counts, they do not exist.
  paths-to-match: /ledger/v1/**
  # The errors are described call by call.
  override-with-generic-response: false
  # Else each new Accept-Language builds the document again and keeps it, until the heap is full.
  allowed-locales: en
  api-docs.enabled: true
  swagger-ui.enabled: false

logging.level:
  org.jooq.Constants: warn
  # A start that fails is told once, in words; this one repeats it as a chain of bean names.
  org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext: error
  # A client that asks for what is not there gets a 404; that is no trouble of ours.
  org.springframework.web.servlet.PageNotFound: error
  # Says at each start that MySQL is newer than Flyway knows; the tests run on that version.
  org.flywaydb.core.internal.database.base.Database: error
---
spring.config.activate.on-profile: dev
springdoc.swagger-ui.enabled: true
