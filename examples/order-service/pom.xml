<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>
  <groupId>com.example</groupId>
  <artifactId>order-service</artifactId>
  <version>1.0</version>
  <description>An example shop that accepts product returns and refunds them. Copy this folder to start your own.</description>

  <properties>
    <java.version>25</java.version>
    <refundfence.version>0.4.1-SNAPSHOT</refundfence.version>
  </properties>

  <dependencies>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-spring-boot-starter</artifactId><version>${refundfence.version}</version></dependency>
    <!-- The shop's own WorkflowClient. With refund-fence.transport=http, the shop does not need it. -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-spring-boot-starter</artifactId><version>1.38.0</version></dependency>
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-sdk</artifactId><version>1.42.0</version></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <!-- Shows refunds that cannot be delivered, at /actuator/health. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>runtime</scope></dependency>
  </dependencies>

  <build>
    <finalName>shop</finalName>
    <plugins>
      <plugin><groupId>org.springframework.boot</groupId><artifactId>spring-boot-maven-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
