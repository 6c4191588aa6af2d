package dev.refundfence.app.operator;

import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.jwt.proc.DefaultJWTClaimsVerifier;
import dev.refundfence.app.settings.SsoProperties;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtAudienceValidator;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/** The client registration and token decoders for the operators' OpenID Connect issuer, built from its discovery document. Thread-safe. */
record Issuer(ClientRegistration registration, JwtDecoder idTokenDecoder, JwtDecoder accessTokenDecoder) {

    static final Duration HTTP_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_KEY_SET_BYTES = 512 * 1024;

    /** Reads the discovery document (OpenID Connect Discovery, section 4). Throws an unchecked exception if that fails. */
    static Issuer discover(SsoProperties settings) throws MalformedURLException {
        ClientRegistration registration = ClientRegistrations.fromOidcIssuerLocation(settings.issuer())
                .registrationId(SingleSignOn.REGISTRATION_ID)
                .clientId(settings.clientId())
                .clientSecret(settings.clientSecret())
                .scope(settings.scopes())
                .redirectUri("{baseUrl}" + SingleSignOn.CALLBACK_PATH)
                .build();
        int millis = (int) HTTP_TIMEOUT.toMillis();
        // This key source is rate-limited, so tokens with made-up key ids cannot flood the issuer with requests.
        JWKSource<SecurityContext> keys = JWKSourceBuilder.<SecurityContext>create(
                        URI.create(String.valueOf(
                                        registration.getProviderDetails().getJwkSetUri()))
                                .toURL(),
                        new DefaultResourceRetriever(millis, millis, MAX_KEY_SET_BYTES))
                .build();
        return new Issuer(
                registration,
                decoder(keys, settings, new OidcIdTokenValidator(registration)),
                decoder(keys, settings, new JwtAudienceValidator(settings.audience())));
    }

    private static JwtDecoder decoder(
            JWKSource<SecurityContext> keys, SsoProperties settings, OAuth2TokenValidator<Jwt> audience) {
        NimbusJwtDecoder decoder = NimbusJwtDecoder.withJwkSource(keys)
                .jwsAlgorithms(allowed -> allowed.addAll(List.of(SignatureAlgorithm.values())))
                // Spring replaces a missing iat (issued at) by one second before exp, so an old token would pass the
                // maximum-age check just before it expires. This verifier runs earlier, and requires iat.
                .jwtProcessorCustomizer(processor ->
                        processor.setJWTClaimsSetVerifier(new DefaultJWTClaimsVerifier<>(null, Set.of("sub", "iat"))))
                .build();
        decoder.setJwtValidator(new DelegatingOAuth2TokenValidator<>(
                List.of(new JwtIssuerValidator(settings.issuer()), new JwtTimestampValidator(), audience)));
        return decoder;
    }
}
