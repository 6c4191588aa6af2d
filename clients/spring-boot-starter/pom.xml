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
  <artifactId>refund-fence-spring-boot-starter</artifactId>
  <description>Requests refunds inside an order service's own transaction, through an outbox. For Spring Boot 3.5 and 4.</description>

  <properties>
    <internal>false</internal>
  </properties>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client</artifactId></dependency>
    <!-- The outbox is a table in the shop's database. The shop's own Spring Boot chooses the version. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
    <!-- Comes with that starter. Only the tests name it. -->
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Stores a refund request in its row, and reads events. -->
    <dependency><groupId>com.fasterxml.jackson.jr</groupId><artifactId>jackson-jr-objects</artifactId></dependency>
    <!-- Verifies the signature of an event. -->
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId></dependency>
    <!-- For the transport temporal. A shop that uses it has its own Temporal SDK, and the others should not get one from us. -->
    <dependency>
      <groupId>dev.refundfence</groupId>
      <artifactId>refund-fence-workflows</artifactId>
      <exclusions>
        <exclusion><groupId>io.temporal</groupId><artifactId>*</artifactId></exclusion>
        <exclusion><groupId>com.fasterxml.jackson.core</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- The following are used only if the shop has them: to go through Temporal, to receive events, for gauges, and for the health endpoint. -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-sdk</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-webmvc</artifactId><optional>true</optional></dependency>
    <dependency><groupId>jakarta.servlet</groupId><artifactId>jakarta.servlet-api</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-health</artifactId><optional>true</optional></dependency>
    <!-- The compiler needs it to read the health types. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><scope>provided</scope></dependency>
    <!-- Boot 3 has its health types in this module. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-actuator</artifactId><version>3.5.16</version><optional>true</optional></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client-testkit</artifactId><scope>test</scope></dependency>
    <!-- A shop that traces. -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><scope>test</scope></dependency>
    <!-- Starts MySQL. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><scope>test</scope></dependency>
    <!-- A shop with JPA. -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-orm</artifactId><scope>test</scope></dependency>
    <dependency><groupId>jakarta.persistence</groupId><artifactId>jakarta.persistence-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <!-- Describes the settings for a shop's editor. -->
            <path><groupId>org.springframework.boot</groupId><artifactId>spring-boot-configuration-processor</artifactId></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
