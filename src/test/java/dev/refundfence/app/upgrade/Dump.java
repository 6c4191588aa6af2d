package dev.refundfence.app.upgrade;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.refundfence.app.upgrade.Users.Request;
import dev.refundfence.services.Folders;
import dev.refundfence.services.SchemaAccess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.support.EncodedResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import tools.jackson.databind.json.JsonMapper;

/** The files that {@link RecordDumpIT} saved for one release: its database, its providers' steps and its shop's requests. */
record Dump(String release) {

    static final Path RELEASES = Folders.home().resolve("src/test/resources/releases");

    /** Longer than a send can be in flight, and shorter than Stripe keeps an idempotency key. */
    private static final int AGE_IN_HOURS = 2;

    static List<Dump> all() throws IOException {
        try (Stream<Path> files = Files.list(RELEASES)) {
            return files.filter(Files::isDirectory)
                    .sorted()
                    .map(folder -> new Dump(folder.getFileName().toString()))
                    .toList();
        }
    }

    /** The conversion from schema 1 or 2 renames columns and stored words. */
    boolean needsConversion() {
        return release.equals("0.1.0") || release.equals("0.2.0");
    }

    Path database() {
        return RELEASES.resolve(release).resolve("database.sql");
    }

    Path grants() {
        return database().resolveSibling("grants.sql");
    }

    Path providerSteps() {
        return database().resolveSibling("providers.txt");
    }

    Path requests() {
        return database().resolveSibling("requests.jsonl");
    }

    List<Request> readRequests() throws IOException {
        return Files.readAllLines(requests()).stream()
                .map(line -> JsonMapper.shared().readValue(line, Request.class))
                .toList();
    }

    /** Fills an empty schema. The data is always equally old, however long ago it was recorded. */
    void loadInto(SchemaAccess schema) throws IOException, SQLException {
        try (Connection owner =
                DriverManager.getConnection(schema.url(), schema.migrationUser(), schema.migrationPassword())) {
            String script = Files.readString(database())
                    + Files.readString(grants())
                            .replace("${schema}", owner.getCatalog())
                            .replace("${accounts}", schema.user());
            ScriptUtils.executeSqlScript(
                    owner,
                    new EncodedResource(
                            new ByteArrayResource(script.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8));
            shiftTimes(JdbcClient.create(new SingleConnectionDataSource(owner, true)));
        }
    }

    private record TimeColumn(String owner, String name) {

        /** Times such as 1970-01-01 stand for "never", and a day must still begin at midnight. */
        String shifted() {
            String time =
                    "IF(YEAR(`%1$s`) BETWEEN 2000 AND 8999, `%1$s` + INTERVAL @shift SECOND, `%1$s`)".formatted(name);
            return "`" + name + "` = " + (name.equals("utc_day") ? "DATE(" + time + ")" : time);
        }
    }

    /** Leaves out the time when an outflow was confirmed, because a waiting proposal holds a digest of it. */
    private static void shiftTimes(JdbcClient sql) {
        sql.sql(
                        "SET @shift = (SELECT TIMESTAMPDIFF(SECOND, MAX(updated_at), UTC_TIMESTAMP() - INTERVAL ? HOUR) FROM refund_jobs)")
                .param(AGE_IN_HOURS)
                .update();
        Map<String, String> changesByTable = sql.sql("""
                        SELECT table_name AS owner, column_name AS name FROM information_schema.columns
                        WHERE table_schema = DATABASE() AND data_type = 'datetime' AND IFNULL(generation_expression, '') = ''
                            AND column_name <> 'confirmed_at'""").query(TimeColumn.class).list().stream()
                .collect(groupingBy(TimeColumn::owner, mapping(TimeColumn::shifted, joining(", "))));
        changesByTable.forEach((table, changes) ->
                sql.sql("UPDATE " + table + " SET " + changes).update());
    }

    @Override
    public String toString() {
        return release;
    }
}
