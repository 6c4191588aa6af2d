package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.Dispute;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stripe dates events to the second, so two changes of a dispute can have the same date. */
@Tag("service")
@Tag("slow")
class SimultaneousDisputeEventsTest extends ReadablePayment {

    @ParameterizedTest
    @EnumSource(names = {"WON", "LOST"})
    void dispute_status_is_fetched_from_the_provider_if_simultaneous_webhooks_disagree(Dispute.Status result) {
        long job = books.accept(3_000);
        Instant second = Instant.parse("2026-01-01T00:00:00Z");
        List<String> payment = List.of(provider.name);
        String id = "dp-" + provider.name;
        books.inbox.store(books.source(), new Dispute(id, payment, Dispute.Status.OPEN, THIRTY, second));
        books.inbox.store(books.source(), new Dispute(id, payment, result, THIRTY, second));

        disputes = List.of(new Dispute(id, payment, Dispute.Status.OPEN, THIRTY, null));
        books.lookUp();

        assertThat(store.rows.paymentOf(job).getDisputeOpen()).isTrue();
    }
}
