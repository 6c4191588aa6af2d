package dev.refundfence.app.operator;

import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.app.settings.SsoProperties;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.login.SsoAccounts.Claims;
import dev.refundfence.http.ProblemException;
import java.io.Serializable;
import java.net.MalformedURLException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.oauth2.client.OAuth2LoginConfigurer;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserRequest;
import org.springframework.security.oauth2.client.oidc.userinfo.OidcUserService;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.userinfo.DefaultOAuth2UserService;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/**
 * Connects Spring Security to the OpenID Connect issuer, and turns its tokens into operators and their roles
 * (docs/how-to/single-sign-on.md). The issuer is not contacted until somebody logs in, so refunds continue while it is down. Each rejection is a
 * {@link ProblemException}. Thread-safe.
 */
public final class SingleSignOn {

    public static final String REGISTRATION_ID = "sso";

    /** With a slash and {@link #REGISTRATION_ID} appended, the path that redirects the browser to the issuer. */
    public static final String AUTHORIZATION_PATH = "/desk/login/oauth2";

    /** The path to which the issuer returns the browser. */
    public static final String CALLBACK_PATH = "/desk/login/back";

    private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);
    private static final Duration DISCOVERY_RETRY_DELAY = Duration.ofSeconds(5);

    private static final int MAX_ERROR_LENGTH = 1_000;

    private final SsoProperties settings;
    private final SsoAccounts accounts;
    private final RestClient tokenEndpoint;
    private final OidcUserService oidcUserService = new OidcUserService();

    private volatile @Nullable Issuer issuer;
    private volatile long nextDiscoveryNanos = System.nanoTime();

    /**
     * The result of an operator's login at the issuer, which the web UI keeps in the session to refresh the roles later.
     *
     * @param receivedAt when the issuer responded, by this machine's clock
     */
    public record Grant(Claims claims, String refreshToken, Set<String> scopes, Instant receivedAt)
            implements Serializable {

        /** Leaves out the refresh token, so that it cannot reach a log. */
        @Override
        public String toString() {
            return "Grant[" + receivedAt + "]";
        }
    }

    public SingleSignOn(SsoProperties settings, SsoAccounts accounts) {
        this.settings = settings;
        this.accounts = accounts;
        // Spring Security's own clients have no timeouts.
        var requests = new JdkClientHttpRequestFactory(HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Issuer.HTTP_TIMEOUT)
                .build());
        requests.setReadTimeout(Issuer.HTTP_TIMEOUT);
        var errors = new OAuth2ErrorResponseErrorHandler();
        tokenEndpoint = RestClient.builder()
                .requestFactory(requests)
                .configureMessageConverters(converters -> converters
                        .addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
                .defaultStatusHandler(
                        HttpStatusCode::isError,
                        (request, response) -> errors.handleError(request.getURI(), request.getMethod(), response))
                .build();
        oidcUserService.setOauth2UserService(userInfoService(requests));
        oidcUserService.setRetrieveUserInfo(request -> needsUserInfo(request, settings));
    }

    @SuppressWarnings("removal") // Spring Security's user service does not accept a RestClient yet.
    private static DefaultOAuth2UserService userInfoService(JdkClientHttpRequestFactory requests) {
        var userInfo = new DefaultOAuth2UserService();
        userInfo.setRestOperations(new RestTemplate(requests));
        return userInfo;
    }

    private static boolean needsUserInfo(OidcUserRequest request, SsoProperties settings) {
        OidcIdToken token = request.getIdToken();
        var endpoint = request.getClientRegistration().getProviderDetails().getUserInfoEndpoint();
        return StringUtils.hasText(endpoint.getUri())
                && !(token.hasClaim(settings.groupsClaim()) && token.hasClaim(settings.personClaim()));
    }

    /** Points {@code oauth2Login} at the issuer. Spring Security also needs a bean that returns {@link #idTokenDecoder}. */
    public void configure(OAuth2LoginConfigurer<HttpSecurity> login) {
        ClientRegistrationRepository registrations =
                id -> id.equals(REGISTRATION_ID) ? getOrDiscoverIssuer().registration() : null;
        var resolver = new DefaultOAuth2AuthorizationRequestResolver(registrations, AUTHORIZATION_PATH);
        resolver.setAuthorizationRequestCustomizer(request ->
                request.additionalParameters(all -> settings.authorizationParameters().stream()
                        .map(parameter -> parameter.split("=", 2))
                        .forEach(parameter -> all.put(parameter[0], parameter[1]))));
        var tokens = new RestClientAuthorizationCodeTokenResponseClient();
        tokens.setRestClient(tokenEndpoint);
        login.clientRegistrationRepository(registrations)
                .loginProcessingUrl(CALLBACK_PATH)
                .authorizationEndpoint(endpoint -> endpoint.authorizationRequestResolver(resolver))
                .tokenEndpoint(endpoint -> endpoint.accessTokenResponseClient(tokens))
                .userInfoEndpoint(endpoint -> endpoint.oidcUserService(oidcUserService));
    }

    /** This application's client registration at the issuer. The first call reads the issuer's discovery document. */
    public ClientRegistration registration() {
        return getOrDiscoverIssuer().registration();
    }

    public JwtDecoder idTokenDecoder() {
        return getOrDiscoverIssuer().idTokenDecoder();
    }

    public Grant toGrant(OidcUser user, OAuth2AuthorizedClient client) {
        OAuth2RefreshToken refresh = client.getRefreshToken();
        if (refresh == null) {
            throw loggedCredentialsInvalid(
                    "the identity provider returned no refresh token, which is needed to recheck your roles. Your administrator"
                            + " must allow refresh tokens for this client, and request them in refunds.sso.scopes"
                            + " (offline_access) or refunds.sso.authorization-parameters");
        }
        // RFC 6749, section 5.1: a response without scopes grants the requested scopes.
        Set<String> granted = client.getAccessToken().getScopes();
        Set<String> scopes = new HashSet<>(granted.isEmpty() ? settings.scopes() : granted);
        scopes.add("openid");
        return new Grant(validClaims(user.getClaims()), refresh.getTokenValue(), scopes, Instant.now());
    }

    /** Logs why a login has failed, in the issuer's or Spring Security's words, and returns the problem to show. */
    public static ProblemException logAndExplainFailedLogin(RuntimeException failure) {
        LOG.warn("login_failed: single sign-on failed with {}", describe(failure));
        return credentialsInvalid(
                "single sign-on failed; try again, and if the problem continues, ask your administrator to check the log");
    }

    /** Whether the grant is older than {@code refunds.sso.max-age}, so that its roles must be fetched from the issuer again. */
    public boolean needsRefresh(Grant grant) {
        return Duration.between(grant.receivedAt(), Instant.now()).abs().compareTo(settings.maxAge()) > 0;
    }

    /** Fetches the account's current roles from the issuer. Throws {@code CREDENTIALS_INVALID} if the issuer no longer confirms the login. */
    public Grant refresh(Grant old) {
        var tokens = new RestClientRefreshTokenTokenResponseClient();
        tokens.setRestClient(tokenEndpoint);
        // Spring's refresh request requires an access token but does not send it, so a dummy will do.
        var unsent = new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "none", null, null);
        try {
            // Some issuers leave the groups out unless the scopes are named again.
            var response = tokens.getTokenResponse(new OAuth2RefreshTokenGrantRequest(
                    registration(), unsent, new OAuth2RefreshToken(old.refreshToken(), null), old.scopes()));
            // A refresh need not return an ID token (OpenID Connect Core, 12.2). The userinfo endpoint is then asked.
            Map<String, Object> idClaims = response.getAdditionalParameters().get("id_token") instanceof String token
                    ? decode(idTokenDecoder(), token).getClaims()
                    : Map.of("sub", old.claims().subject(), "iat", Instant.now().truncatedTo(ChronoUnit.SECONDS));
            OidcUser user = oidcUserService.loadUser(new OidcUserRequest(
                    registration(), response.getAccessToken(), new OidcIdToken("verified", null, null, idClaims)));
            Claims claims = validClaims(user.getClaims());
            if (!claims.subject().equals(old.claims().subject())
                    || !claims.person().equals(old.claims().person())) {
                throw credentialsInvalid("the identity provider returned a different account or person");
            }
            OAuth2RefreshToken next = response.getRefreshToken();
            return new Grant(
                    claims, next == null ? old.refreshToken() : next.getTokenValue(), old.scopes(), Instant.now());
        } catch (OAuth2AuthorizationException e) {
            throw e.getError().getErrorCode().equals(OAuth2ErrorCodes.INVALID_GRANT)
                    ? credentialsInvalid(describe(e))
                    : loggedIssuerUnavailable(describe(e));
        } catch (OAuth2AuthenticationException | IllegalArgumentException e) {
            throw loggedIssuerUnavailable(describe(e));
        }
    }

    /** Verifies an access token for the operator API: signature, issuer, audience and age. */
    public Jwt decodeAccessToken(String token) {
        if (settings.audience().isEmpty()) {
            throw credentialsInvalid(
                    "access tokens are disabled because refunds.sso.audience is not set; use a username and password");
        }
        Jwt verified = decode(getOrDiscoverIssuer().accessTokenDecoder(), token);
        Instant issued = Objects.requireNonNull(verified.getIssuedAt());
        if (issued.plus(settings.maxAge()).isBefore(Instant.now())) {
            throw credentialsInvalid("this token is older than "
                    + settings.maxAge().toSeconds() + " seconds (refunds.sso.max-age); get a new one");
        }
        return verified;
    }

    /** The operator who sent an access token that {@link #decodeAccessToken} has verified. */
    public AuthenticatedOperator recordClaimsAndGetOperator(Jwt accessToken) {
        return recordClaimsAndGetOperator(validClaims(accessToken.getClaims()));
    }

    /** The operator with these claims. If a newer token of the same account no longer grants a role or a caller, it is omitted. */
    public AuthenticatedOperator recordClaimsAndGetOperator(Claims claims) {
        List<String> authorities = accounts.recordClaimsAndGetRoles(claims);
        if (authorities == null) {
            throw credentialsInvalid(
                    "this account is already linked to a different person; your administrator must release it (docs/how-to/single-sign-on.md)");
        }
        return new AuthenticatedOperator(claims.person(), authorities);
    }

    /** The {@link AuthenticatedOperator#authorities} of all accounts of this person, according to each account's newest token. */
    public Set<String> authoritiesOf(String person) {
        return settings.isOn() ? accounts.rolesOf(person) : Set.of();
    }

    private Claims validClaims(Map<String, Object> token) {
        String claim = settings.personClaim();
        Object named = token.get(claim);
        String person = named instanceof String || named instanceof Number ? named.toString() : "";
        if (!person.matches(Operator.NAME_PATTERN)) {
            throw loggedCredentialsInvalid("the token's claim " + claim
                    + " (refunds.sso.person-claim) is used as the operator's" + " name, and " + Operator.NAME_RULE);
        }
        if (claim.equals("email")
                && !String.valueOf(token.get("email_verified")).equals("true")) {
            throw loggedCredentialsInvalid("the token's email address is not verified (email_verified)");
        }
        // A token that is dated in the future would count as the newest, so later tokens could not remove its roles.
        if (!(token.get("sub") instanceof String subject
                && token.get("iat") instanceof Instant issued
                && issued.isBefore(Instant.now().plus(CLOCK_SKEW)))) {
            throw loggedCredentialsInvalid("the token needs the claims sub and iat, and iat must not be in the future");
        }
        Collection<?> groups = groupsOrThrow(token);
        return new Claims(
                subject,
                person.toLowerCase(Locale.ROOT),
                AuthenticatedOperator.authorities(settings.rolesOf(groups), settings.callersOf(groups)),
                issued);
    }

    // An empty groups claim takes the account's roles away. A missing one says nothing about the roles, so the login is
    // rejected.
    private Collection<?> groupsOrThrow(Map<String, Object> token) {
        String claim = settings.groupsClaim();
        Object groups = token.get(claim);
        if (groups != null) {
            return groups instanceof Collection<?> several ? several : List.of(groups);
        }
        boolean tooManyGroups = token.get("_claim_names") instanceof Map<?, ?> omitted && omitted.containsKey(claim);
        throw loggedCredentialsInvalid(
                "the identity provider did not send the claim " + claim + " (refunds.sso.groups-claim); "
                        + (tooManyGroups
                                ? "Entra ID omits it for people in too many groups, so your administrator must limit it to"
                                        + " the groups that are assigned to this application, or use app roles"
                                : "your administrator must add it to the tokens, or its scope to refunds.sso.scopes"));
    }

    private static Jwt decode(JwtDecoder decoder, String token) {
        try {
            return decoder.decode(token);
        } catch (BadJwtException e) {
            throw credentialsInvalid("the token is invalid: " + describe(e));
        } catch (JwtException e) {
            // RateLimitReachedException means that the issuer's keys were just loaded and do not include the token's
            // key.
            // That is the token's fault, not an outage.
            throw e.getCause() instanceof RateLimitReachedException
                    ? credentialsInvalid("the token's signing key is unknown")
                    : loggedIssuerUnavailable("its signing keys could not be fetched: " + describe(e));
        }
    }

    private Issuer getOrDiscoverIssuer() {
        Issuer known = issuer;
        if (known == null) {
            // Anybody can trigger a discovery by starting a login, so a failed one is not retried immediately.
            if (System.nanoTime() - nextDiscoveryNanos < 0) {
                throw issuerUnavailable();
            }
            try {
                known = Issuer.discover(settings);
            } catch (RuntimeException | MalformedURLException e) {
                nextDiscoveryNanos = System.nanoTime() + DISCOVERY_RETRY_DELAY.toNanos();
                throw loggedIssuerUnavailable(describe(NestedExceptionUtils.getMostSpecificCause(e)));
            }
            issuer = known;
        }
        return known;
    }

    /** The failure as one line of limited length, because the issuer's {@code error} and {@code error_description} in it are untrusted. */
    private static String describe(Throwable failure) {
        String text = failure instanceof OAuth2AuthenticationException login
                ? login.getError().toString()
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        return Truncate.abbreviate(text.replaceAll("\\p{Cntrl}", " "), MAX_ERROR_LENGTH);
    }

    private static ProblemException loggedCredentialsInvalid(String why) {
        LOG.warn("login_failed: {}", why);
        return credentialsInvalid(why);
    }

    private static ProblemException credentialsInvalid(String why) {
        return new ProblemException(OperatorProblem.CREDENTIALS_INVALID, why);
    }

    private static ProblemException loggedIssuerUnavailable(String why) {
        LOG.warn("the identity provider for single sign-on is unavailable: {}", why);
        return issuerUnavailable();
    }

    private static ProblemException issuerUnavailable() {
        return new ProblemException(
                OperatorProblem.ISSUER_UNAVAILABLE,
                "the identity provider is not responding, so your roles cannot be checked; try again in a moment");
    }
}
