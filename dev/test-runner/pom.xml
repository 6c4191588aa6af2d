<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>test-runner</artifactId>
  <description>Behind ./refunds test: runs the tests of all modules side by side, which Maven does only in dependency order.</description>

  <dependencies>
    <!-- Finds and runs the tests. -->
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-engine</artifactId></dependency>
    <!-- Records which of the product's SQL statements the tests execute on MariaDB. -->
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><version>${jacoco.version}</version></dependency>
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.core</artifactId><version>${jacoco.version}</version></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- Downloads Playwright's driver (200 MB) early, because no module waits for this one. The module app needs it,
             and is built last, so a first build would otherwise stand still for half a minute there. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>browser-driver</id>
            <phase>validate</phase>
            <goals><goal>get</goal></goals>
            <configuration>
              <artifact>com.microsoft.playwright:driver-bundle:${playwright.version}</artifact>
              <transitive>false</transitive>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
