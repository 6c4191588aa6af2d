package dev.refundfence.ledger.book;

import dev.refundfence.ledger.TestLedger;
import org.junit.jupiter.api.Tag;

@Tag("service")
@Tag("long")
@Tag("mariadb")
class SchemaRulesOnMariaDbTest extends SchemaRules {

    SchemaRulesOnMariaDbTest() {
        super(TestLedger.onMariaDb());
    }
}
