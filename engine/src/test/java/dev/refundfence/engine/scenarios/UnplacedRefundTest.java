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
class UnplacedRefundTest extends ReadablePayment {

    @Test
    void a_thin_webhook_that_arrives_during_the_read_stops_the_send() {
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
    void a_line_without_a_payment_that_arrives_during_the_read_stops_the_send() {
        long job = books.accept(3_000);
        duringRead = () -> books.importLine(
                new ReportedRefund(provider.make(null, 3_000).id, List.of(), THIRTY, ReportedRefund.Status.SUCCEEDED));

        turn(job);

        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void a_thin_webhook_that_arrives_during_the_read_stops_a_transfer() {
        long job = failed();
        duringRead = () -> books.tell(provider.event(provider.make(null, 3_000), Form.THIN));

        assertTransferIsRejected(job, Obstacle.MAY_BE_PAID);
    }

    @Test
    void a_thin_webhook_of_another_payment_stops_no_transfer_once_the_list_would_have_its_refund() {
        long job = failed();
        books.tell(ProviderEvent.changed("thin-" + provider.name, "re-foreign-" + provider.name));

        assertThat(proposeTransfer(job)).isInstanceOf(ResolutionResult.AwaitingApproval.class);
    }

    @Test
    void after_an_unpaid_request_a_line_of_another_amount_stops_the_send_and_forces_the_list() {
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
    void a_thin_webhook_stops_sends_only_while_a_list_may_lack_its_refund() {
        visibilityDelay = Duration.ofHours(1);
        books.tell(ProviderEvent.changed("thin-" + provider.name, "re-foreign-" + provider.name));
        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("ready");

        store.rows.execute("UPDATE outflows SET hinted_at = hinted_at - INTERVAL 1 HOUR WHERE provider_account = '"
                + provider.name + "'");
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void an_unanswered_thin_webhook_of_another_payment_costs_a_send_one_claim_and_a_list() {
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
