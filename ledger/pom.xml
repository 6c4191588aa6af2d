<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.4.1-SNAPSHOT</version>
  </parent>
  <artifactId>refund-fence-ledger</artifactId>
  <description>The receiving side of a money movement: a service of its own.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <!-- SHA-256, the form of a key, and the largest amount. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-http</artifactId></dependency>
    <!-- Transactions, their exceptions, and the table of used nonces. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-sql</artifactId></dependency>
    <!-- HTTP: Spring MVC on the embedded Tomcat. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <!-- The servlet types. -->
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-core</artifactId></dependency>
    <!-- Checks the parameters of requests. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-validation</artifactId></dependency>
    <dependency><groupId>jakarta.validation</groupId><artifactId>jakarta.validation-api</artifactId></dependency>
    <dependency><groupId>org.hibernate.validator</groupId><artifactId>hibernate-validator</artifactId></dependency>
    <!-- The OpenAPI document. -->
    <dependency><groupId>org.springdoc</groupId><artifactId>springdoc-openapi-starter-webmvc-api</artifactId><scope>runtime</scope></dependency>
    <!-- The OpenAPI model. -->
    <dependency><groupId>io.swagger.core.v3</groupId><artifactId>swagger-annotations</artifactId></dependency>
    <dependency><groupId>io.swagger.core.v3</groupId><artifactId>swagger-models</artifactId></dependency>
    <!-- JSON: request bodies read strictly, responses written and stored. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <!-- Health on a port of its own. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId></dependency>
    <!-- SQL that the compiler checks; the generated schema extends its types. -->
    <dependency><groupId>org.jooq</groupId><artifactId>jooq</artifactId></dependency>
    <!-- jOOQ's types carry its annotations; without them the compiler warns, which fails the build. -->
    <dependency><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId><scope>provided</scope></dependency>
    <!-- The schema's migrations, run at startup. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-flyway</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId><scope>runtime</scope></dependency>
    <!-- The driver, for MySQL and MariaDB alike. -->
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- A receiver of webhooks for the tests. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-http</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- A real database server for the tests. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>ledger</finalName>
    <plugins>
      <plugin>
        <groupId>org.jooq</groupId>
        <artifactId>jooq-codegen-maven</artifactId>
        <executions>
          <execution><id>schema</id><phase>generate-sources</phase><goals><goal>generate</goal></goals></execution>
        </executions>
        <configuration>
          <logging>WARN</logging>
          <generator>
            <database>
              <name>org.jooq.meta.extensions.ddl.DDLDatabase</name>
              <properties>
                <property><key>scripts</key><value>${project.basedir}/src/main/resources/ledger/migration/*.sql</value></property>
                <property><key>sort</key><value>flyway</value></property>
                <property><key>unqualifiedSchema</key><value>none</value></property>
                <property><key>defaultNameCase</key><value>lower</value></property>
              </properties>
            </database>
            <generate>
              <!-- Tables only: rows are read into the book's own records, nothing is saved through an object. -->
              <records>false</records>
              <pojos>false</pojos>
              <daos>false</daos>
              <globalCatalogReferences>false</globalCatalogReferences>
            </generate>
            <target>
              <packageName>dev.refundfence.ledger.schema</packageName>
              <directory>${project.build.directory}/generated-sources/jooq</directory>
            </target>
          </generator>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
        <executions>
          <execution><id>build-info</id><goals><goal>build-info</goal></goals></execution>
          <execution>
            <id>repackage</id>
            <goals><goal>repackage</goal></goals>
            <configuration>
              <!-- The plain jar stays a library for the module ledger-faults; this one runs by itself. -->
              <classifier>exec</classifier>
              <mainClass>dev.refundfence.ledger.LedgerApplication</mainClass>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <!-- Test fixtures for the module ledger-faults. -->
          <execution><id>fixtures</id><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
