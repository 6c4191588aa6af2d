package dev.refundfence.app.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Counts the rows that MySQL reads, for any purpose, while many due refunds of one payment are sent to Stripe. */
@EndToEndTest
@Tag("long")
@Tag("batches")
class DrainCostIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final JdbcClient DATABASE = TestSql.owner(STACK);
    private static final String CALLER = "costs";
    private static final IntakeClient CLIENT = IntakeClient.of(STACK, CALLER);
    private static final long AMOUNT_MINOR = 100;

    @AutoClose
    private final Shop shop = Shop.at(STACK, CALLER);

    /**
     * Quadratic cost would make each refund ten times as expensive in the larger run. Up to three times is expected: Stripe lists up to 200
     * earlier refunds, against 100 on average in the smaller run, and a list that is cut off is read again if another refund lands meanwhile.
     */
    @Test
    void database_reads_grow_about_linearly_with_the_number_of_refunds() {
        long few = drain(200);
        long many = drain(2_000);

        assertThat(many).isLessThan(3 * 10 * few);
    }

    private long drain(int refunds) {
        String payment = "drain_" + refunds;
        long capturedMinor = refunds * AMOUNT_MINOR;
        STRIPE.capture("pi_" + payment, capturedMinor, "eur");
        assertThat(CLIENT.register(payment, "stripe", "pi_" + payment, capturedMinor, "EUR")
                        .status())
                .isEqualTo(201);
        shop.allowSendsTo("stripe", false);
        for (int i = 0; i < refunds; i++) {
            assertThat(CLIENT.refund(payment + "_" + i, payment, AMOUNT_MINOR, "EUR")
                            .status())
                    .isEqualTo(201);
        }

        long before = rowsRead();
        shop.allowSendsTo("stripe", true);
        // The payment's row, because counting the refunds would add to the rows read.
        shop.awaitZero(
                "reserved cents",
                () -> DATABASE.sql("SELECT reserved_minor FROM payments WHERE caller = ? AND payment_id = ?")
                        .params(CALLER, payment)
                        .query(Long.class)
                        .single());
        long rows = rowsRead() - before;

        System.out.printf("cost: %d refunds of one payment read %d rows, %d each%n", refunds, rows, rows / refunds);
        assertThat(STRIPE.paidOrPendingAmounts("pi_" + payment)).hasSize(refunds);
        return rows;
    }

    private static long rowsRead() {
        return DATABASE
                .sql("SHOW GLOBAL STATUS LIKE 'Handler_read%'")
                .query((row, number) -> row.getLong(2))
                .list()
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
