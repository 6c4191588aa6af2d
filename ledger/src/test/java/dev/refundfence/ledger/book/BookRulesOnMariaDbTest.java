package dev.refundfence.ledger.book;

import dev.refundfence.ledger.TestLedger;
import org.junit.jupiter.api.Tag;

@Tag("service")
@Tag("long")
@Tag("mariadb")
class BookRulesOnMariaDbTest extends BookRules {

    BookRulesOnMariaDbTest() {
        super(TestLedger.onMariaDb());
    }
}
