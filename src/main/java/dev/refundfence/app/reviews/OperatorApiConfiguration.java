package dev.refundfence.app.reviews;

import dev.refundfence.app.RefundsProperties;
import dev.refundfence.app.RefundsProperties.Operator;
import dev.refundfence.app.WorkflowWaker;
import dev.refundfence.app.reviews.ReviewService.FourEyes;
import dev.refundfence.http.Problem;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictQuery;
import dev.refundfence.store.review.Resolutions;
import dev.refundfence.store.review.Reviews;
import io.github.bucket4j.TimeMeter;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.CsrfConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.crypto.bcrypt.BCrypt;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Authentication and roles for {@code /operator/v1}. Other paths are not affected. */
@Configuration(proxyBeanMethods = false)
class OperatorApiConfiguration implements WebMvcConfigurer {

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new StrictQuery()).addPathPatterns("/operator/**");
    }

    @Bean
    ReviewService reviewService(
            RefundsProperties properties, Reviews reviews, Resolutions resolutions, WorkflowWaker waker) {
        return new ReviewService(
                reviews, resolutions, new FourEyes(properties.review().fourEyesAbove()), waker);
    }

    @Bean
    Logins logins(RefundsProperties properties) {
        return new Logins(properties.operators(), BCrypt::checkpw, TimeMeter.SYSTEM_NANOTIME);
    }

    /** The principal is the configured name, not the typed one, so records always have the same spelling. */
    @Bean
    AuthenticationManager operators(Logins logins) {
        return login -> {
            Operator operator = logins.check(
                    login.getName(), String.valueOf(login.getCredentials()), String.valueOf(login.getDetails()));
            return UsernamePasswordAuthenticationToken.authenticated(
                    operator.name(), null, AuthorityUtils.createAuthorityList(operator.roles()));
        };
    }

    @Bean
    SecurityFilterChain operatorSecurity(
            HttpSecurity http, AuthenticationManager operators, RefundsProperties properties) {
        if (!properties.review().allowPlainHttp()) {
            // Runs before the login, so that a browser does not prompt for a password.
            http.addFilterBefore(filter(RequestRules::encrypted), BasicAuthenticationFilter.class);
        }
        return http.securityMatcher("/operator/v1/**")
                .authenticationManager(operators)
                // CSRF tokens need a session. The next two filters replace them.
                .csrf(CsrfConfigurer::disable)
                .addFilterBefore(filter(RequestRules::sameOrigin), BasicAuthenticationFilter.class)
                .addFilterAfter(filter(RequestRules::changesAreNoForms), AuthorizationFilter.class)
                .sessionManagement(session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .authorizeHttpRequests(requests -> requests.requestMatchers(
                                HttpMethod.POST,
                                "/operator/v1/approvals/*/*/approve",
                                "/operator/v1/resolutions/*/approve",
                                "/operator/v1/resolutions/approve")
                        .hasAuthority("approver")
                        .requestMatchers(
                                HttpMethod.POST,
                                "/operator/v1/refunds",
                                "/operator/v1/reviews/**",
                                "/operator/v1/settlements/**")
                        .hasAuthority("reviewer")
                        .requestMatchers(
                                HttpMethod.POST,
                                "/operator/v1/approvals/*/*/reject",
                                "/operator/v1/events/redrive",
                                "/operator/v1/orphans/dismiss",
                                "/operator/v1/refunds/*/*/unwedge")
                        .hasAnyAuthority("reviewer", "approver")
                        .requestMatchers(HttpMethod.PUT, "/operator/v1/providers/*")
                        .hasAnyAuthority("reviewer", "approver")
                        .requestMatchers(HttpMethod.GET, "/operator/v1/**")
                        .hasAnyAuthority("viewer", "reviewer", "approver")
                        .anyRequest()
                        .denyAll())
                .httpBasic(basic -> basic.authenticationDetailsSource(OperatorApiConfiguration::address)
                        .authenticationEntryPoint((request, response, refused) -> refuseLogin(response, refused)))
                .exceptionHandling(refusals -> refusals.accessDeniedHandler((request, response, refused) -> write(
                        response,
                        OperatorProblem.ROLE_MISSING.with("your account lacks the role for this, one of "
                                + List.of("viewer", "reviewer", "approver")))))
                .build();
    }

    private static String address(HttpServletRequest request) {
        InetAddress address = RequestRules.address(request);
        return address == null ? "unknown" : address.getHostAddress();
    }

    private static void refuseLogin(HttpServletResponse response, AuthenticationException refused) throws IOException {
        if (refused instanceof Logins.TooManyException) {
            response.setHeader(HttpHeaders.RETRY_AFTER, "" + Logins.RETRY_AFTER.toSeconds());
            write(
                    response,
                    OperatorProblem.TOO_MANY_LOGINS.with(
                            "too many logins failed or are waiting; try again after Retry-After seconds"));
        } else {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"refunds operators\"");
            write(response, OperatorProblem.CREDENTIALS_INVALID.with("give an operator's name and password"));
        }
    }

    private static Filter filter(Function<HttpServletRequest, @Nullable Problem> rule) {
        return (request, response, chain) -> {
            Problem problem = rule.apply((HttpServletRequest) request);
            if (problem == null) {
                chain.doFilter(request, response);
            } else {
                write((HttpServletResponse) response, problem);
            }
        };
    }

    private static void write(HttpServletResponse response, Problem problem) throws IOException {
        response.setStatus(problem.status());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.setCharacterEncoding(StandardCharsets.UTF_8);
        response.getWriter().write(OperatorJson.write(problem));
    }

    /**
     * Rules for every operator request. A logged-in browser also sends the password with requests from other sites
     * (CSRF), so the password alone does not prove the operator's intent. Each rule returns null if it is satisfied.
     */
    private static final class RequestRules {

        // "none": the user typed the address. "same-site" includes other ports and subdomains.
        private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

        private RequestRules() {}

        static @Nullable Problem encrypted(HttpServletRequest request) {
            InetAddress from = address(request);
            // Tomcat removes the header of a trusted proxy. If one is left, the sender is not local.
            boolean isForwarded =
                    request.getHeader("X-Forwarded-For") != null || request.getHeader("Forwarded") != null;
            return request.isSecure() || (from != null && from.isLoopbackAddress() && !isForwarded)
                    ? null
                    : OperatorProblem.HTTPS_REQUIRED.with("passwords are taken only over https or from this machine;"
                            + " behind a TLS proxy set server.forward-headers-strategy=native (docs/security.md)");
        }

        static @Nullable Problem sameOrigin(HttpServletRequest request) {
            String own = request.getScheme() + "://" + request.getHeader(HttpHeaders.HOST);
            boolean isOwn = OWN_SITE.containsAll(Collections.list(request.getHeaders("Sec-Fetch-Site")))
                    && Collections.list(request.getHeaders(HttpHeaders.ORIGIN)).stream()
                            .allMatch(own::equalsIgnoreCase);
            return isOwn ? null : OperatorProblem.ORIGIN_FOREIGN.with("requests from pages of other sites are refused");
        }

        /**
         * Covers browsers that send no origin: forms cannot send these media types, and cross-site scripts need a
         * preflight.
         */
        static @Nullable Problem changesAreNoForms(HttpServletRequest request) {
            boolean isFile = request.getRequestURI().matches("/operator/v1/settlements/[^/]+")
                    && SettlementController.isCsv(request);
            return request.getMethod().equals("GET") || isFile || RequestReader.isJson(request.getContentType())
                    ? null
                    : RequestProblem.MEDIA_TYPE_UNSUPPORTED.with(
                            "send Content-Type: application/json, or text/csv for a settlement file");
        }

        /** Returns the sender's address; null if a proxy header holds no IP address. Never uses DNS. */
        static @Nullable InetAddress address(HttpServletRequest request) {
            String text = request.getRemoteAddr();
            try {
                // Brackets accept only an IPv6 literal, and ::ffff:a.b.c.d is read as IPv4.
                return InetAddress.getByName(text.contains(":") ? "[" + text + "]" : "[::ffff:" + text + "]");
            } catch (UnknownHostException noLiteral) {
                return null;
            }
        }
    }
}
