package dev.refundfence.provider.stripe;

import static dev.refundfence.provider.stripe.StripeSends.sendRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SendRequest;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * Runs against {@code stripe-mock}, Stripe's stateless mock, which validates requests against its API description. It is started
 * if it is on the PATH; {@code .ci/install-stripe-mock} fetches it.
 */
@EnabledIf("isInstalled")
@Tag("long")
@Tag("providers")
class StripeMockTest {

    private static final String MOCK = "stripe-mock";
    private static final String LISTENS = "Listening for HTTP ";

    private static Process mock;
    private static ProviderGateway gateway;

    static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, MOCK)));
    }

    /** Do not wait for ever if its output changes. */
    @BeforeAll
    @Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
    static void start() throws IOException {
        mock = new ProcessBuilder(MOCK, "-http-port", "0")
                .redirectErrorStream(true)
                .start();
        String port = mock.inputReader()
                .lines()
                .filter(line -> line.startsWith(LISTENS))
                .map(line -> line.substring(line.lastIndexOf(':') + 1).strip())
                .findFirst()
                .orElseThrow();
        gateway = StripeSends.gateway(URI.create("http://127.0.0.1:" + port));
    }

    @AfterAll
    static void stop() {
        mock.destroy();
    }

    @Test
    void sends_refund_and_parses_response() {
        SendRequest send = sendRequest("pi_1", new Money(1500, "USD"), null);
        ProviderResult response = gateway.send(sendRequest("pi_1", new Money(1500, "USD"), gateway.render(send)));

        assertThat(response.outcome()).isInstanceOf(Succeeded.class);
        assertThat(response.response().amount()).isEqualTo(send.amount());
    }

    @Test
    void can_refund_a_legacy_charge_that_has_no_payment_intent() throws Exception {
        SendRequest send = sendRequest("ch_1", new Money(1500, "USD"), null);

        assertThat(gateway.findPayment("ch_1").providerPaymentId()).isEqualTo("ch_1");
        assertThat(gateway.lookUp(send, LookupWay.LIST_BY_PAYMENT).response().payload())
                .contains("\"object\":\"list\"");
        assertThat(gateway.send(sendRequest("ch_1", send.amount(), gateway.render(send)))
                        .outcome())
                .isInstanceOf(Succeeded.class);
    }

    @Test
    void parses_payment_returned_by_stripe_mock_server() {
        assertThat(gateway.readPayment(StripeSends.query(new Money(1500, "USD"), 0L))
                        .read())
                .isInstanceOf(PaymentRead.Described.class);
    }

    @Test
    void lookups_do_not_match_unrelated_refunds() {
        assertThat(gateway.lookUp(StripeSends.known("re_1"), LookupWay.PROVIDER_ID)
                        .outcome())
                .isInstanceOf(Mismatch.class);
        assertThat(gateway.lookUp(sendRequest(null), LookupWay.LIST_BY_PAYMENT)
                        .response()
                        .payload())
                .contains("\"object\":\"list\"");
    }

    @Test
    void accepts_the_requests_for_a_page_of_payments_and_for_included_refunds() throws Exception {
        for (ProviderGateway.Neighbors which : ProviderGateway.Neighbors.values()) {
            assertThat(gateway.listPaymentsNextTo("ch_1", null, which)).hasSize(1);
            assertThat(gateway.listPaymentsNextTo("pi_1", null, which)).hasSize(1);
        }
        assertThat(gateway.findPayment("pi_1").providerPaymentId()).isEqualTo("pi_1");
    }
}
