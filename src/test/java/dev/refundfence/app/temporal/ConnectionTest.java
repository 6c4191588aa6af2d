package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import org.junit.jupiter.api.Test;

/** The connection has the settings of both {@code spring.temporal.connection} and Temporal's environment variables. */
class ConnectionTest {

    private static WorkflowServiceStubsOptions.Builder none() {
        return WorkflowServiceStubsOptions.newBuilder().setEnableHttps(false);
    }

    private static WorkflowServiceStubsOptions.Builder key(String key) {
        return WorkflowServiceStubsOptions.newBuilder().addApiKey(() -> key).setEnableHttps(true);
    }

    private static String sent(
            WorkflowServiceStubsOptions.Builder spring, WorkflowServiceStubsOptions.Builder environment) {
        var options = TemporalConfiguration.mergeConnectionOptions(spring, environment.build())
                .validateAndBuildWithDefaults();
        return "TLS " + options.getEnableHttps() + " "
                + options.getGrpcMetadataProviders().stream()
                        .map(provider -> provider.getMetadata())
                        .toList();
    }

    @Test
    void api_key_is_sent_over_tls_wherever_it_was_set() {
        assertThat(sent(key("of-spring"), none())).contains("TLS true", "Bearer of-spring");
        assertThat(sent(none(), key("of-the-environment"))).contains("TLS true", "Bearer of-the-environment");
        assertThat(sent(none(), none())).isEqualTo("TLS false []");
    }

    @Test
    void two_keys_are_refused() {
        assertThatThrownBy(() -> sent(key("one"), key("two"))).hasMessageContaining("set twice");
    }
}
