package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two operators decide on less than the product knows, or soon learns. */
@Tag("service")
@Tag("slow")
class OutdatedDecisionTest extends ReadablePayment {

    @Test
    void provider_can_correct_a_refund_amount_even_after_operators_confirmed_it() {
        var byHand = provider.make(null, 3_000);
        books.importLine(
                new ReportedRefund(byHand.id, List.of(provider.name), new Money(4_000, "EUR"), Status.SUCCEEDED));
        confirm(OutflowKind.REFUND);

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void amount_reported_by_the_provider_overrides_a_higher_amount_entered_by_operators(boolean listedBefore) {
        var byHand = provider.make(null, 3_000);
        long other = books.accept(4_000);
        if (listedBefore) {
            PaymentRead whole = answer;
            // The list of a read that breaks off is only a hint.
            answer = new PaymentRead.NoResponse(new ProviderOutcome.NotSent("broke off"));
            turn(other);
            answer = whole;
        }
        putInReview(other);
        assertThat(books.resolve(other, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(byHand.id, 4_000L)))
                .isInstanceOf(ResolutionResult.Applied.class);

        turn(books.accept(3_000));

        assertThat(provider.refunds).containsExactly(byHand);
        assertThat(books.cases()).contains("recorded_refund_mismatch");
    }

    @Test
    void dismissing_mistyped_provider_refund_id_removes_it_from_refund() {
        long job = books.accept(3_000);
        putInReview(job);
        books.resolve(
                job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("re_mistake_" + provider.name, 3_000L));

        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
        assertThat(store.rows.job(job).getProviderRefundId()).startsWith("local:");
    }

    @Test
    void chargeback_in_a_settlement_file_makes_an_open_review_page_outdated() {
        String dispute = "dp-" + provider.name;
        books.show(new Dispute(dispute, List.of(provider.name), Dispute.Status.LOST, THIRTY, null));
        var payment = new Subject.OfPayment(StoreFixture.SHOP, provider.name);
        String seen = store.resolutions.reviewState(Scope.ALL, payment).version();

        store.asOwner("INSERT INTO settlement_lines (file_id, line, provider_refund_id, provider_payment_ids, entry,"
                + " status, amount_minor, currency, may_be_converted)"
                + " VALUES (-1, 1, '" + dispute + "', '', 'txn_2', 'chargeback', 3000, 'EUR', FALSE)");

        assertThat(store.resolutions.reviewState(Scope.ALL, payment).version()).isNotEqualTo(seen);
    }
}
