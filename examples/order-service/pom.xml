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
  <artifactId>order-service</artifactId>
  <description>An example: how a shop asks for refunds. Run by the tests of the application, and printed in the README.</description>

  <dependencies>
    <!-- RefundClient and its types. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>workflows</artifactId></dependency>
    <!-- Reaches the Temporal server; comes with workflows. -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-sdk</artifactId></dependency>
    <!-- The shop's own database; any will do. -->
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>runtime</scope></dependency>
    <!-- Prints the warnings of Temporal's library. Optional, because a shop has its own logging. -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>runtime</scope><optional>true</optional></dependency>
  </dependencies>

</project>
