package dev.refundfence.spring;

import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.util.List;
import org.junit.jupiter.api.Tag;

@Tag("service")
class OutboxOnMysqlTest extends OutboxSuite {

    @Override
    List<String> database() {
        SchemaAccess schema = DatabaseServer.shared().freshSchema();
        return List.of(schema.url(), schema.migrationUser(), schema.migrationPassword());
    }
}
