package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.scenarios.DashboardProvider.Form;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A thin webhook names a refund, but neither its payment nor its amount. */
@Tag("service")
@Tag("slow")
class RefundWithoutPaymentIdTest extends ReadablePayment {

    @Test
    void last_minute_webhook_without_a_payment_id_still_prevents_a_duplicate_refund() {
        long job = books.accept(3_000);
        duringRead = () -> books.tell(provider.event(provider.make(null, 3_000), Form.THIN));

        turn(job);
        assertThat(provider.refunds).hasSize(1);

        turn(job);
        books.lookUp();
        assertThat(turn(job)).isEqualTo("manual_review");
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void last_minute_webhook_without_a_payment_id_blocks_a_manual_payout() {
        long job = failed();
        duringRead = () -> books.tell(provider.event(provider.make(null, 3_000), Form.THIN));

        assertTransferIsRejected(job, Obstacle.MAY_BE_PAID);
    }

    @Test
    void webhook_about_unrelated_refund_does_not_stop_manual_payout() {
        long job = failed();
        books.tell(ProviderEvent.changed("thin-" + provider.name, "re-foreign-" + provider.name));

        assertThat(proposeTransfer(job)).isInstanceOf(ResolutionResult.AwaitingApproval.class);
    }

    @Test
    void refund_waits_if_a_settlement_file_reveals_a_possible_duplicate() {
        failed();
        rejection = null;
        long retry = books.accept(3_000);
        duringRead = () -> books.importLine(new ReportedRefund(
                provider.make(null, 2_900).id, List.of(), new Money(2_900, "EUR"), ReportedRefund.Status.SUCCEEDED));

        assertThat(turn(retry)).isEqualTo("ready");
        turn(retry);

        assertThat(lastQuery.knownRefundedMinor()).isNull();
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void webhook_without_a_payment_id_temporarily_delays_refunds() {
        visibilityDelay = Duration.ofHours(1);
        books.tell(ProviderEvent.changed("thin-" + provider.name, "re-foreign-" + provider.name));
        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("ready");

        store.rows.execute("UPDATE outflows SET hinted_at = hinted_at - INTERVAL 1 HOUR WHERE provider_account = '"
                + provider.name + "'");
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void webhook_about_unrelated_refund_delays_our_refund_only_once() {
        long job = books.accept(3_000);
        unanswered = "re-foreign-" + provider.name;
        duringRead = () -> books.tell(ProviderEvent.changed("thin-" + provider.name, unanswered));

        assertThat(turn(job)).isEqualTo("ready");
        assertThat(lastQuery.knownRefundedMinor()).isZero();
        books.lookUp();

        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(lastQuery.knownRefundedMinor()).isNull();
    }
}
