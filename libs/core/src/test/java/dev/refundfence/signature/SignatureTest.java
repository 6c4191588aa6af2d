package dev.refundfence.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.signature.SignatureVerifier.Headers;
import dev.refundfence.signature.VerificationResult.Reason;
import dev.refundfence.signature.VerificationResult.Rejected;
import dev.refundfence.signature.VerificationResult.Verified;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SignatureTest {
    private static final SigningSecret SECRET = SigningSecret.of("0123456789abcdef0123456789abcdef");
    private static final SigningSecret OTHER = SigningSecret.of("fedcba9876543210fedcba9876543210");
    private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");
    private static final Duration WINDOW = Duration.ofMinutes(5);
    private static final String NONCE = "nonce-0123456789";
    private static final byte[] BODY = "{\"amount_minor\":500}".getBytes(StandardCharsets.UTF_8);
    private static final byte[] NO_BODY = {};
    private static final URI ADDRESS = URI.create("http://127.0.0.1:8090/ledger/v1/refunds?a=1&b=%20");

    private final SignatureVerifier verifier = new SignatureVerifier(Map.of("shop", List.of(SECRET)), WINDOW);
    private final Signable order = Signable.of("POST", ADDRESS, BODY, "refund-1");
    private final Headers signed = headers(new Signer("shop", SECRET), order);

    private static Headers headers(Signer signer, Signable request) {
        Map<String, String> headers = signer.sign(request, NOW, NONCE);
        return new Headers(headers.get("Signature-Input"), headers.get("Signature"));
    }

    @Test
    void valid_signature_returns_caller_and_nonce() {
        assertThat(verifier.verify(order, signed, BODY, NOW)).isEqualTo(new Verified("shop", NONCE));
    }

    @Test
    void signature_headers_have_documented_format() {
        assertThat(signed.input())
                .isEqualTo("sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\")"
                        + ";created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"");
        assertThat(signed.signature()).matches("sig1=:[A-Za-z0-9+/]{43}=:");
    }

    @Test
    void signature_matches_documented_example() {
        String body = "{\"payment_id\":\"order-1001\",\"amount_minor\":3000,\"currency\":\"EUR\"}";
        Signable request =
                Signable.of("POST", URI.create("/v1/refunds"), body.getBytes(StandardCharsets.UTF_8), "return-1");

        assertThat(new Signer("shop", SECRET).sign(request, NOW, NONCE))
                .hasSize(3)
                .allSatisfy((name, value) -> assertThat(Path.of("../../docs/reference/signed-requests.md"))
                        .content()
                        .contains(name + ": " + value, body));
    }

    @Test
    void signs_request_without_body_or_idempotency_key() {
        Signable get = Signable.of("GET", URI.create("http://127.0.0.1:8090"), NO_BODY, null);
        Headers headers = headers(new Signer("shop", SECRET), get);
        assertThat(headers.input()).startsWith("sig1=(\"@method\" \"@path\" \"@query\");");
        assertThat(verifier.verify(get, headers, NO_BODY, NOW)).isInstanceOf(Verified.class);
    }

    static Stream<UnaryOperator<Signable>> changes() {
        return Stream.of(
                r -> new Signable("PUT", r.path(), r.query(), r.contentDigest(), r.idempotencyKey()),
                r -> new Signable(r.method(), r.path() + "/", r.query(), r.contentDigest(), r.idempotencyKey()),
                r -> new Signable(r.method(), r.path(), "a=2&b=%20", r.contentDigest(), r.idempotencyKey()),
                r -> new Signable(r.method(), r.path(), null, r.contentDigest(), r.idempotencyKey()),
                r -> new Signable(
                        r.method(),
                        r.path(),
                        r.query(),
                        Signable.of("POST", URI.create("/"), new byte[] {1}, null)
                                .contentDigest(),
                        r.idempotencyKey()),
                r -> new Signable(r.method(), r.path(), r.query(), r.contentDigest(), "refund-2"),
                r -> new Signable(r.method(), r.path(), r.query(), r.contentDigest(), null),
                r -> new Signable(r.method(), r.path(), r.query(), null, r.idempotencyKey()));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void changing_any_signed_part_invalidates_signature(UnaryOperator<Signable> change) {
        assertThat(verifier.verify(change.apply(order), signed, BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
    }

    @Test
    void changing_any_body_byte_invalidates_signature() {
        for (byte[] changed : oneByteChanged(BODY)) {
            assertThat(verifier.verify(order, signed, changed, NOW))
                    .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
        }
        assertThat(verifier.verify(order, signed, NO_BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
    }

    @Test
    void changing_any_header_character_invalidates_signature() {
        for (byte[] changed : oneByteChanged(signed.input().getBytes(StandardCharsets.US_ASCII))) {
            Headers headers = new Headers(new String(changed, StandardCharsets.ISO_8859_1), signed.signature());
            assertThat(verifier.verify(order, headers, BODY, NOW)).isInstanceOf(Rejected.class);
        }
        for (byte[] changed : oneByteChanged(signed.signature().getBytes(StandardCharsets.US_ASCII))) {
            Headers headers = new Headers(signed.input(), new String(changed, StandardCharsets.ISO_8859_1));
            assertThat(verifier.verify(order, headers, BODY, NOW)).isInstanceOf(Rejected.class);
        }
    }

    /** Two variants per byte: lowest bit flipped, and highest bit flipped. */
    private static List<byte[]> oneByteChanged(byte[] all) {
        List<byte[]> changed = new ArrayList<>();
        for (int i = 0; i < all.length; i++) {
            for (int mask : new int[] {0x01, 0x80}) {
                byte[] copy = all.clone();
                copy[i] ^= (byte) mask;
                changed.add(copy);
            }
        }
        return changed;
    }

    @Test
    void body_without_a_digest_is_rejected() {
        Signable bare = new Signable("POST", "/ledger/v1/refunds", null, null, "refund-1");
        assertThat(verifier.verify(bare, headers(new Signer("shop", SECRET), bare), BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
    }

    @Test
    void missing_signature_header_is_rejected() {
        assertThat(verifier.verify(order, new Headers(null, signed.signature()), BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_MISSING);
        assertThat(verifier.verify(order, new Headers(signed.input(), null), BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_MISSING);
    }

    @Test
    void wrong_secret_and_unknown_caller_get_same_error() {
        assertThat(verifier.verify(order, headers(new Signer("shop", OTHER), order), BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
        assertThat(verifier.verify(order, headers(new Signer("nobody", SECRET), order), BODY, NOW))
                .isEqualTo(verifier.verify(order, headers(new Signer("shop", OTHER), order), BODY, NOW));
    }

    @Test
    void accepts_both_secrets_during_rotation() {
        SignatureVerifier rotating = new SignatureVerifier(Map.of("shop", List.of(OTHER, SECRET)), WINDOW);
        assertThat(rotating.verify(order, signed, BODY, NOW)).isInstanceOf(Verified.class);
        assertThat(rotating.verify(order, headers(new Signer("shop", OTHER), order), BODY, NOW))
                .isInstanceOf(Verified.class);
    }

    @ParameterizedTest
    @CsvSource({"-300, true", "300, true", "-301, false", "301, false"})
    void allows_five_minutes_of_clock_skew(long seconds, boolean verified) {
        VerificationResult result = verifier.verify(order, signed, BODY, NOW.plusSeconds(seconds));
        assertThat(result instanceof Verified).isEqualTo(verified);
        assertThat(verified || ((Rejected) result).reason() == Reason.SIGNATURE_EXPIRED)
                .isTrue();
    }

    @Test
    void error_shows_clock_difference_when_signature_has_expired() {
        assertThat(((Rejected) verifier.verify(order, signed, BODY, NOW.plusSeconds(3_600))).advice())
                .contains("3600 seconds behind");
        assertThat(((Rejected) verifier.verify(order, signed, BODY, NOW.minusSeconds(3_600))).advice())
                .contains("3600 seconds ahead");
    }

    /** Correctly signed with the right secret, but not in the profile's format. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sig1=(\"@method\" \"@path\" \"@query\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig1=(\"@path\" \"@method\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig1=(\"@method\" \"@path\" \"@query\";req \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\"",
                "sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"rsa-pss-sha512\"",
                "sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\";expires=1",
                "sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-012345678\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000.5;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig1=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig2=(\"@method\" \"@path\" \"@query\" \"content-digest\" \"idempotency-key\");created=1796040000;nonce=\"nonce-0123456789\";keyid=\"shop\";alg=\"hmac-sha256\"",
                "sig1=1",
                "sig1=(",
                ""
            })
    void rejects_unsupported_signature_format_despite_correct_secret(String input) {
        String parameters = input.contains("(") ? input.substring(input.indexOf('(')) : input;
        String bytes = java.util.Base64.getEncoder().encodeToString(SECRET.sign(order.signatureBase(parameters)));
        Headers headers = new Headers(input, "sig1=:" + bytes + ":");
        assertThat(verifier.verify(order, headers, BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            sig1=            | sig=                   | the label sig1
            "@method" "@path" | "@path" "@method"     | in this order: ("@method" "@path" "@query" "content-digest" "idempotency-key")
            "@query"         | "@query" "@authority"  | exactly these components
            ;alg=            | ;expires=1;alg=        | such as expires, are not allowed
            hmac-sha256      | ed25519                | alg must be
            nonce-0123456789 | short                  | nonce must have 16
            "shop"           | shop                   | keyid must be a string
            "shop"           | "other"                | check keyid and the secret
            """)
    void error_explains_why_signature_is_invalid(String right, String wrong, String rule) {
        Headers headers = new Headers(signed.input().replace(right, wrong), signed.signature());

        assertThat(((Rejected) verifier.verify(order, headers, BODY, NOW)).advice())
                .contains(rule);
    }

    @Test
    void rejects_request_with_two_signatures() {
        Headers two = new Headers(signed.input() + ", sig2=()", signed.signature() + ", sig2=:AA==:");
        assertThat(verifier.verify(order, two, BODY, NOW))
                .hasFieldOrPropertyWithValue("reason", Reason.SIGNATURE_INVALID);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0123456789abcdef0123456789abcde"})
    void rejects_short_secret_without_printing_it(String text) {
        assertThatThrownBy(() -> SigningSecret.of(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least 32 bytes")
                .hasMessageNotContaining("0123456789abcdef");
        assertThat(SECRET.toString()).doesNotContain("0123");
    }

    @Test
    void each_caller_must_have_one_or_two_secrets() {
        assertThatThrownBy(() -> new SignatureVerifier(Map.of("shop", List.of()), WINDOW))
                .hasMessageContaining("shop");
        assertThatThrownBy(() -> new SignatureVerifier(Map.of("shop", List.of(SECRET, OTHER, SECRET)), WINDOW))
                .hasMessageContaining("shop");
    }

    @Test
    void each_request_gets_a_new_nonce() {
        Signer signer = new Signer("shop", SECRET);
        assertThat(signer.sign(order).get("Signature-Input"))
                .isNotEqualTo(signer.sign(order).get("Signature-Input"));
    }
}
