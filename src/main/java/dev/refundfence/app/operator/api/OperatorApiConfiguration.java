package dev.refundfence.app.operator.api;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.CallerAccessInterceptor;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.PasswordAuthenticator;
import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.app.operator.RecoveryService;
import dev.refundfence.app.operator.RequestSecurityChecks;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.app.operator.ScopeArgument;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.web.HandlerRules;
import dev.refundfence.app.web.WebConfiguration;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictQuery;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import io.github.bucket4j.TimeMeter;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.ProblemDetail;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.bcrypt.BCrypt;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.logout.LogoutFilter;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Authentication for {@code /operator/v1}. Each handler declares the roles that it needs. */
@Configuration(proxyBeanMethods = false)
@Import({ProviderService.class, RecoveryService.class, WebConfiguration.class})
class OperatorApiConfiguration implements WebMvcConfigurer {

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new StrictQuery()).addPathPatterns("/operator/**");
        registry.addInterceptor(new CallerAccessInterceptor()).addPathPatterns("/operator/**", "/desk/**");
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new ScopeArgument());
    }

    @Bean
    ReviewService reviewService(Resolutions resolutions) {
        return new ReviewService(resolutions, Resolutions.DecisionMode.SINGLE);
    }

    /** Spring Security checks every operator's password through this bean, for the web UI too. */
    @Bean
    PasswordAuthenticator passwordAuthenticator(RefundsProperties properties) {
        return new PasswordAuthenticator(properties.operators(), BCrypt::checkpw, TimeMeter.SYSTEM_NANOTIME);
    }

    @Bean
    SingleSignOn singleSignOn(RefundsProperties properties, SsoAccounts accounts) {
        return new SingleSignOn(properties.sso(), accounts);
    }

    @Bean
    @Order(WebConfiguration.BEFORE_OTHER_PATHS)
    SecurityFilterChain operatorSecurity(
            HttpSecurity http, RefundsProperties properties, Bulkhead bulkhead, SingleSignOn sso, HandlerRules rules) {
        if (!properties.review().allowPlainHttp()) {
            // Runs before the login, so that a browser does not prompt for a password.
            http.addFilterBefore(rejectingFilter(RequestSecurityChecks::checkTls), LogoutFilter.class);
        }
        return http.securityMatcher("/operator/v1/**")
                // CSRF tokens need a session. The two RequestSecurityChecks filters below protect against CSRF instead.
                .csrf(CsrfConfigurer::disable)
                .addFilterBefore(rejectingFilter(RequestSecurityChecks::checkSameOrigin), LogoutFilter.class)
                .addFilterAfter(OperatorApiConfiguration::writeProblemResponses, LogoutFilter.class)
                .oauth2ResourceServer(server -> server.authenticationEntryPoint(OperatorApiConfiguration::rejectLogin)
                        .jwt(jwt -> jwt.decoder(sso::decodeAccessToken)
                                .jwtAuthenticationConverter(token ->
                                        sso.recordClaimsAndGetOperator(token).toAuthentication())))
                .addFilterAfter(rejectingFilter(RequestSecurityChecks::checkContentType), AuthorizationFilter.class)
                .addFilterAfter(perOperatorLimit(bulkhead), AuthorizationFilter.class)
                .sessionManagement(session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .authorizeHttpRequests(requests -> requests
                        // The OpenAPI documents' handlers are springdoc's, and so have no rule of ours.
                        .requestMatchers(HttpMethod.GET, "/operator/v1/api-docs*/**")
                        .hasRole("VIEWER")
                        .anyRequest()
                        .access(rules.forOperators()))
                .httpBasic(basic -> basic.authenticationDetailsSource(RequestSecurityChecks::remoteIp)
                        .authenticationEntryPoint(OperatorApiConfiguration::rejectLogin))
                .exceptionHandling(
                        rejections -> rejections
                                .authenticationEntryPoint(OperatorApiConfiguration::rejectLogin)
                                .accessDeniedHandler(
                                        (request, response, rejected) -> ProblemWriter.write(
                                                response,
                                                OperatorProblem.ROLE_MISSING.toProblem(
                                                        "your account does not have the required role; ask an operator who has that role"))))
                .build();
    }

    /** Turns exceptions of the token check and the per-operator limit into problem responses. Spring's exception handlers skip filters. */
    private static void writeProblemResponses(
            ServletRequest request, ServletResponse servletResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        try {
            chain.doFilter(request, response);
        } catch (ProblemException rejected) {
            ProblemWriter.write(response, rejected);
        } catch (DatabaseFailedException | CommitUnknownException e) {
            ProblemWriter.write(
                    response,
                    RequestProblem.DATABASE_UNAVAILABLE.toProblem(
                            "the request was not processed, because the token's roles could not be checked; retry the same request"));
        }
    }

    private static void rejectLogin(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException rejected)
            throws IOException {
        if (rejected instanceof PasswordAuthenticator.TooManyLoginsException) {
            response.setHeader(HttpHeaders.RETRY_AFTER, "" + PasswordAuthenticator.RETRY_AFTER.toSeconds());
            ProblemWriter.write(
                    response,
                    OperatorProblem.TOO_MANY_LOGINS.toProblem(
                            "too many login attempts; retry after the delay in the Retry-After header"));
        } else {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"refunds operators\"");
            ProblemWriter.write(
                    response,
                    OperatorProblem.CREDENTIALS_INVALID.toProblem(
                            "provide a valid operator username and password, or a single sign-on access token"));
        }
    }

    private static Filter perOperatorLimit(Bulkhead bulkhead) {
        return (received, response, chain) -> {
            HttpServletRequest request = (HttpServletRequest) received;
            bulkhead.acquireForRequest(Bulkhead.Principal.operator(request.getRemoteUser()), request);
            chain.doFilter(request, response);
        };
    }

    private static Filter rejectingFilter(Function<HttpServletRequest, @Nullable ProblemDetail> rule) {
        return (request, response, chain) -> {
            ProblemDetail problem = rule.apply((HttpServletRequest) request);
            if (problem == null) {
                chain.doFilter(request, response);
            } else {
                ProblemWriter.write((HttpServletResponse) response, problem);
            }
        };
    }
}
