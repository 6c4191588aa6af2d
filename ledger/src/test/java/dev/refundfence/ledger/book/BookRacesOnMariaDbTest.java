package dev.refundfence.ledger.book;

import dev.refundfence.ledger.TestLedger;
import org.junit.jupiter.api.Tag;

@Tag("service")
@Tag("long")
@Tag("mariadb")
class BookRacesOnMariaDbTest extends BookRaces {

    BookRacesOnMariaDbTest() {
        super(TestLedger.onMariaDb());
    }
}
