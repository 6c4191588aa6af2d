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
  <!-- A module of its own, so that Maven builds the application while the simulator runs. -->
  <artifactId>refund-fence-simulator</artifactId>
  <description>Tests that play random scenarios against the engine and the real provider adapters.</description>

  <dependencies>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-providers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-fakes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>test</scope></dependency>
    <!-- Signs Stripe's webhooks. -->
    <dependency><groupId>com.stripe</groupId><artifactId>stripe-java</artifactId><scope>test</scope></dependency>
    <!-- jOOQ's types carry its annotations; without them the compiler warns, which fails the build. -->
    <dependency><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-install-plugin</artifactId>
        <configuration><skip>true</skip></configuration>
      </plugin>
    </plugins>
  </build>
</project>
