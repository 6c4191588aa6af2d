package dev.refundfence.app.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.app.settings.StartupException;
import io.grpc.Metadata;
import io.temporal.authorization.AuthorizationGrpcMetadataProvider;
import io.temporal.envconfig.ClientConfigProfile;
import io.temporal.envconfig.ClientConfigTLS;
import io.temporal.envconfig.LoadClientConfigProfileOptions;
import io.temporal.serviceclient.GrpcCompression;
import io.temporal.serviceclient.GrpcMetadataProvider;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.spring.boot.TemporalOptionsCustomizer;
import io.temporal.spring.boot.autoconfigure.properties.ConnectionProperties;
import io.temporal.spring.boot.autoconfigure.template.ServiceStubOptionsTemplate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.pem.PemContent;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.util.ResourceUtils;
import org.springframework.util.StringUtils;

/**
 * The API key and TLS settings for Temporal, from {@code spring.temporal.connection} and Temporal's standard environment variables. The SDK
 * reads them only once, so this class hands it the latest values for each call and each new connection. Its health is down once the client
 * certificate has expired. Thread-safe.
 */
@Component
public final class TemporalCredentials
        implements TemporalOptionsCustomizer<WorkflowServiceStubsOptions.Builder>, HealthIndicator {

    private static final Logger LOG = LoggerFactory.getLogger(TemporalCredentials.class);

    // Certificate managers usually renew when a third of the lifetime is left, so at a fifth the renewal is overdue.
    private static final int WARN_AT_LIFETIME_DIVISOR = 5;
    private static final Duration MAX_WARNING_PERIOD = Duration.ofDays(14);

    private record Loaded(
            WorkflowServiceStubsOptions options, @Nullable X509Certificate clientCertificate) {}

    private final Map<String, String> variables;
    private volatile Loaded loaded;
    private volatile @Nullable String reloadError;
    private volatile @Nullable String lastWarning;

    @Autowired
    TemporalCredentials(Environment environment) {
        this(Binder.get(environment), System.getenv());
    }

    TemporalCredentials(Binder settings, Map<String, String> variables) {
        this.variables = variables;
        try {
            this.loaded = load(settings);
        } catch (StartupException setTwice) {
            throw setTwice;
        } catch (IOException | RuntimeException e) {
            throw StartupException.wrongConfiguration(List.of(
                    "TEMPORAL_TLS_*, TEMPORAL_CONFIG_FILE, TEMPORAL_PROFILE and spring.temporal.connection.* must refer to"
                            + " readable files and existing profiles: " + NestedExceptionUtils.getMostSpecificCause(e)
                            + ". If the key in TEMPORAL_TLS_CLIENT_KEY_PATH does not start with BEGIN PRIVATE KEY, convert it:"
                            + " openssl pkcs8 -topk8 -nocrypt -in old.key -out new.key"));
        }
        logNewWarning();
    }

    @Override
    public WorkflowServiceStubsOptions.Builder customize(WorkflowServiceStubsOptions.Builder builder) {
        WorkflowServiceStubsOptions initial = loaded.options();
        if (initial.getSslContext() != null) {
            builder.setSslContext(new CurrentSslContext(() -> loaded.options().getSslContext()));
        }
        Optional.ofNullable(initial.getChannelInitializer()).ifPresent(builder::setChannelInitializer);
        return builder.setGrpcMetadataProviders(List.of(this::currentHeaders))
                .setEnableHttps(initial.getEnableHttps())
                // Our messages are small, so compressing them would save few bytes.
                .setGrpcCompression(GrpcCompression.NONE);
    }

    private Metadata currentHeaders() {
        Metadata headers = new Metadata();
        metadataProviders(loaded.options()).forEach(provider -> headers.merge(provider.getMetadata()));
        return headers;
    }

    /** Reads the files again. Keeps the previous credentials if a file is unreadable, as it may be in the middle of a renewal. */
    public void reload(Binder settings) {
        try {
            Loaded fresh = load(settings);
            if (loaded.options().getSslContext() != null && fresh.options().getSslContext() == null) {
                throw new IllegalStateException("the TLS settings were removed");
            }
            loaded = fresh;
            reloadError = null;
        } catch (IOException | RuntimeException e) {
            reloadError = NestedExceptionUtils.getMostSpecificCause(e).toString();
        }
        logNewWarning();
    }

    private Loaded load(Binder settings) throws IOException {
        ConnectionProperties spring = settings.bindOrCreate("spring.temporal.connection", ConnectionProperties.class);
        ClientConfigProfile profile = ClientConfigProfile.load(LoadClientConfigProfileOptions.newBuilder()
                .setEnvOverrides(variables)
                .build());
        WorkflowServiceStubsOptions options = merge(
                new ServiceStubOptionsTemplate(spring, null, null, null).createServiceStubOptions(),
                profile.toWorkflowServiceStubsOptions());
        String pem = options.getSslContext() == null ? null : clientCertificatePem(spring.getMTLS(), profile.getTls());
        return new Loaded(
                options,
                StringUtils.hasText(pem) ? PemContent.of(pem).getCertificates().getFirst() : null);
    }

    private static WorkflowServiceStubsOptions merge(
            WorkflowServiceStubsOptions spring, WorkflowServiceStubsOptions environment) {
        if ((hasApiKey(spring) && hasApiKey(environment))
                || (spring.getSslContext() != null && environment.getSslContext() != null)) {
            throw StartupException.wrongConfiguration(
                    List.of(
                            "Temporal's API key or TLS is set twice: use spring.temporal.connection.* or TEMPORAL_API_KEY and TEMPORAL_TLS_*"));
        }
        WorkflowServiceStubsOptions.Builder merged = WorkflowServiceStubsOptions.newBuilder(spring);
        metadataProviders(environment).forEach(merged::addGrpcMetadataProvider);
        Optional.ofNullable(environment.getSslContext()).ifPresent(merged::setSslContext);
        Optional.ofNullable(environment.getChannelInitializer()).ifPresent(merged::setChannelInitializer);
        return merged.setEnableHttps(spring.getEnableHttps() || environment.getEnableHttps())
                .build();
    }

    private static boolean hasApiKey(WorkflowServiceStubsOptions options) {
        return metadataProviders(options).anyMatch(AuthorizationGrpcMetadataProvider.class::isInstance);
    }

    private static Stream<GrpcMetadataProvider> metadataProviders(WorkflowServiceStubsOptions options) {
        return Stream.ofNullable(options.getGrpcMetadataProviders()).flatMap(Collection::stream);
    }

    private static @Nullable String clientCertificatePem(
            ConnectionProperties.@Nullable MTLSProperties spring, @Nullable ClientConfigTLS environment)
            throws IOException {
        if (environment != null && StringUtils.hasText(environment.getClientCertPath())) {
            return Files.readString(Path.of(environment.getClientCertPath()));
        }
        if (environment != null && environment.getClientCertData() != null) {
            return new String(environment.getClientCertData(), UTF_8);
        }
        if (spring != null && spring.getCertChainFile() != null) {
            return Files.readString(
                    ResourceUtils.getFile(spring.getCertChainFile()).toPath());
        }
        return spring == null ? null : spring.getCertChain();
    }

    /** Whether the client certificate is in the last fifth of its lifetime and within 14 days of its expiry, or has expired. */
    public boolean isCertificateExpiring() {
        X509Certificate certificate = loaded.clientCertificate();
        if (certificate == null) {
            return false;
        }
        Instant expiry = certificate.getNotAfter().toInstant();
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), expiry);
        Duration left = Duration.between(Instant.now(), expiry);
        return left.compareTo(lifetime.dividedBy(WARN_AT_LIFETIME_DIVISOR)) < 0
                && left.compareTo(MAX_WARNING_PERIOD) < 0;
    }

    private boolean hasCertificateExpired() {
        X509Certificate certificate = loaded.clientCertificate();
        return certificate != null && certificate.getNotAfter().toInstant().isBefore(Instant.now());
    }

    @Override
    public Health health() {
        Health.Builder health = hasCertificateExpired() ? Health.down() : Health.up();
        String warning = warning();
        return (warning.isEmpty() ? health : health.withDetail("problem", warning)).build();
    }

    /** What an administrator should fix; empty if nothing. */
    private String warning() {
        List<String> problems = new ArrayList<>();
        X509Certificate certificate = loaded.clientCertificate();
        if (certificate != null && isCertificateExpiring()) {
            problems.add("the client certificate for Temporal %s at %s: renew it"
                    .formatted(
                            hasCertificateExpired() ? "expired" : "expires",
                            certificate.getNotAfter().toInstant()));
        }
        String error = reloadError;
        if (error != null) {
            problems.add("the credentials for Temporal cannot be reloaded, so the previous ones stay in use: " + error);
        }
        return String.join("; ", problems);
    }

    private void logNewWarning() {
        String warning = warning();
        if (!warning.isEmpty() && !warning.equals(lastWarning)) {
            LOG.warn("{}", warning);
        }
        lastWarning = warning;
    }
}
