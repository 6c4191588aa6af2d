package dev.refundfence.app.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A payment that another transaction has locked delays only the requests about that payment. */
@EndToEndTest
@Tag("long")
@Tag("files")
class BusyPaymentIT {
    private static final String CALLER = "it-shop";

    private final Stack stack = SharedStack.STACK;
    private final IntakeClient http = IntakeClient.of(stack, CALLER);

    @Test
    void lock_on_one_payment_does_not_block_cancelling_an_unrelated_refund() throws SQLException {
        try (Shop shop = Shop.at(stack, CALLER)) {
            shop.capture("pay-busy", 900, "TWD");
            shop.capture("pay-free", 900, "TWD");
            String answer;
            shop.allowSends(false);
            try {
                http.refund("busy-1", "pay-busy", 900);
                http.refund("free-1", "pay-free", 900);
                assertThat(cancelsWhileThePaymentIsLocked())
                        .filteredOn(response -> response.status() == 503)
                        .extracting(response -> response.text("detail"))
                        .anyMatch(detail -> detail.startsWith("a database lock was busy"));

                answer = cancel("free-1").brief();
            } finally {
                shop.allowSends(true);
            }
            shop.awaitState("busy-1", "succeeded");
            shop.await("the end", "free-1", () -> shop.state("free-1").matches("cancelled|succeeded"));

            assertThat(answer + ", paid " + shop.movedAtLedger("pay-free")).isEqualTo("200 cancelled, paid []");
        }
    }

    /** The responses to cancels that wait for the lock at the same time, each on a connection of its own. */
    private List<Http.Response> cancelsWhileThePaymentIsLocked() throws SQLException {
        try (Connection holder = Invariants.asOwner(stack.applicationSchema()).getConnection();
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute(
                    "SELECT 1 FROM payments WHERE caller = '" + CALLER + "' AND payment_id = 'pay-busy' FOR UPDATE");
            var cancels = Stream.generate(
                            () -> CompletableFuture.supplyAsync(() -> cancel("busy-1"), Thread::startVirtualThread))
                    .limit(8)
                    .toList();
            return cancels.stream().map(CompletableFuture::join).toList();
        }
    }

    private Http.Response cancel(String key) {
        return http.post("/v1/refunds/" + key + "/cancel", null, "");
    }
}
