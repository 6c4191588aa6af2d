package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.LedgerAudit.Difference;
import dev.refundfence.services.DatabaseServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses its own ledger, because it corrupts rows that other tests would audit. */
@Tag("service")
class LedgerAuditTest {

    private static TestLedger ledger;

    @BeforeAll
    static void start() {
        ledger = TestLedger.start(DatabaseServer.shared().freshSchema());
    }

    @AfterAll
    static void stop() {
        ledger.close();
    }

    private final Shop shop = Shop.with(ledger, 1000);

    private void bookSampleEntries() {
        shop.book(shop.debit("pay-1", 500));
        shop.book(shop.debit("pay-2", 5000));
        shop.book(shop.refund("refund-1", "pay-1", 200));
        shop.book(shop.refund("refund-2", "pay-1", 900));
        shop.book(shop.refund("refund-3", "pay-3", 100));
        shop.book(shop.debit("pay-4", 10));
        shop.book(shop.settlement("settle-4", "pay-4"));
        shop.book(shop.debit("pay-5", 30));
        shop.bookPending("refund-5", "pay-5", 20);
        shop.book(shop.refund("refund-6", "pay-5", 10));
        shop.returnRefund("refund-6");
    }

    @Test
    void audit_finds_no_differences_in_consistent_ledger() {
        bookSampleEntries();
        assertThat(ledger.audit().findDifferences()).noneMatch(this::isMine);
    }

    @Test
    void detects_tampered_balance() throws SQLException {
        damage("UPDATE wallets SET balance_minor = balance_minor + 1");
        assertFound(
                "balance_minor of a wallet: " + shop.caller() + "/wallet is stored as 661, but the entries give 660");
    }

    @Test
    void detects_tampered_refunded_total() throws SQLException {
        damage("UPDATE wallet_tx SET refunded_minor = 199 WHERE tx_id = 'pay-1'");
        assertFound(
                "refunded_minor of a debit: " + shop.caller() + "/pay-1 is stored as 199, but the entries give 200");
    }

    @Test
    void detects_tampered_total_of_pending_refunds() throws SQLException {
        damage("UPDATE wallet_tx SET pending_minor = 19 WHERE tx_id = 'pay-5'");
        assertFound("pending_minor of a debit: " + shop.caller() + "/pay-5 is stored as 19, but the entries give 20");
    }

    @Test
    void detects_a_settled_debit_that_is_not_marked_as_settled() throws SQLException {
        damage("UPDATE wallet_tx SET settled_at = NULL WHERE tx_id = 'pay-4'");
        assertFound("settlements of a debit: " + shop.caller() + "/pay-4 is stored as 0, but the entries give 1");
    }

    @Test
    void detects_debit_marked_settled_without_settlement_entry() throws SQLException {
        damage("DELETE FROM wallet_tx WHERE tx_id = 'settle-4'");
        assertFound("settlements of a debit: " + shop.caller() + "/pay-4 is stored as 1, but the entries give 0");
    }

    @Test
    void detects_a_settlement_recorded_in_a_different_wallet_than_its_debit() throws SQLException {
        shop.open("other", "TWD", 0);
        damage("UPDATE wallet_tx SET account_id = 'other' WHERE tx_id = 'settle-4'");
        assertFound("ref_tx of an entry: " + shop.caller()
                + "/settle-4 is stored as pay-4, but the entries give no such debit of the" + " same wallet");
    }

    @Test
    void detects_refund_with_missing_debit() throws SQLException {
        damage("DELETE FROM wallet_tx WHERE tx_id = 'pay-3'");
        assertFound("ref_tx of an entry: " + shop.caller()
                + "/refund-3 is stored as pay-3, but the entries give no such debit of the" + " same wallet");
    }

    @Test
    void detects_entry_with_missing_wallet() throws SQLException {
        damage("DELETE FROM wallets");
        assertThat(ledger.audit().findDifferences().stream()
                        .filter(this::isMine)
                        .map(Difference::whatDiffers))
                .contains("account_id of an entry");
    }

    private void damage(String sql) throws SQLException {
        bookSampleEntries();
        damageAll(sql + (sql.contains("WHERE") ? " AND" : " WHERE") + " caller = '" + shop.caller() + "'");
    }

    private static void damageAll(String sql) throws SQLException {
        try (Connection session = ledger.session();
                Statement statement = session.createStatement()) {
            statement.execute(sql);
            session.commit();
        }
    }

    private void assertFound(String difference) {
        assertThat(ledger.audit().findDifferences().stream()
                        .filter(this::isMine)
                        .map(Difference::toString))
                .containsExactly(difference);
    }

    private boolean isMine(Difference difference) {
        return difference.identity().startsWith(shop.caller() + "/");
    }
}
