package dev.refundfence.app.intake;

import dev.refundfence.app.batch.BatchProblem;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.web.HandlerRules;
import dev.refundfence.app.web.WebConfiguration;
import dev.refundfence.http.ApiDocumentCustomizer;
import dev.refundfence.http.HandlerLookup;
import dev.refundfence.http.HeaderLimitFilter;
import dev.refundfence.http.NoncePruning;
import dev.refundfence.http.Nonces;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemErrorController;
import dev.refundfence.http.RequestAuthenticator;
import dev.refundfence.http.SignedRequestFilter;
import dev.refundfence.http.SlowClientProtocol;
import dev.refundfence.http.StrictQuery;
import dev.refundfence.signature.CallerSecrets;
import dev.refundfence.signature.SignatureVerifier;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.sql.SeenNonces;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.http.MediaType;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.web.accept.HeaderContentNegotiationStrategy;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.ContentNegotiationConfigurer;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

@Configuration(proxyBeanMethods = false)
@Import({
    ProblemErrorController.class,
    HeaderLimitFilter.class,
    SlowClientProtocol.Installer.class,
    WebConfiguration.class
})
class IntakeConfiguration implements WebMvcConfigurer {

    /**
     * Always responds with JSON, whatever the Accept header says: otherwise Spring could return 406 (Not Acceptable) to a request whose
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

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new StrictQuery()).addPathPatterns("/v1/**");
    }

    /** Every request under {@code /v1} comes from an authenticated caller, which has the role {@code CALLER}. */
    @Bean
    @Order(WebConfiguration.BEFORE_OTHER_PATHS)
    SecurityFilterChain callerSecurity(
            HttpSecurity http,
            RequestAuthenticator authenticator,
            HandlerLookup handlers,
            HandlerRules rules,
            @Qualifier("handlerExceptionResolver") HandlerExceptionResolver errors) {
        return WebConfiguration.forPrograms(http)
                .securityMatcher("/v1/**")
                .addFilterAt(new SignedRequestFilter(authenticator, handlers, errors), BasicAuthenticationFilter.class)
                .addFilterAfter(IntakeConfiguration::logInCaller, BasicAuthenticationFilter.class)
                .authorizeHttpRequests(requests -> requests.anyRequest().access(rules.forAnybody()))
                .build();
    }

    private static void logInCaller(ServletRequest verified, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String caller = Objects.requireNonNull(((HttpServletRequest) verified).getRemoteUser());
        SecurityContextHolder.setContext(new SecurityContextImpl(new PreAuthenticatedAuthenticationToken(
                caller, "", AuthorityUtils.createAuthorityList("ROLE_CALLER"))));
        chain.doFilter(verified, response);
    }

    @Bean
    RequestAuthenticator callerAuthenticator(RefundsProperties properties, SeenNonces nonces, Bulkhead bulkhead) {
        Map<String, List<SigningSecret>> secrets = new HashMap<>();
        Map<String, Integer> perSecond = new HashMap<>();
        Map<String, String> callersByKeyHash = new HashMap<>();
        properties.callers().forEach((caller, callerSettings) -> {
            callerSettings.bearerKeyHashes().forEach(hash -> callersByKeyHash.put(hash, caller));
            // The list of validation errors is ignored, because the secrets were validated at startup.
            secrets.put(
                    caller, CallerSecrets.read("refunds.callers", caller, callerSettings.secrets(), new ArrayList<>()));
            perSecond.put(caller, callerSettings.requestsPerSecond());
        });
        return new RequestAuthenticator(
                new SignatureVerifier(secrets, properties.signatureWindow()),
                new CallerNonces(nonces, Nonces.retention(properties.signatureWindow())),
                new CallerRateLimiter(perSecond, bulkhead),
                Clock.systemUTC(),
                new BearerKeys(Map.copyOf(callersByKeyHash), properties.allowPlainHttpBearerKeys()));
    }

    @Bean
    NoncePruning noncePruning(SeenNonces nonces, RefundsProperties properties) {
        return new NoncePruning(nonces, properties.signatureWindow());
    }

    @Bean
    GroupedOpenApi callersOpenApiGroup(@Value("${server.servlet.context-path:}") String contextPath) {
        var additions = new ApiDocumentCustomizer(
                "Refunds",
                Stream.<ProblemCode[]>of(IntakeProblem.values(), BatchProblem.values(), Bulkhead.Rejection.values())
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
