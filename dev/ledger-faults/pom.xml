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
  <artifactId>refund-fence-ledger-faults</artifactId>
  <description>Fault injection for the ledger, for demos and tests. The ledger finds it on its class path.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-ledger</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-http</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-sql</artifactId></dependency>
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>org.jooq</groupId><artifactId>jooq</artifactId></dependency>
    <!-- jOOQ's types carry its annotations; without them the compiler warns, which fails the build. -->
    <dependency><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <!-- Test fixtures: a running ledger, a webhook receiver, a database server. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-ledger</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-http</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>ledger-faults</finalName>
  </build>
</project>
