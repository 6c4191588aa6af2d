# Adds our fake Stripe to the Compose stack, as the provider stripe (docs/how-to/test-your-service.md):
#   docker compose -f docker-compose.yml -f deploy/compose.fake-stripe.yml up --wait
# It is a separate file, because its settings would override those of your own Stripe test account in .env.
services:
  fake-stripe:
    build:
      context: .
      dockerfile: deploy/Dockerfile
      args:
        JAR: providers/fakes/target/fakes-exec.jar
    command: [0.0.0.0, "8092", /data/fake-stripe.jsonl, "http://application:8080/webhooks/stripe"]
    # The image's own user cannot write to a volume that Docker creates.
    user: root
    ports:
      - "127.0.0.1:${STACK_FAKE_STRIPE_PORT:-8092}:8092"
    volumes:
      - fake-stripe:/data
    healthcheck:
      test: [CMD, bash, -c, "exec 3<>/dev/tcp/127.0.0.1/8092"]
      interval: 2s
      timeout: 5s
      retries: 60

  application:
    # The same settings as in `./refunds up` (a test compares them).
    environment:
      REFUNDS_PROVIDERS_STRIPE_BASE_URL: http://fake-stripe:8092
      REFUNDS_PROVIDERS_STRIPE_ACCOUNT: acct_1/test
      REFUNDS_PROVIDERS_STRIPE_API_KEY: sk_test_fake
      REFUNDS_PROVIDERS_STRIPE_WEBHOOK_SECRETS: whsec_ssssssssssssssssssssssssssssssss,whsec_cccccccccccccccccccccccccccccccc
      REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND: "100"
      REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT: 3s
      REFUNDS_PROVIDERS_STRIPE_CONTRACT_VISIBILITY_DELAY: 100ms
      REFUNDS_PROVIDERS_STRIPE_CONTRACT_NOT_FOUND_TIMES: "1"
      REFUNDS_PROVIDERS_STRIPE_CONTRACT_NOT_FOUND_SPAN: 0s
      REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING: 1m
    depends_on:
      fake-stripe:
        condition: service_healthy

volumes:
  fake-stripe:
