package dev.refundfence.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookSecretTest {

    @ParameterizedTest
    @ValueSource(ints = {24, 64})
    void accepts_a_secret_of_24_to_64_bytes(int bytes) {
        assertThat(WebhookSecret.decode("whsec_" + base64(bytes))).hasSize(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "whsec_", "whsec_none-of-base64!", "c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0c2VjcmV0"})
    void rejects_malformed_secret_without_printing_it(String secret) {
        assertRejected(secret);
    }

    @ParameterizedTest
    @ValueSource(ints = {23, 65})
    void rejects_secret_of_wrong_length(int bytes) {
        assertRejected("whsec_" + base64(bytes));
    }

    private static void assertRejected(String secret) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WebhookSecret.decode(secret))
                .withMessage("must be whsec_ followed by the base64 of 24 to 64 random bytes; generate one with:"
                        + " echo whsec_$(openssl rand -base64 32)");
    }

    private static String base64(int bytes) {
        return Base64.getEncoder().encodeToString(new byte[bytes]);
    }
}
