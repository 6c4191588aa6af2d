package dev.refundfence.spring;

import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class OutboxUpgradeOnH2Test extends OutboxUpgradeSuite {

    private final DataSource database = new DriverManagerDataSource("jdbc:h2:mem:upgrade;DB_CLOSE_DELAY=-1");

    @Override
    DataSource database() {
        return database;
    }

    @Override
    Dialect dialect() {
        return Dialect.H2;
    }
}
