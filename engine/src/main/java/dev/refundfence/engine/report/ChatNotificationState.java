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
 * Records which inbox entries have been announced in the operators' chat, and lets only one instance at a time send the next notification.
 * It stores the entries instead of a timestamp, because a slow transaction can add an entry that is older than one already announced.
 * Thread-safe.
 */
public record ChatNotificationState(Transactions transactions) {

    private static final int ROW = 1;

    /**
     * The entries that have been announced.
     *
     * @param sizes for each entry's hash, its size when it was announced, such as a file's 3 open differences
     * @param notices how many notifications have been started
     * @param isQuiet whether the last notification is too recent to send another
     */
    public record Announced(Map<String, Long> sizes, long notices, boolean isQuiet) {}

    public Announced read() {
        return transactions.read(tx -> tx.select(
                        ANNOUNCED_ENTRIES.ENTRIES,
                        ANNOUNCED_ENTRIES.NOTICES,
                        DSL.field(ANNOUNCED_ENTRIES.QUIET_UNTIL.gt(DatabaseClock.NOW)))
                .from(ANNOUNCED_ENTRIES)
                .fetchOptional(row -> new Announced(parse(row.value1()), row.value2(), row.value3()))
                .orElse(new Announced(Map.of(), 0, false)));
    }

    /**
     * Starts the next notification, and prevents all instances from starting another for the duration {@code quiet}.
     *
     * @return the notification's number; empty if another instance has started one since {@code seen} was read
     */
    public OptionalLong startNotification(Announced seen, Duration quiet) {
        long number = seen.notices() + 1;
        int begun = transactions.write(tx -> seen.notices() == 0
                ? tx.insertInto(ANNOUNCED_ENTRIES)
                        .set(ANNOUNCED_ENTRIES.ID, ROW)
                        .set(ANNOUNCED_ENTRIES.ENTRIES, "")
                        .set(ANNOUNCED_ENTRIES.NOTICES, number)
                        .set(ANNOUNCED_ENTRIES.QUIET_UNTIL, DatabaseClock.nowPlus(quiet))
                        .onDuplicateKeyIgnore()
                        .execute()
                : tx.update(ANNOUNCED_ENTRIES)
                        .set(ANNOUNCED_ENTRIES.NOTICES, number)
                        .set(ANNOUNCED_ENTRIES.QUIET_UNTIL, DatabaseClock.nowPlus(quiet))
                        .where(ANNOUNCED_ENTRIES.ID.eq(ROW), ANNOUNCED_ENTRIES.NOTICES.eq(seen.notices()))
                        .execute());
        return begun == 1 ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** Replaces the announced entries. Does nothing if a later notification has been started. Hashes must not contain spaces. */
    public void save(long notice, Map<String, Long> sizes) {
        String lines = sizes.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining("\n"));
        transactions.write(tx -> tx.update(ANNOUNCED_ENTRIES)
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
