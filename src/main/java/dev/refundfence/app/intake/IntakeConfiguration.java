package dev.refundfence.app.intake;

import dev.refundfence.app.batch.BatchProblem;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.http.ApiDocumentCustomizer;
import dev.refundfence.http.HeaderLimitFilter;
import dev.refundfence.http.NoncePruning;
import dev.refundfence.http.Nonces;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemErrorController;
import dev.refundfence.http.RequestAuthenticator;
import dev.refundfence.http.SignedPaths;
import dev.refundfence.signature.CallerSecrets;
import dev.refundfence.signature.SignatureVerifier;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.sql.SeenNonces;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.web.accept.HeaderContentNegotiationStrategy;
import org.springframework.web.servlet.config.annotation.ContentNegotiationConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

@Configuration(proxyBeanMethods = false)
@Import({ProblemErrorController.class, HeaderLimitFilter.class})
class IntakeConfiguration implements WebMvcConfigurer {

    /**
     * Always responds with JSON, whatever the Accept header says: otherwise Spring could answer 406 (Not Acceptable) to a request whose
     * refund it has already stored. Only the actuator negotiates the format.
     */
    @Override
    public void configureContentNegotiation(ContentNegotiationConfigurer negotiation) {
        negotiation.strategies(List.of(request -> ((HttpServletRequest) request.getNativeRequest())
                        .getServletPath()
                        .startsWith("/actuator/")
                ? new HeaderContentNegotiationStrategy().resolveMediaTypes(request)
                : List.of(MediaType.APPLICATION_JSON, MediaType.ALL)));
    }

    @Bean
    SignedPaths callerAuthentication(RefundsProperties properties, SeenNonces nonces, Bulkhead bulkhead) {
        Map<String, List<SigningSecret>> secrets = new HashMap<>();
        Map<String, Integer> perSecond = new HashMap<>();
        Map<String, String> callersByKeyHash = new HashMap<>();
        properties.callers().forEach((caller, callerSettings) -> {
            callerSettings.bearerKeyHashes().forEach(hash -> callersByKeyHash.put(hash, caller));
            // The list of validation errors is ignored, because the secrets were validated at start-up.
            secrets.put(
                    caller, CallerSecrets.read("refunds.callers", caller, callerSettings.secrets(), new ArrayList<>()));
            perSecond.put(caller, callerSettings.requestsPerSecond());
        });
        return new SignedPaths(
                "/v1/**",
                new RequestAuthenticator(
                        new SignatureVerifier(secrets, properties.signatureWindow()),
                        new CallerNonces(nonces, Nonces.retention(properties.signatureWindow())),
                        new CallerRateLimiter(perSecond, bulkhead),
                        Clock.systemUTC(),
                        new BearerKeys(Map.copyOf(callersByKeyHash), properties.allowPlainHttpBearerKeys())));
    }

    @Bean
    NoncePruning noncePruning(SeenNonces nonces, RefundsProperties properties) {
        return new NoncePruning(nonces, properties.signatureWindow());
    }

    @Bean
    GroupedOpenApi callersOpenApiGroup(@Value("${server.servlet.context-path:}") String contextPath) {
        var additions = new ApiDocumentCustomizer(
                "Refunds",
                Stream.<ProblemCode[]>of(IntakeProblem.values(), BatchProblem.values(), Bulkhead.Refusal.values())
                        .flatMap(Stream::of)
                        .toList(),
                document -> CallersDocument.addSchemasAndSecurity(document, contextPath));
        return GroupedOpenApi.builder()
                .group(CallersDocument.GROUP)
                .pathsToMatch("/v1/**")
                .addOperationCustomizer(additions)
                .addOpenApiCustomizer(additions)
                .build();
    }
}
