package dev.refundfence.app.deployment;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.refundfence.services.Ports;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.boot.web.servlet.DelegatingFilterProxyRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.security.oauth2.server.authorization.client.InMemoryRegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClient;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.oauth2.server.authorization.settings.TokenSettings;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.servlet.DispatcherServlet;

/** Spring Authorization Server with its own login page, on another site than the desk. It takes each refresh token once. */
final class AuthorizationServer implements AutoCloseable {
    static final String CLIENT = "desk";
    static final String SECRET = "the-secret-of-the-desk";
    static final String AUDIENCE = "refunds-api";
    static final String PASSWORD = "the password of all accounts";

    record Account(String email, List<String> groups) {}

    /** By login name. A test may change it at any time. */
    final Map<String, Account> accounts = new ConcurrentHashMap<>();

    private final int port = Ports.reserveFree();
    final String issuer = "http://localhost:" + port;
    private final JWKSource<SecurityContext> keys;
    private final AnnotationConfigServletWebServerApplicationContext context =
            new AnnotationConfigServletWebServerApplicationContext();

    AuthorizationServer() throws JOSEException {
        keys = new ImmutableJWKSet<>(
                new JWKSet(new RSAKeyGenerator(2048).keyID("1").generate()));
    }

    @EnableWebSecurity
    static class Security {
        @Bean
        SecurityFilterChain filters(HttpSecurity http) {
            return http.oauth2AuthorizationServer(server -> server.oidc(Customizer.withDefaults()))
                    .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
                    .formLogin(Customizer.withDefaults())
                    .build();
        }
    }

    /** {@code back}: the desk's redirect address. */
    void start(String back) {
        var tomcat = new TomcatServletWebServerFactory(port);
        tomcat.setAddress(InetAddress.getLoopbackAddress());
        RegisteredClient desk = RegisteredClient.withId(CLIENT)
                .clientId(CLIENT)
                .clientSecret("{noop}" + SECRET)
                .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
                .authorizationGrantType(AuthorizationGrantType.REFRESH_TOKEN)
                .redirectUri(back)
                .scopes(scopes -> scopes.addAll(List.of("openid", "email", "offline_access")))
                .tokenSettings(TokenSettings.builder().reuseRefreshTokens(false).build())
                .build();
        context.registerBean(TomcatServletWebServerFactory.class, () -> tomcat);
        context.registerBean("dispatcherServlet", DispatcherServlet.class, () -> new DispatcherServlet());
        context.registerBean(
                DelegatingFilterProxyRegistrationBean.class,
                () -> new DelegatingFilterProxyRegistrationBean("springSecurityFilterChain"));
        context.registerBean(RegisteredClientRepository.class, () -> new InMemoryRegisteredClientRepository(desk));
        context.registerBean(
                AuthorizationServerSettings.class,
                () -> AuthorizationServerSettings.builder().issuer(issuer).build());
        context.registerBean(NimbusJwtEncoder.class, () -> new NimbusJwtEncoder(keys));
        context.registerBean(Keys.class, () -> keys::get);
        context.registerBean(
                JwtDecoder.class, () -> NimbusJwtDecoder.withJwkSource(keys).build());
        context.registerBean(
                UserDetailsService.class,
                () -> name ->
                        User.withUsername(name).password("{noop}" + PASSWORD).build());
        context.registerBean(
                Claims.class, () -> token -> describe(token.getPrincipal().getName(), token.getClaims()));
        context.register(Security.class);
        context.refresh();
    }

    // Spring finds these two by their type arguments.
    interface Keys extends JWKSource<SecurityContext> {}

    interface Claims extends OAuth2TokenCustomizer<JwtEncodingContext> {}

    private void describe(String name, JwtClaimsSet.Builder claims) {
        Account account = accounts.get(name);
        if (account == null) {
            throw new OAuth2AuthenticationException(OAuth2ErrorCodes.INVALID_GRANT);
        }
        claims.claim("email", account.email())
                .claim("email_verified", true)
                .claim("groups", new ArrayList<>(account.groups()));
    }

    /** An access token for the operator API, signed with the server's key, after {@code change}. */
    String token(String name, Consumer<JwtClaimsSet.Builder> change) {
        JwtClaimsSet.Builder claims = JwtClaimsSet.builder()
                .issuer(issuer)
                .subject(name)
                .audience(List.of(AUDIENCE))
                .issuedAt(Instant.now())
                .expiresAt(Instant.now().plusSeconds(7_200));
        describe(name, claims);
        change.accept(claims);
        return new NimbusJwtEncoder(keys)
                .encode(JwtEncoderParameters.from(claims.build()))
                .getTokenValue();
    }

    @Override
    public void close() {
        context.close();
    }
}
