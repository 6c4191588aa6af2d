package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.DisputeInbox;
import dev.refundfence.engine.evidence.EvidenceInbox;
import dev.refundfence.engine.schema.tables.records.SettlementFilesRecord;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.provider.SettlementLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Stores settlement files. A file is too large for one transaction, so its lines are stored in chunks, and comparisons use them only after
 * {@link #markStored}. Every method is idempotent. Thread-safe.
 */
public final class SettlementFiles {

    /** The most lines that one statement writes or reads. */
    public static final int CHUNK_SIZE = 1_000;

    // A file without progress for this long counts as interrupted. One chunk of lines takes a few seconds at most.
    private static final Duration INTERRUPTED_AFTER = Duration.ofMinutes(1);

    private final Transactions transactions;
    private final EvidenceInbox inbox;
    private final DisputeInbox disputes;

    public SettlementFiles(Transactions transactions, EvidenceInbox inbox, DisputeInbox disputes) {
        this.transactions = transactions;
        this.inbox = inbox;
        this.disputes = disputes;
    }

    /** Records the start of an upload, and returns the file with the progress of any earlier upload. */
    public SettlementFile beginUpload(Content content, String operator) {
        Condition same = hasContent(content.provider(), content.account(), content.sha256());
        return transactions.write(tx -> {
            // Two statements, because for ON DUPLICATE KEY UPDATE MariaDB demands the right to update every inserted
            // column, and the application's database user may update only a file's progress.
            int known = tx.update(SETTLEMENT_FILES)
                    .set(SETTLEMENT_FILES.PROGRESS_AT, DatabaseClock.NOW)
                    .where(same)
                    .execute();
            if (known == 0) {
                insert(tx, content, operator);
            }
            return selectNewest(tx, same, 1).getFirst();
        });
    }

    /** Does nothing if another request has just inserted the same file. */
    private static void insert(Tx tx, Content content, String operator) {
        int inserted = tx.insertInto(SETTLEMENT_FILES)
                .set(tx.newRecord(SETTLEMENT_FILES, content))
                .set(SETTLEMENT_FILES.PROVIDER_ACCOUNT, content.account())
                .set(SETTLEMENT_FILES.UPLOADED_BY, operator)
                .set(SETTLEMENT_FILES.UPLOADED_AT, DatabaseClock.NOW)
                .set(SETTLEMENT_FILES.PROGRESS_AT, DatabaseClock.NOW)
                .onDuplicateKeyIgnore()
                .execute();
        if (inserted > 0) {
            OperatorActions.record(
                    tx,
                    new OperatorActions.Action(
                            operator,
                            OperatorActions.Kind.IMPORT_SETTLEMENT,
                            null,
                            content.provider() + ", " + content.name(),
                            content.ignoredWarning() == null
                                    ? null
                                    : "imported despite this warning: " + content.ignoredWarning()));
        }
    }

    /** Null if there is no such file. */
    public @Nullable SettlementFile find(long id) {
        return findNewest(SETTLEMENT_FILES.ID.eq(id));
    }

    /** Null if these bytes were never uploaded for this account. */
    public @Nullable SettlementFile find(String provider, String account, String sha256) {
        return findNewest(hasContent(provider, account, sha256));
    }

    public List<SettlementFile> newest(int limit) {
        return transactions.read(tx -> selectNewest(tx, DSL.noCondition(), limit));
    }

    /** A stored file whose unfinished comparison has made no progress for a minute, as after a crash; null if there is none. */
    public @Nullable SettlementFile findInterruptedComparison() {
        return findNewest(DSL.and(
                SETTLEMENT_FILES.STORED_AT.isNotNull(),
                SETTLEMENT_FILES.COMPARED_AT.isNull(),
                SETTLEMENT_FILES.PROGRESS_AT.lt(DatabaseClock.nowPlus(INTERRUPTED_AFTER.negated()))));
    }

    /** Whether our records of this account have one of the lines' refunds or payments. At most {@link #CHUNK_SIZE} lines. */
    public boolean matchesAnyRecord(String provider, String account, List<SettlementLine> lines) {
        return transactions.read(tx -> {
            RecordMatcher matcher = new RecordMatcher(tx, provider, account);
            return !matcher.findRefunds(lines).isEmpty() || matcher.hasRegisteredPayment(lines);
        });
    }

    /** Stores 1 to {@link #CHUNK_SIZE} lines. {@code precedingLines}: how many refund lines of the file precede them. */
    public void addLines(long fileId, long precedingLines, List<SettlementLine> lines) {
        transactions.write(tx -> {
            var insert = tx.insertInto(SETTLEMENT_LINES)
                    .columns(
                            SETTLEMENT_LINES.FILE_ID,
                            SETTLEMENT_LINES.LINE,
                            SETTLEMENT_LINES.PROVIDER_REFUND_ID,
                            SETTLEMENT_LINES.PROVIDER_KEY,
                            SETTLEMENT_LINES.PROVIDER_PAYMENT_IDS,
                            SETTLEMENT_LINES.ENTRY,
                            SETTLEMENT_LINES.STATUS,
                            SETTLEMENT_LINES.AMOUNT_MINOR,
                            SETTLEMENT_LINES.CURRENCY,
                            SETTLEMENT_LINES.MAY_BE_CONVERTED,
                            SETTLEMENT_LINES.AT);
            for (SettlementLine line : lines) {
                insert = insert.values(
                        fileId,
                        line.line(),
                        line.providerRefundId(),
                        line.providerKey(),
                        String.join(" ", line.providerPaymentIds()),
                        line.bookingId(),
                        line.status(),
                        line.amount().minor(),
                        line.amount().currency(),
                        line.mayBeConverted(),
                        line.bookedAt());
            }
            insert.onDuplicateKeyIgnore().execute();
            return recordProgress(tx, fileId, precedingLines + lines.size(), SETTLEMENT_FILES.STORED_AT.isNull());
        });
    }

    /** Marks the file as fully stored, so that comparisons use its lines. Throws {@link IllegalStateException} if any is missing. */
    public void markStored(long fileId) {
        transactions.write(tx -> {
            SettlementFilesRecord row = tx.selectFrom(SETTLEMENT_FILES)
                    .where(SETTLEMENT_FILES.ID.eq(fileId))
                    .forUpdate()
                    .fetchSingle();
            if (row.getStoredAt() != null) {
                return 0;
            }
            if (!row.getLinesDone().equals(row.getRefundLines())) {
                throw new IllegalStateException("lines are missing from settlement file " + fileId);
            }
            return tx.update(SETTLEMENT_FILES)
                    .set(SETTLEMENT_FILES.STORED_AT, DatabaseClock.NOW)
                    .set(SETTLEMENT_FILES.LINES_DONE, 0L)
                    .where(SETTLEMENT_FILES.ID.eq(fileId))
                    .execute();
        });
    }

    /**
     * Records those lines of a stored file that differ from our records as evidence, which we then check with the provider. A line that
     * agrees with what the provider has confirmed causes no write and no call.
     */
    public void compareAndStoreEvidence(SettlementFile file) {
        Content account = file.content();
        new FileComparison(transactions, file).forEachChunk((batch, linesDone) -> {
            for (ComparedRefund refund : batch.refunds()) {
                refund.linesToStoreAsEvidence()
                        .forEach(line -> inbox.store(account.provider(), account.account(), line));
            }
            for (ComparedDispute dispute : batch.disputes()) {
                for (SettlementLine line : dispute.linesToStoreAsEvidence()) {
                    disputes.storeChargeback(account.provider(), account.account(), line.toReportedRefund());
                }
            }
            transactions.write(tx -> recordProgress(tx, file.id(), linesDone, SETTLEMENT_FILES.COMPARED_AT.isNull()));
        });
        transactions.write(tx -> {
            OpenDifferences.countAgain(tx, file);
            return tx.update(SETTLEMENT_FILES)
                    .set(SETTLEMENT_FILES.COMPARED_AT, DatabaseClock.NOW)
                    .where(SETTLEMENT_FILES.ID.eq(file.id()))
                    .and(SETTLEMENT_FILES.COMPARED_AT.isNull())
                    .execute();
        });
    }

    private static int recordProgress(Tx tx, long fileId, long linesDone, Condition stepIsOpen) {
        return tx.update(SETTLEMENT_FILES)
                .set(SETTLEMENT_FILES.LINES_DONE, DSL.greatest(SETTLEMENT_FILES.LINES_DONE, DSL.val(linesDone)))
                .set(SETTLEMENT_FILES.PROGRESS_AT, DatabaseClock.NOW)
                .where(SETTLEMENT_FILES.ID.eq(fileId))
                .and(stepIsOpen)
                .execute();
    }

    static Condition isStoredFileOf(Content account) {
        return SETTLEMENT_FILES
                .PROVIDER
                .eq(account.provider())
                .and(SETTLEMENT_FILES.PROVIDER_ACCOUNT.eq(account.account()))
                .and(SETTLEMENT_FILES.STORED_AT.isNotNull());
    }

    private static Condition hasContent(String provider, String account, String sha256) {
        return SETTLEMENT_FILES
                .PROVIDER
                .eq(provider)
                .and(SETTLEMENT_FILES.PROVIDER_ACCOUNT.eq(account))
                .and(SETTLEMENT_FILES.SHA256.eq(sha256));
    }

    private @Nullable SettlementFile findNewest(Condition condition) {
        List<SettlementFile> found = transactions.read(tx -> selectNewest(tx, condition, 1));
        return found.isEmpty() ? null : found.getFirst();
    }

    private static List<SettlementFile> selectNewest(Tx tx, Condition condition, int limit) {
        Instant stoppedBefore = DatabaseClock.read(tx).minus(INTERRUPTED_AFTER);
        return tx.select(SETTLEMENT_FILES.fields())
                .select(SETTLEMENT_FILES.PROVIDER_ACCOUNT.as("account"))
                .from(SETTLEMENT_FILES)
                .where(condition)
                .orderBy(SETTLEMENT_FILES.ID.desc())
                .limit(limit)
                .fetch(row -> new SettlementFile(
                        row.get(SETTLEMENT_FILES.ID),
                        row.into(Content.class),
                        row.get(SETTLEMENT_FILES.UPLOADED_BY),
                        row.get(SETTLEMENT_FILES.UPLOADED_AT),
                        state(row.into(SETTLEMENT_FILES), stoppedBefore),
                        row.get(SETTLEMENT_FILES.LINES_DONE)));
    }

    private static SettlementFile.State state(SettlementFilesRecord row, Instant stoppedBefore) {
        if (row.getStoredAt() == null) {
            return row.getProgressAt().isBefore(stoppedBefore)
                    ? SettlementFile.State.INTERRUPTED
                    : SettlementFile.State.STORING;
        }
        return row.getComparedAt() == null ? SettlementFile.State.COMPARING : SettlementFile.State.DONE;
    }
}
