<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.4.1-SNAPSHOT</version>
  </parent>
  <artifactId>refund-fence-activities</artifactId>
  <description>The Temporal activities of the refund workflow, which are thin wrappers around the engine.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-sql</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-workflows</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-providers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <!-- Runs an activity as Temporal's worker does: its context, its heartbeat, its failures. -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-testing</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
