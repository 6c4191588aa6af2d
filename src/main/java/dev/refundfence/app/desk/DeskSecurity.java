package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.say;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.Login;
import dev.refundfence.app.reviews.RequestRules;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.http.Problem;
import dev.refundfence.http.ProblemException;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.AuthorizeHttpRequestsConfigurer;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.WebInvocationPrivilegeEvaluator;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfException;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;

/** Who may do what under {@code /desk}, and the headers that confine its pages. The roles are those of the operator API. */
@Configuration(proxyBeanMethods = false)
class DeskSecurity {

    private static final Logger LOG = LoggerFactory.getLogger(DeskSecurity.class);

    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    // htmx stops polling at this status.
    static final int STOP_POLLING = 286;

    // In bytes.
    private static final int LARGEST_LOGIN = 8_192;

    private final Sessions sessions;
    private final ErrorPages errors;
    private final Bulkhead bulkhead;
    private final WebInvocationPrivilegeEvaluator privileges;
    private final boolean allowPlainHttp;

    DeskSecurity(
            Sessions sessions,
            ErrorPages errors,
            Bulkhead bulkhead,
            @Lazy WebInvocationPrivilegeEvaluator privileges,
            RefundsProperties properties) {
        this.sessions = sessions;
        this.errors = errors;
        this.bulkhead = bulkhead;
        this.privileges = privileges;
        this.allowPlainHttp = properties.review().allowPlainHttp();
    }

    /** A form that is not listed here is refused. */
    private static void roles(
            AuthorizeHttpRequestsConfigurer<HttpSecurity>.AuthorizationManagerRequestMatcherRegistry paths) {
        paths.requestMatchers("/desk/login", "/desk/login/*", "/desk/logout", "/desk/static/*")
                .permitAll();
        paths.requestMatchers(HttpMethod.GET, "/desk/**").authenticated();
        paths.requestMatchers(HttpMethod.POST, "/desk/zone", "/desk/many/results")
                .authenticated();
        paths.requestMatchers(HttpMethod.POST, "/desk/decide", "/desk/many/decide", "/desk/payment/decide")
                .hasAuthority("reviewer");
        paths.requestMatchers(HttpMethod.POST, "/desk/approve", "/desk/many/approve")
                .hasAuthority("approver");
        paths.requestMatchers(
                        HttpMethod.POST,
                        "/desk/providers/resume",
                        "/desk/providers/not-restored",
                        "/desk/providers/gap/approve",
                        "/desk/providers/topped-up")
                .hasAuthority("approver");
        paths.requestMatchers(
                        HttpMethod.POST, "/desk/providers/pause", "/desk/providers/gap/reject", "/desk/many/clear/*")
                .hasAnyAuthority("reviewer", "approver");
        paths.requestMatchers(HttpMethod.POST, "/desk/ask/**", "/desk/providers/gap/accept", "/desk/close/*")
                .hasAuthority("reviewer");
        paths.requestMatchers(HttpMethod.POST, "/desk/approvals/approve").hasAuthority("approver");
        paths.requestMatchers(HttpMethod.POST, "/desk/approvals/reject", "/desk/reject")
                .hasAnyAuthority("reviewer", "approver");

        paths.requestMatchers(HttpMethod.POST, BatchFileController.UPLOAD).hasAuthority("reviewer");
        paths.requestMatchers(HttpMethod.POST, "/desk/batch/approve", "/desk/batch/topped-up")
                .hasAuthority("approver");
        paths.requestMatchers(HttpMethod.POST, "/desk/batch/pause", "/desk/batch/resume", "/desk/batch/cancel")
                .hasAnyAuthority("reviewer", "approver");
        paths.anyRequest().denyAll();
    }

    @Bean
    SecurityFilterChain deskFilters(HttpSecurity http, @Value("${server.servlet.context-path:}") String subPath) {
        CookieCsrfTokenRepository tokens = new CookieCsrfTokenRepository();
        tokens.setCookieName("desk-csrf");
        tokens.setCookieCustomizer(
                cookie -> cookie.path(subPath.replaceFirst("/$", "") + "/desk").sameSite("Lax"));
        return http.securityMatcher("/desk/**")
                .sessionManagement(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .headers(headers -> headers.contentSecurityPolicy(policy -> policy.policyDirectives(POLICY))
                        .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN)))
                .csrf(csrf -> csrf.csrfTokenRepository(tokens))
                .addFilterBefore(
                        (request, response, chain) -> {
                            if (admit((HttpServletRequest) request, (HttpServletResponse) response)
                                    && admitBody((HttpServletRequest) request, (HttpServletResponse) response)) {
                                serve((HttpServletRequest) request, (HttpServletResponse) response, chain);
                            }
                        },
                        CsrfFilter.class)
                .authorizeHttpRequests(DeskSecurity::roles)
                .exceptionHandling(refusals -> refusals.authenticationEntryPoint(
                                (request, response, refused) -> askForLogin(request, response))
                        .accessDeniedHandler(this::deny))
                .build();
    }

    /** Whether an open page asks by itself, not the operator. */
    static boolean isPolling(HttpServletRequest request) {
        return request.getHeader("HX-Request") != null;
    }

    /** Identifies the reader. Returns false if the request is refused and answered. */
    private boolean admit(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        request.setAttribute(Reader.ATTRIBUTE, new Reader("", List.of(), zone(request), Instant.now()));
        request.setAttribute(
                "ownAddress", request.getMethod().equals("GET") ? request.getServletPath() + query(request) : "/desk");
        // For the pages that this filter writes itself. Spring resets it when the request ends.
        LocaleContextHolder.setLocale(Language.of(request).locale());
        if (request.getServletPath().startsWith("/desk/static/")) {
            return true;
        }
        if (!allowPlainHttp && RequestRules.encrypted(request) != null) {
            errors.write(request, response, ErrorPages.NOT_ENCRYPTED);
            return false;
        }
        // Links from other sites, such as a ticket, must work. A site on another port could set the CSRF cookie.
        // A download is costly and is recorded under the reader's name.
        boolean isPage =
                request.getMethod().equals("GET") && !request.getServletPath().matches("(?s).*\\.(csv|txt)\\b.*");
        if (!isPage && RequestRules.sameOrigin(request) != null) {
            errors.write(request, response, ErrorPages.OTHER_SITE);
            return false;
        }
        if (DeskCookie.SESSION.all(request).size() > 1
                && !request.getServletPath().equals("/desk/logout")) {
            errors.write(request, response, ErrorPages.TWO_SESSIONS);
            return false;
        }
        try {
            Login operator = operator(request);
            if (operator != null) {
                request.setAttribute(
                        Reader.ATTRIBUTE, new Reader(operator.name(), operator.roles(), zone(request), Instant.now()));
                SecurityContextHolder.setContext(
                        new SecurityContextImpl(UsernamePasswordAuthenticationToken.authenticated(
                                operator.name(), null, AuthorityUtils.createAuthorityList(operator.roles()))));
            }
            return true;
        } catch (DatabaseFailedException | CommitUnknownException failure) {
            LOG.warn("A session could not be checked: {}", failure.getMessage());
            errors.write(request, response, ErrorPages.ofDatabase(failure));
            return false;
        } catch (ProblemException full) {
            Problem problem = full.problem();
            errors.write(request, response, new ErrorPages.Failure(problem.status(), problem.code(), Told.of(problem)));
            return false;
        }
    }

    /** Null without a current session. The query that checks it already counts against its owner's share. */
    private @Nullable Login operator(HttpServletRequest request) {
        // Logging out and in must work while the issuer of a single sign-on is away.
        if (request.getServletPath().startsWith("/desk/log")) {
            return null;
        }
        String cookie = DeskCookie.SESSION.read(request);
        Login owner = sessions.owner(cookie);
        if (owner == null) {
            return null;
        }
        Bulkhead.Permit permit = bulkhead.admit(Bulkhead.Principal.operator(owner.name()), request);
        Login operator = sessions.check(cookie, !isPolling(request));
        if (operator == null) {
            // Else the cookie of an ended session could occupy the share, with login forms that never end.
            permit.close();
        }
        return operator;
    }

    // A template fails after its controller has returned, where no exception handler applies.
    private void serve(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        try {
            chain.doFilter(request, response);
        } catch (ServletException failure) {
            if (response.isCommitted()) {
                throw failure;
            }
            LOG.error("Unexpected exception at {} {}", request.getMethod(), request.getRequestURI(), failure);
            errors.write(request, response, ErrorPages.OUR_FAULT);
        }
    }

    /** The CSRF check reads the whole body, so a stranger's form and a file that is too large or lacks the role are refused before it. */
    private boolean admitBody(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        long length = request.getContentLengthLong();
        boolean isLogin = request.getServletPath().matches("/desk/log(in|out|in/language)")
                && length >= 0
                && length <= LARGEST_LOGIN;
        if (!request.getMethod().equals("GET")
                && !isLogin
                && !((Reader) request.getAttribute(Reader.ATTRIBUTE)).isLoggedIn()) {
            askForLogin(request, response);
            return false;
        }
        if (!Uploads.isUpload(request)) {
            return true;
        }
        boolean hasRole = privileges.isAllowed(
                "",
                request.getServletPath(),
                "POST",
                SecurityContextHolder.getContext().getAuthentication());
        ErrorPages.Failure refusal = hasRole ? Uploads.tooLarge(request) : ErrorPages.NO_ROLE;
        if (refusal != null) {
            errors.write(request, response, refusal);
        }
        return refusal == null;
    }

    private static ZoneId zone(HttpServletRequest request) {
        try {
            return ZoneId.of(DeskCookie.ZONE.read(request));
        } catch (DateTimeException noneOrUnknown) {
            return ZoneId.of("UTC");
        }
    }

    private static void askForLogin(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (isPolling(request)) {
            response.setStatus(STOP_POLLING);
            response.setContentType(MediaType.TEXT_HTML_VALUE + ";charset=UTF-8");
            response.getWriter().write(say("login.ended.html"));
            return;
        }
        boolean isForm = !request.getMethod().equals("GET");

        String next = isForm
                ? String.valueOf(request.getHeader(HttpHeaders.REFERER)).replaceFirst("^https?://[^/]*", "")
                : request.getRequestURI() + query(request);
        String why = DeskCookie.SESSION.read(request).isEmpty() ? "" : "ended";
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader(
                HttpHeaders.LOCATION,
                request.getContextPath() + "/desk/login?why=" + (isForm ? "unsaved" : why) + "&next="
                        + Reader.encode(LoginController.ownPage(
                                next.replaceFirst("^" + Pattern.quote(request.getContextPath()), ""))));
    }

    private static String query(HttpServletRequest request) {
        return request.getQueryString() == null ? "" : "?" + request.getQueryString();
    }

    private void deny(HttpServletRequest request, HttpServletResponse response, AccessDeniedException refused)
            throws ServletException {
        errors.write(request, response, refused instanceof CsrfException ? ErrorPages.OLD_FORM : ErrorPages.NO_ROLE);
    }
}
