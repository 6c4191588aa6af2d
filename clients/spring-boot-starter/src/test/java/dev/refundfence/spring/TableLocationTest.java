package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The rules that need a second server, which {@link SendsOrThrowsTest} lacks. */
class TableLocationTest {

    private final TableLocation relays = new TableLocation("shop", "db-1", "jdbc:mysql://db/shop?password=hush");

    @Test
    void a_failover_keeps_the_table() {
        assertThat(new TableLocation("shop", "db-2", relays.login()).isSameTableAs(relays))
                .isTrue();
    }

    @Test
    void a_database_of_the_same_name_on_a_tenants_server_is_another_table() {
        assertThat(new TableLocation("shop", "db-2", "jdbc:mysql://tenant-b/shop").isSameTableAs(relays))
                .isFalse();
    }

    @Test
    void an_error_message_shows_no_login() {
        assertThat(relays.toString()).doesNotContain("hush");
    }
}
