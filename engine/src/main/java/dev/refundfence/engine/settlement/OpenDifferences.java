package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.SettlementFilesRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.LongFunction;
import org.jooq.Records;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the number of each settlement file's open differences, for the inbox. Building a {@link Statement} takes seconds, so the number is
 * stored, and counted again in the background while it is above zero or a refund may yet become overdue. Example: Monday's file lacks a
 * refund of 15.00 that the provider may report within seven days. The count is 0 for a week, and then 1. Thread-safe.
 */
public record OpenDifferences(Transactions transactions) {

    // Providers' answers close most differences within minutes of the upload, so a new file is counted more often.
    private static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);
    private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);

    // After this, another instance repeats a count that a crash has interrupted.
    private static final Duration LEASE = Duration.ofMinutes(15);

    /** A file with {@code open} differences at its last count. {@code name} is untrusted text, and may be empty. */
    public record FileWithDifferences(long id, String provider, String name, long open, Instant uploadedAt) {}

    /** The newest files that have open differences. */
    public List<FileWithDifferences> list(int limit) {
        return transactions.read(tx -> tx.select(
                        SETTLEMENT_FILES.ID,
                        SETTLEMENT_FILES.PROVIDER,
                        SETTLEMENT_FILES.NAME,
                        SETTLEMENT_FILES.OPEN_DIFFERENCES,
                        SETTLEMENT_FILES.UPLOADED_AT)
                .from(SETTLEMENT_FILES)
                .where(SETTLEMENT_FILES.COUNT_DUE_AT.isNotNull(), SETTLEMENT_FILES.OPEN_DIFFERENCES.gt(0L))
                .orderBy(SETTLEMENT_FILES.ID.desc())
                .limit(limit)
                .fetch(Records.mapping(FileWithDifferences::new)));
    }

    /**
     * Counts the newest of the files that are due. Of several instances, only one counts a file.
     *
     * @param providers the providers whose files this instance can compare
     * @param statementOfFile builds the statement of the file with that id; called outside any transaction
     * @return false if no file was due
     */
    public boolean countNext(Collection<String> providers, LongFunction<Statement> statementOfFile) {
        SettlementFilesRecord due = transactions
                .read(tx -> tx.selectFrom(SETTLEMENT_FILES)
                        .where(
                                SETTLEMENT_FILES.COUNT_DUE_AT.le(DatabaseClock.NOW),
                                SETTLEMENT_FILES.PROVIDER.in(providers))
                        .orderBy(SETTLEMENT_FILES.ID.desc())
                        .limit(1)
                        .fetchOptional())
                .orElse(null);
        if (due == null) {
            return false;
        }
        Instant leaseEnd = transactions.read(DatabaseClock::read).plus(LEASE);
        int claimed = transactions.write(tx -> tx.update(SETTLEMENT_FILES)
                .set(SETTLEMENT_FILES.COUNT_DUE_AT, leaseEnd)
                .where(SETTLEMENT_FILES.ID.eq(due.getId()), SETTLEMENT_FILES.COUNT_DUE_AT.eq(due.getCountDueAt()))
                .execute());
        if (claimed == 1) {
            Statement statement = statementOfFile.apply(due.getId());
            // An explanation or an upload in the meantime has made the file due again. This count is then outdated.
            transactions.write(tx -> tx.update(SETTLEMENT_FILES)
                    .set(SETTLEMENT_FILES.OPEN_DIFFERENCES, statement.open())
                    .set(SETTLEMENT_FILES.COUNT_DUE_AT, nextCount(statement))
                    .where(SETTLEMENT_FILES.ID.eq(due.getId()), SETTLEMENT_FILES.COUNT_DUE_AT.eq(leaseEnd))
                    .execute());
        }
        return true;
    }

    private static @Nullable Instant nextCount(Statement statement) {
        if (statement.open() == 0 && statement.countOf(DifferenceKind.NOT_YET) == 0) {
            return null;
        }
        Duration age = Duration.between(statement.file().uploadedAt(), statement.madeAt());
        return statement
                .madeAt()
                .plusSeconds(Math.clamp(age.toSeconds(), SHORTEST_INTERVAL.toSeconds(), LONGEST_INTERVAL.toSeconds()));
    }

    /** Makes the file due, and the account's files with open differences, because one explanation or one later file may close those too. */
    static void countAgain(Tx tx, SettlementFile file) {
        // Selected first, so that the update locks only these rows, and in the order of their ids.
        List<Long> ids = tx.select(SETTLEMENT_FILES.ID)
                .from(SETTLEMENT_FILES)
                .where(SettlementFiles.isStoredFileOf(file.content()))
                .and(SETTLEMENT_FILES.ID.eq(file.id()).or(SETTLEMENT_FILES.OPEN_DIFFERENCES.gt(0L)))
                .fetch(SETTLEMENT_FILES.ID);
        tx.update(SETTLEMENT_FILES)
                .set(SETTLEMENT_FILES.COUNT_DUE_AT, DatabaseClock.NOW)
                .where(SETTLEMENT_FILES.ID.in(ids))
                .execute();
    }

    /** Lowers the file's number at once, so that the operator who has explained its last difference no longer finds it in the inbox. */
    static void noteExplanation(Tx tx, SettlementFile file) {
        countAgain(tx, file);
        tx.update(SETTLEMENT_FILES)
                .set(SETTLEMENT_FILES.OPEN_DIFFERENCES, SETTLEMENT_FILES.OPEN_DIFFERENCES.minus(1))
                .where(SETTLEMENT_FILES.ID.eq(file.id()), SETTLEMENT_FILES.OPEN_DIFFERENCES.gt(0L))
                .execute();
    }
}
