package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.activity.DashboardProvider.Form;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.Together;
import dev.refundfence.store.intake.IntakePreview;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.payment.Balances;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment of 100.00 EUR has almost as many refunds as it may have. */
@Tag("service")
class TooManyRefundsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final DashboardProvider provider = new DashboardProvider("crowded");
    private final OnePayment books = new OnePayment(store, provider).register();
    private final RefundIntake intake = new RefundIntake(store.transactions, name -> StoreFixture.CONTRACT);

    @Test
    void requests_that_come_at_once_get_the_last_places_and_the_others_are_not_stored() {
        leavePlaces(3);

        List<String> answers = Together.run(Stream.generate(() -> request(1))
                .limit(8)
                .map(request -> Together.call(() -> brief(intake.accept(request))))
                .toList());

        assertThat(answers).containsOnly("accepted", "too_many_refunds");
        assertThat(answers).filteredOn("accepted"::equals).hasSize(3);
        int stored = store.transactions.read(sql -> sql.fetchCount(sql.selectFrom("refund_jobs")));
        assertThat(stored).isEqualTo(3);
    }

    @Test
    void stored_refusals_take_places_too_and_the_preview_knows() {
        leavePlaces(2);
        List<RefundRequest> requests = List.of(request(10_001), request(1), request(10_001), request(1));
        IntakePreview preview = intake.preview(requests);

        List<String> predicted =
                requests.stream().map(request -> brief(preview.next(request))).toList();

        assertThat(predicted).containsExactly("exceeds_refundable", "accepted", "too_many_refunds", "too_many_refunds");
        assertThat(requests.stream().map(request -> brief(intake.accept(request))))
                .isEqualTo(predicted);
    }

    @Test
    void repeated_request_finds_its_refund_when_the_payment_is_full() {
        leavePlaces(1);
        RefundRequest last = request(1);
        intake.accept(last);

        assertThat(intake.accept(last)).isInstanceOf(AcceptAnswer.AlreadyAccepted.class);
    }

    /** A failover can free a place, and the caller may have forgotten to stop asking. */
    @Test
    void request_that_is_accepted_after_all_is_not_sent_if_somebody_has_refunded_it_in_the_dashboard() {
        leavePlaces(0);
        RefundRequest request = request(3_000);
        assertThat(brief(intake.accept(request))).isEqualTo("too_many_refunds");
        // Another amount, so that only the time of the refusal connects the two.
        books.tell(provider.event(provider.make(null, 2_900), Form.FULL));
        books.lookUp();

        leavePlaces(1);
        intake.accept(request);
        long job = store.rows.jobId(request.key());
        books.turn(job);

        assertThat(store.rows.job(job).getReviewReason()).isEqualTo("refunded_outside");
    }

    private void leavePlaces(int places) {
        store.rows.execute("UPDATE payments SET refund_count = " + (Balances.MOST_REFUNDS - places));
    }

    private RefundRequest request(long minor) {
        return StoreFixture.request(books.balance().payment().paymentId(), minor);
    }

    private static String brief(@Nullable AcceptAnswer answer) {
        return answer instanceof AcceptAnswer.Refused refused ? refused.code().word() : "accepted";
    }
}
