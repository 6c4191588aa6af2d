package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.support.MutualTlsProxy;
import dev.refundfence.app.support.TestCertificate;
import dev.refundfence.services.TemporalServer;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.health.contributor.Status;

class TemporalCredentialsTest {

    private static final Duration FRESH = Duration.ofHours(23);

    /** The keys are below {@code spring.temporal.connection}. */
    private static Binder settings(Map<String, String> connection) {
        Map<String, String> settings = new HashMap<>(Map.of("spring.temporal.connection.target", "127.0.0.1:7233"));
        connection.forEach((key, value) -> settings.put("spring.temporal.connection." + key, value));
        return new Binder(new MapConfigurationPropertySource(settings));
    }

    private static WorkflowServiceStubsOptions options(TemporalCredentials credentials) {
        return credentials.customize(WorkflowServiceStubsOptions.newBuilder()).validateAndBuildWithDefaults();
    }

    private static String sent(WorkflowServiceStubsOptions options) {
        return "TLS " + options.getEnableHttps() + " "
                + options.getGrpcMetadataProviders().stream()
                        .map(provider -> provider.getMetadata())
                        .toList();
    }

    @Test
    void api_key_always_enables_tls() {
        assertThat(sent(options(new TemporalCredentials(settings(Map.of("api-key", "of-spring")), Map.of()))))
                .contains("TLS true", "Bearer of-spring");
        assertThat(sent(options(new TemporalCredentials(settings(Map.of()), Map.of("TEMPORAL_API_KEY", "of-env")))))
                .contains("TLS true", "Bearer of-env");
        assertThat(sent(options(new TemporalCredentials(settings(Map.of()), Map.of()))))
                .isEqualTo("TLS false [Metadata()]");
    }

    @Test
    void rejects_an_api_key_that_is_configured_in_two_places() {
        assertThatThrownBy(() ->
                        new TemporalCredentials(settings(Map.of("api-key", "one")), Map.of("TEMPORAL_API_KEY", "two")))
                .hasMessageContaining("set twice");
    }

    @Test
    void rotated_api_key_is_sent() {
        var credentials = new TemporalCredentials(settings(Map.of("api-key", "old")), Map.of());
        WorkflowServiceStubsOptions options = options(credentials);

        credentials.reload(settings(Map.of("api-key", "new")));

        assertThat(sent(options)).contains("Bearer new").doesNotContain("old");
    }

    @Test
    @Tag("slow")
    @Tag("service")
    void next_connection_uses_renewed_certificate_files(@TempDir Path folder) throws Exception {
        Path certificate = folder.resolve("tls.crt");
        Path key = folder.resolve("tls.key");
        Path ca = folder.resolve("ca.crt");
        TestCertificate server = TestCertificate.create("server", FRESH);
        TestCertificate renewed = TestCertificate.create("renewed", FRESH);
        TestCertificate.create("first", FRESH).writeTo(certificate, key);
        Files.writeString(ca, server.certificatePem());
        var credentials = new TemporalCredentials(
                settings(Map.of()),
                Map.of(
                        "TEMPORAL_TLS_CLIENT_CERT_PATH", certificate.toString(),
                        "TEMPORAL_TLS_CLIENT_KEY_PATH", key.toString(),
                        "TEMPORAL_TLS_SERVER_CA_CERT_PATH", ca.toString()));

        try (var proxy = new MutualTlsProxy(TemporalServer.shared().address(), server)) {
            WorkflowServiceStubsOptions options = credentials
                    .customize(WorkflowServiceStubsOptions.newBuilder().setTarget(proxy.address()))
                    .build();

            Files.writeString(certificate, renewed.certificatePem().substring(0, 200));
            credentials.reload(settings(Map.of()));
            connect(options);
            assertThat(proxy.lastClient()).isEqualTo("CN=first");
            assertThat(credentials.health().toString()).contains("UP", "cannot be reloaded");

            renewed.writeTo(certificate, key);
            credentials.reload(settings(Map.of()));
            connect(options);
            assertThat(proxy.lastClient()).isEqualTo("CN=renewed");
            assertThat(credentials.health().getDetails()).isEmpty();

            proxy.setServerCertificate(renewed);
            assertThatThrownBy(() -> connect(options)).hasMessageContaining("certification path");
            Files.writeString(ca, renewed.certificatePem());
            credentials.reload(settings(Map.of()));
            connect(options);
        }
    }

    private static void connect(WorkflowServiceStubsOptions options) {
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(options);
        try {
            TemporalCheckTest.checkOf(stubs, TemporalServer.shared().namespace())
                    .prepareNamespaceOrRejectStart();
        } finally {
            stubs.shutdownNow();
        }
    }

    @Test
    @Tag("slow")
    void warns_before_certificate_expires_and_reports_expiry(@TempDir Path folder) throws Exception {
        Path certificate = folder.resolve("tls.crt");
        Path key = folder.resolve("tls.key");
        Binder settings = settings(Map.of("mtls.cert-chain-file", "" + certificate, "mtls.key-file", "" + key));
        TestCertificate.create("fresh", FRESH).writeTo(certificate, key);
        var credentials = new TemporalCredentials(settings, Map.of());
        assertThat(credentials.isCertificateExpiring()).isFalse();

        TestCertificate.create("expiring", Duration.ofHours(4)).writeTo(certificate, key);
        credentials.reload(settings);
        assertThat(credentials.isCertificateExpiring()).isTrue();
        assertThat(credentials.health().getStatus()).isEqualTo(Status.UP);

        TestCertificate.create("expired", Duration.ofHours(-1)).writeTo(certificate, key);
        credentials.reload(settings);
        assertThat(credentials.health().toString()).contains("DOWN", "certificate for Temporal expired at");
    }
}
