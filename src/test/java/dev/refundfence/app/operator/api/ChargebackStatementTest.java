package dev.refundfence.app.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settlement.SeededBooks;
import dev.refundfence.core.Money;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.inbox.EvidenceInbox;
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
    void chargeback_counts_and_is_open_until_the_provider_confirms_it() throws SQLException {
        register(false);

        long file = upload(chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
        assertThat(statement(file).path("totals").toString()).doesNotContain("SEK");
        report(Dispute.Status.LOST, WHOLE);
        assertThat(differences(file)).isEmpty();
    }

    @Test
    void chargeback_is_open_beside_our_refund_of_the_whole_payment() throws SQLException {
        register(true);

        long file = upload(row("txn_r", "refund", "re_", "-47.00") + chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(statement(file).path("totals").valueStream())
                .filteredOn(total -> total.path("currency").asString().equals("SEK"))
                .map(total -> total.at("/refunded_in_file/minor").asLong())
                .containsExactly(4_700L);
    }

    @Test
    void reversal_in_a_file_closes_nothing_and_a_second_chargeback_counts_after_a_win() throws SQLException {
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
    void second_chargeback_counts_although_the_file_with_the_first_is_missing() throws SQLException {
        register(false);
        upload(row("txn_back", "dispute_reversal", "du_", "47.00"));
        report(Dispute.Status.WON, WHOLE);

        assertThat(differences(upload(chargeback(2)))).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
    }

    @Test
    void second_chargeback_stays_open_if_operators_then_dismiss_the_first() throws SQLException {
        register(false);
        upload(chargeback(1) + row("txn_back", "dispute_reversal", "du_", "47.00"));
        long file = upload(chargeback(2));

        dismiss();

        assertThat(differences(file)).containsExactly("chargeback open");
    }

    @Test
    void confirmed_dispute_of_another_amount_is_open_until_it_is_explained() throws SQLException {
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
    void chargeback_that_two_operators_have_dismissed_is_revived_only_by_a_further_chargeback() throws SQLException {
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
    void dismissal_on_a_payment_that_a_wrong_file_named_does_not_answer_the_right_file() throws SQLException {
        register(false);
        uploadForWrongPayment();
        dismiss();

        long file = upload(chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
        assertThat(outflow()).isEqualTo("reported 4700 due");
    }

    @Test
    void dismissal_of_a_wrong_amount_does_not_answer_the_right_one_but_a_second_dismissal_lasts() throws SQLException {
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
    void reversal_that_names_another_payment_does_not_take_the_chargeback_from_an_unregistered_one() {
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
    void explanation_of_a_wrong_file_does_not_answer_one_that_names_no_payment() throws SQLException {
        long wrong = uploadForWrongPayment();
        String body = "{\"provider_refund_id\":\"du_%s\",\"digest\":\"%s\",\"reason\":\"wrong file\"}"
                .formatted(name, ours(wrong).getFirst().path("digest").asString());
        fixture.as("ann").post("/operator/v1/settlements/" + wrong + "/explanations", body);
        dismiss();

        long file = fixture.as("ann").upload("cards", HEADER.replace("payment_intent_id", "other") + chargeback(1));

        assertThat(differences(file)).containsExactly("chargeback open");
    }

    @Test
    void chargeback_that_counts_for_another_payment_causes_a_read_of_the_one_that_is_named() throws SQLException {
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
    void chargeback_of_another_payment_is_no_difference_unless_the_file_does_not_name_the_payment() {
        assertThat(differences(upload(chargeback(1)))).isEmpty();

        String unnamed =
                HEADER.replace("payment_intent_id", "other") + chargeback(2).replace("du_", "dp_");
        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void reversal_that_names_no_payment_is_open_if_no_file_has_its_chargeback() {
        String unnamed =
                HEADER.replace("payment_intent_id", "other") + row("txn_back", "dispute_reversal", "du_", "47.00");

        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void chargeback_that_names_no_payment_stays_open_after_the_reversal_of_a_part() {
        String unnamed = HEADER.replace("payment_intent_id", "other")
                + chargeback(1)
                + row("txn_back", "dispute_reversal", "du_", "20.00");

        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void chargeback_and_reversal_that_name_no_payment_cancel_out_only_by_their_dates() {
        String header = HEADER.replace("payment_intent_id", "other");
        String back = row("txn_back", "dispute_reversal", "du_", "47.00");

        assertThat(differences(fixture.as("ann").upload("cards", header + back + chargeback(2))))
                .containsExactly("chargeback open");
    }

    @Test
    void partly_won_dispute_agrees_with_a_loss_of_the_rest() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, new Money(WHOLE.minor() - 2_000, WHOLE.currency()));

        assertThat(differences(upload(chargeback(1) + row("txn_back", "dispute_reversal", "du_", "20.00"))))
                .isEmpty();
    }

    @Test
    void so_does_a_whole_loss_after_a_part_had_come_back() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, WHOLE);

        long file = upload(chargeback(1)
                + row("txn_back", "dispute_reversal", "du_", "15.00")
                + row("txn_rest", "dispute", "du_", "-15.00"));

        assertThat(differences(file)).isEmpty();
    }

    @Test
    void second_chargeback_that_is_only_partly_reversed_stays_open_after_a_win() throws SQLException {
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
    void two_chargebacks_without_a_reversal_are_more_than_one_loss() throws SQLException {
        register(false);
        report(Dispute.Status.LOST, WHOLE);

        assertThat(differences(upload(chargeback(1) + chargeback(2)))).containsExactly("other_amount open");
    }

    @Test
    void reversal_does_not_cancel_a_later_chargeback_that_names_no_payment() {
        String unnamed = HEADER.replace("payment_intent_id\n", "other,created_utc\n")
                + row("txn_back", "dispute_reversal", "du_", "47.00").replace("\n", ",2026-01-01 00:00:00\n")
                + chargeback(2).replace("\n", ",2026-03-01 00:00:00\n");

        assertThat(differences(fixture.as("ann").upload("cards", unnamed))).containsExactly("chargeback open");
    }

    @Test
    void reversal_is_a_hint_if_it_is_newer_than_two_chargebacks() throws SQLException {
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
    void return_that_only_a_file_reports_stays_open() throws SQLException {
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
        new EvidenceInbox(fixture.bean(Transactions.class))
                .store(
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
