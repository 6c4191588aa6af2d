package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.BatchScene.TICKET_MINOR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.fake.FakeStripe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A ticket platform refunds a festival: four direct charges of each seller. The first seller has disconnected and the second has no money,
 * so eight of the batch's ten trial lines are stuck. Every tenth response is lost, and the application is killed while a send is in flight.
 */
@Tag("service")
@Tag("long")
@Tag("batches")
class ManySellersIT {
    private static final int SELLERS = Integer.getInteger("sellers.count", 100);
    private static final int REFUNDS_EACH = 4;
    private static final int REFUNDS = SELLERS * REFUNDS_EACH;
    private static final int STUCK = 2 * REFUNDS_EACH;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void problem_with_one_seller_does_not_block_refunds_for_other_sellers() throws IOException {
        try (var stripe = new FakeStripe();
                var scene = new BatchScene(
                        folder,
                        Map.of("stripe", stripe),
                        Map.of(
                                "REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "200",
                                "REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING", "5s",
                                "REFUNDS_LEASE", "20s"))) {
            List<String> payments =
                    IntStream.range(0, REFUNDS).mapToObj(stripe::paymentId).toList();
            long batch = checkedBatch(scene, stripe, payments);
            stripe.disconnect(seller(0));
            stripe.emptySellerBalance(seller(REFUNDS_EACH));
            IntStream.iterate(9, line -> line < REFUNDS, line -> line + 10)
                    .forEach(line -> stripe.injectFaults(payments.get(line), Fault.RESPONSE_IS_LOST));
            var killed = new CompletableFuture<Boolean>();
            stripe.beforeRefunding(payment -> {
                if (payment.equals(payments.get(REFUNDS / 2)) && !killed.isDone()) {
                    scene.stack.application().kill();
                    killed.complete(true);
                }
            });

            scene.start(batch);
            BatchScene.awaitZero(
                    "lines are unpaid before the kill",
                    () -> killed.isDone() ? 0 : REFUNDS - scene.countRefunds(batch, "state = 'succeeded'"));
            scene.stack.application().start();
            scene.awaitPaid(batch, REFUNDS - STUCK);

            assertThat(scene.countRefunds(batch, "waits_for = 'seller_disconnected'"))
                    .isEqualTo(REFUNDS_EACH);
            assertThat(scene.countRefunds(batch, "waits_for = 'seller_balance_low'"))
                    .isEqualTo(REFUNDS_EACH);
            assertThat(scene.number("SELECT changed_at = started_at OR changed_by <> '" + Transitions.SYSTEM_ACTOR
                            + "' FROM batches"))
                    .as("never paused")
                    .isOne();
            // The kill and the lost responses may stop calls too, but for other reasons than these.
            assertThat(scene.number("""
                            SELECT COUNT(*) FROM refund_attempts a JOIN refund_jobs j ON j.id = a.job_id
                            JOIN payments p ON p.caller = j.caller AND p.payment_id = j.payment_id
                            WHERE a.stop_reason IN ('seller_disconnected', 'credentials_rejected', 'paused')
                            AND p.seller <> 'acct_organiser0'"""))
                    .as("stopped calls of the other sellers")
                    .isZero();
            assertThat(scene.number("SELECT COUNT(*) FROM provider_controls WHERE sends_paused"))
                    .isZero();
            assertThat(scene.number("SELECT COUNT(*) FROM refund_transitions WHERE to_state = 'manual_review'"))
                    .isZero();
            System.out.printf(
                    "%d refunds of %d sellers: %d paid while %d wait for their two sellers%n",
                    REFUNDS, SELLERS, scene.countRefunds(batch, "state = 'succeeded'"), STUCK);

            stripe.reconnect(seller(0));
            stripe.topUpSeller(seller(REFUNDS_EACH));
            scene.awaitEnd(batch);

            // Not the takeovers: Stripe's webhook can end a killed worker's claim before another worker takes it over.
            long killedSends = scene.number(
                    "SELECT COUNT(*) FROM refund_attempts WHERE kind = 'send' AND called_at IS NOT NULL AND outcome IS NULL");
            long lost =
                    scene.number("SELECT COUNT(*) FROM refund_attempts WHERE kind = 'send' AND outcome = 'unknown'");
            System.out.printf(
                    "%d lost responses, %d sends cut off by the kill; payments by their refunds at Stripe: %s%n",
                    lost, killedSends, scene.countByRefunds("stripe", payments));
            assertThat(scene.countByRefunds("stripe", payments))
                    .isEqualTo(Map.of(List.of(TICKET_MINOR), (long) REFUNDS));
            assertThat(scene.countRefunds(batch, "state = 'succeeded'")).isEqualTo(REFUNDS);
            assertThat(List.of(lost, killedSends)).allMatch(count -> count > 0);
        }
    }

    /** Captures the payments, and uploads them as an export with a column for the seller. */
    private static long checkedBatch(BatchScene scene, FakeStripe stripe, List<String> payments) {
        var export = new StringBuilder("id,Organiser\n");
        for (int line = 0; line < REFUNDS; line++) {
            stripe.captureDirectCharge(seller(line), payments.get(line), 10_000, "EUR", 300);
            export.append(payments.get(line)).append(',').append(seller(line)).append('\n');
        }
        return scene.uploadAndAwaitPreview(
                "/v1/batches?occasion=Festival&provider=stripe&provider_payment_id_column=id"
                        + "&seller_column=Organiser&amount=45.00&currency=EUR",
                export.toString());
    }

    private static String seller(int line) {
        return "acct_organiser" + line / REFUNDS_EACH;
    }
}
