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
  <artifactId>refund-fence-spring-boot-starter-test</artifactId>
  <description>Tests an order service that uses the starter against a fake Refund Fence. Add it with the scope test.</description>

  <properties>
    <internal>false</internal>
  </properties>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-spring-boot-starter</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client-testkit</artifactId></dependency>
    <!-- Like Spring Boot's own test starters, this one brings JUnit and AssertJ. The shop's own Spring Boot chooses the version. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <configuration>
            <!-- The tests are those of a shop, which gets these libraries through the two starters. -->
            <ignoredUsedUndeclaredDependencies>
              <dependency>dev.refundfence:*</dependency>
              <dependency>org.assertj:*</dependency>
            </ignoredUsedUndeclaredDependencies>
            <ignoreAllNonTestScoped>true</ignoreAllNonTestScoped>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
