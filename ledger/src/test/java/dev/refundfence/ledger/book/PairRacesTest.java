package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.book.Sessions.inBackground;
import static dev.refundfence.ledger.book.Sessions.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Races each pair of operations in both orders. The first waits for the wallet while holding its earlier locks, the second starts, then
 * both continue. The outcome must equal that of running them in sequence on an identical shop. The amounts are chosen so that the order
 * usually matters.
 */
@Tag("service")
@Tag("slow")
class PairRacesTest {

    /** The raced operations. All use one wallet, and all except DEBIT use the debit "pay-1" of 600. */
    enum Operation {
        DEBIT,
        REFUND,
        SETTLE,
        FINISH_OK,
        FINISH_FAILED,
        RETURN;

        /** {@code number} gives two operations of the same kind different keys. */
        Object run(Shop shop, int number) {
            return switch (this) {
                case DEBIT -> shop.ledger().book().bookOnce(shop.debit("pay-2." + number, 150));
                case REFUND -> shop.ledger().book().bookOnce(shop.refund("refund." + number, "pay-1", 500));
                case SETTLE -> shop.ledger().book().bookOnce(shop.settlement("settle." + number, "pay-1"));
                case FINISH_OK -> shop.finish("pending", PendingOutcome.OK);
                case FINISH_FAILED -> shop.finish("pending", PendingOutcome.FAILED);
                case RETURN -> shop.returnRefund("booked");
            };
        }

        /** Books the refund that this operation needs. */
        void prepare(Shop shop) {
            switch (this) {
                case FINISH_OK, FINISH_FAILED -> shop.bookPending("pending", "pay-1", 200);
                case RETURN -> shop.book(shop.refund("booked", "pay-1", 200));
                case DEBIT, REFUND, SETTLE -> {}
            }
        }
    }

    /** Both results and the final state. Equal for two shops with the same history. */
    record Outcome(Object first, Object second, long balance, List<Optional<EntryResult>> entries) {}

    static Stream<Arguments> pairs() {
        return Stream.of(Operation.values())
                .flatMap(first -> Stream.of(Operation.values()).map(second -> Arguments.of(first, second)));
    }

    private final TestLedger ledger = TestLedger.shared();
    private Sessions sessions;

    @BeforeEach
    void open() throws SQLException {
        sessions = new Sessions(ledger);
    }

    @AfterEach
    void close() throws SQLException {
        sessions.close();
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void two_concurrent_operations_give_same_result_as_running_in_sequence(Operation first, Operation second)
            throws Exception {
        Shop shop = prepared(first, second);
        sessions.holdWallet(shop);
        CompletableFuture<Object> one = inBackground(() -> first.run(shop, 1));
        // Only the wallet is held, so a session seen there is waiting and already has its earlier locks.
        sessions.awaitSessionsIn("from `wallets`", 1);
        CompletableFuture<Object> other = inBackground(() -> second.run(shop, 2));
        sessions.awaitSessionsIn("for update", 2);
        sessions.rollBack();
        Outcome raced = outcome(shop, result(one), result(other));
        assertThat(inOrder(first, second, raced)).contains(raced);
        shop.assertConsistent();
    }

    /** If both lock the debit, the first wins. A new debit competes only for the wallet, so either order is valid. */
    private List<Outcome> inOrder(Operation first, Operation second, Outcome raced) {
        Shop twin = prepared(first, second);
        Object one = first.run(twin, 1);
        Outcome asCame = outcome(twin, one, second.run(twin, 2));
        boolean bothWantTheDebit = first != Operation.DEBIT && second != Operation.DEBIT;
        if (bothWantTheDebit || asCame.equals(raced)) {
            return List.of(asCame);
        }
        Shop other = prepared(first, second);
        Object earlier = second.run(other, 2);
        return List.of(asCame, outcome(other, first.run(other, 1), earlier));
    }

    /** A wallet that holds 250: one debit of 150 fits, and so does one return of 200, not both. */
    private Shop prepared(Operation first, Operation second) {
        Shop shop = Shop.with(ledger, 1000);
        shop.book(shop.debit("pay-1", 600));
        // If both need the same refund, the second preparation is a replay.
        Stream.of(first, second).forEach(operation -> operation.prepare(shop));
        shop.book(shop.debit("rest", shop.balance() - 250));
        return shop;
    }

    private static Outcome outcome(Shop shop, Object first, Object second) {
        List<Optional<EntryResult>> entries = Stream.of(
                        "pay-1",
                        "pay-2.1",
                        "pay-2.2",
                        "refund.1",
                        "refund.2",
                        "settle.1",
                        "settle.2",
                        "pending",
                        "booked")
                .map(txId -> shop.ledger().book().find(shop.key(txId)))
                .toList();
        return new Outcome(first, second, shop.balance(), entries);
    }
}
