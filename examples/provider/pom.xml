<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>paper</artifactId>
  <version>1.0</version>
  <description>An example adapter for a fictional provider, built as a third-party plugin. Copy this folder to start your own.</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <refundfence.version>0.4.1-SNAPSHOT</refundfence.version>
  </properties>

  <dependencies>
    <!-- The application provides this dependency. Put the jar of any other library in the plugins folder. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId><version>${refundfence.version}</version><scope>provided</scope></dependency>
    <!-- Brings JUnit and AssertJ. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-testkit</artifactId><version>${refundfence.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
