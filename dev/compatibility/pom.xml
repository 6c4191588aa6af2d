<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.1.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>refund-fence-compatibility</artifactId>
  <description>Compares what others depend on with the last release, as recorded in the folder baseline.</description>

  <dependencies>
    <!-- Maven builds these first, and japicmp finds the supertypes of the frozen types through them. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client-testkit</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-spring-boot-starter</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-workflows</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-testkit</artifactId><scope>provided</scope></dependency>
    <!-- The library, because its Maven plugin does not understand OpenAPI 3.1: see HttpApiTest. -->
    <dependency><groupId>org.openapitools.openapidiff</groupId><artifactId>openapi-diff-core</artifactId><version>2.1.7</version><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The released classes are in Git, because no repository has them. "freeze" in .ci/release chooses them. -->
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp-maven-plugin</artifactId>
        <version>0.27.0</version>
        <configuration>
          <oldVersions>
            <configurationFile><path>${project.basedir}/baseline/public-types.jar</path></configurationFile>
          </oldVersions>
          <newVersions>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/libs/core/target/refund-fence-core-${project.version}.jar</path></configurationFile>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/clients/java/target/refund-fence-client-${project.version}.jar</path></configurationFile>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/clients/testkit/target/refund-fence-client-testkit-${project.version}.jar</path></configurationFile>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/clients/spring-boot-starter/target/refund-fence-spring-boot-starter-${project.version}.jar</path></configurationFile>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/workflows/target/refund-fence-workflows-${project.version}.jar</path></configurationFile>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/providers/api/target/refund-fence-provider-api-${project.version}.jar</path></configurationFile>
            <configurationFile><path>${maven.multiModuleProjectDirectory}/providers/testkit/target/refund-fence-provider-testkit-${project.version}.jar</path></configurationFile>
          </newVersions>
          <parameter>
            <breakBuildOnBinaryIncompatibleModifications>true</breakBuildOnBinaryIncompatibleModifications>
            <breakBuildOnSourceIncompatibleModifications>true</breakBuildOnSourceIncompatibleModifications>
            <ignoreMissingOldVersion>false</ignoreMissingOldVersion>
            <onlyModified>true</onlyModified>
            <!-- The optional libraries of the clients are not on this class path. -->
            <ignoreMissingClasses>true</ignoreMissingClasses>
            <overrideCompatibilityChangeParameters>
              <!-- japicmp reports this falsely for a new class that implements Spring's SmartLifecycle. A method that is
                   added to one of our interfaces is still reported, for the interface. -->
              <overrideCompatibilityChangeParameter>
                <compatibilityChange>METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE</compatibilityChange>
                <binaryCompatible>true</binaryCompatible>
                <sourceCompatible>true</sourceCompatible>
                <semanticVersionLevel>MINOR</semanticVersionLevel>
              </overrideCompatibilityChangeParameter>
            </overrideCompatibilityChangeParameters>
            <excludes>
              <!-- Only our own modules use these. -->
              <exclude>dev.refundfence.core.NextAction</exclude>
              <exclude>dev.refundfence.csv.CsvWriter</exclude>
              <exclude>dev.refundfence.csv.TextFiles</exclude>
            </excludes>
          </parameter>
        </configuration>
        <executions><execution><goals><goal>cmp</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- This module has no main code. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions><execution><id>default-jar</id><phase>none</phase></execution></executions>
      </plugin>
    </plugins>
  </build>
</project>
