<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.4.1-SNAPSHOT</version>
  </parent>
  <artifactId>refund-fence-app</artifactId>
  <description>The application: wiring, dispatcher, health, command line.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId></dependency>
    <!-- Found by ServiceLoader, so no class of the application names one. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-providers</artifactId><scope>runtime</scope></dependency>
    <!-- The workflow and its activities. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-workflows</artifactId></dependency>
    <!-- Comes with workflows; only the tests name it. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-activities</artifactId></dependency>
    <!-- Verifies signed requests and sends webhooks. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-http</artifactId></dependency>
    <!-- Transactions, their exceptions, and the table of used nonces. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-sql</artifactId></dependency>
    <!-- Wiring, configuration, health. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId></dependency>
    <!-- The servlet types: a webhook is verified on its raw bytes. -->
    <dependency><groupId>org.apache.tomcat.embed</groupId><artifactId>tomcat-embed-core</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-validation</artifactId></dependency>
    <!-- Part of that starter. They check the settings and the parameters of requests. -->
    <dependency><groupId>jakarta.validation</groupId><artifactId>jakarta.validation-api</artifactId></dependency>
    <dependency><groupId>org.hibernate.validator</groupId><artifactId>hibernate-validator</artifactId></dependency>
    <!-- Metrics and their Prometheus endpoint. -->
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId></dependency>
    <dependency>
      <groupId>io.micrometer</groupId><artifactId>micrometer-tracing</artifactId>
      <!-- spring-aop has the same interfaces, with their nullness. -->
      <exclusions><exclusion><groupId>aopalliance</groupId><artifactId>aopalliance</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId><scope>runtime</scope></dependency>
    <!-- Limits each caller's request rate. -->
    <dependency><groupId>com.bucket4j</groupId><artifactId>bucket4j_jdk17-core</artifactId></dependency>
    <!-- Bounded memory for the counts of failed logins. -->
    <dependency>
      <groupId>com.github.ben-manes.caffeine</groupId>
      <artifactId>caffeine</artifactId>
    </dependency>
    <!-- The OpenAPI documents. Therapi gives springdoc the Javadoc for their descriptions. -->
    <dependency><groupId>com.github.therapi</groupId><artifactId>therapi-runtime-javadoc</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.springdoc</groupId><artifactId>springdoc-openapi-starter-webmvc-api</artifactId></dependency>
    <dependency><groupId>org.springdoc</groupId><artifactId>springdoc-openapi-starter-common</artifactId></dependency>
    <dependency><groupId>io.swagger.core.v3</groupId><artifactId>swagger-annotations</artifactId></dependency>
    <dependency><groupId>io.swagger.core.v3</groupId><artifactId>swagger-models</artifactId></dependency>
    <!-- Authenticates operators. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-security</artifactId></dependency>
    <!-- Keeps the desk's sessions in the database. Boot's starter would apply them to every path and use the workers' pool. -->
    <dependency><groupId>org.springframework.session</groupId><artifactId>spring-session-core</artifactId></dependency>
    <dependency><groupId>org.springframework.session</groupId><artifactId>spring-session-jdbc</artifactId></dependency>
    <!-- Renders the desk's pages. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-thymeleaf</artifactId></dependency>
    <!-- Part of that starter. The desk filters the pages' text and fixes their content type. -->
    <dependency>
      <groupId>org.thymeleaf</groupId><artifactId>thymeleaf</artifactId>
      <!-- The pages use Spring's expression language, so the jar needs no second one. -->
      <exclusions><exclusion><groupId>ognl</groupId><artifactId>ognl</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.thymeleaf</groupId><artifactId>thymeleaf-spring6</artifactId></dependency>
    <!-- Tells an open page of the desk that it is out of date. -->
    <dependency><groupId>org.webjars.npm</groupId><artifactId>htmx.org</artifactId><version>${htmx.version}</version><scope>runtime</scope></dependency>
    <!-- Finds its files without naming its version. -->
    <dependency><groupId>org.webjars</groupId><artifactId>webjars-locator-lite</artifactId></dependency>
    <!-- Temporal's workers and client, with the standard Spring configuration. -->
    <dependency>
      <groupId>io.temporal</groupId><artifactId>temporal-spring-boot-starter</artifactId>
      <!-- The starter brings Temporal's test server, which production must not have. -->
      <exclusions><exclusion><groupId>io.temporal</groupId><artifactId>temporal-testing</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Temporal's standard environment variables (address, namespace, API key, TLS). -->
    <dependency><groupId>io.temporal</groupId><artifactId>temporal-envconfig</artifactId></dependency>
    <!-- The command line and its progress bars. -->
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>me.tongfei</groupId><artifactId>progressbar</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-config</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-core</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-crypto</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-web</artifactId></dependency>
    <!-- Single sign-on: the login by OpenID Connect, and the check of tokens. -->
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-client</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-core</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-jose</artifactId></dependency>
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-resource-server</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
    <!-- Traces, which Temporal's starter continues through workflows and activities. -->
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-opentelemetry</artifactId>
      <exclusions>
        <!-- Spring's AOP module has the same classes. -->
        <exclusion><groupId>aopalliance</groupId><artifactId>aopalliance</artifactId></exclusion>
        <!-- It would push metrics to localhost without being asked. -->
        <exclusion><groupId>io.micrometer</groupId><artifactId>micrometer-registry-otlp</artifactId></exclusion>
        <exclusion><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-okhttp</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-observation</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-context</artifactId></dependency>
    <!-- Exports them with the JDK's HTTP client, in place of OkHttp and Kotlin. -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-sender-jdk</artifactId><scope>runtime</scope></dependency>
    <!-- Strict parsing of request bodies. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <!-- Reads uploaded Excel files. WorkbookLimits measures them first, with the zip and XML readers that it uses. -->
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId></dependency>
    <dependency><groupId>com.fasterxml</groupId><artifactId>aalto-xml</artifactId></dependency>
    <!-- The connection pool. -->
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <!-- Reads application.yml, and comes with Spring Boot. A test reads the rendered Helm chart. -->
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><scope>runtime</scope></dependency>
    <!-- Comes with the engine. A test makes its connections fail. -->
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>runtime</scope></dependency>
    <!-- Writes the log, and comes with Spring Boot. A test reads what is logged. -->
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-core</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jsoup</groupId><artifactId>jsoup</artifactId><version>${jsoup.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- Starts databases, Temporal servers and child processes. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
    <!-- A receiver of webhooks for the tests. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-http</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- The store's fixture, for the tests of the desk. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-engine</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Stripe's fake. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-fakes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-testkit</artifactId><scope>test</scope></dependency>
    <!-- Validates against the providers' own API descriptions. -->
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version><scope>test</scope></dependency>
    <!-- A real issuer for the single sign-on. -->
    <dependency><groupId>org.springframework.security</groupId><artifactId>spring-security-oauth2-authorization-server</artifactId><scope>test</scope></dependency>
    <!-- Reads the traces that the application exports. -->
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>1.11.0-alpha</version><scope>test</scope></dependency>
    <!-- The fake passes the same suite as the real clients. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-client-testkit</artifactId><scope>test</scope></dependency>
    <!-- Tests the dependencies between packages. -->
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <!-- Reads the Javadoc that the reference pages are generated from. -->
    <dependency><groupId>com.github.javaparser</groupId><artifactId>javaparser-core</artifactId><scope>test</scope></dependency>
    <!-- Starts the application once for all end-to-end tests. -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><scope>test</scope></dependency>
    <!-- Drives Chromium in the desk's tests. They are slow tests, so the ordinary suite spares the 200 MB of its driver. -->
    <dependency>
      <groupId>com.microsoft.playwright</groupId><artifactId>playwright</artifactId><version>${playwright.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>com.microsoft.playwright</groupId><artifactId>driver-bundle</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Checks the desk's pages for accessibility. Only its script is used. -->
    <dependency>
      <groupId>com.deque.html.axe-core</groupId><artifactId>playwright</artifactId><version>${axe.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Only so that Maven builds the ledger and its faults first: the tests run them as a process of its own. -->
    <dependency>
      <groupId>dev.refundfence</groupId><artifactId>refund-fence-ledger-faults</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <finalName>refunds</finalName>
    <sourceDirectory>main/java</sourceDirectory>
    <testSourceDirectory>test/java</testSourceDirectory>
    <resources><resource><directory>main/resources</directory></resource></resources>
    <testResources><testResource><directory>test/resources</directory></testResource></testResources>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths combine.children="append">
            <!-- Writes down every key under refunds.* with its description and default, for editors and for a test. -->
            <path>
              <groupId>org.springframework.boot</groupId>
              <artifactId>spring-boot-configuration-processor</artifactId>
            </path>
            <!-- Keeps the Javadoc of the packages below, for the OpenAPI documents. -->
            <path>
              <groupId>com.github.therapi</groupId>
              <artifactId>therapi-runtime-javadoc-scribe</artifactId>
              <version>${therapi.version}</version>
            </path>
          </annotationProcessorPaths>
          <compilerArgs combine.children="append">
            <arg>-Ajavadoc.packages=dev.refundfence.app.intake,dev.refundfence.app.batch,dev.refundfence.app.operator</arg>
          </compilerArgs>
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
              <!-- refunds-exec.jar runs by itself; the plain jar beside it is what the build's own checks read. -->
              <classifier>exec</classifier>
              <mainClass>dev.refundfence.app.cli.Main</mainClass>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><forkCount>${large.module.forks}</forkCount></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- Any order works. With one fork, this one is the same on every machine. -->
          <runOrder>alphabetical</runOrder>
          <forkCount>${end.to.end.forks}</forkCount>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <!-- The two suites that have browser tests. -->
  <profiles>
    <profile>
      <id>slow</id>
      <dependencies>
        <dependency><groupId>com.microsoft.playwright</groupId><artifactId>driver-bundle</artifactId><version>${playwright.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <id>long</id>
      <dependencies>
        <dependency><groupId>com.microsoft.playwright</groupId><artifactId>driver-bundle</artifactId><version>${playwright.version}</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
