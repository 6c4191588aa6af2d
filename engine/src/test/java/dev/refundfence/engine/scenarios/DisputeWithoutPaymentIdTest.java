package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.Dispute;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only a dispute's first event names its payment, as at Adyen. */
@Tag("service")
@Tag("slow")
class DisputeWithoutPaymentIdTest extends ReadablePayment {

    /** The digits are the events in the order of their arrival: opened, lost, won and lost again. */
    @ParameterizedTest
    @ValueSource(strings = {"0123", "3210", "1230", "3120"})
    void latest_dispute_result_applies_whatever_order_webhooks_arrive_in(String order) {
        List<Dispute.Status> statuses =
                List.of(Dispute.Status.OPEN, Dispute.Status.LOST, Dispute.Status.WON, Dispute.Status.LOST);

        for (char digit : order.toCharArray()) {
            int event = digit - '0';
            books.inbox.store(
                    books.source(),
                    new Dispute(
                            "dp-" + provider.name,
                            event == 0 ? List.of(provider.name) : List.of(),
                            statuses.get(event),
                            THIRTY,
                            Instant.parse("2026-01-01T00:00:00Z").plusSeconds(event)));
        }

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }
}
