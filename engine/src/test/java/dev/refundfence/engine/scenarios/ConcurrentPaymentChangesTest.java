package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** News that comes while a payment is being read, or between an operator's look and the decision. */
@Tag("service")
@Tag("slow")
class ConcurrentPaymentChangesTest extends ReadablePayment {

    private final Instant now = Instant.now();

    @Test
    void refund_is_not_retried_if_dashboard_refund_appears_while_fetching_payment() {
        long job = books.accept(3_000);
        rejection = new ProviderOutcome.NotSent(StopReason.UNREACHABLE);
        turn(job);
        rejection = null;
        duringRead = () -> {
            provider.make(null, 3_000);
            hint(3_000);
        };

        turn(job);

        assertThat(provider.refunds).as("only the dashboard refund").hasSize(1);
    }

    @Test
    void incomplete_list_of_refunds_is_fetched_again() {
        long job = books.accept(3_000);
        rejection = new ProviderOutcome.Declined("card_gone");
        books.turn(job, () -> {
            answer = shown("EUR", PaymentRead.RefundCoverage.UNEXPLAINED);
            books.lookupDue();
        });
        answer = shown("EUR", PaymentRead.RefundCoverage.EXPLAINED);
        provider.make(null, 3_000);

        readsAfter(7);

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void outdated_provider_response_does_not_close_reopened_dispute() {
        tell(Dispute.Status.OPEN, 60);
        tell(Dispute.Status.WON, 30);
        readsAfter(2);
        tell(Dispute.Status.OPEN, 0);

        books.inbox.storeDisputeFromPaymentRead(
                StoreFixture.LEDGER, provider.name, dispute(Dispute.Status.WON), Duration.ofHours(1));

        assertThat(books.balance().disputed()).isTrue();
    }

    @Test
    void outdated_provider_response_does_not_lower_chargeback_amount() {
        tell(Dispute.Status.LOST, 0);
        var smaller = new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(1_000, "EUR"), null);

        books.inbox.storeDisputeFromPaymentRead(StoreFixture.LEDGER, provider.name, smaller, Duration.ofHours(1));

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void outdated_provider_response_does_not_undo_chargeback_confirmed_by_operators() {
        tell(Dispute.Status.LOST, 60);
        tell(Dispute.Status.WON, 30);
        disputes = List.of(dispute(Dispute.Status.WON));
        readsAfter(0);
        readsAfter(2);
        confirm(OutflowKind.DISPUTE);

        books.inbox.storeDisputeFromPaymentRead(
                StoreFixture.LEDGER, provider.name, dispute(Dispute.Status.WON), Duration.ofHours(1));

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void approved_refund_is_not_sent_if_new_chargeback_arrives() {
        tell(Dispute.Status.LOST, 60);
        long job = books.accept(2_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        lastQuery = null;
        duringRead = () -> books.importChargeback(
                new ReportedRefund("dp", List.of(provider.name), THIRTY, ReportedRefund.Status.SUCCEEDED));

        turn(job);

        assertThat(lastQuery).isNotNull();
        assertThat(provider.refunds).isEmpty();
    }

    @Test
    void second_chargeback_makes_an_open_review_page_outdated() {
        tell(Dispute.Status.LOST, 60);
        String seen = version();

        tell(Dispute.Status.LOST, 0);

        assertThat(version()).isNotEqualTo(seen);
    }

    @Test
    void webhook_about_a_refund_makes_an_open_review_page_outdated() {
        turn(books.accept(3_000));
        String seen = version();

        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));

        assertThat(version()).isNotEqualTo(seen);
    }

    private void tell(Dispute.Status status, long secondsAgo) {
        books.inbox.store(
                books.source(),
                new Dispute("dp", List.of(provider.name), status, THIRTY, now.minusSeconds(secondsAgo)));
    }

    private String version() {
        return store.resolutions
                .reviewState(Scope.ALL, new Subject.OfPayment(SHOP, provider.name))
                .version();
    }
}
