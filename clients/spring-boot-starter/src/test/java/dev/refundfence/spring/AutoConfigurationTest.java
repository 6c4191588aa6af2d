package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.boot.health.contributor.Status.UP;

import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.Money;
import io.grpc.Status;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Tests the starter's auto-configuration and its startup errors. */
class AutoConfigurationTest {

    private final ApplicationContextRunner shop = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    RefundFenceAutoConfiguration.class))
            .withPropertyValues("refund-fence.outbox.threads=0");

    @AutoClose("shutdownNow")
    private final WorkflowServiceStubs connection =
            WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget("127.0.0.1:1")
                    .addApiKey(() -> {
                        throw Status.UNAUTHENTICATED
                                .withDescription("the shop's API key was requested")
                                .asRuntimeException();
                    })
                    .build());

    @Test
    void disabled_starter_creates_no_beans_or_table() {
        shop.withPropertyValues("refund-fence.enabled=false").run(context -> {
            assertThat(context).doesNotHaveBean(Refunds.class).doesNotHaveBean(OutboxRelay.class);
            assertThat(new JdbcTemplate(context.getBean(DataSource.class)).queryForList("SHOW TABLES"))
                    .isEmpty();
        });
    }

    @Test
    void application_with_its_own_client_bean_needs_no_configuration() {
        shop.withBean(FakeRefundClient.class)
                .withPropertyValues("refund-fence.url=${UNSET}", "refund-fence.transport=temporal")
                .run(context -> assertThat(context).hasSingleBean(Refunds.class));
    }

    @Test
    void http_is_the_default_transport() {
        withWorkflowClient()
                .run(context -> assertThat(context).getBean(RefundClient.class).isInstanceOf(HttpRefundClient.class));
    }

    @Test
    void starter_reuses_the_temporal_connection_of_the_application() {
        var refund = new NewRefund("r-1", "order-1", new Money(3_000, "EUR"));

        withWorkflowClient()
                .withPropertyValues("refund-fence.transport=temporal", "refund-fence.timeout=1m")
                .run(context -> assertThatThrownBy(
                                () -> context.getBean(RefundClient.class).request(refund))
                        .isInstanceOf(NoResponseException.class)
                        .hasStackTraceContaining("the shop's API key was requested"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            url=              | Set refund-fence.url to the HTTP address
            caller=           | Set refund-fence.caller to
            secret=           | Set refund-fence.secret to
            url=${UNSET}      | refund-fence.url refers to ${UNSET}, which is not set
            url=refunds:8080  | the address must look like https://host:port
            """)
    void bad_property_fails_startup(String property, String message) {
        for (String transport : List.of("http", "temporal")) {
            withWorkflowClient()
                    .withPropertyValues("refund-fence.transport=" + transport, "refund-fence." + property)
                    .run(context -> assertThat(context).getFailure().hasMessageContainingAll("refund-fence.", message));
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void failed_startup_lists_every_missing_setting(CapturedOutput output) {
        var application = new SpringApplicationBuilder(OutboxSuite.Shop.class).web(WebApplicationType.NONE);

        assertThatThrownBy(application::run).hasRootCauseInstanceOf(InvalidSettingsException.class);
        assertThat(output.getAll())
                .containsSubsequence(
                        "APPLICATION FAILED TO START",
                        "Set refund-fence.url",
                        "Set refund-fence.caller",
                        "Set refund-fence.secret",
                        "@AutoConfigureFakeRefundClient");
    }

    @Test
    void temporal_transport_reports_missing_workflow_client() {
        ApplicationContextRunner temporal = configured().withPropertyValues("refund-fence.transport=temporal");

        temporal.run(context -> assertThat(context)
                .getFailure()
                .hasMessageContainingAll("WorkflowClient bean", "spring.temporal.connection.target"));
        temporal.withClassLoader(new FilteredClassLoader(WorkflowClient.class))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("temporal-spring-boot-starter"));
    }

    @Test
    void application_stays_up_while_refund_fence_is_unreachable() {
        configured().withPropertyValues("refund-fence.timeout=50ms").run(context -> {
            context.getBean(Outbox.class).addFeedIfMissing();
            context.getBean(OutboxRelay.class).drain();

            var health = context.getBean(HealthIndicator.class).health().getStatus();
            assertThat(health.getCode()).isEqualTo("UNDELIVERED");
            assertThat(StatusAggregator.getDefault().getAggregateStatus(health, UP))
                    .isEqualTo(UP);
        });
    }

    private ApplicationContextRunner configured() {
        return shop.withPropertyValues(
                "refund-fence.url=http://127.0.0.1:1",
                "refund-fence.caller=shop",
                "refund-fence.secret=" + "s".repeat(32));
    }

    private ApplicationContextRunner withWorkflowClient() {
        return configured().withBean(WorkflowClient.class, () -> WorkflowClient.newInstance(connection));
    }

    @Test
    void configuration_metadata_describes_the_settings() {
        assertThat(Path.of("target/classes/META-INF/spring-configuration-metadata.json"))
                .content()
                .contains(
                        "\"refund-fence.enabled\"",
                        "\"refund-fence.outbox.retention\"",
                        "Whether the starter is enabled");
    }
}
