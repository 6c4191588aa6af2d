<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>http</artifactId>
  <description>What ledger and application do alike over HTTP: signed calls in, webhooks out.</description>

  <dependencies>
    <!-- Says where null is allowed; NullAway reads it, and so does the reader of bodies. -->
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- Who calls: signed requests. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>signature</artifactId></dependency>
    <!-- The table of used nonces, which NoncePruning keeps small. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>sql</artifactId></dependency>
    <!-- Signs webhooks: the convention's own library, so that a receiver verifies with its counterpart in any language. It needs no other. -->
    <dependency><groupId>com.standardwebhooks</groupId><artifactId>standardwebhooks</artifactId></dependency>
    <!-- HTTP: Spring MVC, and the servlet types under it. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-core</artifactId></dependency>
    <!-- What the OpenAPI document is made of. -->
    <dependency><groupId>org.springdoc</groupId><artifactId>springdoc-openapi-starter-common</artifactId></dependency>
    <dependency><groupId>io.swagger.core.v3</groupId><artifactId>swagger-models-jakarta</artifactId></dependency>
    <!-- JSON: request bodies read strictly. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <!-- Logs; Boot chooses how. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Tests: the runner and readable assertions. -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The tests' receiver of webhooks, for the tests of those who send some. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><id>receiver</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
