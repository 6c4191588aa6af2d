package dev.refundfence.app.desk.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.web.util.UriComponentsBuilder;
import tools.jackson.databind.json.JsonMapper;

/** An OpenID Connect issuer whose answers a test chooses. It takes the nonce as the authorization code, and each refresh token once. */
final class FakeIssuer implements AutoCloseable {

    record Answer(int status, String body) {}

    /** The claims of the next ID tokens; if empty, the token endpoint returns none. */
    final Map<String, Object> idToken = new ConcurrentHashMap<>();

    final Map<String, Object> userInfo = new ConcurrentHashMap<>();

    /** By path. They replace the usual answers. */
    final Map<String, Answer> answers = new ConcurrentHashMap<>();

    /** The forms that the token endpoint has received. */
    final List<String> tokenRequests = new CopyOnWriteArrayList<>();

    final String address;

    private final Set<String> refreshTokens = ConcurrentHashMap.newKeySet();
    private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("1").generate();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    FakeIssuer() throws IOException, JOSEException {
        server.createContext("/", this::serve);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Adds {@code iss}. */
    String sign(Map<String, Object> claims) {
        Map<String, Object> all = new HashMap<>(claims);
        all.putIfAbsent("iss", address);
        var token = new JWSObject(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("1").build(), new Payload(all));
        try {
            token.sign(new ECDSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return token.serialize();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            Answer answer = answers.containsKey(path) ? answers.get(path) : usualAnswer(path, form);
            byte[] body = answer.body().getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Answer usualAnswer(String path, String form) {
        return switch (path) {
            case "/keys" -> new Answer(200, new JWKSet(key.toPublicJWK()).toString());
            case "/token" -> tokens(form);
            case "/userinfo" -> json(userInfo);
            default -> new Answer(200, """
                    {"issuer":"%1$s","authorization_endpoint":"%1$s/authorize","token_endpoint":"%1$s/token",
                    "userinfo_endpoint":"%1$s/userinfo","jwks_uri":"%1$s/keys","subject_types_supported":["public"],
                    "response_types_supported":["code"],"id_token_signing_alg_values_supported":["ES256"]}""".formatted(address));
        };
    }

    private Answer tokens(String form) {
        tokenRequests.add(form);
        Map<String, String> fields = UriComponentsBuilder.newInstance()
                .query(form)
                .build()
                .getQueryParams()
                .toSingleValueMap();
        if (fields.containsKey("refresh_token") && !refreshTokens.remove(fields.get("refresh_token"))) {
            return new Answer(400, "{\"error\":\"invalid_grant\"}");
        }
        String refresh = "refresh-" + UUID.randomUUID();
        refreshTokens.add(refresh);
        Map<String, Object> answer =
                new HashMap<>(Map.of("access_token", "opaque", "token_type", "Bearer", "refresh_token", refresh));
        if (!idToken.isEmpty()) {
            long now = Instant.now().getEpochSecond();
            Map<String, Object> claims = new HashMap<>(
                    Map.of("aud", "desk", "iat", now, "exp", now + 600, "nonce", fields.getOrDefault("code", "")));
            claims.putAll(idToken);
            answer.put("id_token", sign(claims));
        }
        return json(answer);
    }

    private static Answer json(Map<String, Object> body) {
        return new Answer(200, JsonMapper.shared().writeValueAsString(body));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
