package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.login.DeskLogins;
import dev.refundfence.app.desk.login.DeskSessions;
import dev.refundfence.app.desk.login.LoginController;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskCookie;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Language;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.operator.AuthenticatedOperator;
import dev.refundfence.app.operator.RequestSecurityChecks;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.web.HandlerRules;
import dev.refundfence.app.web.WebConfiguration;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.http.ProblemException;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.jwt.JwtDecoderFactory;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfException;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.header.HeaderWriterFilter;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.web.filter.CorsFilter;

/** The security filters of {@code /desk}, and the security headers of its pages. Each handler names the roles that it needs. */
@Configuration(proxyBeanMethods = false)
@Import(WebConfiguration.class)
class DeskSecurity {

    private static final Logger LOG = LoggerFactory.getLogger(DeskSecurity.class);

    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    private static final int MAX_LOGIN_FORM_BYTES = 8_192;

    private final DeskSessions sessions;
    private final DeskLogins logins;
    private final ErrorPages errors;
    private final HandlerRules rules;
    private final RecoveryMonitor recovery;
    private final boolean allowPlainHttp;

    DeskSecurity(
            DeskSessions sessions,
            DeskLogins logins,
            ErrorPages errors,
            HandlerRules rules,
            RecoveryMonitor recovery,
            RefundsProperties properties) {
        this.recovery = recovery;
        this.sessions = sessions;
        this.errors = errors;
        this.logins = logins;
        this.rules = rules;
        this.allowPlainHttp = properties.review().allowPlainHttp();
    }

    @Bean
    JwtDecoderFactory<ClientRegistration> idTokenDecoders(SingleSignOn sso) {
        return registration -> sso.idTokenDecoder();
    }

    @Bean
    @Order(WebConfiguration.BEFORE_OTHER_PATHS)
    SecurityFilterChain deskFilters(HttpSecurity http, RepeatedForms repeatedForms) {
        CookieCsrfTokenRepository tokens = new CookieCsrfTokenRepository();
        tokens.setCookieName("desk-csrf");
        tokens.setCookieCustomizer(cookie -> cookie.sameSite("Lax"));
        var sessionFilter = new SessionRepositoryFilter<>(sessions);
        sessionFilter.setHttpSessionIdResolver(sessions);
        logins.configure(http);
        return http.securityMatcher("/desk/**")
                // Spring's session management and request cache are not needed: DeskLogins starts a new session at each
                // login, and the login's URL carries the page to return to.
                .sessionManagement(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .headers(headers -> headers.contentSecurityPolicy(
                                policy -> policy.policyDirectives(CONTENT_SECURITY_POLICY))
                        .referrerPolicy(referrer -> referrer.policy(ReferrerPolicy.SAME_ORIGIN)))
                .csrf(csrf -> csrf.csrfTokenRepository(tokens))
                // These filters run in the order in which they are listed.
                .addFilterAfter(this::guardRequest, HeaderWriterFilter.class)
                .addFilterAfter(sessionFilter, CorsFilter.class)
                .addFilterBefore(this::authenticate, CsrfFilter.class)
                .addFilterAfter(repeatedForms::filter, AuthorizationFilter.class)
                .authorizeHttpRequests(
                        paths -> paths.requestMatchers("/desk/login/**", "/desk/logout", "/desk/static/*")
                                .access(rules.forAnybody())
                                .anyRequest()
                                .access(rules.forOperators()))
                .exceptionHandling(rejections -> rejections
                        .authenticationEntryPoint((request, response, rejected) -> askForLogin(request, response))
                        .accessDeniedHandler(this::showAccessDenied))
                .build();
    }

    /**
     * The first filter. It rejects requests that are unencrypted or come from another site, before any session is read.
     * It also turns exceptions of later filters and of templates into error pages.
     */
    private void guardRequest(ServletRequest received, ServletResponse sent, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        HttpServletResponse response = (HttpServletResponse) sent;
        request.setAttribute(
                CurrentUser.ATTRIBUTE,
                new CurrentUser("", List.of(), Scope.of(Set.of()), false, zone(request), Instant.now()));
        request.setAttribute(
                "ownAddress",
                request.getMethod().equals("GET") ? request.getServletPath() + querySuffix(request) : "/desk");
        // Error pages that filters write need the locale too. Spring resets it when the request ends.
        LocaleContextHolder.setLocale(Language.of(request).locale());
        ErrorPages.Failure failure = DeskRequests.isStaticFile(request) ? null : securityRejection(request);
        try {
            if (failure == null) {
                chain.doFilter(request, response);
            }
        } catch (DatabaseFailedException | CommitUnknownException e) {
            LOG.warn("A session could not be checked: {}", e.getMessage());
            failure = ErrorPages.databaseFailure(e);
        } catch (ProblemException rejected) {
            failure = new ErrorPages.Failure(rejected.status(), rejected.code(), Message.of(rejected));
        } catch (ServletException e) {
            if (response.isCommitted()) {
                throw e;
            }
            LOG.error("Unexpected exception at {} {}", request.getMethod(), request.getRequestURI(), e);
            failure = ErrorPages.INTERNAL_ERROR;
        }
        if (failure != null && !response.isCommitted()) {
            errors.write(request, response, failure);
        }
    }

    private ErrorPages.@Nullable Failure securityRejection(HttpServletRequest request) {
        if (!allowPlainHttp && RequestSecurityChecks.checkTls(request) != null) {
            return ErrorPages.NOT_ENCRYPTED;
        }
        // Only ordinary pages may be opened from another site, such as by a link in a ticket. Another site may not
        // submit a form, because a site on another port could set the CSRF cookie. Nor may it start a download, which
        // is costly and is logged under the user's name.
        boolean isPage =
                request.getMethod().equals("GET") && !request.getServletPath().matches("(?s).*\\.(csv|txt)\\b.*");
        if (!isPage && RequestSecurityChecks.checkSameOrigin(request) != null) {
            return ErrorPages.CROSS_SITE_REQUEST;
        }
        boolean hasTwoSessions = DeskCookie.SESSION.readAll(request).size() > 1;
        return hasTwoSessions && !request.getServletPath().equals("/desk/logout")
                ? ErrorPages.TWO_SESSION_COOKIES
                : null;
    }

    private void authenticate(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        AuthenticatedOperator operator = logins.authenticateSession(request);
        if (operator != null) {
            request.setAttribute(
                    CurrentUser.ATTRIBUTE,
                    new CurrentUser(
                            operator.name(),
                            operator.roles(),
                            operator.scope(),
                            recovery.lastStatus().isOn(),
                            zone(request),
                            Instant.now()));
            SecurityContextHolder.setContext(new SecurityContextImpl(operator.toAuthentication()));
        }
        if (acceptBodyOrReject(request, (HttpServletResponse) response)) {
            chain.doFilter(request, response);
        }
    }

    /**
     * Rejects a form if the user is not logged in, and an upload if it is too large or the user lacks the role. This comes before the CSRF
     * check, which reads the whole body. Returns false if it has rejected the request.
     */
    private boolean acceptBodyOrReject(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        long length = request.getContentLengthLong();
        boolean isLogin = request.getServletPath().matches("/desk/log(in|out|in/language)")
                && length >= 0
                && length <= MAX_LOGIN_FORM_BYTES;
        if (!request.getMethod().equals("GET")
                && !isLogin
                && !((CurrentUser) request.getAttribute(CurrentUser.ATTRIBUTE)).isLoggedIn()) {
            askForLogin(request, response);
            return false;
        }
        if (!UploadConfiguration.isUpload(request)) {
            return true;
        }
        boolean hasRole =
                rules.allowsOperator(SecurityContextHolder.getContext().getAuthentication(), request);
        ErrorPages.Failure rejection = hasRole ? UploadConfiguration.sizeRejection(request) : ErrorPages.MISSING_ROLE;
        if (rejection != null) {
            errors.write(request, response, rejection);
        }
        return rejection == null;
    }

    private static ZoneId zone(HttpServletRequest request) {
        try {
            return ZoneId.of(DeskCookie.ZONE.read(request));
        } catch (DateTimeException noneOrUnknown) {
            return ZoneId.of("UTC");
        }
    }

    private static void askForLogin(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (DeskRequests.isPolling(request)) {
            response.setStatus(DeskRequests.STOP_POLLING);
            response.setContentType(MediaType.TEXT_HTML_VALUE + ";charset=UTF-8");
            response.getWriter().write(message("login.ended.html"));
            return;
        }
        boolean isForm = !request.getMethod().equals("GET");

        String next = isForm
                ? String.valueOf(request.getHeader(HttpHeaders.REFERER)).replaceFirst("^https?://[^/]*", "")
                : request.getRequestURI() + querySuffix(request);
        String why = DeskCookie.SESSION.read(request).isEmpty() ? "" : "ended";
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader(
                HttpHeaders.LOCATION,
                request.getContextPath() + "/desk/login?why=" + (isForm ? "unsaved" : why) + "&next="
                        + CurrentUser.encode(LoginController.safeRedirectTarget(
                                next.replaceFirst("^" + Pattern.quote(request.getContextPath()), ""))));
    }

    private static String querySuffix(HttpServletRequest request) {
        return request.getQueryString() == null ? "" : "?" + request.getQueryString();
    }

    private void showAccessDenied(
            HttpServletRequest request, HttpServletResponse response, AccessDeniedException rejected)
            throws ServletException {
        errors.write(
                request,
                response,
                rejected instanceof CsrfException ? ErrorPages.INVALID_CSRF_TOKEN : ErrorPages.MISSING_ROLE);
    }
}
