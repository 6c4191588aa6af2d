package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.boot.health.contributor.Status.UP;

import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.services.Folders;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.grpc.Status;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

/** The starter behaves like other starters. */
class AutoConfigurationTest {

    private final ApplicationContextRunner shop = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    RefundFenceAutoConfiguration.class))
            .withPropertyValues("refund-fence.outbox.threads=0");

    @Test
    void switched_off_it_has_no_beans_and_creates_no_table() {
        shop.withPropertyValues("refund-fence.enabled=false").run(context -> {
            assertThat(context).doesNotHaveBean(Refunds.class).doesNotHaveBean(OutboxRelay.class);
            assertThat(new JdbcTemplate(context.getBean(DataSource.class)).queryForList("SHOW TABLES"))
                    .isEmpty();
        });
    }

    @Test
    void an_address_is_needed_only_without_a_client_bean() {
        shop.withBean(FakeRefundClient.class)
                .withPropertyValues("refund-fence.url=${UNSET}", "refund-fence.transport=temporal")
                .run(context -> assertThat(context).hasSingleBean(Refunds.class));
        shop.withPropertyValues("refund-fence.url=${UNSET}")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("refund-fence.url"));
    }

    @Test
    void workflows_are_started_over_the_applications_own_connection() {

        WorkflowServiceStubs connection = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget("127.0.0.1:1")
                .addApiKey(() -> {
                    throw Status.UNAUTHENTICATED
                            .withDescription("the shop's API key was asked for")
                            .asRuntimeException();
                })
                .build());
        ApplicationContextRunner withTemporal =
                signing().withBean(WorkflowClient.class, () -> WorkflowClient.newInstance(connection));
        try {
            withTemporal.withPropertyValues("refund-fence.timeout=1m").run(context -> {
                assertThatThrownBy(() -> context.getBean(RefundClient.class).status("r-1"))
                        .isInstanceOf(NoAnswerException.class)
                        .hasStackTraceContaining("the shop's API key was asked for");
            });
            withTemporal
                    .withPropertyValues("refund-fence.url=http://127.0.0.1:1")
                    .run(context ->
                            assertThat(context).getBean(RefundClient.class).isInstanceOf(HttpRefundClient.class));
            withTemporal
                    .withPropertyValues("refund-fence.url=http://127.0.0.1:1", "refund-fence.transport=temporal")
                    .run(context ->
                            assertThat(context).getBean(RefundClient.class).isInstanceOf(TemporalRefundClient.class));
        } finally {
            connection.shutdownNow();
        }
    }

    @Test
    void without_a_way_to_refund_fence_the_start_names_both() {
        signing()
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("WorkflowClient bean", "refund-fence.url"));
        signing()
                .withClassLoader(new FilteredClassLoader(TemporalRefundClient.class))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll("refund-fence-workflows", "refund-fence.url"));
    }

    @Test
    void the_shop_starts_and_stays_in_service_while_refund_fence_cannot_be_reached() {
        signing()
                .withPropertyValues("refund-fence.url=http://127.0.0.1:1", "refund-fence.timeout=50ms")
                .run(context -> {
                    context.getBean(Outbox.class).addFeedIfMissing();
                    context.getBean(OutboxRelay.class).drain();

                    var health = context.getBean(HealthIndicator.class).health().getStatus();
                    assertThat(health.getCode()).isEqualTo("UNDELIVERED");
                    assertThat(StatusAggregator.getDefault().getAggregateStatus(health, UP))
                            .isEqualTo(UP);
                });
    }

    private ApplicationContextRunner signing() {
        return shop.withPropertyValues("refund-fence.caller=shop", "refund-fence.secret=" + "s".repeat(32));
    }

    @Test
    void an_editor_finds_the_settings_with_their_descriptions() {
        assertThat(Path.of("target/classes/META-INF/spring-configuration-metadata.json"))
                .content()
                .contains("\"refund-fence.enabled\"", "\"refund-fence.outbox.retention\"", "Whether the starter is on");
    }

    @Test
    void the_guide_shows_a_shop_test_that_runs() throws IOException {
        String guide = Files.readString(Folders.home().resolve("docs/how-to/spring-boot.md"));
        String test = Files.readString(Path.of("src/test/java/com/example/shop/ReturnsTest.java"));

        assertThat(guide).contains(test.substring(test.indexOf("@SpringBootTest")));
    }
}
