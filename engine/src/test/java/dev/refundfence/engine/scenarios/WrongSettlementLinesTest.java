package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.SettlementLine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A true line says that 30.00 has left the payment {@code late}. Nothing that a wrong line or booking says may hide that. */
@Tag("service")
@Tag("slow")
class WrongSettlementLinesTest extends ReadablePayment {
    private final String late = "late-" + provider.name;
    private final String id = "re-" + provider.name;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void provider_is_queried_if_settlement_rows_list_one_refund_under_two_payments(boolean trueLineFirst) {
        String wrong = "wrong-" + provider.name;
        books.importLine(line(trueLineFirst ? late : wrong, Status.SUCCEEDED));
        books.importLine(line(trueLineFirst ? wrong : late, Status.SUCCEEDED));

        register(late);
        register(wrong);

        assertThat(waitedFor(trueLineFirst ? wrong : late)).containsExactly("refund");
        assertThat(waitedFor(trueLineFirst ? late : wrong)).containsExactly("read");
    }

    @Test
    void newly_registered_payment_is_fetched_if_settlement_rows_about_it_conflict() {
        books.importLine(line(provider.name, Status.SUCCEEDED));
        books.importLine(line(late, Status.SUCCEEDED));

        register(late);

        assertThat(waitedFor(late)).containsExactly("read");
    }

    @Test
    void refund_listed_as_failed_then_succeeded_is_verified_with_provider() {
        books.importLine(line(late, Status.FAILED));
        books.importLine(line(late, Status.SUCCEEDED));

        register(late);

        assertThat(waitedFor(late)).containsExactly("refund");
    }

    @Test
    void refund_still_reduces_the_balance_after_a_settlement_row_omits_its_payment_id() {
        books.importLine(line(late, Status.SUCCEEDED));
        books.importLine(new ReportedRefund(id, List.of("charge-" + late), THIRTY, Status.SUCCEEDED));

        register(late);

        assertThat(outside(late)).isEqualTo(3_000);
    }

    @Test
    void provider_is_queried_if_a_settlement_row_contradicts_an_operator() {
        refundInDashboard();
        long job = books.accept(3_000);
        turn(job);
        register(late);
        assertThat(books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(id, null)))
                .isInstanceOf(ResolutionResult.Applied.class);

        var files = books.engine.settlementFiles;
        SettlementFile file = files.beginUpload(
                new SettlementFile.Content(
                        LEDGER, provider.name, "0".repeat(64), "plain", "day.csv", 1, null, null, null, null),
                "ann");
        files.addLines(
                file.id(),
                0,
                List.of(new SettlementLine(
                        1, null, id, THIRTY, SettlementLine.Status.SUCCEEDED, List.of(late), "", false, null)));
        files.markStored(file.id());
        files.compareAndStoreEvidence(file);

        assertThat(waitedFor(late)).containsExactly("read");
    }

    @Test
    void provider_is_queried_if_a_settlement_row_lists_a_refund_under_an_unknown_payment() {
        books.importLine(line(late, Status.SUCCEEDED));
        books.importLine(
                new ReportedRefund(id, List.of("wrong-" + provider.name, "charge-" + late), THIRTY, Status.SUCCEEDED));

        register(late);

        assertThat(waitedFor(late)).containsExactly("read");
    }

    @Test
    void provider_is_queried_if_a_settlement_row_lists_a_refund_under_the_wrong_payment() {
        register(late);
        books.importLine(new ReportedRefund(id, List.of(provider.name, "charge-" + late), THIRTY, Status.SUCCEEDED));

        books.importLine(line(late, Status.SUCCEEDED));

        assertThat(waitedFor(late)).containsExactly("read");
    }

    @Test
    void refund_listed_under_two_payments_is_not_deducted_from_both() {
        books.importLine(line(provider.name, Status.SUCCEEDED));
        books.importLine(line(late, Status.SUCCEEDED));
        register(late);
        assertThat(outside(late)).isZero();

        books.lookUp();

        assertThat(waitedFor(late)).isEmpty();
    }

    private long outside(String payment) {
        return books.transactions.read(sql -> sql.fetchValue(PAYMENTS.EXTERNAL_MINOR, PAYMENTS.PAYMENT_ID.eq(payment)));
    }

    private ReportedRefund line(String payment, Status status) {
        return new ReportedRefund(id, List.of(payment, "charge-" + payment), THIRTY, status);
    }

    private void register(String payment) {
        store.paymentIntake.register(new Payment(
                SHOP,
                payment,
                new Payment.ProviderRef(LEDGER, provider.name, payment),
                new Money(OnePayment.CAPTURED, "EUR")));
    }

    /** What stops the payment's sends until a call, which is due, has answered: the kinds of its outflows, and a read. */
    private List<String> waitedFor(String payment) {
        return books.transactions.read(sql -> sql.fetch(
                        "SELECT kind FROM outflows WHERE payment_id = ? AND state = 'reported' AND next_lookup_at IS NOT NULL"
                                + " UNION ALL SELECT 'read' FROM payments JOIN read_requests USING (provider, provider_account, provider_payment_id)"
                                + " WHERE payment_id = ? AND read_due_at IS NOT NULL",
                        payment,
                        payment)
                .getValues(0, String.class));
    }
}
