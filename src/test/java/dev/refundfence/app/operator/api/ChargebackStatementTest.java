package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settlement.SeededBooks;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.provider.Dispute;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What a statement says about chargebacks, and what they do to our records. Nothing is looked up here. */
@Tag("service")
@Tag("slow")
class ChargebackStatementTest {

    private static final String ACCOUNT = "acct_2/test";
    private static final String HEADER =
            "balance_transaction_id,reporting_category,source_id,gross,currency,charge_id,payment_intent_id\n";
    private static final Money WHOLE = new Money(4_700, "SEK");

    private final ReviewApiFixture fixture = ReviewApiFixture.shared();
    private final String name = UUID.randomUUID().toString().replace("-", "");

    @Test
    void chargeback_is_a_discrepancy_until_the_provider_confirms_it() throws SQLException {
        register(false);

        long file = upload(chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
        assertThat(statement(file).path("totals").toString()).doesNotContain("SEK");
        report(Dispute.Status.LOST, WHOLE);
        assertThat(differences(file)).isEmpty();
    }

    @Test
    void chargeback_on_a_fully_refunded_payment_is_a_discrepancy() throws SQLException {
        register(true);

        long file = upload(row("txn_r", "refund", "re_", "-47.00") + chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(statement(file).path("totals").valueStream())
                .filteredOn(total -> total.path("currency").asString().equals("SEK"))
                .map(total -> total.at("/refunded_in_file/minor").asLong())
                .containsExactly(4_700L);
    }

    @Test
    void winning_a_dispute_clears_its_chargeback_but_not_a_second_chargeback() throws SQLException {
        register(false);

        long file = upload(row("txn_back", "dispute_reversal", "du_", "47.00") + chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
        report(Dispute.Status.WON, WHOLE);
        assertThat(differences(file)).isEmpty();
        assertThat(differences(upload(chargeback(2)))).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
    }

    @Test
    void chargeback_that_arrives_after_we_won_the_dispute_is_a_discrepancy() throws SQLException {
        register(false);
        upload(row("txn_back", "dispute_reversal", "du_", "47.00"));
        report(Dispute.Status.WON, WHOLE);

        assertThat(differences(upload(chargeback(2)))).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
    }

    @Test
    void dismissing_one_chargeback_does_not_hide_a_second_one() throws SQLException {
        register(false);
        upload(chargeback(1) + row("txn_back", "dispute_reversal", "du_", "47.00"));
        long file = upload(chargeback(2));

        dismiss();

        assertThat(differences(file)).containsExactly("chargeback open");
    }

    @Test
    void chargeback_with_an_unexpected_amount_is_flagged_until_an_operator_explains_it() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, new Money(700, "SEK"));
        long file = upload(chargeback(1));
        assertThat(differences(file)).containsExactly("other_amount open");

        String body = "{\"provider_refund_id\":\"du_%s\",\"digest\":\"%s\",\"reason\":\"asked\"}"
                .formatted(name, ours(file).getFirst().path("digest").asString());
        fixture.as("ann").post("/operator/v1/settlements/" + file + "/explanations", body);

        assertThat(differences(file)).containsExactly("other_amount");
    }

    @Test
    void uploading_a_file_again_does_not_reopen_a_chargeback_that_an_operator_dismissed() throws SQLException {
        register(false);
        long file = upload(chargeback(1));

        dismiss();
        upload(chargeback(1) + "\n");

        assertThat(differences(file)).isEmpty();
        assertThat(outflow()).isEqualTo("reversed 4700");

        assertThat(differences(upload(chargeback(2)))).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
    }

    @Test
    void dismissed_chargeback_is_reopened_when_a_new_file_corrects_its_payment_id() throws SQLException {
        register(false);
        uploadForWrongPayment();
        dismiss();

        long file = upload(chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
    }

    @Test
    void dismissed_chargeback_is_reopened_when_a_new_file_corrects_its_amount() throws SQLException {
        register(false);
        upload(chargeback(1).replace("47.00", "0.01"));
        dismiss();

        assertThat(differences(upload(chargeback(1)))).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");

        dismiss();
        upload(chargeback(1) + "\n");
        assertThat(outflow()).isEqualTo("reversed 4700");
    }

    @Test
    void chargeback_keeps_its_payment_id_even_if_its_reversal_has_a_different_one() {
        upload(chargeback(1));

        upload(row("txn_back", "dispute_reversal", "du_", "47.00")
                .replace("ch_", "ch_wrong")
                .replace("pi_", "pi_wrong"));

        assertThat(fixture.sql
                        .sql(
                                "SELECT CONCAT_WS(' ', provider_payment_id, other_payment_id) FROM outflows WHERE reference = ?")
                        .param("du_" + name)
                        .query(String.class)
                        .single())
                .contains("pi_" + name);
    }

    @Test
    void dismissed_chargeback_is_flagged_again_if_it_appears_in_a_new_file() throws SQLException {
        long wrong = uploadForWrongPayment();
        String body = "{\"provider_refund_id\":\"du_%s\",\"digest\":\"%s\",\"reason\":\"wrong file\"}"
                .formatted(name, ours(wrong).getFirst().path("digest").asString());
        fixture.as("ann").post("/operator/v1/settlements/" + wrong + "/explanations", body);
        dismiss();

        long file = fixture.as("ann").upload("cards", HEADER.replace("payment_intent_id", "other") + chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
    }

    @Test
    void chargeback_listed_under_two_payments_triggers_provider_lookup() throws SQLException {
        register(false);
        uploadForWrongPayment();

        long file = upload(chargeback(1));

        assertThat(fixture.sql
                        .sql("SELECT payment_id FROM payments WHERE payment_id = ? AND read_due_at IS NOT NULL")
                        .param(name)
                        .query(String.class)
                        .list())
                .as("a read of the right payment is due")
                .containsExactly(name);
        report(Dispute.Status.LOST, WHOLE);
        assertThat(outflow()).startsWith("confirmed 4700");
        assertThat(differences(file)).isEmpty();
    }

    @Test
    void chargeback_without_a_payment_id_is_a_discrepancy() {
        assertThat(differences(upload(chargeback(1)))).isEmpty();

        String unnamed =
                HEADER.replace("payment_intent_id", "other") + chargeback(2).replace("du_", "dp_");
        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void chargeback_reversal_that_matches_nothing_stays_unreconciled() {
        String unnamed =
                HEADER.replace("payment_intent_id", "other") + row("txn_back", "dispute_reversal", "du_", "47.00");

        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void chargeback_for_an_unknown_payment_stays_a_discrepancy_if_only_partly_reversed() {
        String unnamed = HEADER.replace("payment_intent_id", "other")
                + chargeback(1)
                + row("txn_back", "dispute_reversal", "du_", "20.00");

        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void reversal_does_not_cancel_out_a_chargeback_that_follows_it_in_the_file() {
        String header = HEADER.replace("payment_intent_id", "other");
        String back = row("txn_back", "dispute_reversal", "du_", "47.00");

        assertThat(differences(fixture.as("ann").upload("cards", header + back + chargeback(2))))
                .containsExactly("chargeback open");
    }

    @Test
    void partly_reversed_chargeback_matches_a_partly_lost_dispute() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, new Money(WHOLE.minor() - 2_000, WHOLE.currency()));

        assertThat(differences(upload(chargeback(1) + row("txn_back", "dispute_reversal", "du_", "20.00"))))
                .isEmpty();
    }

    @Test
    void several_chargeback_lines_can_add_up_to_one_lost_dispute() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, WHOLE);

        long file = upload(chargeback(1)
                + row("txn_back", "dispute_reversal", "du_", "15.00")
                + row("txn_rest", "dispute", "du_", "-15.00"));

        assertThat(differences(file)).isEmpty();
    }

    @Test
    void getting_only_part_of_the_money_back_after_winning_a_dispute_is_a_discrepancy() throws SQLException {
        register(false);
        report(Dispute.Status.WON, WHOLE);
        String lines = chargeback(1)
                + row("txn_back", "dispute_reversal", "du_", "47.00")
                + chargeback(2)
                + row("txn_part", "dispute_reversal", "du_", "20.00");
        upload(chargeback(1));
        report(Dispute.Status.WON, WHOLE);

        assertThat(differences(upload(lines))).containsExactly("chargeback open");
    }

    @Test
    void two_chargebacks_for_one_lost_dispute_are_reported_as_amount_mismatch() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, WHOLE);

        assertThat(differences(upload(chargeback(1) + chargeback(2)))).containsExactly("other_amount open");
    }

    @Test
    void chargeback_is_not_offset_by_reversal_dated_before_it() {
        String unnamed = HEADER.replace("payment_intent_id\n", "other,created_utc\n")
                + row("txn_back", "dispute_reversal", "du_", "47.00").replace("\n", ",2026-01-01 00:00:00\n")
                + chargeback(2).replace("\n", ",2026-03-01 00:00:00\n");

        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void most_recent_line_in_the_file_decides_whether_a_chargeback_appears_reversed() throws SQLException {
        register(false);
        String lines = chargeback(1).replace("\n", ",2026-01-01 00:00:00\n")
                + chargeback(2).replace("\n", ",2026-03-01 00:00:00\n")
                + row("txn_back", "dispute_reversal", "du_", "47.00").replace("\n", ",2026-04-01 00:00:00\n");

        fixture.as("ann").upload("cards", HEADER.replace("\n", ",created_utc\n") + lines);

        assertThat(fixture.sql
                        .sql("SELECT hint FROM outflows WHERE reference = ?")
                        .param("du_" + name)
                        .query(String.class)
                        .single())
                .isEqualTo("failed");
    }

    @Test
    void unknown_refund_that_the_bank_returned_is_a_discrepancy() throws SQLException {
        register(false);

        assertThat(differences(upload(row("txn_back", "refund_failure", "re_", "47.00"))))
                .containsExactly("not_in_books open");
        assertThat(differences(upload(row("txn_out", "refund", "re_", "-47.00"))))
                .containsExactly("not_booked_yet open");
    }

    private void dismiss() {
        fixture.sql
                .sql("UPDATE outflows SET state = 'reversed', overruled = TRUE, hint = NULL, hinted_at = NULL,"
                        + " next_lookup_at = NULL, reversed_at = UTC_TIMESTAMP(6) WHERE reference = ?")
                .param("du_" + name)
                .update();
    }

    private void register(boolean refunded) throws SQLException {
        try (SeededBooks books = new SeededBooks(fixture.access, "cards", ACCOUNT)) {
            books.payment(name, "pi_" + name, WHOLE);
            if (refunded) {
                books.refund(name, "re_" + name, "succeeded", WHOLE, Instant.now());
            }
        }
    }

    private long uploadForWrongPayment() throws SQLException {
        try (SeededBooks books = new SeededBooks(fixture.access, "cards", ACCOUNT)) {
            books.payment("wrong-" + name, "pi_wrong" + name, WHOLE);
        }
        return upload(chargeback(1).replace("ch_", "ch_wrong").replace("pi_", "pi_wrong"));
    }

    private void report(Dispute.Status status, Money amount) {
        fixture.engine.evidenceInbox.store(
                Reports.webhooks("cards", ACCOUNT, true),
                new Dispute("du_" + name, List.of("pi_" + name), status, amount, null));
    }

    private String chargeback(int entry) {
        return row("txn_" + entry, "dispute", "du_", "-47.00");
    }

    private String row(String entry, String category, String prefix, String gross) {
        return String.join(",", entry, category, prefix + name, gross, "sek", "ch_" + name, "pi_" + name) + "\n";
    }

    private long upload(String rows) {
        return fixture.as("ann").upload("cards", HEADER + rows);
    }

    private String outflow() {
        return fixture.sql
                .sql("SELECT CONCAT_WS(' ', state, amount_minor, IF(next_lookup_at IS NULL, NULL, 'due'))"
                        + " FROM outflows WHERE kind = 'dispute' AND payment_id = ?")
                .param(name)
                .query(String.class)
                .single();
    }

    private JsonNode statement(long file) {
        return fixture.as("vera")
                .get("/operator/v1/settlements/" + file + "/statement")
                .body();
    }

    private List<JsonNode> ours(long file) {
        return statement(file)
                .required("differences")
                .valueStream()
                .filter(found -> found.path("provider_refund_id").asString().endsWith(name))
                .toList();
    }

    private List<String> differences(long file) {
        return ours(file).stream()
                .map(found ->
                        found.path("name").asString() + (found.path("open").asBoolean() ? " open" : ""))
                .toList();
    }
}
