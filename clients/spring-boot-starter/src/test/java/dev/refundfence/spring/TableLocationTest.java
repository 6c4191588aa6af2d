package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the cases that involve a second database server, which {@link SendsOrThrowsTest} does not have. */
class TableLocationTest {

    private final TableLocation relays = new TableLocation("shop", "db-1", "jdbc:mysql://db/shop?password=hush");

    @Test
    void table_counts_as_the_same_table_after_a_database_failover() {
        assertThat(new TableLocation("shop", "db-2", relays.login()).isSameTableAs(relays))
                .isTrue();
    }

    @Test
    void tables_with_same_name_on_unrelated_servers_count_as_different() {
        assertThat(new TableLocation("shop", "db-2", "jdbc:mysql://tenant-b/shop").isSameTableAs(relays))
                .isFalse();
    }

    @Test
    void to_string_hides_the_password() {
        assertThat(relays.toString()).doesNotContain("hush");
    }
}
