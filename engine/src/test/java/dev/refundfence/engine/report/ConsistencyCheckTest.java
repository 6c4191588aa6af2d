package dev.refundfence.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.report.ConsistencyCheck.Inconsistency;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.Fence;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class ConsistencyCheckTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ConsistencyCheck books = new ConsistencyCheck(store.transactions);

    @Test
    void finds_no_inconsistency_in_normal_open_and_finished_refunds() {
        completed();
        store.accepted();
        Fence failed = store.rejected();
        store.write(failed, new Decision.Fail("card_gone"));
        assertThat(books.findInconsistencies()).isEmpty();
    }

    @Test
    void concurrent_writes_are_not_reported_as_inconsistency() {
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 10; i++) {
                completed();
            }
        });
        List<Inconsistency> found = new ArrayList<>();
        do {
            found.addAll(books.findInconsistencies());
        } while (!writing.isDone());
        writing.join();

        assertThat(found).isEmpty();
    }

    @Test
    void reports_balance_that_does_not_match_refunds() {
        Fence fence = store.newClaim();
        String payment = store.rows.job(fence.jobId()).getPaymentId();
        store.rows.execute("UPDATE payments SET reserved_minor = 1 WHERE payment_id = '" + payment + "'");
        assertThat(books.findInconsistencies())
                .containsExactly(new Inconsistency("reserved_minor", "payment shop/" + payment, 1_500, 1));
        store.rows.execute("UPDATE payments SET reserved_minor = 1500 WHERE payment_id = '" + payment + "'");
    }

    @Test
    void reports_a_corrupted_payment_row() {
        String payment = store.payment();
        store.accepted(payment);
        store.asOwner("UPDATE payments SET excess_minor = 7, caller = 'lost' WHERE payment_id = '" + payment + "'");

        assertThat(books.findInconsistencies())
                .extracting(Inconsistency::what)
                .contains("excess_minor", "number of payments");

        store.asOwner("UPDATE payments SET excess_minor = 0, caller = 'shop' WHERE caller = 'lost'");
    }

    @Test
    void reports_recorded_amount_that_differs_from_amount_provider_refunded() {
        Fence fence = completed();
        String payment = store.rows.job(fence.jobId()).getPaymentId();
        store.asOwner("UPDATE outflows SET amount_minor = 1400 WHERE job_id = " + fence.jobId());
        assertThat(books.findInconsistencies())
                .contains(new Inconsistency("refunded_minor", "payment shop/" + payment, 1_400, 1_500))
                .extracting(Inconsistency::what)
                .contains("number of missing or outdated cases");
        store.asOwner("UPDATE outflows SET amount_minor = 1500 WHERE job_id = " + fence.jobId());
    }

    @Test
    void reports_a_payout_that_refers_to_a_nonexistent_refund() {
        long job = completed().jobId();
        store.asOwner("UPDATE outflows SET job_id = -job_id WHERE job_id = " + job);

        assertThat(books.findInconsistencies())
                .contains(new Inconsistency("outflows", "refund row " + -job, 0, 1_500))
                .extracting(Inconsistency::what)
                .contains(
                        "external_minor",
                        "only_ordinary_refunds",
                        "can_sum_refunds",
                        "number of missing or outdated cases");
        store.asOwner("UPDATE outflows SET job_id = -job_id WHERE job_id < 0");
    }

    @Test
    void problem_that_is_already_in_review_is_not_reported_as_an_inconsistency() {
        long job = store.closedAsFailed().jobId();
        int before = books.countOpenCases();

        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-" + job), true);

        assertThat(books.countOpenCases()).isEqualTo(before + 1);
        assertThat(books.findInconsistencies()).isEmpty();
    }

    @Test
    void reports_a_review_case_that_is_out_of_date() {
        long job = store.closedAsFailed().jobId();
        String payment = store.rows.job(job).getPaymentId();
        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-" + job), true);
        String reverseDigest = "UPDATE cases SET digest = REVERSE(digest) WHERE payment_id = '" + payment + "'";
        store.asOwner(reverseDigest);

        // The stored case is outdated, and the one that should replace it is missing.
        assertThat(books.findInconsistencies())
                .containsExactly(
                        new Inconsistency("number of missing or outdated cases", "payment shop/" + payment, 0, 2));
        store.asOwner(reverseDigest);
    }

    @Test
    void repeated_registration_does_not_lower_payment_amount() {
        Payment payment = payment("pay-books", 10_000);
        assertThat(store.paymentIntake.register(payment)).isInstanceOf(RegistrationResult.Registered.class);
        assertThat(store.paymentIntake.register(payment)).isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        assertThat(store.paymentIntake.register(payment("pay-books", 9_999)))
                .isInstanceOf(RegistrationResult.AlreadyRegistered.class);
        StoredPayment stored =
                store.payments.find(StoreFixture.SHOP, "pay-books").orElseThrow();
        assertThat(stored.payment()).isEqualTo(payment);
        assertThat(stored.refundableMinor()).isEqualTo(10_000);
        assertThat(store.payments.find(StoreFixture.SHOP, "pay-nowhere")).isEmpty();
    }

    private static Payment payment(String id, long minor) {
        return new Payment(
                StoreFixture.SHOP,
                id,
                new Payment.ProviderRef("ledger", "default", "debit-1"),
                new Money(minor, "EUR"));
    }

    private static Fence completed() {
        Fence fence = store.newStartedSend();
        store.write(fence, new Decision.Complete("pr-" + fence.jobId()));
        return fence;
    }
}
