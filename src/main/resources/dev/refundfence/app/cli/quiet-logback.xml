<!-- For commands that speak to a person: libraries are heard only when something is wrong. `serve` logs by Spring Boot's rules. -->
<configuration>
  <appender name="err" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>%-5level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <!-- The embedded Temporal server prints a stack trace for each call that times out with a killed worker. -->
  <logger name="io.temporal.internal.testservice.TestWorkflowMutableStateImpl" level="OFF"/>
  <!-- Testcontainers logs an error on a machine without Docker, where demo and up simply take other servers. -->
  <logger name="org.testcontainers.dockerclient.DockerClientProviderStrategy" level="OFF"/>
  <logger name="dev.refundfence.sql.DatabaseWait" level="WARN"/>
  <root level="ERROR"><appender-ref ref="err"/></root>
</configuration>
