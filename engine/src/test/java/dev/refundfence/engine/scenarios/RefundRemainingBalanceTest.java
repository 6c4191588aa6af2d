package dev.refundfence.engine.scenarios;

import static dev.refundfence.refund.RejectionCode.BALANCE_CHANGED;
import static dev.refundfence.refund.RejectionCode.BALANCE_RESERVED;
import static dev.refundfence.refund.RejectionCode.EXCEEDS_REFUNDABLE;
import static dev.refundfence.refund.RejectionCode.PROVIDER_UNAVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.IntakeResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request for all that is left gives the customer the whole payment back, no more and no less. */
@Tag("service")
@Tag("slow")
class RefundRemainingBalanceTest extends PaymentWithAPast {

    @Test
    void full_refund_uses_the_latest_captured_amount_from_the_provider() {
        registrations.register(payment(id, euros(4_000)));
        isDown = true;
        assertThat(askForAll("all", null)).hasFieldOrPropertyWithValue("code", PROVIDER_UNAVAILABLE);
        isDown = false;

        work(job(askForAll("all", null)));

        isDown = true;
        assertThat(askForAll("all", 10_000L)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(ask("all", 10_000)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(ask("all", 4_000)).isInstanceOf(IntakeResult.Conflict.class);
        assertThat(paid()).containsExactly(10_000L);
    }

    @Test
    void full_refund_cannot_reuse_key_of_partial_refund() {
        register();
        work(accepted("part", 450));

        assertThat(askForAll("part", null)).isInstanceOf(IntakeResult.Conflict.class);
    }

    @Test
    void full_refund_is_rejected_until_open_partial_refund_finishes() {
        register();
        long part = accepted("part", 450);
        assertThat(askForAll("all", null)).hasFieldOrPropertyWithValue("code", BALANCE_RESERVED);

        work(part);
        work(job(askForAll("all", null)));

        assertThat(paid()).containsExactly(450L, 9_550L);
    }

    @Test
    void full_refund_is_rejected_while_dashboard_refund_is_pending() {
        register();
        DashboardProvider.Refund byHand = provider.make(null, 3_000);
        byHand.status = Status.PENDING;
        assertThat(askForAll("all", null)).hasFieldOrPropertyWithValue("code", BALANCE_RESERVED);
        books.lookupDue();
        assertThat(askForAll("all", null)).hasFieldOrPropertyWithValue("code", BALANCE_RESERVED);

        byHand.status = Status.FAILED;
        webhook(byHand);
        books.lookupDue();

        assertThat(work(job(askForAll("all", null)))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(0L, 10_000L);
    }

    @Test
    void refunding_the_rest_after_a_partial_dashboard_refund_needs_no_review() {
        register();
        ask("too-much", 10_001);
        provider.make(null, 5_000);

        assertThat(work(job(askForAll("all", null)))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(5_000L, 5_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void refunding_the_rest_after_a_partial_refund_by_an_operator_needs_no_review() {
        register();
        work(books.askAsOperator(5_000));

        assertThat(work(job(askForAll("all", null)))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void full_refund_needs_review_if_a_dashboard_refund_appears_before_it_is_sent() {
        captured = 4_000;
        registrations.register(payment(id, euros(4_000)));
        long all = job(askForAll("all", null));
        captured = 8_000;
        registrations.register(payment(id, euros(8_000)));
        webhook(provider.make(null, 4_000));

        assertThat(work(all)).isEqualTo("manual_review");
        assertThat(sentTo).isEmpty();
    }

    @Test
    void rejected_full_refund_stays_rejected_even_if_the_balance_is_restored() {
        register();
        long first = job(askForAll("first", 10_000L));
        assertThat(askForAll("second", 10_000L)).hasFieldOrPropertyWithValue("code", BALANCE_CHANGED);
        work(first);
        assertThat(askForAll("third", null)).hasFieldOrPropertyWithValue("code", EXCEEDS_REFUNDABLE);

        provider.refunds.getFirst().status = Status.FAILED;
        webhook(provider.refunds.getFirst());
        books.lookupDue();

        assertThat(books.balance().refundableMinor()).isEqualTo(10_000);
        assertThat(askForAll("second", 10_000L)).hasFieldOrPropertyWithValue("code", BALANCE_CHANGED);
        assertThat(askForAll("third", null)).hasFieldOrPropertyWithValue("code", EXCEEDS_REFUNDABLE);
    }
}
