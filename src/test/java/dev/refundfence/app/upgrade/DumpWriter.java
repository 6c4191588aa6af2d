package dev.refundfence.app.upgrade;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Saves a database as SQL that loads on both MySQL and MariaDB. The tables, procedures and grants are the scripts in the release's jar,
 * because each server rewrites their definitions in its own dialect.
 */
final class DumpWriter {

    private DumpWriter() {}

    static void write(JdbcClient database, Path jar, Dump dump) throws IOException {
        StringBuilder sql = new StringBuilder(scripts(jar, "procedures") + scripts(jar, "migration"));
        sql.append(database.sql("SHOW CREATE TABLE flyway_schema_history")
                        .query((row, _) -> row.getString(2))
                        .single())
                .append(";\nSET FOREIGN_KEY_CHECKS = 0;\n");
        for (String table : database.sql("SHOW TABLES").query(String.class).list()) {
            sql.append(rows(database, table));
        }
        String host = InetAddress.getLocalHost().getHostName();
        Files.createDirectories(dump.database().getParent());
        Files.writeString(dump.database(), sql.toString().replace("@" + host, "@host"));
        Files.writeString(dump.grants(), scripts(jar, "grants"));
    }

    /** The scripts in that folder of {@code db}, without comments and indentation. */
    private static String scripts(Path jar, String folder) throws IOException {
        List<String> lines = new ArrayList<>();
        try (FileSystem application = FileSystems.newFileSystem(jar);
                FileSystem engine =
                        FileSystems.newFileSystem(list(application.getPath("BOOT-INF/lib"), "refund-fence-engine-")
                                .getFirst())) {
            for (Path script : list(engine.getPath("db", folder), "")) {
                lines.addAll(Files.readAllLines(script));
            }
        }
        return lines.stream()
                .map(line -> line.strip().replaceAll(" +", " "))
                .filter(line -> !line.isEmpty() && !line.startsWith("--"))
                .collect(joining("\n", "", "\n"));
    }

    private static List<Path> list(Path folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    private record Column(String name, String type) {

        String asLiteral() {
            String literal = type.endsWith("int")
                    ? "`%s`"
                    : type.matches(".*(blob|binary)") ? "CONCAT('X''', HEX(`%s`), '''')" : "QUOTE(`%s`)";
            return "CAST(IFNULL(" + literal.formatted(name) + ", 'NULL') AS CHAR)";
        }
    }

    private static String rows(JdbcClient database, String table) {
        List<Column> columns =
                database.sql("""
                        SELECT column_name AS name, data_type AS type FROM information_schema.columns
                        WHERE table_schema = DATABASE() AND table_name = ? AND IFNULL(generation_expression, '') = ''
                        ORDER BY ordinal_position""").param(table).query(Column.class).list();
        List<String> rows = database.sql(columns.stream()
                        .map(Column::asLiteral)
                        .collect(joining(", ", "SELECT CONCAT_WS(',', ", ") FROM " + table)))
                .query((row, _) -> "(" + row.getString(1).replace("\n", "\\n").replace("\r", "\\r") + ")")
                .list();
        if (rows.isEmpty()) {
            return "";
        }
        // The migrations insert a few rows of their own.
        return "DELETE FROM %1$s;\nINSERT INTO %1$s (%2$s) VALUES\n%3$s;\n"
                .formatted(
                        table,
                        columns.stream()
                                .map(column -> "`" + column.name() + "`")
                                .collect(joining(",")),
                        String.join(",\n", rows));
    }
}
