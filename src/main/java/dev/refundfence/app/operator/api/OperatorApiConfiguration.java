package dev.refundfence.app.operator.api;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.CallerAccessInterceptor;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.PasswordAuthenticator;
import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.app.operator.RequestSecurityChecks;
import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.http.Problem;
import dev.refundfence.http.ProblemException;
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
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.crypto.bcrypt.BCrypt;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.logout.LogoutFilter;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/** Authentication and roles for {@code /operator/v1}. Other paths are not affected. */
@Configuration(proxyBeanMethods = false)
@Import({ProviderService.class})
class OperatorApiConfiguration implements WebMvcConfigurer {

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new StrictQuery()).addPathPatterns("/operator/**");
        registry.addInterceptor(new CallerAccessInterceptor()).addPathPatterns("/operator/**", "/desk/**");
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
    SecurityFilterChain operatorSecurity(
            HttpSecurity http, RefundsProperties properties, Bulkhead bulkhead, SingleSignOn sso) {
        if (!properties.review().allowPlainHttp()) {
            // Runs before the login, so that a browser does not prompt for a password.
            http.addFilterBefore(refusingFilter(RequestSecurityChecks::checkTls), LogoutFilter.class);
        }
        return http.securityMatcher("/operator/v1/**")
                // CSRF tokens need a session. The two RequestSecurityChecks filters below protect against CSRF instead.
                .csrf(CsrfConfigurer::disable)
                .addFilterBefore(refusingFilter(RequestSecurityChecks::checkSameOrigin), LogoutFilter.class)
                .addFilterAfter(OperatorApiConfiguration::writeProblemResponses, LogoutFilter.class)
                .oauth2ResourceServer(server -> server.authenticationEntryPoint(OperatorApiConfiguration::refuseLogin)
                        .jwt(jwt -> jwt.decoder(sso::decodeAccessToken)
                                .jwtAuthenticationConverter(token ->
                                        sso.recordClaimsAndGetOperator(token).toAuthentication())))
                .addFilterAfter(refusingFilter(RequestSecurityChecks::checkContentType), AuthorizationFilter.class)
                .addFilterAfter(perOperatorLimit(bulkhead), AuthorizationFilter.class)
                .sessionManagement(session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .authorizeHttpRequests(requests -> requests.requestMatchers(
                                HttpMethod.POST,
                                "/operator/v1/batches/*/start",
                                "/operator/v1/database/*",
                                "/operator/v1/low-balances/*/topped-up",
                                "/operator/v1/payments/*/*/erase",
                                "/operator/v1/resolutions/*/approve")
                        .hasAuthority("approver")
                        .requestMatchers(
                                HttpMethod.POST,
                                "/operator/v1/batches",
                                "/operator/v1/batches/*/check-again",
                                "/operator/v1/refunds",
                                "/operator/v1/reviews/**",
                                "/operator/v1/payments/*/*/resolutions",
                                "/operator/v1/webhook-gaps/*/accept",
                                "/operator/v1/settlements/**")
                        .hasAuthority("reviewer")
                        .requestMatchers(
                                HttpMethod.POST,
                                "/operator/v1/batches/*/*",
                                "/operator/v1/resolutions/*/reject",
                                "/operator/v1/events/redrive",
                                "/operator/v1/orphans/dismiss",
                                "/operator/v1/refunds/*/*/restart-workflow")
                        .hasAnyAuthority("reviewer", "approver")
                        .requestMatchers(HttpMethod.PUT, "/operator/v1/providers/*")
                        .hasAnyAuthority("reviewer", "approver")
                        .requestMatchers(HttpMethod.GET, "/operator/v1/**")
                        .hasAnyAuthority("viewer", "reviewer", "approver")
                        .anyRequest()
                        .denyAll())
                .httpBasic(basic -> basic.authenticationDetailsSource(RequestSecurityChecks::remoteIp)
                        .authenticationEntryPoint(OperatorApiConfiguration::refuseLogin))
                .exceptionHandling(refusals -> refusals.authenticationEntryPoint(OperatorApiConfiguration::refuseLogin)
                        .accessDeniedHandler((request, response, refused) -> writeProblem(
                                response,
                                OperatorProblem.ROLE_MISSING.toProblem("your account lacks the role for this, one of "
                                        + List.of("viewer", "reviewer", "approver")))))
                .build();
    }

    /** Turns exceptions of the token check and the per-operator limit into problem responses. Spring's exception handlers skip filters. */
    private static void writeProblemResponses(
            ServletRequest request, ServletResponse servletResponse, FilterChain chain)
            throws IOException, ServletException {
        HttpServletResponse response = (HttpServletResponse) servletResponse;
        try {
            chain.doFilter(request, response);
        } catch (ProblemException refused) {
            Duration wait = refused.retryAfter();
            if (wait != null) {
                response.setHeader(HttpHeaders.RETRY_AFTER, "" + wait.toSeconds());
            }
            writeProblem(response, refused.problem());
        } catch (DatabaseFailedException | CommitUnknownException e) {
            writeProblem(
                    response,
                    RequestProblem.DATABASE_UNAVAILABLE.toProblem(
                            "nothing was done, because the token's roles could not be checked; send the same request again"));
        }
    }

    private static void refuseLogin(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException refused)
            throws IOException {
        if (refused instanceof PasswordAuthenticator.TooManyLoginsException) {
            response.setHeader(HttpHeaders.RETRY_AFTER, "" + PasswordAuthenticator.RETRY_AFTER.toSeconds());
            writeProblem(
                    response,
                    OperatorProblem.TOO_MANY_LOGINS.toProblem(
                            "too many logins failed or are waiting; try again after Retry-After seconds"));
        } else {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"refunds operators\"");
            writeProblem(
                    response,
                    OperatorProblem.CREDENTIALS_INVALID.toProblem(
                            "give an operator's name and password, or a token of the single sign-on"));
        }
    }

    private static Filter perOperatorLimit(Bulkhead bulkhead) {
        return (received, response, chain) -> {
            HttpServletRequest request = (HttpServletRequest) received;
            bulkhead.acquireForRequest(Bulkhead.Principal.operator(request.getRemoteUser()), request);
            chain.doFilter(request, response);
        };
    }

    private static Filter refusingFilter(Function<HttpServletRequest, @Nullable Problem> rule) {
        return (request, response, chain) -> {
            Problem problem = rule.apply((HttpServletRequest) request);
            if (problem == null) {
                chain.doFilter(request, response);
            } else {
                writeProblem((HttpServletResponse) response, problem);
            }
        };
    }

    private static void writeProblem(HttpServletResponse response, Problem problem) throws IOException {
        response.setStatus(problem.status());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.getWriter().write(JsonMapper.shared().writeValueAsString(problem));
    }
}
