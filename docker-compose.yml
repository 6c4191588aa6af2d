# Runs Refund Fence in containers, for trying it on your own machine (docs/how-to/compose.md):
#   deploy/make-secrets
#   docker compose up --wait
# Add `--profile watch` to also start Prometheus and Grafana, for metrics and alerts (docs/reference/metrics.md).
# `./refunds up` uses the database and Temporal of this file if Docker is available.
# Ports, variables and settings match `./refunds up` (a test compares them). Everything listens on this machine only.
name: refund-fence

services:
  database:
    image: mysql:8.4.13@sha256:76f0358884cb92d9a086d24e5671c38048d3fef40f2588703d73eb55392d6b69
    command:
      - --character-set-server=utf8mb4
      - --collation-server=utf8mb4_bin
      - --default-time-zone=+00:00
      - --max-connections=500
      # The fence depends on durable commits.
      - --sync-binlog=1
      - --innodb-flush-log-at-trx-commit=1
    environment:
      MYSQL_ROOT_PASSWORD: ${STACK_DATABASE_PASSWORD:?run deploy/make-secrets}
      MIGRATION_DB_PASSWORD: ${STACK_MIGRATION_DB_PASSWORD:?run deploy/make-secrets}
      APPLICATION_DB_PASSWORD: ${STACK_APPLICATION_DB_PASSWORD:?run deploy/make-secrets}
      LEDGER_DB_PASSWORD: ${STACK_LEDGER_DB_PASSWORD:?run deploy/make-secrets}
    ports:
      - "127.0.0.1:${STACK_DATABASE_PORT:-13306}:3306"
    volumes:
      - database:/var/lib/mysql
      - ./deploy/schemas.sh:/docker-entrypoint-initdb.d/schemas.sh:ro
    healthcheck:
      # Ping over TCP, because during initialization the server already responds on its socket.
      test: ["CMD-SHELL", "mysqladmin ping -h 127.0.0.1 -u root -p$$MYSQL_ROOT_PASSWORD"]
      interval: 2s
      timeout: 5s
      retries: 60

  temporal:
    image: temporalio/temporal:1.7.0@sha256:9c5b386d86bca59ba08f32ddc4c51287351c8c616b6a8359f03e96a585e137f4
    command:
      - server
      - start-dev
      - --ip=0.0.0.0
      - --port=7233
      - --ui-port=8233
      - --log-level=error
      - --db-filename=/home/temporal/data/temporal.db
      - --search-attribute=RefundAmountMinor=Int
      - --search-attribute=RefundBatch=Int
      - --search-attribute=RefundAttempt=Int
      - --search-attribute=RefundNextAction=Keyword
      - --search-attribute=RefundPaymentId=Keyword
      - --search-attribute=RefundProvider=Keyword
      - --search-attribute=RefundWaitsFor=Keyword
      - --search-attribute=RefundCaller=Keyword
      - --search-attribute=RefundState=Keyword
      - --dynamic-config-value=history.transferProcessorMaxPollRPS=2000
      - --dynamic-config-value=matching.numTaskqueueReadPartitions=1
      - --dynamic-config-value=matching.numTaskqueueWritePartitions=1
    # The image's own user cannot write to a volume that Docker creates.
    user: root
    ports:
      - "127.0.0.1:${STACK_TEMPORAL_PORT:-7233}:7233"
      - "127.0.0.1:${STACK_TEMPORAL_UI_PORT:-8233}:8233"
    volumes:
      - temporal:/home/temporal/data
    healthcheck:
      test: ["CMD", "temporal", "operator", "cluster", "health", "--address", "127.0.0.1:7233"]
      interval: 2s
      timeout: 5s
      retries: 60

  ledger:
    build:
      context: .
      dockerfile: deploy/Dockerfile
      args:
        JAR: ledger/target/ledger-exec.jar
    environment:
      LEDGER_DB_URL: jdbc:mysql://database:3306/ledger?connectTimeout=3000&socketTimeout=15000&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true&useAffectedRows=false&sslMode=PREFERRED&allowPublicKeyRetrieval=true
      LEDGER_DB_USER: ledger
      LEDGER_DB_PASSWORD: ${STACK_LEDGER_DB_PASSWORD:?run deploy/make-secrets}
      LEDGER_CALLERS_REFUNDS_SECRETS_0: ${STACK_LEDGER_SECRET:?run deploy/make-secrets}
      LEDGER_CALLERS_REFUNDS_WEBHOOK_URL: http://application:8080/webhooks/ledger
      LEDGER_CALLERS_REFUNDS_WEBHOOK_SECRET: ${STACK_WEBHOOK_SECRET:?run deploy/make-secrets}
      SERVER_PORT: "8090"
      # Reachable from outside its container; the port mappings below restrict it to this machine.
      SERVER_ADDRESS: 0.0.0.0
      MANAGEMENT_SERVER_PORT: "8091"
    ports:
      - "127.0.0.1:${STACK_LEDGER_PORT:-8090}:8090"
      - "127.0.0.1:${STACK_LEDGER_MANAGEMENT_PORT:-8091}:8091"
    healthcheck:
      # The image has neither curl nor wget.
      test: &ready
        - CMD
        - bash
        - -c
        - exec 3<>/dev/tcp/127.0.0.1/$$MANAGEMENT_SERVER_PORT && printf 'GET /actuator/health/readiness HTTP/1.0\r\n\r\n' >&3 && grep -q '^HTTP/1.. 200' <&3
      interval: 3s
      timeout: 5s
      retries: 60
    depends_on:
      database:
        condition: service_healthy

  # A separate service, so that the application never holds the password that may change tables.
  migrate:
    build: &refunds-build
      context: .
      dockerfile: deploy/Dockerfile
      args:
        JAR: src/target/refunds-exec.jar
    command: [migrate]
    environment:
      REFUNDS_DB_URL: &refunds-url jdbc:mysql://database:3306/refunds?connectTimeout=3000&socketTimeout=15000&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true&useAffectedRows=false&sslMode=PREFERRED&allowPublicKeyRetrieval=true
      REFUNDS_DB_USER: refunds_app
      REFUNDS_DB_MIGRATION_USER: refunds_migrate
      REFUNDS_DB_MIGRATION_PASSWORD: ${STACK_MIGRATION_DB_PASSWORD:?run deploy/make-secrets}
    depends_on:
      database:
        condition: service_healthy

  application:
    build: *refunds-build
    command: [serve]
    # The application needs up to 27 seconds to finish calls in flight. By default, Docker kills it after 10.
    stop_grace_period: 30s
    # Put extra settings, such as a provider's API key, in .env. They are not read from your shell.
    env_file:
      - path: .env
        required: false
    environment:
      # Clear the secrets in .env that the application must not see.
      STACK_DATABASE_PASSWORD: ""
      STACK_MIGRATION_DB_PASSWORD: ""
      STACK_LEDGER_DB_PASSWORD: ""
      STACK_GRAFANA_PASSWORD: ""
      STACK_BEARER_KEY: ""
      REFUNDS_DB_URL: *refunds-url
      REFUNDS_DB_USER: refunds_app
      REFUNDS_DB_PASSWORD: ${STACK_APPLICATION_DB_PASSWORD:?run deploy/make-secrets}
      TEMPORAL_ADDRESS: temporal:7233
      TEMPORAL_NAMESPACE: default
      REFUNDS_PROVIDERS_LEDGER_BASE_URL: http://ledger:8090
      REFUNDS_PROVIDERS_LEDGER_SECRET: ${STACK_LEDGER_SECRET:?run deploy/make-secrets}
      REFUNDS_PROVIDERS_LEDGER_WEBHOOK_SECRETS_0: ${STACK_WEBHOOK_SECRET:?run deploy/make-secrets}
      # Anyone who can reach this Temporal server can request refunds without a signature.
      REFUNDS_WORKFLOW_AUTHENTICATION: namespace
      # `. deploy/caller.env` loads this caller's secret and bearer key into your shell.
      REFUNDS_CALLERS_SHOP_SECRETS_0: ${STACK_CALLER_SECRET:?run deploy/make-secrets}
      REFUNDS_CALLERS_SHOP_BEARERKEYHASHES_0: ${STACK_BEARER_KEY_HASH:?run deploy/make-secrets}
      # For operator commands, set REFUNDS_OPERATOR=operator, and REFUNDS_OPERATOR_PASSWORD to STACK_OPERATOR_PASSWORD from .env.
      REFUNDS_OPERATORS_0_NAME: operator
      REFUNDS_OPERATORS_0_PASSWORD: "{noop}${STACK_OPERATOR_PASSWORD:?run deploy/make-secrets}"
      REFUNDS_OPERATORS_0_ROLES_0: reviewer
      REFUNDS_OPERATORS_0_ROLES_1: approver
      REFUNDS_OPERATORS_1_NAME: second-operator
      REFUNDS_OPERATORS_1_PASSWORD: "{noop}${STACK_SECOND_OPERATOR_PASSWORD:?run deploy/make-secrets}"
      REFUNDS_OPERATORS_1_ROLES_0: reviewer
      REFUNDS_OPERATORS_1_ROLES_1: approver
      REFUNDS_TEST_ACCOUNTS_ONLY: "true"
      REFUNDS_DESK_SESSION_KEY: ${STACK_SESSION_KEY:?run deploy/make-secrets}
      REFUNDS_DESK_URL: http://127.0.0.1:${STACK_APPLICATION_PORT:-8080}/desk
      REFUNDS_DESK_TEMPORAL_UI: http://127.0.0.1:${STACK_TEMPORAL_UI_PORT:-8233}
      # The port is published on loopback only, but requests come from Docker's gateway.
      REFUNDS_REVIEW_ALLOW_PLAIN_HTTP: "true"
      REFUNDS_ALLOW_PLAIN_HTTP_BEARER_KEYS: "true"
      SERVER_PORT: "8080"
      SERVER_ADDRESS: 0.0.0.0
      MANAGEMENT_SERVER_PORT: "8081"
    ports:
      - "127.0.0.1:${STACK_APPLICATION_PORT:-8080}:8080"
      - "127.0.0.1:${STACK_APPLICATION_MANAGEMENT_PORT:-8081}:8081"
    healthcheck:
      test: *ready
      interval: 3s
      timeout: 5s
      retries: 60
    depends_on:
      migrate:
        condition: service_completed_successfully
      temporal:
        condition: service_healthy
      ledger:
        condition: service_healthy

  prometheus:
    profiles: [watch]
    image: prom/prometheus:v3.16.0@sha256:e04987641b57704f408e31f6373ba4138ecf27cb4a165d24aabb6c38fddd0f06
    ports:
      - "127.0.0.1:${STACK_PROMETHEUS_PORT:-9090}:9090"
    volumes:
      - ./deploy/prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    healthcheck:
      test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:9090/-/ready"]
      interval: 3s
      timeout: 5s
      retries: 60

  grafana:
    profiles: [watch]
    image: grafana/grafana:13.3.1@sha256:0615ec4fbd4072004b7d86b46ded63013a74b7d6eb1119273dd89e8fa25c13cf
    environment:
      # Viewing needs no login; changes need the password.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_SECURITY_ADMIN_PASSWORD: ${STACK_GRAFANA_PASSWORD:?run deploy/make-secrets}
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/refunds.json
      GF_ANALYTICS_REPORTING_ENABLED: "false"
    ports:
      - "127.0.0.1:${STACK_GRAFANA_PORT:-3000}:3000"
    volumes:
      - ./deploy/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./deploy/grafana/dashboards:/var/lib/grafana/dashboards:ro
    healthcheck:
      test: ["CMD", "wget", "-q", "--spider", "http://127.0.0.1:3000/api/health"]
      interval: 3s
      timeout: 5s
      retries: 60
    depends_on:
      prometheus:
        condition: service_healthy

volumes:
  database:
  temporal:
  prometheus:
