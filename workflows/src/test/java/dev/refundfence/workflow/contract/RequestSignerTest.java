package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.EarlierRefund;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestSignerTest {
    private static final RequestSigner SIGNER = new RequestSigner("s".repeat(32));
    private static final RefundRequest MINIMAL = RefundRequest.of("shop", "r-1", "p-1", 1500, "EUR");
    private static final PaymentRequest PAYMENT = new PaymentRequest(
            "stripe",
            "acct",
            "pi_1",
            "acct_7",
            9000L,
            "EUR",
            List.of(new EarlierRefund(500, Instant.parse("2026-05-28T20:26:40Z"), "re_0", "old-1", false)));
    private static final RefundRequest WITH_EVERY_FIELD = new RefundRequest(
            "shop",
            "r-1",
            "p-1",
            1500L,
            "EUR",
            "退款 for Miller\n\"\037",
            Map.of("b", "", "a", "Miller"),
            true,
            PAYMENT,
            false,
            9000L,
            Map.of("name", "Miller"),
            "note",
            null,
            null);

    /** The expected values were computed with Python's hmac and json modules, as described in docs/reference/workflow.md. */
    @Test
    void signatures_match_values_computed_in_python() {
        assertThat(SIGNER.sign(MINIMAL).signature())
                .isEqualTo("2d29e2a8ec313efb04e9636bffc0d2b858209c8c70881aaaa3eeaaa575f824b3");
        assertThat(SIGNER.sign(WITH_EVERY_FIELD).signature())
                .isEqualTo("3b7266e98229b711dd5d1f20b72f93ba5d532eb01a6948c5ae2b0540fc1c78c6");
    }

    @Test
    void detects_modified_request_and_wrong_secret() {
        RefundRequest signed = SIGNER.sign(MINIMAL);

        assertThat(SIGNER.hasSigned(signed)).isTrue();
        assertThat(SIGNER.hasSigned(MINIMAL)).isFalse();
        assertThat(SIGNER.hasSigned(signed.withPayment(PAYMENT))).isFalse();
        assertThat(new RequestSigner("t".repeat(32)).hasSigned(signed)).isFalse();
    }

    @Test
    void encrypts_personal_data() {
        RefundRequest sent = SIGNER.sign(WITH_EVERY_FIELD);

        assertThat(sent.toString()).doesNotContain("Miller");
        assertThat(SIGNER.decrypt(sent)).contains(WITH_EVERY_FIELD.withSignature(sent.signature()));
    }

    @Test
    void removing_encrypted_data_from_request_invalidates_signature() {
        assertThat(SIGNER.hasSigned(SIGNER.sign(WITH_EVERY_FIELD).withText(null, null, null, null)))
                .isFalse();
    }

    @Test
    void decryption_fails_for_wrong_secret_or_corrupt_text() {
        RefundRequest sent = SIGNER.sign(WITH_EVERY_FIELD);

        assertThat(new RequestSigner("t".repeat(32)).decrypt(sent)).isEmpty();
        assertThat(SIGNER.decrypt(sent.withSignature(SIGNER.sign(MINIMAL).signature())))
                .isEmpty();
        for (String damaged : List.of("", "?", "AAAA" + sent.encryptedText())) {
            assertThat(SIGNER.decrypt(sent.withText(null, null, null, damaged))).isEmpty();
        }
    }

    @Test
    void rejects_a_short_secret() {
        assertThatThrownBy(() -> new RequestSigner("hunter2"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hunter2");
    }
}
