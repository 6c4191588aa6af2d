package dev.refundfence.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.rules.BeginAnswer.Begun;
import dev.refundfence.rules.BeginAnswer.Refused;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.store.database.DatabaseChecks;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What differs on MariaDB, which has no server identity. {@code ./refunds test --daily mariadb} repeats the other tests on it. */
@Tag("service")
@Tag("long")
@Tag("mariadb")
class MariaDbTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @BeforeAll
    static void onlyOnMariaDb() {
        assumeTrue(DatabaseServer.shared().isMariaDb(), "needs -Ddatabase.embedded=true");
    }

    @Test
    void start_up_says_that_a_change_of_the_server_is_not_watched() {
        assertThat(new DatabaseChecks(store.transactions, store.login()).run())
                .singleElement()
                .asString()
                .contains("MariaDB");
    }

    @Test
    void tables_that_came_from_a_mysql_begin_no_send_because_commits_may_be_lost() {
        store.rows.execute("INSERT INTO database_identity (id, server_uuid, noted_at)"
                + " VALUES (1, 'a server_uuid', UTC_TIMESTAMP(6))");
        Fence send = store.held();
        assertThat(store.begin(send, NextAction.SEND)).isEqualTo(new Refused(StopReason.DATABASE_CHANGED));
        assertThat(store.begin(store.takenOver(send), NextAction.RECONCILE)).isInstanceOf(Begun.class);
    }
}
