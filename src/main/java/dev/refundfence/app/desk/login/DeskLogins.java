package dev.refundfence.app.desk.login;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.operator.AuthenticatedOperator;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.PasswordAuthenticator;
import dev.refundfence.app.operator.RequestSecurityChecks;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.operator.SingleSignOn.Grant;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.http.ProblemException;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.web.HttpSessionOAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestRedirectFilter;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizedClientRepository;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.stereotype.Component;

/**
 * Sets up Spring Security's form login, {@code oauth2Login} and logout. A session stores who has logged in, but no security context: the
 * roles are looked up for each request, so that removing a role also affects an operator who is logged in. Thread-safe.
 */
@Component
public final class DeskLogins {

    private static final Logger LOG = LoggerFactory.getLogger(DeskLogins.class);

    private static final String LOGIN_PAGE = "/desk/login";

    // A session ends this long after the login, however much it is used.
    private static final Duration MAX_SESSION_AGE = Duration.ofHours(12);

    private static final String LOGIN_ATTRIBUTE = "login";
    private static final String PAGE_AFTER_LOGIN = "next";

    private final OAuth2AuthorizedClientRepository authorizedClients =
            new HttpSessionOAuth2AuthorizedClientRepository();
    private final DeskSessions sessions;
    private final PasswordAuthenticator authenticator;
    private final SingleSignOn sso;
    private final Bulkhead bulkhead;
    private final OperatorActions audit;
    private final RefundsProperties properties;

    /**
     * Who has logged in, as the session stores it.
     *
     * @param fingerprint a hash of the session's id and of the secret that the login was made with
     * @param name the account's name after a password login, and the person's name after a single sign-on
     * @param grant the identity provider's claims and tokens after a single sign-on; null after a password login
     */
    private record StoredLogin(
            String fingerprint, String name, @Nullable Grant grant) implements Serializable {}

    DeskLogins(
            DeskSessions sessions,
            PasswordAuthenticator authenticator,
            SingleSignOn sso,
            Bulkhead bulkhead,
            Transactions transactions,
            RequestPools pools,
            RefundsProperties properties) {
        this.sessions = sessions;
        this.authenticator = authenticator;
        this.sso = sso;
        this.bulkhead = bulkhead;
        this.audit = new OperatorActions(transactions.on(pools.writes()));
        this.properties = properties;
    }

    public void configure(HttpSecurity http) {
        http.securityContext(
                        context -> context.securityContextRepository(new RequestAttributeSecurityContextRepository()))
                .formLogin(form -> form.loginPage(LOGIN_PAGE)
                        .usernameParameter("name")
                        .authenticationDetailsSource(RequestSecurityChecks::remoteIp)
                        .successHandler(this::finishPasswordLogin)
                        .failureHandler(DeskLogins::redirectAfterRejectedPassword))
                .logout(logout -> logout.logoutUrl("/desk/logout")
                        // A site on another port may have planted a second session cookie, so every session that a
                        // cookie of the request names is deleted.
                        .addLogoutHandler((request, response, operator) ->
                                sessions.resolveSessionIds(request).forEach(sessions::deleteById))
                        .logoutSuccessUrl(LOGIN_PAGE + "?why=out"));
        if (properties.sso().isOn()) {
            http.addFilterBefore(this::guardSingleSignOn, OAuth2AuthorizationRequestRedirectFilter.class)
                    .oauth2Login(login -> sso.configure(login.loginPage(LOGIN_PAGE)
                            .authorizedClientRepository(authorizedClients)
                            .successHandler(this::finishSingleSignOn)
                            .failureHandler((request, response, failure) -> {
                                throw signOnProblem(failure);
                            })));
        }
    }

    private void finishPasswordLogin(HttpServletRequest request, HttpServletResponse response, Authentication operator)
            throws IOException {
        startSession(request, operator.getName(), request.getParameter("name").trim(), null);
        response.sendRedirect(request.getContextPath() + pageAfterLogin(request));
    }

    private static void redirectAfterRejectedPassword(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException rejection)
            throws IOException {
        String why = rejection instanceof PasswordAuthenticator.TooManyLoginsException ? "too_many" : "wrong";
        response.sendRedirect(request.getContextPath() + LOGIN_PAGE + "?why=" + why + "&next="
                + CurrentUser.encode(pageAfterLogin(request)));
    }

    private static String pageAfterLogin(HttpServletRequest request) {
        return LoginController.safeRedirectTarget(String.valueOf(request.getParameter(PAGE_AFTER_LOGIN)));
    }

    // Limits how often one IP address may begin a single sign-on, because it needs no login, yet each attempt stores a
    // session and can make us call the identity provider.
    private void guardSingleSignOn(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        String path = request.getServletPath();
        if (path.equals(SingleSignOn.AUTHORIZATION_PATH + "/" + SingleSignOn.REGISTRATION_ID)) {
            if (!authenticator.tryCountSignOnAttempt(RequestSecurityChecks.remoteIp(request))) {
                throw DeskProblem.DESK_TOO_MANY.exception("login.too_many");
            }
            // Contacts the identity provider now, so that its outage shows as our error page. Spring's filter would
            // only answer 500.
            var unused = sso.registration();
            request.getSession().setAttribute(PAGE_AFTER_LOGIN, pageAfterLogin(request));
        }
        try {
            chain.doFilter(request, response);
        } catch (IllegalArgumentException | ClassCastException e) {
            // Spring Security throws these if the identity provider's answer is malformed.
            throw path.equals(SingleSignOn.CALLBACK_PATH) ? SingleSignOn.logAndExplainFailedLogin(e) : e;
        }
    }

    private void finishSingleSignOn(HttpServletRequest request, HttpServletResponse response, Authentication account)
            throws IOException {
        OAuth2AuthorizedClient client =
                authorizedClients.loadAuthorizedClient(SingleSignOn.REGISTRATION_ID, account, request);
        String next = LoginController.safeRedirectTarget(
                String.valueOf(request.getSession().getAttribute(PAGE_AFTER_LOGIN)));
        // The session holds the identity provider's tokens. It ends before the role check, so a rejected login leaves
        // no
        // tokens stored.
        request.getSession().invalidate();
        Grant grant =
                sso.toGrant((OidcUser) Objects.requireNonNull(account.getPrincipal()), Objects.requireNonNull(client));
        AuthenticatedOperator login = sso.recordClaimsAndGetOperator(grant.claims());
        if (login.roles().isEmpty()) {
            throw DeskProblem.DESK_ROLE.exception("login.sso_no_role");
        }
        authenticator.uncountSuccessfulSignOn(RequestSecurityChecks.remoteIp(request));
        startSession(request, login.name(), login.name(), grant);
        response.sendRedirect(request.getContextPath() + next);
    }

    private static ProblemException signOnProblem(AuthenticationException failure) {
        return failure instanceof OAuth2AuthenticationException rejection
                        && rejection.getError().getErrorCode().equals("authorization_request_not_found")
                ? DeskProblem.DESK_SIGN_ON.exception("login.sso_rejected")
                : SingleSignOn.logAndExplainFailedLogin(failure);
    }

    /** Always starts a new session, so that a cookie which was planted before the login is useless (session fixation). */
    private void startSession(HttpServletRequest request, String person, String name, @Nullable Grant grant) {
        HttpSession old = request.getSession(false);
        if (old != null) {
            old.invalidate();
        }
        audit.record(new OperatorActions.Action(person, OperatorActions.Kind.LOG_IN, null, null, null));
        HttpSession session = request.getSession();
        session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, person);
        session.setAttribute(LOGIN_ATTRIBUTE, new StoredLogin(fingerprint(session, name, grant), name, grant));
    }

    /**
     * A hash that ties a login to its session and its secret. It no longer matches if the login's row is copied to
     * another session, or if the account's password or the single sign-on's client secret changes.
     */
    private String fingerprint(HttpSession session, String name, @Nullable Grant grant) {
        String secret = grant == null
                ? configuredAccount(name).map(Operator::password).orElse("")
                : properties.sso().clientSecret();
        return Sha256.hex(session.getId() + secret);
    }

    /**
     * The logged-in operator with their current roles; null without a valid session. It also counts the request against
     * that operator's limit of concurrent requests.
     */
    public @Nullable AuthenticatedOperator authenticateSession(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        // The login and logout paths get null, so that they work while the identity provider, which confirms the roles,
        // is down.
        if (session == null
                || request.getServletPath().startsWith("/desk/log")
                || !(session.getAttribute(LOGIN_ATTRIBUTE) instanceof StoredLogin stored)
                || !stored.fingerprint().equals(fingerprint(session, stored.name(), stored.grant()))) {
            return null;
        }
        Instant end = Instant.ofEpochMilli(session.getCreationTime()).plus(MAX_SESSION_AGE);
        AuthenticatedOperator login = null;
        if (Instant.now().isBefore(end)) {
            login = stored.grant() == null
                    ? AuthenticatedOperator.of(configuredAccount(stored.name()).orElseThrow())
                    : operatorWithFreshRoles(stored, session, request);
        }
        if (login == null || login.roles().isEmpty()) {
            session.invalidate();
            return null;
        }
        bulkhead.acquireForRequest(Bulkhead.Principal.operator(login.name()), request);
        return login;
    }

    private Optional<Operator> configuredAccount(String name) {
        return properties.operators().stream()
                .filter(account -> account.name().equalsIgnoreCase(name))
                .findAny();
    }

    private @Nullable AuthenticatedOperator operatorWithFreshRoles(
            StoredLogin stored, HttpSession session, HttpServletRequest request) {
        // Limit the operator's concurrent requests first, because refreshing the roles takes a database connection.
        bulkhead.acquireForRequest(Bulkhead.Principal.operator(stored.name()), request);
        try {
            StoredLogin fresh = sso.needsRefresh(grant(stored))
                    ? sessions.updateAttributeUnderLock(session.getId(), LOGIN_ATTRIBUTE, this::refreshIfDue)
                    : stored;
            return fresh == null
                    ? null
                    : sso.recordClaimsAndGetOperator(grant(fresh).claims());
        } catch (ProblemException rejected) {
            if (rejected.status() != OperatorProblem.CREDENTIALS_INVALID.status()) {
                throw rejected;
            }
            LOG.warn("ending a single sign-on session: {}", rejected.detail());
            return null;
        }
    }

    // Checks again, because another request may have refreshed the login while this one waited for the session's lock.
    private StoredLogin refreshIfDue(StoredLogin locked) {
        return sso.needsRefresh(grant(locked))
                ? new StoredLogin(locked.fingerprint(), locked.name(), sso.refresh(grant(locked)))
                : locked;
    }

    private static Grant grant(StoredLogin stored) {
        return Objects.requireNonNull(stored.grant());
    }
}
