<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.4.1-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>refund-fence-providers</artifactId>
  <description>The providers that come with the application, a package each. Their pages are in docs/providers.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId></dependency>
    <!-- Verifies the ledger's webhooks. -->
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId></dependency>
    <!-- RecordingsTest reads other projects' files with it. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-fakes</artifactId><scope>test</scope></dependency>
    <!-- The second opinion on our form for Stripe, our check of its signatures and the API version. -->
    <dependency><groupId>com.stripe</groupId><artifactId>stripe-java</artifactId><scope>test</scope></dependency>
    <!-- Reads the cassettes of RecordingsTest. -->
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
