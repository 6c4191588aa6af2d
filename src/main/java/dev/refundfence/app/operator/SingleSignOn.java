package dev.refundfence.app.operator;

import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.app.settings.SsoProperties;
import dev.refundfence.core.Sha256;
import dev.refundfence.http.ProblemException;
import dev.refundfence.store.operations.SsoAccounts;
import dev.refundfence.store.operations.SsoAccounts.Claims;
import java.net.MalformedURLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;

/**
 * Turns an issuer's tokens into people and roles (docs/how-to/single-sign-on.md). The issuer is first asked when somebody logs in, so refunds go on
 * without it. Each refusal is a {@link ProblemException}. Thread-safe.
 */
public final class SingleSignOn {
    private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);
    private static final Duration BETWEEN_DISCOVERIES = Duration.ofSeconds(5);

    private final SsoProperties settings;
    private final SsoAccounts accounts;
    private volatile @Nullable Issuer issuer;
    private volatile long nextDiscovery = System.nanoTime();

    /** What a session keeps. {@code heardAt}: when the issuer gave it, by this machine's clock. */
    public record Grant(Claims claims, String refreshToken, Instant heardAt) {
        /** Omits the token. */
        @Override
        public String toString() {
            return "Grant[" + heardAt + "]";
        }
    }

    public SingleSignOn(SsoProperties settings, SsoAccounts accounts) {
        this.settings = settings;
        this.accounts = accounts;
    }

    /** Where to send the browser. {@code secret} is random, and only that browser keeps it. {@code back}: where the issuer returns it. */
    public String loginAddress(String secret, String back) {
        return request(secret, back).getAuthorizationRequestUri();
    }

    // State, nonce and PKCE's verifier all follow from the secret, so that any instance can finish the login.
    private OAuth2AuthorizationRequest request(String secret, String back) {
        var registration = issuer().registration();
        String nonce = Sha256.hex("nonce " + secret);
        String verifier = Sha256.hex("verifier " + secret);
        return OAuth2AuthorizationRequest.authorizationCode()
                .authorizationUri(
                        String.valueOf(registration.getProviderDetails().getAuthorizationUri()))
                .clientId(registration.getClientId())
                .redirectUri(back)
                .scopes(Set.copyOf(settings.scopes()))
                .state(Sha256.hex("state " + secret))
                .attributes(Map.of("nonce", nonce, "code_verifier", verifier))
                .additionalParameters(
                        Map.of("nonce", hash(nonce), "code_challenge", hash(verifier), "code_challenge_method", "S256"))
                .build();
    }

    private static String hash(String text) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(HexFormat.of().parseHex(Sha256.hex(text)));
    }

    /** Finishes the login that {@link #loginAddress} began with the same first two arguments. {@code code} must not be blank. */
    public Grant logIn(String secret, String back, String code, String state) {
        var tokens = new RestClientAuthorizationCodeTokenResponseClient();
        tokens.setRestClient(issuer().tokenEndpoint());
        var provider = new OidcAuthorizationCodeAuthenticationProvider(
                tokens, request -> new DefaultOidcUser(List.of(), request.getIdToken()));
        provider.setJwtDecoderFactory(registration -> issuer().idTokens());
        var exchange = new OAuth2AuthorizationExchange(
                request(secret, back),
                OAuth2AuthorizationResponse.success(code)
                        .redirectUri(back)
                        .state(state)
                        .build());
        OAuth2LoginAuthenticationToken login;
        try {
            login = (OAuth2LoginAuthenticationToken) Objects.requireNonNull(
                    provider.authenticate(new OAuth2LoginAuthenticationToken(issuer().registration(), exchange)));
        } catch (IllegalArgumentException | ClassCastException malformed) {
            throw unavailable("its answer is malformed");
        } catch (OAuth2AuthenticationException e) {
            LOG.warn("login_failed: single sign-on ended with {}", e.getError().getErrorCode());
            throw refusal(
                    "the single sign-on did not confirm this login; try again, and then ask your administrator to read the log");
        }
        OAuth2RefreshToken refresh = login.getRefreshToken();
        if (refresh == null) {
            throw refusal(
                    "the single sign-on gave no refresh token, so your roles could not be checked again; your administrator"
                            + " must allow that grant for this client, and the scope offline_access");
        }
        var user = (OidcUser) Objects.requireNonNull(login.getPrincipal());
        return new Grant(claims(user.getClaims()), refresh.getTokenValue(), Instant.now());
    }

    /** Whether the issuer must be asked again before this grant is used. */
    public boolean isOld(Grant grant) {
        return Duration.between(grant.heardAt(), Instant.now()).abs().compareTo(settings.maxAge()) > 0;
    }

    /** Asks the issuer for the account's present roles. The problem is {@code CREDENTIALS_INVALID} if it no longer vouches for the account. */
    public Grant refresh(Grant old) {
        var tokens = new RestClientRefreshTokenTokenResponseClient();
        tokens.setRestClient(issuer().tokenEndpoint());
        // The request type wants an access token, and does not send it.
        var unsent = new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "none", null, null);
        try {
            var response = tokens.getTokenResponse(new OAuth2RefreshTokenGrantRequest(
                    issuer().registration(), unsent, new OAuth2RefreshToken(old.refreshToken(), null)));
            if (!(response.getAdditionalParameters().get("id_token") instanceof String idToken)) {
                LOG.warn("a session ends, because the issuer's answer to a refresh has no ID token");
                throw refusal("the issuer gave no ID token");
            }
            Claims claims = claims(decode(issuer().idTokens(), idToken).getClaims());
            if (!claims.subject().equals(old.claims().subject())) {
                throw refusal("the issuer named another account");
            }
            OAuth2RefreshToken next = response.getRefreshToken();
            return new Grant(claims, next == null ? old.refreshToken() : next.getTokenValue(), Instant.now());
        } catch (IllegalArgumentException malformed) {
            throw unavailable("its answer is malformed");
        } catch (OAuth2AuthorizationException e) {
            throw e.getError().getErrorCode().equals(OAuth2ErrorCodes.INVALID_GRANT)
                    ? refusal("the issuer has ended this login")
                    : unavailable(e.getError().getErrorCode());
        }
    }

    /** The sender of an access token at the operator API. */
    public Login ofAccessToken(String token) {
        if (settings.audience().isEmpty()) {
            throw refusal("no token is accepted, because refunds.sso.audience is not set; give a name and a password");
        }
        Jwt verified = decode(issuer().accessTokens(), token);
        // It may only lack a scope, so it must not take the account's roles away.
        if (!verified.hasClaim(settings.groupsClaim())) {
            throw refusal("the token lacks the claim " + settings.groupsClaim() + " (refunds.sso.groups-claim)");
        }
        Claims claims = claims(verified.getClaims());
        if (claims.issuedAt().plus(settings.maxAge()).isBefore(Instant.now())) {
            throw refusal("this token is older than " + settings.maxAge().toSeconds()
                    + " seconds (refunds.sso.max-age); get a new one");
        }
        return login(claims);
    }

    /** The person, with the roles that no newer token has taken away. There may be none. */
    public Login login(Claims claims) {
        List<String> roles = accounts.rolesStillHeld(claims);
        if (roles == null) {
            throw refusal(
                    "this account has worked here as another person; your administrator must release it (docs/how-to/single-sign-on.md)");
        }
        return new Login(claims.person(), roles);
    }

    /** The roles of all accounts of this person, as last heard. */
    public Set<String> rolesOf(String person) {
        return settings.isOn() ? accounts.rolesOf(person) : Set.of();
    }

    private Claims claims(Map<String, Object> token) {
        String claim = settings.personClaim();
        Object named = token.get(claim);
        String person = named instanceof String || named instanceof Long ? named.toString() : "";
        if (!person.matches(Operator.NAME)) {
            throw refusal("the token's claim " + claim + " names the person (refunds.sso.person-claim), and "
                    + Operator.NAME_RULE);
        }
        if (claim.equals("email")
                && !String.valueOf(token.get("email_verified")).equals("true")) {
            throw refusal("the token does not say that its e-mail address is verified (email_verified)");
        }
        // A token from the future would outrank every later one.
        if (!(token.get("sub") instanceof String subject
                && token.get("iat") instanceof Instant issued
                && issued.isBefore(Instant.now().plus(CLOCK_SKEW)))) {
            throw refusal("the token needs the claims sub and iat, and iat must not be in the future");
        }
        Object groups = Objects.requireNonNullElse(token.get(settings.groupsClaim()), List.of());
        return new Claims(
                subject,
                person.toLowerCase(Locale.ROOT),
                settings.rolesOf(groups instanceof Collection<?> several ? several : List.of(groups)),
                issued);
    }

    private static Jwt decode(JwtDecoder decoder, String token) {
        try {
            return decoder.decode(token);
        } catch (BadJwtException e) {
            throw refusal("the token is malformed or has expired, or its signature, issuer or audience is wrong");
        } catch (JwtException e) {
            // The keys were read a moment ago, and the token's is not among them.
            throw e.getCause() instanceof RateLimitReachedException
                    ? refusal("the token's key is unknown")
                    : unavailable("its keys cannot be read");
        }
    }

    private Issuer issuer() {
        Issuer known = issuer;
        if (known == null) {
            // Strangers can get here, so a failure is not repeated at once.
            if (System.nanoTime() - nextDiscovery < 0) {
                throw unavailable();
            }
            try {
                known = Issuer.discover(settings);
            } catch (RuntimeException | MalformedURLException e) {
                // Spring reports a missing field of the document by a plain RuntimeException.
                nextDiscovery = System.nanoTime() + BETWEEN_DISCOVERIES.toNanos();
                throw unavailable(e.toString());
            }
            issuer = known;
        }
        return known;
    }

    private static ProblemException refusal(String why) {
        return new ProblemException(OperatorProblem.CREDENTIALS_INVALID, why);
    }

    private static ProblemException unavailable(String why) {
        LOG.warn("the issuer of the single sign-on cannot be used: {}", why);
        return unavailable();
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                OperatorProblem.ISSUER_UNAVAILABLE,
                "the single sign-on does not answer, so your roles cannot be checked; try again in a moment");
    }
}
