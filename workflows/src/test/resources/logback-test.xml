<configuration>
  <!-- These tests cause failures on purpose, so only errors are logged. -->
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <!-- The server in memory logs this of activities that are still open when a test closes it. -->
  <logger name="io.temporal.internal.testservice.TestWorkflowMutableStateImpl" level="off"/>
  <root level="error"><appender-ref ref="console"/></root>
</configuration>
