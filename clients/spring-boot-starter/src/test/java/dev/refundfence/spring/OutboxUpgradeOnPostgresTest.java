package dev.refundfence.spring;

import java.io.IOException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("service")
@Tag("slow")
class OutboxUpgradeOnPostgresTest extends OutboxUpgradeSuite {

    private final PostgresServer server = new PostgresServer();
    private final DriverManagerDataSource database = new DriverManagerDataSource();

    @BeforeAll
    void startServer() throws IOException, InterruptedException {
        List<String> login = server.start();
        database.setUrl(login.get(0));
        database.setUsername(login.get(1));
        database.setPassword(login.get(2));
    }

    @AfterAll
    void stopServer() throws IOException, InterruptedException {
        server.stop();
    }

    @Override
    DataSource database() {
        return database;
    }

    @Override
    Dialect dialect() {
        return Dialect.POSTGRESQL;
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void instances_can_start_together(String version) throws Exception {
        assertInstancesCanStartTogether(version);
    }
}
