package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.ANNOUNCED_ENTRIES;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.jooq.impl.DSL;

/**
 * Remembers which of the inbox's entries the chat has been told of, and lets one instance at a time send the next notice. It stores the
 * entries themselves and no time, because a slow transaction may add an entry that is older than one already announced. Thread-safe.
 */
public record AnnouncedEntries(Transactions transactions) {

    private static final int ROW = 1;

    /**
     * What the chat knows.
     *
     * @param sizes for each entry's hash, its size when it was announced, such as a file's 3 open differences
     * @param notices how many notices were begun
     * @param isQuiet whether the last notice was begun too recently for another
     */
    public record Announced(Map<String, Long> sizes, long notices, boolean isQuiet) {}

    public Announced read() {
        return transactions.read(sql -> sql.select(
                        ANNOUNCED_ENTRIES.ENTRIES,
                        ANNOUNCED_ENTRIES.NOTICES,
                        DSL.field(ANNOUNCED_ENTRIES.QUIET_UNTIL.gt(DatabaseClock.NOW)))
                .from(ANNOUNCED_ENTRIES)
                .fetchOptional(row -> new Announced(parse(row.value1()), row.value2(), row.value3()))
                .orElse(new Announced(Map.of(), 0, false)));
    }

    /**
     * Begins the next notice, and keeps all instances from beginning another for the time {@code quiet}.
     *
     * @return the notice's number; empty if another instance has begun one since {@code seen} was read
     */
    public OptionalLong beginNotice(Announced seen, Duration quiet) {
        long number = seen.notices() + 1;
        int begun = transactions.write(sql -> seen.notices() == 0
                ? sql.insertInto(ANNOUNCED_ENTRIES)
                        .set(ANNOUNCED_ENTRIES.ID, ROW)
                        .set(ANNOUNCED_ENTRIES.ENTRIES, "")
                        .set(ANNOUNCED_ENTRIES.NOTICES, number)
                        .set(ANNOUNCED_ENTRIES.QUIET_UNTIL, DatabaseClock.nowPlus(quiet))
                        .onDuplicateKeyIgnore()
                        .execute()
                : sql.update(ANNOUNCED_ENTRIES)
                        .set(ANNOUNCED_ENTRIES.NOTICES, number)
                        .set(ANNOUNCED_ENTRIES.QUIET_UNTIL, DatabaseClock.nowPlus(quiet))
                        .where(ANNOUNCED_ENTRIES.ID.eq(ROW), ANNOUNCED_ENTRIES.NOTICES.eq(seen.notices()))
                        .execute());
        return begun == 1 ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** Replaces what the chat knows. Does nothing if a notice after the one with this number was begun. Hashes have no blanks. */
    public void save(long notice, Map<String, Long> sizes) {
        String lines = sizes.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining("\n"));
        transactions.write(sql -> sql.update(ANNOUNCED_ENTRIES)
                .set(ANNOUNCED_ENTRIES.ENTRIES, lines)
                .where(ANNOUNCED_ENTRIES.ID.eq(ROW), ANNOUNCED_ENTRIES.NOTICES.eq(notice))
                .execute());
    }

    private static Map<String, Long> parse(String lines) {
        return lines.lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> Long.valueOf(parts[1])));
    }
}
