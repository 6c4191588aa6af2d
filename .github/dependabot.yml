# See "Dependency updates" in CONTRIBUTING.md.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/java, /examples/order-service, /examples/provider]
    schedule: {interval: weekly}
    ignore:
      - dependency-name: dev.refundfence:*
    groups:
      minor-and-patch: {update-types: [minor, patch]}

  - package-ecosystem: docker
    directory: /deploy
    schedule: {interval: weekly}
    ignore:
      # The image stays on a Java release with long-term support.
      - dependency-name: eclipse-temurin
        update-types: ["version-update:semver-major"]

  - package-ecosystem: docker-compose
    directory: /
    schedule: {interval: monthly}
    ignore:
      # 8.4 is the oldest MySQL that is supported, so the tests use it.
      - dependency-name: mysql
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}

  - package-ecosystem: npm
    directories: [/examples/node, /examples/typescript]
    schedule: {interval: monthly}
