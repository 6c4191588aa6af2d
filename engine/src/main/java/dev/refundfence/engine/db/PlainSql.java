package dev.refundfence.engine.db;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.TableRecord;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements that every refund needs as plain JDBC, in the caller's transaction: rendering them with jOOQ took a quarter of the
 * application's processor time. Failures are jOOQ's {@code DataAccessException}, as for every other statement.
 */
public final class PlainSql {
    private PlainSql() {}

    public interface RowReader<T> {
        /** {@code rows} is positioned on its first row. May call {@code rows.next()} to read further rows. */
        T read(ResultSet rows) throws SQLException;
    }

    /** Runs a SELECT and returns what {@code reader} makes of its result; null if there is no row. */
    public static <T> @Nullable T query(DSLContext sql, String text, RowReader<T> reader, @Nullable Object... values) {
        try (PreparedStatement statement = connection(sql).prepareStatement(text);
                ResultSet rows = bind(statement, values).executeQuery()) {
            return rows.next() ? reader.read(rows) : null;
        } catch (SQLException e) {
            throw new DataAccessException(text, e);
        }
    }

    /** Reads every row; {@code reader} must not call {@code next()}. */
    public static <T> List<T> list(DSLContext sql, String text, RowReader<T> reader, @Nullable Object... values) {
        List<T> all = new ArrayList<>();
        query(
                sql,
                text,
                rows -> {
                    do {
                        all.add(reader.read(rows));
                    } while (rows.next());
                    return all;
                },
                values);
        return all;
    }

    public static String placeholders(int count) {
        return String.join(", ", Collections.nCopies(count, "?"));
    }

    /** Inserts rows of one table in one statement, with the columns that were set in any of them. */
    public static void insertAll(DSLContext sql, List<? extends TableRecord<?>> rows) {
        if (rows.isEmpty()) {
            return;
        }
        TableRecord<?> first = rows.getFirst();
        int[] columns = IntStream.range(0, first.size())
                .filter(i -> rows.stream().anyMatch(row -> row.touched(i)))
                .toArray();
        String names =
                IntStream.of(columns).mapToObj(i -> first.field(i).getName()).collect(Collectors.joining(", "));
        String tuples = String.join(", ", Collections.nCopies(rows.size(), "(" + placeholders(columns.length) + ")"));
        execute(
                sql,
                "INSERT INTO " + first.getTable().getName() + " (" + names + ") VALUES " + tuples,
                rows.stream()
                        .flatMap(row -> IntStream.of(columns).mapToObj(row::get))
                        .toArray());
    }

    private record DeferredInserts(Map<Table<?>, List<TableRecord<?>>> rows) {}

    /** From now on, {@link #insertOrDefer} gathers the rows of this transaction, and inserts each table's together before the commit. */
    public static void deferInserts(DSLContext sql) {
        var deferred = new DeferredInserts(new LinkedHashMap<>());
        sql.data(DeferredInserts.class, deferred);
        Transactions.beforeCommit(sql, () -> {
            sql.data().remove(DeferredInserts.class);
            deferred.rows().values().forEach(rows -> insertAll(sql, rows));
        });
    }

    /**
     * Inserts a row that this transaction does not read again. Returns its generated id; null if {@link #deferInserts} has postponed the
     * insert.
     */
    public static @Nullable Long insertOrDefer(DSLContext sql, TableRecord<?> row) {
        if (sql.data(DeferredInserts.class) instanceof DeferredInserts deferred) {
            deferred.rows()
                    .computeIfAbsent(row.getTable(), table -> new ArrayList<>())
                    .add(row);
            return null;
        }
        List<@Nullable Object> values = new ArrayList<>();
        String text = "INSERT INTO " + row.getTable().getName() + buildSetClause(values, row);
        return insert(sql, text, values.toArray());
    }

    /** Returns the number of matched rows. */
    public static int execute(DSLContext sql, String text, @Nullable Object... values) {
        try (PreparedStatement statement = connection(sql).prepareStatement(text)) {
            return bind(statement, values).executeUpdate();
        } catch (SQLException e) {
            throw new DataAccessException(text, e);
        }
    }

    /** Returns the generated id. */
    public static long insert(DSLContext sql, String text, @Nullable Object... values) {
        try (PreparedStatement statement = connection(sql).prepareStatement(text, Statement.RETURN_GENERATED_KEYS)) {
            bind(statement, values).executeUpdate();

            ResultSet key = statement.getGeneratedKeys();
            key.next();
            return key.getLong(1);
        } catch (SQLException e) {
            throw new DataAccessException(text, e);
        }
    }

    /** Returns {@code SET a = ?, b = ?} for the columns that were set in {@code rows}, and adds their values to {@code values}. */
    public static String buildSetClause(List<@Nullable Object> values, TableRecord<?>... rows) {
        StringJoiner columns = new StringJoiner(" = ?, ", " SET ", " = ?");
        for (TableRecord<?> row : rows) {
            for (int i = 0; i < row.size(); i++) {
                if (row.touched(i)) {
                    columns.add((rows.length > 1 ? row.getTable().getName() + "." : "")
                            + row.field(i).getName());
                    values.add(row.get(i));
                }
            }
        }
        return columns.toString();
    }

    /** All columns of the table, in the order in which {@link #fill} reads them. */
    public static String columns(Table<?> table) {
        return Stream.of(table.fields())
                .map(field -> table.getName() + "." + field.getName())
                .collect(Collectors.joining(", "));
    }

    /** Fills {@code row} from the result's columns that follow the first {@code skipped}, and returns it. */
    public static <R extends TableRecord<R>> R fill(R row, ResultSet result, int skipped) throws SQLException {
        for (int i = 0; i < row.size(); i++) {
            Object value = result.getObject(skipped + i + 1);
            set(row, row.field(i), value instanceof LocalDateTime utc ? utc.toInstant(ZoneOffset.UTC) : value);
        }
        row.touched(false);
        return row;
    }

    private static <T> void set(TableRecord<?> row, Field<T> field, @Nullable Object value) {
        row.set(field, field.getType().cast(value));
    }

    private static Connection connection(DSLContext sql) {
        return sql.configuration().connectionProvider().acquire();
    }

    private static PreparedStatement bind(PreparedStatement statement, @Nullable Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            switch (values[i]) {
                case String text -> statement.setString(i + 1, text);
                case Long number -> statement.setLong(i + 1, number);
                case Instant time -> statement.setObject(i + 1, LocalDateTime.ofInstant(time, ZoneOffset.UTC));
                case null, default -> statement.setObject(i + 1, values[i]);
            }
        }
        return statement;
    }
}
