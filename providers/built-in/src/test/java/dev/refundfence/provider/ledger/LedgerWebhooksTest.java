package dev.refundfence.provider.ledger;

import static dev.refundfence.provider.ledger.LedgerSends.PROVIDER_KEY;
import static dev.refundfence.provider.ledger.LedgerSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.provider.WebhookMessage.Forged;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifying and parsing the ledger's webhooks. */
class LedgerWebhooksTest {

    private static final String OLD = secret("the old secret, of 32 characters");
    private static final String NEW = secret("the new secret, of 32 characters");
    private static final LedgerWebhooks READER = new LedgerWebhooks(List.of(OLD, NEW));
    private static final String ID = PROVIDER_KEY.value();

    @Test
    void accepts_webhook_signed_with_the_old_or_the_new_secret() {
        assertThat(read(signed(OLD, body("OK", 1500, 1500)))).isInstanceOf(Authentic.class);
        assertThat(read(signed(NEW, body("OK", 1500, 1500)))).isInstanceOf(Authentic.class);
        assertThat(read(signed(secret("somebody else's own, of 32 bytes"), body("OK", 1500, 1500))))
                .isInstanceOfSatisfying(
                        Forged.class, forged -> assertThat(forged.why()).contains("webhook-secrets"));
    }

    @Test
    void one_valid_signature_among_several_suffices() {
        Message message = signed(OLD, body("OK", 1500, 1500));
        String several = "v1,bm9uZQ== v1a,bm9uZQ== " + message.header("webhook-signature");
        assertThat(read(message.with("webhook-signature", several))).isInstanceOf(Authentic.class);
        assertThat(read(message.with("webhook-signature", "v1,bm9uZQ== nonsense")))
                .isInstanceOf(Forged.class);
    }

    @Test
    void rejects_a_webhook_that_was_tampered_with() {
        Message message = signed(OLD, body("OK", 1500, 1500));
        assertThat(read(new Message(message.headers(), message.body().replace("1500", "1501"))))
                .isInstanceOf(Forged.class);
        assertThat(read(message.with("webhook-id", "another"))).isInstanceOf(Forged.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"webhook-id", "webhook-timestamp", "webhook-signature"})
    void rejects_missing_header(String header) {
        Message message = signed(OLD, body("OK", 1500, 1500));
        Map<String, List<String>> fewer = new HashMap<>(message.headers());
        fewer.remove(header);
        assertThat(read(new Message(fewer, message.body()))).isInstanceOf(Forged.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {-310, 310})
    void rejects_timestamp_outside_tolerance(long seconds) {
        assertThat(read(signed(OLD, body("OK", 1500, 1500), Instant.now().getEpochSecond() + seconds)))
                .isInstanceOfSatisfying(
                        Forged.class, forged -> assertThat(forged.why()).contains("clocks"));
    }

    @Test
    void rejects_body_that_is_not_text() {
        assertThat(READER.read(signed(OLD, "{}").headers(), new byte[] {(byte) 0xff, '{', '}'}))
                .isInstanceOf(Forged.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{\"type\":\"refund.succeeded\"}",
                "{\"type\":\"wallet.opened\",\"data\":{}}",
                "no JSON"
            })
    void signed_but_unparseable_webhook_is_accepted_with_unknown_outcome(String text) {
        ProviderEvent event = event(text);
        assertThat(event.refundRef()).isEqualTo(ProviderEvent.RefundRef.NONE);
        assertThat(event.outcomeFor().apply(sendRequest(null))).isEqualTo(new Unknown("unreadable_event"));
        assertThat(event.response().statusWord()).isEqualTo("unreadable_event");
    }

    @Test
    void rejects_malformed_secret() {
        assertThatIllegalArgumentException().isThrownBy(() -> new LedgerWebhooks(List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new LedgerWebhooks(List.of(OLD, NEW, OLD)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new LedgerWebhooks(List.of("hidden")))
                .withMessageNotContaining("hidden");
    }

    /** A message on its way. */
    private record Message(Map<String, List<String>> headers, String body) {

        String header(String name) {
            return headers.get(name).getFirst();
        }

        Message with(String name, String value) {
            Map<String, List<String>> changed = new HashMap<>(headers);
            changed.put(name, List.of(value));
            return new Message(changed, body);
        }
    }

    private static ProviderEvent event(String body) {
        WebhookMessage message = read(signed(OLD, body));
        assertThat(message).isInstanceOf(Authentic.class);
        return ((Authentic) message).event();
    }

    private static WebhookMessage read(Message message) {
        return READER.read(message.headers(), message.body().getBytes(StandardCharsets.UTF_8));
    }

    private static Message signed(String secret, String body) {
        return signed(secret, body, Instant.now().getEpochSecond());
    }

    private static Message signed(String secret, String body, long seconds) {
        try {
            return new Message(
                    Map.of(
                            "webhook-id", List.of("event-1"),
                            "webhook-timestamp", List.of(Long.toString(seconds)),
                            "webhook-signature", List.of(new Webhook(secret).sign("event-1", seconds, body))),
                    body);
        } catch (WebhookSigningException | EmptyWebhookSecretException broken) {
            throw new IllegalStateException(broken);
        }
    }

    private static String body(String status, long amount, long moved) {
        return """
                {"type":"refund.succeeded","timestamp":"2026-11-30T12:00:00Z","data":{"tx_id":"%s","ref_tx":"debit-1",\
                "account_id":"wallet-1","amount_minor":%d,"refunded_minor":%d,"currency":"TWD","status":"%s"}}""".formatted(ID, amount, moved, status);
    }

    private static String secret(String text) {
        return "whsec_" + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
