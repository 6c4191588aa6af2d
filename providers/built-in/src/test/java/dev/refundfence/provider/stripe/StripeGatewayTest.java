package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.PROVIDER_KEY;
import static dev.refundfence.provider.stripe.StripeSends.gateway;
import static dev.refundfence.provider.stripe.StripeSends.page;
import static dev.refundfence.provider.stripe.StripeSends.refund;
import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.stripe.Stripe;
import com.stripe.net.FormEncoder;
import com.stripe.param.RefundCreateParams;
import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentRead.Split;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.testkit.RawServer;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is sent to Stripe, how often, and where it looks for a refund. */
@Timeout(30)
class StripeGatewayTest {

    private static final URI UNREACHABLE = URI.create("http://127.0.0.1:9");
    private static final String FORM = "amount=1500&metadata[operation_key]=refund-1&metadata[provider_key]="
            + PROVIDER_KEY + "&payment_intent=pi_1";

    @Test
    void refund_request_contains_the_expected_parameters() {
        String request = gateway(UNREACHABLE).render(sendRequest(null));

        assertThat(request).startsWith("Stripe-Version: " + Stripe.API_VERSION + "\n\n");
        assertThat(request.substring(request.indexOf("\n\n") + 2).split("&"))
                .containsExactlyInAnyOrder(FORM.split("&"));
        assertThat(gateway(UNREACHABLE).render(sendRequest("pi_1", new Money(2790, "ISK"), null)))
                .contains("amount=279000");
    }

    @Test
    void our_request_parameters_match_those_of_official_stripe_library() {
        SendRequest send = sendRequest(null);
        RefundCreateParams library = RefundCreateParams.builder()
                .setPaymentIntent(send.providerPaymentId())
                .setAmount(send.amount().minor())
                .putMetadata("provider_key", send.providerKey().value())
                .putMetadata("operation_key", send.key().operationKey().value())
                .build();

        assertThat(StripeRequest.of(send, new RefundLabels("", "", Map.of()), Split.NONE)
                        .form()
                        .split("&"))
                .containsExactlyInAnyOrder(
                        FormEncoder.createQueryString(library.toMap()).split("&"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "pi_", "re_1", "pyr_1", "dp_1", "cus_1", "wallet-1/debit-1", "pi_1&amount=1"})
    void rejects_malformed_payment_id(String payment) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> gateway(UNREACHABLE).requirePaymentId(payment));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> gateway(UNREACHABLE).render(sendRequest(payment, new Money(1, "EUR"), null)))
                .withMessageContaining("provider_payment_id");
    }

    @Test
    void resend_uses_original_request_body_and_api_version() throws IOException {
        try (RawServer server = new RawServer(answering(200, refund("succeeded")))) {
            gateway(server.address()).send(sendRequest("Stripe-Version: 2020-08-27\n\nas=it&was=then"));

            assertThat(server.requests())
                    .singleElement()
                    .asString()
                    .startsWith("POST /v1/refunds HTTP/1.1\r\n")
                    .contains("Authorization: Bearer sk_test_secret\r\n", "Idempotency-Key: " + PROVIDER_KEY + "\r\n")
                    .containsOnlyOnce("Stripe-Version: 2020-08-27\r\n")
                    .doesNotContain("X-Stripe-Client", Stripe.API_VERSION)
                    .endsWith("\r\n\r\nas=it&was=then");
        }
    }

    @Test
    void lookup_handles_page_of_100_refunds_with_largest_possible_metadata() throws IOException {
        String labels = IntStream.range(0, 48)
                .mapToObj(n -> "\"%040d\":\"%s\",".formatted(n, "v".repeat(500)))
                .collect(Collectors.joining());
        String ours = refund("succeeded").replaceFirst("\"metadata\": ?\\{", "$0" + labels);
        String page = page(
                false,
                IntStream.iterate(100, n -> n > 0, n -> n - 1)
                        .mapToObj(n -> n == 1
                                ? ours
                                : ours.replace("re_1", "re_" + n).replace(PROVIDER_KEY.value(), "other" + n))
                        .collect(Collectors.joining(",")));
        assertThat(page.length()).isGreaterThan(2_500_000);

        try (RawServer server = new RawServer(answering(200, page))) {
            assertThat(gateway(server.address())
                            .lookUp(sendRequest(null), LookupWay.LIST_BY_PAYMENT)
                            .outcome())
                    .isEqualTo(new Succeeded("re_1"));
        }
    }

    @Test
    void lookup_stops_at_configured_maximum_number_of_pages() throws IOException {
        String others = refund("succeeded").replace("re_1", "re_9").replace(PROVIDER_KEY.value(), "anothers");
        try (RawServer server = new RawServer(answering(200, page(true, others)))) {
            assertThat(gateway(server.address())
                            .lookUp(sendRequest(null), LookupWay.LIST_BY_PAYMENT)
                            .outcome())
                    .isEqualTo(new Unknown("list_too_long"));
            assertThat(server.requests()).hasSize(2);
            assertThat(server.requests().getFirst()).startsWith("GET /v1/refunds?payment_intent=pi_1&limit=100 ");
            assertThat(server.requests().getLast()).contains("&limit=100&starting_after=re_9 ");
        }
    }

    @Test
    void overall_timeout_is_long_enough_for_five_slow_http_requests() {
        var contract = gateway(UNREACHABLE).contract();

        assertThat(contract.longestCallTimeout())
                .isGreaterThan(contract.httpLimits().readTimeout().multipliedBy(5));
        assertThat(contract.resendWindow()).isBetween(Duration.ofHours(22), Duration.ofHours(23));
    }

    @Test
    void detects_that_a_stored_request_was_tampered_with() {
        ProviderGateway stripe = gateway(UNREACHABLE);
        String stored = "Stripe-Version: 2020-08-27\n\n" + FORM;

        assertThat(List.of(stored, stripe.render(sendRequest(null))))
                .allMatch(text -> stripe.isRequestFor(sendRequest(null), text));
        assertThat(List.of(
                        stored.replace("pi_1", "pi_2"),
                        stored.replace("amount=1500&", ""),
                        stored + "&amount=9",
                        stored + "\n&amount=9",
                        stored.replace("27", "27\nStripe-Account: acct_2"),
                        FORM))
                .noneMatch(text -> stripe.isRequestFor(sendRequest(null), text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"../charges/ch_1", "..", "re_1?expand=charge", "re_1&charge=ch_2", "re_1#", "re%2f1"})
    void rejects_refund_id_that_would_alter_url(String id) throws IOException {
        assertThat(StripeBody.parse(refund("succeeded").replace("re_1", id)).parseRefund())
                .isNull();
        try (RawServer server = new RawServer(answering(200, refund("succeeded")))) {
            gateway(server.address()).lookUp(StripeSends.known(id), LookupWay.PROVIDER_ID);
            gateway(server.address()).find(id);
            assertThat(server.requests()).isEmpty();
        }
    }

    @Test
    void refund_counts_as_not_found_only_if_stripe_explicitly_says_so() throws IOException {
        try (RawServer server = new RawServer(
                answering(200, refund("requires_action")),
                answering(200, refund("succeeded")),
                answering(404, StripeSends.error("invalid_request_error", "resource_missing", "id")),
                answering(404, "<html>"))) {
            ProviderGateway stripe = gateway(server.address());

            assertThat(stripe.find("re_1").reports().getFirst().refund())
                    .isEqualTo(new ReportedRefund(
                            "re_1",
                            List.of("pi_1", "ch_1"),
                            new Money(1500, "EUR"),
                            ReportedRefund.Status.PENDING,
                            Instant.ofEpochSecond(1_700_000_000)));
            assertThat(stripe.find("re_2").reports())
                    .as("the response shows another refund")
                    .isEmpty();
            assertThat(stripe.find("re_2").outcome()).isInstanceOf(ProviderOutcome.NotFound.class);
            assertThat(stripe.find("re_2").outcome()).isInstanceOf(Unknown.class);
        }
    }
}
