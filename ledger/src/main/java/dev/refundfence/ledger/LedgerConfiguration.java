package dev.refundfence.ledger;

import dev.refundfence.http.ApiDocumentCustomizer;
import dev.refundfence.http.HandlerLookup;
import dev.refundfence.http.HeaderLimitFilter;
import dev.refundfence.http.NoncePruning;
import dev.refundfence.http.ProblemErrorController;
import dev.refundfence.http.RequestAuthenticator;
import dev.refundfence.http.SignedRequestFilter;
import dev.refundfence.http.SlowClientProtocol;
import dev.refundfence.http.StrictMvcConfiguration;
import dev.refundfence.http.StrictQuery;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.http.webhook.HttpWebhookSender;
import dev.refundfence.http.webhook.Relay;
import dev.refundfence.http.webhook.Relays;
import dev.refundfence.http.webhook.WebhookSender;
import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.LedgerAudit;
import dev.refundfence.ledger.book.LedgerTransactions;
import dev.refundfence.ledger.book.Rejection.Reason;
import dev.refundfence.ledger.book.Wallets;
import dev.refundfence.ledger.book.WebhookEvents;
import dev.refundfence.sql.DatabaseWait;
import dev.refundfence.sql.SeenNonces;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.output.MigrateResult;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.ContentNegotiationConfigurer;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** The ledger's beans: booking, request authentication, webhook delivery and the database checks at startup. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(LedgerProperties.class)
@EnableScheduling
@Import({
    ProblemErrorController.class,
    HeaderLimitFilter.class,
    SlowClientProtocol.Installer.class,
    StrictMvcConfiguration.class,
    LedgerTransactions.class,
    Bookkeeper.class,
    Wallets.class,
    LedgerAudit.class,
    SeenNonces.class,
    WebhookEvents.class
})
class LedgerConfiguration implements WebMvcConfigurer {

    @Bean
    @ConditionalOnWebApplication
    SignedRequestFilter signedRequests(
            LedgerProperties.ValidatedSettings settings,
            SeenNonces nonces,
            Clock clock,
            HandlerLookup handlers,
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver errors) {
        var authenticator = new RequestAuthenticator(
                settings.verifier(),
                nonces::tryRecord,
                (caller, request) -> SlowClientProtocol.markAuthenticated(request),
                clock,
                RequestAuthenticator.BearerKeyResolver.NONE);
        return new SignedRequestFilter(authenticator, handlers, errors);
    }

    /** By name, so that Tomcat's start does not create the filter and with it the database's beans. */
    @Bean
    @ConditionalOnWebApplication
    static DelegatingFilterProxyRegistrationBean signedPaths() {
        var registration = new DelegatingFilterProxyRegistrationBean("signedRequests");
        registration.addUrlPatterns("/ledger/v1/*");
        return registration;
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new StrictQuery()).addPathPatterns("/ledger/**");
    }

    @Bean
    LedgerProperties.ValidatedSettings validatedSettings(LedgerProperties settings) {
        return settings.validate();
    }

    @Bean
    WebhookSender webhookSender(Clock clock) {
        return new HttpWebhookSender(clock, WebhookSender.TIMEOUT);
    }

    /** The background tasks that deliver each caller's webhooks. The command {@code verify} does not start them. */
    @Bean
    @ConditionalOnWebApplication
    Relays relays(LedgerProperties.ValidatedSettings settings, WebhookEvents events, WebhookSender sender) {
        return new Relays(
                settings.webhooks().entrySet().stream()
                        .map(caller -> new Relay(
                                caller.getKey(), caller.getValue(), events.forCaller(caller.getKey()), sender))
                        .toList(),
                events::prune,
                new TaskWatch(System::nanoTime));
    }

    @Bean
    NoncePruning noncePruning(SeenNonces nonces, LedgerProperties settings) {
        return new NoncePruning(nonces, settings.signatureWindow());
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }

    @Bean
    DatabaseCheck databaseCheck(DataSource database, @Value("${spring.datasource.url}") String address) {
        return new DatabaseCheck(database, address);
    }

    /** Checks the database server's settings, migrates, then checks that UPDATE reports matched rows (this check needs the tables). */
    @Bean
    FlywayMigrationStrategy checkThenMigrate(DatabaseCheck check, LedgerProperties settings) {
        return flyway -> DatabaseWait.retry(() -> {
            check.checkServer();
            if (!settings.acceptedRisks().contains("lost-commits")) {
                check.checkDurability();
            }
            try {
                MigrateResult result = flyway.migrate();
                check.checkCountsMatchedRows();
                return result;
            } catch (FlywayException failure) {
                throw check.startFailure("cannot be migrated: " + failure.getMessage(), failure);
            }
        });
    }

    @Bean
    ApiDocumentCustomizer ledgerDocument() {
        return new ApiDocumentCustomizer("Ledger", List.of(Reason.values()), ApiDocumentCustomizer::requireSignature);
    }

    /** Ignores the Accept header and responds with JSON. Otherwise Spring could answer 406 after the controller has moved the money. */
    @Override
    public void configureContentNegotiation(ContentNegotiationConfigurer negotiation) {
        negotiation.ignoreAcceptHeader(true).defaultContentType(MediaType.APPLICATION_JSON);
    }
}
