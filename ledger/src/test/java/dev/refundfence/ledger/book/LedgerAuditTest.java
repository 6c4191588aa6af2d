package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.LedgerAudit.Difference;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each test corrupts only the rows of its own caller. */
@Tag("service")
class LedgerAuditTest {

    private final TestLedger ledger = TestLedger.shared();
    private final Shop shop = Shop.with(ledger, 1000);

    @BeforeEach
    void bookSampleEntries() {
        shop.open("other", "TWD", 0);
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
        shop.assertConsistent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            UPDATE wallets SET balance_minor = 661    | account_id = 'wallet' | balance_minor of a wallet | wallet   | 661   | 660
            UPDATE wallet_tx SET refunded_minor = 199 | tx_id = 'pay-1'       | refunded_minor of a debit | pay-1    | 199   | 200
            UPDATE wallet_tx SET pending_minor = 19   | tx_id = 'pay-5'       | pending_minor of a debit  | pay-5    | 19    | 20
            UPDATE wallet_tx SET settled_at = NULL    | tx_id = 'pay-4'       | settlements of a debit    | pay-4    | 0     | 1
            DELETE FROM wallet_tx                     | tx_id = 'settle-4'    | settlements of a debit    | pay-4    | 1     | 0
            UPDATE wallet_tx SET account_id = 'other' | tx_id = 'settle-4'    | ref_tx of an entry        | settle-4 | pay-4 | no such debit of the same wallet
            DELETE FROM wallet_tx                     | tx_id = 'pay-3'       | ref_tx of an entry        | refund-3 | pay-3 | no such debit of the same wallet
            """)
    void reports_exactly_the_corrupted_value(
            String change, String row, String what, String id, String stored, String recomputed) throws SQLException {
        assertThat(differencesAfter(change, row))
                .containsExactly(new Difference(what, shop.caller() + "/" + id, stored, recomputed));
    }

    @Test
    void detects_entry_with_missing_wallet() throws SQLException {
        assertThat(differencesAfter("DELETE FROM wallets", "account_id = 'wallet'"))
                .map(Difference::whatDiffers)
                .contains("account_id of an entry");
    }

    private List<Difference> differencesAfter(String change, String row) throws SQLException {
        try (Connection session = ledger.session();
                Statement statement = session.createStatement()) {
            statement.execute(change + " WHERE " + row + " AND caller = '" + shop.caller() + "'");
            session.commit();
        }
        return ledger.audit().findDifferences().stream()
                .filter(difference -> difference.identity().startsWith(shop.caller() + "/"))
                .toList();
    }
}
