<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>start-refund</artifactId>
  <version>1.0</version>
  <description>Refunds a customer from a parent workflow, and from ordinary code (docs/how-to/start-a-workflow.md).</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <refundfence.version>0.4.1-SNAPSHOT</refundfence.version>
    <exec.cleanupDaemonThreads>false</exec.cleanupDaemonThreads>
  </properties>

  <dependencies>
    <!-- Brings Temporal's SDK. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-workflows</artifactId><version>${refundfence.version}</version></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client-testkit</artifactId><version>${refundfence.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-testing</artifactId><version>1.38.0</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.8.1</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
