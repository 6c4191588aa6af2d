package dev.refundfence.engine.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.report.MovementEntry;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.review.PaidAnotherWayTest;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which movements each kind of money leaves, as it happens and through the migration. A payment's list reads "type kind amount, ...". */
@Tag("service")
@Tag("mariadb")
class MovementsTest {

    private static final Instant LOST_AT = Instant.parse("2026-01-31T23:59:30Z");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final Movements movements = store.engine.movements;

    @Test
    void money_is_listed_when_it_is_confirmed_and_again_when_it_comes_back() {
        Map<String, String> expected = new LinkedHashMap<>();
        expected.put(desk.paymentOf(desk.succeeded()), "paid refund 1500");
        expected.put(desk.paymentOf(desk.failed()), "");
        expected.put(desk.paymentOf(desk.provenWrongAmount(1_501)), "paid refund 1501");
        expected.put(desk.paymentOf(desk.provenWrongAmount(1_501, Status.PENDING)), "");
        expected.put(
                desk.paymentOf(PaidAnotherWayTest.paid(store, RefundState.RETURNED)),
                "paid refund 1500, returned refund -1500, paid manual_payout 1500");
        long paidAfterAll = store.returned(desk.succeeded());
        decide(store.reviewState(paidAfterAll).outflows().getFirst().id(), OutflowState.CONFIRMED);
        expected.put(desk.paymentOf(paidAfterAll), "paid refund 1500, returned refund -1500, paid refund 1500");
        expected.put(after(payment -> desk.outside(payment, 700, false)), "");
        expected.put(
                after(payment -> report(payment, 700, Status.PENDING, Status.SUCCEEDED, Status.FAILED)),
                "paid external_refund 700, returned external_refund -700");
        expected.put(after(payment -> report(payment, 700, Status.PENDING, Status.FAILED)), "");
        expected.put(after(payment -> desk.dispute(payment, Dispute.Status.OPEN)), "");
        expected.put(
                after(payment -> {
                    dispute(payment, Dispute.Status.LOST, LOST_AT);
                    dispute(payment, Dispute.Status.WON, LOST_AT.plusSeconds(60));
                }),
                "paid chargeback 1500, returned chargeback -1500");
        expected.put(
                after(payment -> desk.waiting(desk.proposal(
                        payment, Resolution.RECORD_TRANSFER, new Details(null, 900L, null, null, null, null)))),
                "");
        expected.put(
                after(payment -> decide(desk.outside(payment, 700, true), OutflowState.REVERSED)),
                "paid external_refund 700, corrected external_refund -700");
        assertLists(expected);
        assertThat(all())
                .filteredOn(movement -> movement.kind() == MovementKind.CHARGEBACK)
                .map(MovementEntry::occurredAt)
                .containsExactly(LOST_AT, LOST_AT.plusSeconds(60));
        List<Instant> times = movements.ofPayment(StoreFixture.SHOP, desk.paymentOf(paidAfterAll)).stream()
                .map(MovementEntry::recordedAt)
                .toList();

        store.asOwner("DELETE FROM money_movements");
        store.asOwner(Scripts.statements("db/migration/V4__inbox_movements_corrections.sql").stream()
                .filter(statement -> statement.startsWith("INSERT INTO money_movements"))
                .findAny()
                .orElseThrow());

        assertLists(expected);
        assertThat(movements.ofPayment(StoreFixture.SHOP, desk.paymentOf(paidAfterAll)))
                .map(MovementEntry::recordedAt)
                .isSorted()
                .doesNotHaveDuplicates()
                .allMatch(time -> time.isBefore(times.getLast()));
    }

    @Test
    void corrections_append_rows_and_keep_the_time_at_which_the_money_moved() {
        Instant madeAt = Instant.parse("2026-01-31T23:00:00Z");
        Reports.prove(
                store,
                new ReportedRefund("early", List.of("debit-late"), new Money(3_000, "USD"), Status.SUCCEEDED, madeAt));
        store.paymentIntake.register(new Payment(
                StoreFixture.SHOP,
                "late",
                new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-late"),
                new Money(10_000, "EUR")));
        MovementEntry first = movements.ofPayment(StoreFixture.SHOP, "late").getFirst();

        Reports.prove(
                store, new ReportedRefund("early", List.of("debit-late"), new Money(2_500, "EUR"), Status.SUCCEEDED));
        assertThat(movements.ofPayment(StoreFixture.SHOP, "late")).startsWith(first);
        desk.apply(desk.proposal("late", Resolution.MOVE_PAYMENT, Details.forMoveTo(new Caller("kiosk"))));

        assertLists(
                Map.of(
                        "late",
                        "paid external_refund 3000, corrected external_refund -3000, corrected external_refund 2500, corrected external_refund -2500"));
        assertThat(movements.ofPayment(new Caller("kiosk"), "late"))
                .map(MovementEntry::amountMinor)
                .containsExactly(2_500L);
        assertThat(all())
                .allMatch(movement -> movement.occurredAt().equals(madeAt)
                        && movement.providerPaymentId().equals("debit-late"))
                .map(MovementEntry::currency)
                .containsExactly("USD", "USD", "EUR", "EUR", "EUR");
    }

    @Test
    void missing_movements_are_reported() {
        desk.succeeded();
        store.asOwner("DELETE FROM money_movements");
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .map(ConsistencyCheck.Inconsistency::what)
                .containsExactly("money_movements");
    }

    @Test
    void reader_waits_for_a_movement_whose_commit_is_late() {
        desk.succeeded();

        CompletableFuture<List<MovementEntry>> read = store.transactions.write(sql -> {
            sql.execute("""
                    INSERT INTO money_movements (outflow_id, kind, type, caller, payment_id, amount_minor, currency, recorded_at, occurred_at)
                    SELECT outflow_id, kind, type, caller, payment_id, 1, currency, '2026-01-01', occurred_at FROM money_movements""");
            var reading = CompletableFuture.supplyAsync(this::all);
            Blocked.untilWaiting(store, reading);
            return reading;
        });

        assertThat(read.join()).map(MovementEntry::amountMinor).containsExactly(1L, 1_500L);
    }

    @Test
    void return_that_a_settlement_file_reveals_occurred_at_the_time_in_the_file() {
        String payment = store.payment();
        Reports.prove(
                store,
                new ReportedRefund(
                        "re-" + payment,
                        List.of("debit-" + payment),
                        new Money(700, "EUR"),
                        Status.SUCCEEDED,
                        LOST_AT.minusSeconds(60)));
        var files = store.engine.settlementFiles;
        long file = files.beginUpload(
                        new SettlementFile.Content(
                                StoreFixture.LEDGER, StoreFixture.ACCOUNT, "", "plain", "", 1, null, null, null, null),
                        "ann")
                .id();
        files.addLines(
                file,
                0,
                List.of(new SettlementLine(
                        1,
                        null,
                        "re-" + payment,
                        new Money(700, "EUR"),
                        SettlementLine.Status.RETURNED,
                        List.of(),
                        "",
                        false,
                        LOST_AT)));
        files.markStored(file);

        report(payment, 700, Status.FAILED);

        assertThat(all()).map(MovementEntry::occurredAt).containsExactly(LOST_AT.minusSeconds(60), LOST_AT);
    }

    private List<MovementEntry> all() {
        return movements
                .page(Scope.ALL, RefundFilter.ofPeriod(null, null), Movements.Order.OLDEST_FIRST, null, 100)
                .items();
    }

    private String after(Consumer<String> steps) {
        String payment = store.payment();
        steps.accept(payment);
        return payment;
    }

    private void report(String payment, long minor, Status... statuses) {
        for (Status status : statuses) {
            Reports.prove(
                    store,
                    new ReportedRefund("re-" + payment, List.of("debit-" + payment), new Money(minor, "EUR"), status));
        }
    }

    private void dispute(String payment, Dispute.Status status, Instant at) {
        var dispute = new Dispute("dp-" + payment, List.of("debit-" + payment), status, new Money(1_500, "EUR"), at);
        store.engine.evidenceInbox.store(Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false), dispute);
    }

    private void decide(long outflow, OutflowState state) {
        store.transactions.write(sql -> {
            LockedOutflow locked = LockedOutflow.lock(sql, outflow);
            locked.setStatus(locked.outflow().status().afterOperatorDecision(state));
            return locked.save();
        });
    }

    private void assertLists(Map<String, String> expected) {
        expected.forEach((payment, list) -> assertThat(movements.ofPayment(StoreFixture.SHOP, payment).stream()
                        .map(movement ->
                                movement.type().word() + " " + movement.kind().word() + " " + movement.amountMinor())
                        .collect(Collectors.joining(", ")))
                .as(payment)
                .isEqualTo(list));
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }
}
