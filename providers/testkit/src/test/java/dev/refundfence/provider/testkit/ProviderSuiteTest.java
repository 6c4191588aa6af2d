package dev.refundfence.provider.testkit;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The kit with providers of other shapes than Stripe's, and with one that is wrong. */
class ProviderSuiteTest {

    private static final ProviderContract WEBHOOKS_ONLY = ProviderContract.NO_GUARANTEES
            .with(new KeyPromise(Alphabet.UUID, 36, Duration.ofDays(7), Resend.REPLAYS_ACCEPTED))
            .with(new Capabilities(true, true, Map.of()));

    @TestFactory
    List<DynamicTest> webhook_only_provider_passes() {
        return new Toy(WEBHOOKS_ONLY, true).keeps_its_contract();
    }

    @TestFactory
    List<DynamicTest> provider_without_keys_ids_or_lookups_passes() {
        return new Toy(ProviderContract.NO_GUARANTEES, true).keeps_its_contract();
    }

    @Test
    void suite_detects_an_adapter_that_ignores_the_refund_amount() {
        assertThat(new Toy(ProviderContract.NO_GUARANTEES, false).keeps_its_contract())
                .filteredOn(test -> catchThrowable(test.getExecutable()::execute) != null)
                .map(DynamicTest::getDisplayName)
                .containsExactly("a send shows OTHER_AMOUNT");
    }

    @Test
    void suite_detects_an_adapter_that_lacks_a_feature_it_declares() {
        assertThat(new Toy(ProviderContract.NO_GUARANTEES.with(new Capabilities(false, true, Map.of(), true)), true)
                        .keeps_its_contract())
                .filteredOn(test -> catchThrowable(test.getExecutable()::execute) != null)
                .map(DynamicTest::getDisplayName)
                .contains("the adapter implements what its contract promises");
    }

    /** A provider, its adapter and its fixture. A refund is one line: status, payment, cents, currency, key and customer. */
    private static final class Toy extends ProviderSuite implements ProviderType {
        private static final Pattern LINE = Pattern.compile("(\\w+) (\\S+) (\\d+) ([A-Z]{3}) (\\S+) .*");

        private final ProviderContract contract;
        private final boolean readsAmount;
        private final boolean hasWebhooks;

        Toy(ProviderContract contract, boolean readsAmount) {
            this.contract = contract;
            this.readsAmount = readsAmount;
            hasWebhooks = contract.capabilities().webhookIsProof();
        }

        @Override
        public String name() {
            return "toy";
        }

        @Override
        public ProviderContract contract() {
            return contract;
        }

        @Override
        public Set<String> settingKeys() {
            return Set.of("password");
        }

        @Override
        public List<String> validate(ProviderSettings settings) {
            return settings.get("password").isEmpty() ? List.of("password is not set") : List.of();
        }

        @Override
        public ProviderGateway open(ProviderSettings settings) {
            return new ProviderGateway() {
                @Override
                public ProviderContract contract() {
                    return settings.contract();
                }

                @Override
                public String account() {
                    return settings.account();
                }

                @Override
                public String render(SendRequest send) {
                    return send.amount() + (hasWebhooks ? " " + send.providerKey() : "");
                }

                @Override
                public ProviderResult send(SendRequest send) {
                    HttpResult http = settings.newHttpClient(1_000)
                            .exchange(
                                    settings.request("/"),
                                    "POST",
                                    send.sentRequest().getBytes(StandardCharsets.UTF_8));
                    return ProviderResult.fromHttp(http, response -> {
                        ParsedRefund refund = shown(response.body());
                        return refund != null
                                ? refund.toResult(send, "")
                                : new ProviderResult(
                                        response.body().equals("no")
                                                ? new ProviderOutcome.Declined("no")
                                                : new ProviderOutcome.Unknown("?"),
                                        new Response("?", null, ""));
                    });
                }
            };
        }

        @Override
        public WebhookReader webhookReader(ProviderSettings settings) {
            return (headers, bytes) -> {
                String body = new String(bytes, StandardCharsets.UTF_8);
                ParsedRefund refund = shown(body);
                return headers.equals(signed(body, Instant.EPOCH))
                        ? new WebhookMessage.Authentic(
                                refund == null ? ProviderEvent.unreadable("e", body) : refund.toEvent("e", ""))
                        : new WebhookMessage.Forged("signature");
            };
        }

        private ParsedRefund shown(String body) {
            Matcher line = LINE.matcher(body);
            if (!line.matches()) {
                return null;
            }
            Status status = Map.of("done", Status.SUCCEEDED, "received", Status.PENDING, "ended", Status.FAILED)
                    .getOrDefault(line.group(1), Status.UNKNOWN);
            Money amount = new Money(readsAmount ? Long.parseLong(line.group(3)) : 1500, line.group(4));
            return new ParsedRefund(
                    hasWebhooks ? "r1" : null,
                    hasWebhooks ? line.group(5) : null,
                    line.group(2),
                    amount,
                    status,
                    line.group(1));
        }

        @Override
        protected ProviderType type() {
            return this;
        }

        @Override
        protected Map<String, String> credentials() {
            return Map.of("password", "open sesame");
        }

        @Override
        protected String paymentId() {
            return "p1";
        }

        @Override
        protected RawServer.Reaction response(RefundCase reported) {
            return hasWebhooks && reported != RefundCase.PENDING ? null : answering(200, event(reported));
        }

        @Override
        protected RawServer.Reaction rejectionResponse() {
            return answering(200, "no");
        }

        @Override
        protected String event(RefundCase reported) {
            return switch (reported) {
                        case DONE -> "done p1 1500 EUR ";
                        case PENDING -> "received p1 1500 EUR ";
                        case ENDED -> "ended p1 1500 EUR ";
                        case IN_A_NEW_STATE -> "folded p1 1500 EUR ";
                        case HALF_A_CENT_MORE -> "done p1 1500.5 EUR ";
                        case OTHER_AMOUNT -> "done p1 1400 EUR ";
                        case OTHER_CURRENCY -> "done p1 1500 USD ";
                        case OTHER_PAYMENT -> "done p2 1500 EUR ";
                    }
                    + sendRequest().providerKey() + " " + PERSONAL_DATA;
        }

        @Override
        protected Map<String, List<String>> signed(String body, Instant at) {
            return Map.of("signature", List.of(Sha256.hex("secret" + body)));
        }
    }
}
