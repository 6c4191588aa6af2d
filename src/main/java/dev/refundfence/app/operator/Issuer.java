package dev.refundfence.app.operator;

import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import dev.refundfence.app.settings.SsoProperties;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtAudienceValidator;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.client.RestClient;

/**
 * Spring Security's parts for one issuer. Each has time-outs, which the defaults lack. Thread-safe.
 *
 * @param registration has no redirect address of its own, because that follows from each request
 * @param tokenEndpoint reads OAuth's token responses and errors
 */
record Issuer(ClientRegistration registration, RestClient tokenEndpoint, JwtDecoder idTokens, JwtDecoder accessTokens) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int LARGEST_KEY_SET = 512 * 1024;

    /** Reads the issuer's description (OpenID Connect Discovery, section 4). Throws an unchecked exception if that fails. */
    static Issuer discover(SsoProperties settings) throws MalformedURLException {
        var requests = new SimpleClientHttpRequestFactory();
        requests.setConnectTimeout(TIMEOUT);
        requests.setReadTimeout(TIMEOUT);
        Map<String, Object> description = RestClient.builder()
                .requestFactory(requests)
                .build()
                .get()
                .uri(URI.create(settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration"))
                .retrieve()
                .body(new ParameterizedTypeReference<>() {});
        if (description == null || !settings.issuer().equals(description.get("issuer"))) {
            throw new IllegalArgumentException(
                    "refunds.sso.issuer must be exactly the issuer that its description names");
        }
        ClientRegistration registration = ClientRegistrations.fromOidcConfiguration(description)
                .clientId(settings.clientId())
                .clientSecret(settings.clientSecret())
                .scope(settings.scopes())
                .build();
        RestClient tokenEndpoint = RestClient.builder()
                .requestFactory(requests)
                .configureMessageConverters(converters -> converters
                        .addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
                .defaultStatusHandler(new OAuth2ErrorResponseErrorHandler())
                .build();
        return new Issuer(
                registration,
                tokenEndpoint,
                decoder(registration, settings, new OidcIdTokenValidator(registration)),
                decoder(registration, settings, new JwtAudienceValidator(settings.audience())));
    }

    private static JwtDecoder decoder(
            ClientRegistration registration, SsoProperties settings, OAuth2TokenValidator<Jwt> audience)
            throws MalformedURLException {
        int millis = (int) TIMEOUT.toMillis();
        // This source limits how often a stranger's unknown key id makes it ask the issuer.
        var keys = JWKSourceBuilder.<SecurityContext>create(
                        URI.create(String.valueOf(
                                        registration.getProviderDetails().getJwkSetUri()))
                                .toURL(),
                        new DefaultResourceRetriever(millis, millis, LARGEST_KEY_SET))
                .build();
        NimbusJwtDecoder decoder = NimbusJwtDecoder.withJwkSource(keys)
                .jwsAlgorithms(allowed -> allowed.addAll(List.of(SignatureAlgorithm.values())))
                .build();
        decoder.setJwtValidator(new DelegatingOAuth2TokenValidator<>(
                List.of(new JwtIssuerValidator(settings.issuer()), new JwtTimestampValidator(), audience)));
        return decoder;
    }
}
