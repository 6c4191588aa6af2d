<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.refundfence</groupId>
    <artifactId>refund-fence</artifactId>
    <version>0.4.1-SNAPSHOT</version>
  </parent>
  <artifactId>refund-fence-engine</artifactId>
  <description>The fence, and the features around it. Knows neither Temporal nor Spring.</description>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-core</artifactId></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-api</artifactId></dependency>
    <!-- Transactions and their exceptions. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-sql</artifactId></dependency>
    <!-- Statements that read as SQL and are checked by the compiler. -->
    <dependency><groupId>org.jooq</groupId><artifactId>jooq</artifactId></dependency>
    <!-- jOOQ's types carry its annotations; without them the compiler warns, which fails the build. -->
    <dependency><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId><scope>provided</scope></dependency>
    <!-- Also used for MariaDB, so that only one driver's behaviour must be tested. -->
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId></dependency>
    <!-- Makes and checks the schema. -->
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId><scope>runtime</scope></dependency>
    <!-- Writes outgoing events and callers' metadata. -->
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <!-- Some tests use the real adapters and their contracts. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-providers</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-provider-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-fakes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.stripe</groupId><artifactId>stripe-java</artifactId><scope>test</scope></dependency>
    <!-- A real database server for the tests. -->
    <dependency><groupId>dev.refundfence</groupId><artifactId>refund-fence-services</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.jooq</groupId>
        <artifactId>jooq-codegen-maven</artifactId>
        <executions>
          <execution>
            <id>schema</id>
            <goals><goal>generate</goal></goals>
            <configuration>
              <generator>
                <database>
                  <name>org.jooq.meta.extensions.ddl.DDLDatabase</name>
                  <properties>
                    <property><key>scripts</key><value>src/main/resources/db/migration/*.sql</value></property>
                    <property><key>sort</key><value>flyway</value></property>
                    <property><key>defaultNameCase</key><value>lower</value></property>
                  </properties>
                  <!-- Only Spring Session uses its tables. -->
                  <excludes>spring_session.*</excludes>
                  <!-- The schema name comes from the JDBC URL. -->
                  <outputSchemaToDefault>true</outputSchemaToDefault>
                  <forcedTypes>
                    <!-- Points in time, never wall-clock times: jOOQ's own LocalDateTime passes through the JVM's time zone. -->
                    <forcedType>
                      <userType>java.time.Instant</userType>
                      <converter>org.jooq.Converter.ofNullable(java.sql.Timestamp.class, java.time.Instant.class, java.sql.Timestamp::toInstant, java.sql.Timestamp::from)</converter>
                      <includeTypes>(?i:timestamp|datetime).*</includeTypes>
                    </forcedType>
                    <!-- States and causes are types in the code, and words in the tables. -->
                    <forcedType>
                      <includeExpression>refund_jobs\.state|refund_transitions\.(from|to)_state</includeExpression>
                      <userType>dev.refundfence.refund.RefundState</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(RefundState.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>refund_jobs\.next_action|refund_attempts\.kind</includeExpression>
                      <userType>dev.refundfence.core.NextAction</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(NextAction.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>(refund_jobs|refund_transitions|provider_observations)\.review_reason</includeExpression>
                      <userType>dev.refundfence.provider.ReviewReason</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(ReviewReason.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>refund_attempts\.stop_reason</includeExpression>
                      <userType>dev.refundfence.provider.StopReason</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(StopReason.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>refund_attempts\.ended_as|refund_transitions\.cause</includeExpression>
                      <userType>dev.refundfence.engine.types.TransitionCause</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(TransitionCause.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>refund_jobs\.lane</includeExpression>
                      <userType>dev.refundfence.engine.types.Lane</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(Lane.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>outflows\.state</includeExpression>
                      <userType>dev.refundfence.engine.types.OutflowState</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(OutflowState.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>cases\.reason</includeExpression>
                      <userType>dev.refundfence.engine.types.CaseReason</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(CaseReason.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>review_resolutions\.status</includeExpression>
                      <userType>dev.refundfence.engine.types.ProposalStatus</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(ProposalStatus.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>batches\.state</includeExpression>
                      <userType>dev.refundfence.engine.types.BatchState</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(BatchState.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>batches\.pause</includeExpression>
                      <userType>dev.refundfence.engine.types.BatchPauseReason</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(BatchPauseReason.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>refund_jobs\.waits_for</includeExpression>
                      <userType>dev.refundfence.engine.types.WaitsFor</userType>
                      <converter>org.jooq.Converter.ofNullable(String.class, WaitsFor.class, WaitsFor::of, WaitsFor::word)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>outflows\.kind</includeExpression>
                      <userType>dev.refundfence.engine.types.OutflowKind</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(OutflowKind.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>money_movements\.kind</includeExpression>
                      <userType>dev.refundfence.engine.types.MovementKind</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(MovementKind.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>money_movements\.type</includeExpression>
                      <userType>dev.refundfence.engine.types.MovementType</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(MovementType.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>outflows\.source|provider_observations\.kind</includeExpression>
                      <userType>dev.refundfence.engine.types.ReportSource</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(ReportSource.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>outflows\.(proven|hint)</includeExpression>
                      <userType>dev.refundfence.provider.ReportedRefund.Status</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(dev.refundfence.provider.ReportedRefund.Status.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>(refund_attempts|provider_observations)\.outcome</includeExpression>
                      <userType>dev.refundfence.engine.types.OutcomeKind</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(OutcomeKind.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>dispute_reports\.status</includeExpression>
                      <userType>dev.refundfence.provider.Dispute.Status</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(dev.refundfence.provider.Dispute.Status.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>settlement_lines\.status</includeExpression>
                      <userType>dev.refundfence.provider.SettlementLine.Status</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(dev.refundfence.provider.SettlementLine.Status.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>batch_verdicts\.verdict</includeExpression>
                      <userType>dev.refundfence.engine.types.LineVerdict</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(LineVerdict.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>review_resolutions\.effect_kind</includeExpression>
                      <userType>dev.refundfence.engine.types.MoneyEffect</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(MoneyEffect.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>review_resolutions\.resolution</includeExpression>
                      <userType>dev.refundfence.engine.types.Resolution</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(Resolution.class)</converter>
                    </forcedType>
                    <forcedType>
                      <includeExpression>recovery_state\.cause</includeExpression>
                      <userType>dev.refundfence.engine.types.RecoveryCause</userType>
                      <converter>new dev.refundfence.engine.schema.WordConverter&lt;>(RecoveryCause.class)</converter>
                    </forcedType>
                    <!-- MariaDB has no JSON type to cast to; as text both servers take it. -->
                    <forcedType>
                      <name>CLOB</name>
                      <includeTypes>(?i:json)</includeTypes>
                    </forcedType>
                  </forcedTypes>
                </database>
                <generate>
                  <javaTimeTypes>false</javaTimeTypes>
                </generate>
                <target>
                  <packageName>dev.refundfence.engine.schema</packageName>
                  <directory>target/generated-sources/jooq</directory>
                </target>
              </generator>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <forkCount>${large.module.forks}</forkCount>
          <!-- A case of a table is reported as its row, not as a number. -->
          <statelessTestsetReporter implementation="org.apache.maven.plugin.surefire.extensions.junit5.JUnit5Xml30StatelessReporter">
            <usePhrasedTestCaseMethodName>true</usePhrasedTestCaseMethodName>
          </statelessTestsetReporter>
        </configuration>
      </plugin>
      <plugin>
        <!-- The store's fixture, for the simulator and the tests of the activities and the application. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>fixtures</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>dev/refundfence/engine/*.class</include>
                <include>dev/refundfence/engine/worker/Worker.class</include>
                <include>dev/refundfence/engine/worker/ScriptedGateway*.class</include>
                <include>dev/refundfence/engine/worker/WithoutTemporal*.class</include>
                <include>dev/refundfence/engine/contracts/*.class</include>
                <include>dev/refundfence/engine/worker/ClosingSteps.class</include>
                <include>dev/refundfence/engine/review/ProposalDetails.class</include>
                <include>dev/refundfence/engine/review/ReviewFixture.class</include>
                <include>dev/refundfence/engine/batch/BatchFixture.class</include>
                <include>dev/refundfence/engine/scenarios/DashboardProvider*.class</include>
              </includes>
              <excludes><exclude>**/*Test.class</exclude></excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
