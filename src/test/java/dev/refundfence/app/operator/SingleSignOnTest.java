package dev.refundfence.app.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.app.operator.SingleSignOn.Grant;
import dev.refundfence.app.settings.SsoProperties;
import dev.refundfence.engine.login.SsoAccounts.Claims;
import dev.refundfence.http.ProblemException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An issuer's malformed answers end as problems. {@code SignOnAtTheDeskTest} and {@code ProductionIT} have issuers that work. */
class SingleSignOnTest {
    private static final String DESCRIPTION = "/.well-known/openid-configuration";
    private static final String UNAVAILABLE = "issuer_unavailable";
    private static final Grant OLD =
            new Grant(new Claims("account-1", "ann", List.of(), Instant.EPOCH), "refresh", Set.of(), Instant.EPOCH);

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private String issuer;
    private SingleSignOn sso;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", this::answer);
        server.start();
        issuer = "http://127.0.0.1:" + server.getAddress().getPort();
        answers.put(DESCRIPTION, description(issuer));
        var settings = new SsoProperties(
                issuer,
                "desk",
                "s".repeat(32),
                List.of("openid"),
                List.of(),
                "employee_id",
                "groups",
                Map.of(),
                Map.of(),
                List.of(),
                "api",
                Duration.ofMinutes(10));
        sso = new SingleSignOn(settings, null);
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "[]", "{}"})
    void malformed_oidc_discovery_document_is_not_refetched_immediately(String description) {
        answers.put(DESCRIPTION, description);

        assertThatThrownBy(sso::registration).hasMessageStartingWith(UNAVAILABLE);
        assertThatThrownBy(sso::registration).hasMessageStartingWith(UNAVAILABLE);

        assertThat(asked).containsExactly(DESCRIPTION);
    }

    @Test
    void ignores_discovery_document_of_another_issuer() {
        answers.put(DESCRIPTION, description("https://other.example"));

        assertThatThrownBy(sso::registration).hasMessageStartingWith(UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<html>", "{}"})
    void unreadable_token_response_does_not_end_session(String tokens) {
        answers.put("/token", tokens);

        assertThatThrownBy(() -> sso.refresh(OLD)).hasMessageStartingWith(UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "\"garbage\""})
    void rejects_malformed_id_token(String idToken) {
        answers.put("/token", tokens(idToken));

        assertThatThrownBy(() -> sso.refresh(OLD)).hasMessageStartingWith("credentials_invalid");
    }

    @Test
    void rejects_id_token_whose_issuer_is_not_url() throws JOSEException {
        ECKey key = newKey();
        answers.put("/keys", new JWKSet(key.toPublicJWK()).toString());
        answers.put("/token", tokens("\"" + signed(key, "no address") + "\""));

        assertThatThrownBy(() -> sso.refresh(OLD)).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>", "{}"})
    void unreadable_signing_keys_are_reported_as_outage_not_invalid_token(String keys) throws JOSEException {
        answers.put("/keys", keys);
        String token = signed(newKey(), issuer);

        assertThatThrownBy(() -> sso.decodeAccessToken(token)).hasMessageStartingWith(UNAVAILABLE);
    }

    @Test
    void token_with_unknown_signing_key_is_rejected_on_every_attempt() throws JOSEException {
        answers.put("/keys", new JWKSet(newKey().toPublicJWK()).toString());
        String token = signed(newKey(), issuer);

        for (int n = 0; n < 4; n++) {
            assertThatThrownBy(() -> sso.decodeAccessToken(token)).hasMessageStartingWith("credentials_invalid");
        }
    }

    private static String description(String issuer) {
        return """
                {"issuer":"%1$s","authorization_endpoint":"%1$s/authorize","token_endpoint":"%1$s/token",
                 "jwks_uri":"%1$s/keys","subject_types_supported":["public"],"response_types_supported":["code"],
                 "id_token_signing_alg_values_supported":["ES256"]}""".formatted(issuer);
    }

    /** {@code idToken}: as JSON. */
    private static String tokens(String idToken) {
        return "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"id_token\":" + idToken + "}";
    }

    private static ECKey newKey() throws JOSEException {
        return new ECKeyGenerator(Curve.P_256).keyIDFromThumbprint(true).generate();
    }

    private static String signed(ECKey key, String issuer) throws JOSEException {
        JWSHeader header =
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build();
        var token =
                new SignedJWT(header, new JWTClaimsSet.Builder().issuer(issuer).build());
        token.sign(new ECDSASigner(key));
        return token.serialize();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            asked.add(path);
            exchange.getRequestBody().readAllBytes();
            byte[] body = answers.getOrDefault(path, "").getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
