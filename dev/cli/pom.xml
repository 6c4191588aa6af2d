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
  <artifactId>refund-fence-dev-cli</artifactId>
  <description>The commands demo, up, down, ledger and bench, which start services on a developer's machine. Not part of production.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-app</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-fakes</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-workflows</artifactId></dependency>
    <!-- The late worker is made of the application's own parts. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-providers</artifactId></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <!-- The benchmark's simpler designs use the same SDK and JSON library as the product. -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-sdk</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>

  <build>
    <finalName>dev-cli</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Read by the launcher. -->
            <id>classpath</id>
            <goals><goal>build-classpath</goal></goals>
            <phase>package</phase>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- In a profile, because build-classpath would download test dependencies in a quick build too. -->
      <id>tests</id>
      <activation><property><name>!quick</name></property></activation>
      <dependencies>
        <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
        <!-- A shop in front of the packaged application. In the application's own module, the starter would configure itself in every test. -->
        <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-spring-boot-starter</artifactId><scope>test</scope></dependency>
        <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-failsafe-plugin</artifactId>
            <configuration><forkCount>${end.to.end.forks}</forkCount></configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
