package dev.refundfence.spring;

import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("service")
@Tag("slow")
@Tag("mariadb")
class OutboxUpgradeOnMysqlTest extends OutboxUpgradeSuite {

    private final SchemaAccess schema = DatabaseServer.shared().freshSchema();

    // Without a pool, a script that stops halfway loses its connection and its lock, as a killed instance does.
    private final DataSource database =
            new DriverManagerDataSource(schema.url(), schema.migrationUser(), schema.migrationPassword());

    @Override
    DataSource database() {
        return database;
    }

    @Override
    Dialect dialect() {
        return Dialect.MYSQL;
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.2.0"})
    void instances_can_start_together(String version) throws Exception {
        assertInstancesCanStartTogether(version);
    }
}
