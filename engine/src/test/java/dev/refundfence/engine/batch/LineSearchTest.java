package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.MysqlProxy;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.FoundLine.Position;
import dev.refundfence.engine.batch.FoundLine.Status;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.MovementEntry;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.report.PersonalDataEraser;
import dev.refundfence.engine.report.PersonalDataEraser.ErasureResult;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines are found until they are erased. No payment is registered before its line is submitted. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class LineSearchTest {

    private static final BatchLine JANE = line(1, 1_500, "#1001", "Jane.Doe@example.com");
    private static final BatchLine JOHN = line(2, 1_500, "1002", "John Roe");

    @AutoClose
    private final BatchFixture fixture = new BatchFixture();

    private final LineSearch search = fixture.store.engine.lineSearch;
    private final Withdrawals withdrawals = fixture.store.engine.withdrawals;

    /** With no retention period, so that every row has expired. */
    private final PersonalDataEraser content =
            fixture.store.engineWith(settings -> settings.retention(Duration.ZERO)).personalDataEraser;

    @Test
    void finds_an_unsent_batch_refund_by_order_number_or_email() {
        started(JANE, JOHN);

        assertThat(List.of("#1001", "1001", "jane.doe@EXAMPLE.com", "jane", "K-1", "order-1", "Debit-1"))
                .allSatisfy(text -> assertThat(keysFoundBy(text)).as(text).containsExactly("k-1"));
        assertThat(keysFoundBy("#1002")).containsExactly("k-2");
        assertThat(keysFoundBy("j")).containsExactly("k-1", "k-2");
        assertThat(List.of("100", "order", "example.com", "%", "j_ne", "!", "\\"))
                .allSatisfy(text -> assertThat(keysFoundBy(text)).as(text).isEmpty());
        assertThat(search.search(Scope.ALL, "2", Set.of("order-2")).lines()).hasSize(1);
    }

    @Test
    void line_status_follows_batch_status() {
        long id = checked(JANE);
        assertThat(keysFoundBy("jane")).containsExactly("k-1");
        assertThat(status(id, 1)).isEqualTo(Status.NOT_APPROVED);

        fixture.start(id, BOB);
        assertThat(status(id, 1)).isEqualTo(Status.WAITING);

        fixture.batches.pause(id, ANN);
        assertThat(status(id, 1)).isEqualTo(Status.PAUSED);

        fixture.batches.resume(id, ANN);
        fixture.runAndSend();
        assertThat(search.search(Scope.ALL, "jane", Set.of()).lines())
                .extracting(FoundLine::refund)
                .containsExactly(new FoundLine.Refund(key("k-1"), RefundState.SUCCEEDED));
        assertThat(search.origins(Scope.ALL, List.of(key("k-1"), key("unknown")))
                        .values())
                .containsExactly(new LineSearch.Origin(new Position(id, 1), "#1001 · Jane.Doe@example.com", null));
    }

    @Test
    void movement_of_a_line_has_its_order_number_until_that_is_erased() {
        long id = started(JANE);
        fixture.runAndSend();
        var ofBatch = new RefundFilter(
                null, Set.of(), null, null, null, null, null, new RefundFilter.Ids(null, null, null, id));
        Supplier<List<MovementEntry>> listed = () -> fixture.store
                .engine
                .movements
                .page(Scope.ALL, ofBatch, Movements.Order.OLDEST_FIRST, null, 10)
                .items();
        assertThat(listed.get())
                .extracting(MovementEntry::batchId, MovementEntry::orderNumber, MovementEntry::amountMinor)
                .containsExactly(tuple(id, "#1001", 1_500L));

        assertThat(erase("order-1")).isInstanceOf(ErasureResult.Erased.class);

        assertThat(listed.get())
                .extracting(MovementEntry::batchId, MovementEntry::orderNumber, MovementEntry::amountMinor)
                .containsExactly(tuple(id, "order-1", 1_500L));
    }

    @Test
    void shows_why_line_was_not_refunded() {
        var sameAgain =
                new BatchLine.Parsed(4, List.of("order-1", "", ""), carrying("k-3", "order-1", "debit-1", 1_500L));
        long id = started(JANE, JOHN, sameAgain, line(4, 99_000, "", ""), leftOut("debit-5"), JANE);

        withdrawals.withdrawLine(Scope.ALL, id, 2, "ann", "voucher");
        fixture.batches.cancel(id, ANN, "wrong file");

        assertThat(IntStream.rangeClosed(1, 6).mapToObj(line -> status(id, line)))
                .containsExactly(
                        Status.CANCELLED,
                        Status.WITHDRAWN,
                        Status.NOT_CONFIRMED,
                        Status.REJECTED,
                        Status.LEFT_OUT,
                        Status.REPLACED);
    }

    @Test
    void line_that_was_marked_as_handled_says_so() {
        long id = started(JANE, line(2, 99_000, "", ""));
        fixture.runAndSend();

        fixture.batches.markHandled(Scope.ALL, id, "ann", 1, "voucher");

        assertThat(List.of(status(id, 1), status(id, 2))).containsExactly(Status.REQUESTED, Status.HANDLED);
    }

    @Test
    void line_of_a_cancelled_batch_links_to_the_line_that_replaced_it() {
        long wrong = started(JANE);
        fixture.batches.cancel(wrong, ANN, "wrong amount");
        long corrected = started(line(1, 150, "", ""));

        assertThat(search.search(Scope.ALL, "jane", Set.of()).lines())
                .extracting(FoundLine::replacedBy)
                .containsExactly(new Position(corrected, 1));

        fixture.runAndSend();

        assertThat(status(wrong, 1)).as("1.50 has not paid 15.00").isEqualTo(Status.REPLACED);
        assertThat(search.search(Scope.ALL, "k-1", Set.of()).lines())
                .extracting(FoundLine::position)
                .containsExactly(new Position(corrected, 1));
    }

    @Test
    void corrected_csv_line_replaces_the_original_line_in_a_paused_batch() {
        long paused = started(JANE);
        fixture.batches.pause(paused, ANN);
        long corrected = started(line(1, 150, "", ""));

        assertThat(search.ofPayment(Scope.ALL, SHOP, "order-1").waiting())
                .extracting(FoundLine::position)
                .containsExactly(new Position(corrected, 1));

        fixture.batches.resume(paused, ANN);
        fixture.runAndSend();

        assertThat(find(paused, 1).replacedBy()).isEqualTo(new Position(corrected, 1));
    }

    @Test
    void failed_batch_line_shows_as_waiting_when_it_is_retried() {
        long first = started(JANE);
        fixture.runWithoutSends();
        fixture.decline("k-1");
        fixture.runWithoutSends();
        assertThat(find(first, 1).refund()).isEqualTo(new FoundLine.Refund(key("k-1"), RefundState.FAILED));

        long again = fixture.checkedAgain(first, ANN);
        fixture.confirm(again, BOB);

        assertThat(status(first, 1)).isEqualTo(Status.REPLACED);
        assertThat(search.ofPayment(Scope.ALL, SHOP, "order-1").waiting())
                .extracting(found -> found.line().key())
                .containsExactly("k-1:again");
    }

    @Test
    void refund_in_two_files_is_listed_once() {
        started(JANE);
        fixture.runAndSend();
        started(JANE, JOHN);

        assertThat(keysFoundBy("jane")).containsExactly("k-1");
    }

    @Test
    void csv_line_shows_as_rejected_if_its_key_belongs_to_another_refund() {
        started(JANE);
        fixture.runAndSend();
        var sameKey = new BatchLine.Parsed(2, JOHN.cells(), carrying("k-1", "order-2", "debit-2", 1_500L));

        FoundLine john = find(started(sameKey), 1);

        assertThat(john.status()).isEqualTo(Status.REJECTED);
        assertThat(john.hasOwnKey()).isFalse();
    }

    @Test
    void finds_batch_line_by_alternative_id_of_its_payment() {
        started(JANE, JOHN);

        registerJanesPaymentAs("shop-77");

        assertThat(search.ofPayment(Scope.ALL, SHOP, "shop-77").waiting())
                .extracting(found -> found.line().key())
                .containsExactly("k-1");
    }

    @Test
    void search_hides_batch_lines_that_the_user_has_no_permission_to_see() {
        long id = started(JANE);
        fixture.runAndSend();

        Scope outlet = Scope.of(Set.of("outlet"));
        assertThat(search.search(outlet, "jane", Set.of()).lines()).isEmpty();
        assertThat(search.find(outlet, new Position(id, 1))).isEmpty();
        assertThat(search.ofPayment(outlet, SHOP, "order-1").lines()).isEmpty();
        assertThat(search.origins(outlet, List.of(key("k-1")))).isEmpty();
    }

    @Test
    void exact_match_is_shown_even_when_there_are_too_many_results() {
        started(IntStream.rangeClosed(1, 60)
                .mapToObj(n -> line(n, 1_500, "", n == 60 ? "Li" : "Lisa " + n))
                .toArray(BatchLine[]::new));

        assertThat(search.search(Scope.ALL, "li", Set.of()).isComplete()).isFalse();
        assertThat(keysFoundBy("li")).hasSize(50).contains("k-60");
    }

    @Test
    void search_does_not_scan_large_batch() {
        started(IntStream.rangeClosed(1, 5_000)
                .mapToObj(n -> line(n, 1_500, "#" + (10_000 + n), "guest" + n + "@example.com"))
                .toArray(BatchLine[]::new));
        fixture.runWithoutSends();
        // For some seconds the server's statistics still say that the tables are almost empty.
        fixture.store.asOwner("ANALYZE TABLE batch_lines, batch_verdicts");

        try (var connection = new MysqlProxy(fixture.store.server.hostAndPort());
                StoreFixture counted = fixture.store.over(connection)) {
            var lines = counted.engine.lineSearch;
            ToLongFunction<Runnable> rowsRead = query -> {
                long before = counted.rows.rowsRead();
                query.run();
                return counted.rows.rowsRead() - before;
            };

            for (String text : List.of("12500", "guest2500@", "k-2500", "order-2500", "debit-2500", "nobody")) {
                assertThat(rowsRead.applyAsLong(() -> lines.search(Scope.ALL, text, Set.of())))
                        .as(text)
                        .isBetween(1L, 200L);
            }
            assertThat(rowsRead.applyAsLong(() -> lines.search(Scope.ALL, "guest", Set.of())))
                    .isLessThan(2_000);
            assertThat(rowsRead.applyAsLong(() -> lines.ofPayment(Scope.ALL, SHOP, "order-1")))
                    .isLessThan(200);
            assertThat(rowsRead.applyAsLong(() -> lines.origins(Scope.ALL, List.of(key("k-1")))))
                    .isLessThan(200);
        }
    }

    @Test
    void erasing_personal_data_removes_customer_details_from_batch_lines() {
        started(JANE, JOHN);
        fixture.runAndSend();

        assertThat(erase("debit-1"))
                .as("a registered payment has one id")
                .isEqualTo(new ErasureResult.UnknownPayment());
        assertThat(erase("1001")).isEqualTo(new ErasureResult.UnknownPayment());
        assertThat(erase("order-1")).isInstanceOf(ErasureResult.Erased.class);

        assertOnlyJaneIsErased();
        assertThat(keysFoundBy("order-1")).containsExactly("k-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"order-1", "debit-1", "1001"})
    void personal_data_is_erased_even_if_payment_was_never_registered(String id) {
        long batch = started(JANE, JOHN, JANE, leftOut("debit-1"));
        assertThat(erase(id)).isEqualTo(new ErasureResult.InUse());
        withdrawals.withdrawLine(Scope.ALL, batch, 1, "ann", "Jane took a voucher");
        fixture.runAndSend();
        assertThat(fixture.store.payments.find(SHOP, "order-1")).isEmpty();

        assertThat(content.erase("outlet", id, "bob", "ticket 4711")).isEqualTo(new ErasureResult.UnknownPayment());
        assertThat(erase(id)).isEqualTo(new ErasureResult.Erased(4));

        assertOnlyJaneIsErased();
        assertThat(fixture.store.engine.auditLog.page(
                        new AuditLog.Filter(null, "withdraw_line", null, null, null), null, 10))
                .extracting(AuditLog.Entry::reason)
                .containsExactly("[erased]");
        assertThat(status(batch, 1)).isEqualTo(Status.WITHDRAWN);
    }

    @Test
    void personal_data_is_erased_even_if_the_csv_used_a_different_payment_id() {
        fixture.batches.cancel(started(JANE, JOHN), ANN, "wrong file");
        fixture.runWithoutSends();
        registerJanesPaymentAs("shop-77");

        assertThat(erase("shop-77")).isEqualTo(new ErasureResult.Erased(1));

        assertOnlyJaneIsErased();
    }

    @Test
    void personal_data_expires_even_if_payment_was_never_registered() {
        long id = started(JANE);
        content.eraseNextExpired();
        assertThat(keysFoundBy("jane")).as("a waiting line is kept").containsExactly("k-1");

        fixture.batches.cancel(id, ANN, "wrong file");
        fixture.runWithoutSends();
        content.eraseNextExpired();

        assertThat(find(id, 1).name()).isNull();
    }

    private void assertOnlyJaneIsErased() {
        String stored = fixture.store.transactions.read(
                sql -> sql.fetch("SELECT * FROM batch_lines").formatCSV());
        assertThat(stored).contains("John Roe", "1002").doesNotContain("Jane", "#1001");
    }

    private ErasureResult erase(String paymentId) {
        return content.erase(SHOP.value(), paymentId, "bob", "ticket 4711");
    }

    private void registerJanesPaymentAs(String paymentId) {
        var atProvider = new Payment.ProviderRef(LEDGER, ACCOUNT, "debit-1");
        fixture.store.paymentIntake.register(new Payment(SHOP, paymentId, atProvider, new Money(10_000, "EUR")));
    }

    private static BatchLine line(int n, long minor, String orderNumber, String customer) {
        return new BatchLine.Parsed(
                n + 1,
                List.of("order-" + n, orderNumber, customer),
                carrying("k-" + n, "order-" + n, "debit-" + n, minor));
    }

    /** A failed attempt to pay, by Jane. */
    private static BatchLine leftOut(String paymentId) {
        return new BatchLine.LeftOut(9, List.of(paymentId, "", "Jane Doe"), "Status: failed");
    }

    private long checked(BatchLine... lines) {
        var file = new BatchUploads.FileInfo(
                SHOP, "ann", "concert.csv", List.of("payment_id", "order_number", "customer"), ",");
        long id = fixture.store
                .engine
                .batchUploads
                .upload(
                        file,
                        List.of(lines).iterator(),
                        Sha256.hex(List.of(lines).toString()))
                .batch()
                .id();
        fixture.checkUploads();
        return id;
    }

    private long started(BatchLine... lines) {
        long id = checked(lines);
        assertThat(fixture.start(id, BOB)).isInstanceOf(Batches.CommandResult.Done.class);
        return id;
    }

    private FoundLine find(long id, int line) {
        return search.find(Scope.ALL, new Position(id, line)).orElseThrow();
    }

    private Status status(long id, int line) {
        return find(id, line).status();
    }

    private List<String> keysFoundBy(String text) {
        return search.search(Scope.ALL, text, Set.of()).lines().stream()
                .map(found -> found.line().key())
                .toList();
    }
}
