package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup.DatabaseAdvice;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class DatabaseStartupTest {

    @ParameterizedTest
    @CsvSource({
        "1045, REFUNDS_DB_PASSWORD",
        "1142, ./refunds migrate",
        "1410, REFUNDS_DB_USER_HOSTS",
        "1290, primary",
        "1665, binlog_format=ROW",
        "1040, max_connections"
    })
    void server_that_answers_is_not_to_be_started_and_no_password_is_printed(int error, String fix) {
        String url = "jdbc:mysql://h/refunds?password=hidden";
        var failure = new IllegalStateException(new SQLException("refused at " + url, "HY000", error));

        assertThat(DatabaseAdvice.APPLICATION.toStartRefusal(url, failure).getMessage())
                .contains("refused at", fix)
                .doesNotContain("Start it", "hidden");
    }

    @Test
    @Tag("service")
    void user_of_a_fixed_host_gets_its_rights() throws SQLException {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        // Matches every IPv4 address, but is a different account from the one for '%'.
        String account = access.user() + "@'%.%'";
        try (Connection root = DatabaseServer.shared().connectAsAdministrator();
                Statement sql = root.createStatement()) {
            sql.execute("RENAME USER " + access.user() + " TO " + account);

            access.migrate(DatabaseStartup::migrate);

            JdbcClient application =
                    JdbcClient.create(new DriverManagerDataSource(access.url(), access.user(), access.password()));
            assertThat(application.sql("SELECT * FROM payments").query().listOfRows())
                    .isEmpty();
            sql.execute("DROP USER " + account);
        }
    }
}
