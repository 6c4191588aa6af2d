package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_EXPLANATIONS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_FILES;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.review.Orphans;
import dev.refundfence.engine.settlement.AbsentRefunds.Absent;
import dev.refundfence.engine.settlement.RefundMovements.Moved;
import dev.refundfence.engine.settlement.SettlementFile.Content;
import dev.refundfence.engine.settlement.Statement.Difference;
import dev.refundfence.engine.settlement.Statement.Explanation;
import dev.refundfence.engine.settlement.Statement.InBooks;
import dev.refundfence.provider.SettlementLine;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Builds statements, which compare a settlement file with our records, and stores operators' explanations of the differences. A statement
 * is never stored: it is read in many short transactions, and takes time in proportion to the file and the period. Thread-safe.
 */
public final class Statements {

    // How far before a file's period we look for refunds that no file has. Providers may settle only monthly.
    private static final Duration ABSENT_REFUNDS_LOOK_BACK = Duration.ofDays(35);

    // The same for an account's first file, unless its rows span a longer time.
    private static final Duration FIRST_FILE_LOOK_BACK = Duration.ofDays(7);
    // More absent refunds than this before an account's first file are taken for its history, whose files nobody means
    // to upload.
    private static final int MAX_MISSING_BEFORE_FIRST_FILE = 20;

    private static final int DIGEST_LENGTH = 32;

    private final Transactions transactions;

    public Statements(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Compares the file with our records as they are now.
     *
     * @param delay how long after we recorded it as paid a refund may be absent from all files before it is "missing"
     * @param since leaves out what is older, in the file and in our records; null for the file's own period, plus up to 35 days before it
     */
    public Statement build(SettlementFile file, Duration delay, @Nullable Instant since) {
        Instant now = transactions.read(DatabaseClock::read);
        StatementBuilder builder = new StatementBuilder();
        new FileComparison(transactions, file).forEachChunk((batch, linesDone) -> {
            List<Difference> found = new ArrayList<>();
            List<String> ids = batch.refunds().stream()
                    .map(ComparedRefund::providerRefundId)
                    .toList();
            Map<String, List<Moved>> movements = transactions.read(tx -> RefundMovements.find(tx, file.content(), ids));
            for (ComparedRefund refund : batch.refunds()) {
                if (allLinesAreBefore(refund.linesInFile(), since)) {
                    builder.countSkippedAsTooOld();
                } else {
                    builder.addToTotals(refund, movements.getOrDefault(refund.providerRefundId(), List.of()));
                    toDifference(refund).forEach(found::add);
                }
            }
            batch.disputes().stream()
                    .filter(dispute -> !allLinesAreBefore(dispute.linesInFile(), since))
                    .flatMap(Statements::toDifference)
                    .forEach(found::add);
            withExplanations(file.content(), found).forEach(builder::addDifference);
        });
        Instant periodStart = since == null ? periodFrom(file, builder.earliestMovement()) : since;
        Instant until = periodUntil(file, now);
        Instant from = since == null ? startOfSearchForAbsentRefunds(file, periodStart, until, builder) : since;
        Consumer<List<Absent>> add = found -> {
            found.forEach(refund -> addToTotals(builder, refund, periodStart));
            withExplanations(
                            file.content(),
                            found.stream()
                                    .map(refund -> toDifference(refund, now.minus(delay)))
                                    .toList())
                    .forEach(builder::addDifference);
        };
        AbsentRefunds absent = absentRefunds(file);
        absent.forEachChunk(from, until, add);

        if (file.content().periodUntil() != null) {
            absent.forEachChunk(
                    until.plus(1, ChronoUnit.MICROS),
                    until.plus(delay),
                    later -> builder.countPaidAfterFilePeriod(
                            later.stream().filter(refund -> !refund.isReturn()).count()));
        }
        return builder.build(file, now, from, until);
    }

    private static boolean allLinesAreBefore(List<SettlementLine> lines, @Nullable Instant since) {
        return since != null
                && lines.stream()
                        .allMatch(line ->
                                line.bookedAt() != null && line.bookedAt().isBefore(since));
    }

    private static void addToTotals(StatementBuilder builder, Absent refund, Instant periodFrom) {
        if (!refund.occurredAt().isBefore(periodFrom)) {
            builder.addToColumn(
                    refund.isReturn()
                            ? StatementBuilder.Column.CAME_BACK_IN_BOOKS
                            : StatementBuilder.Column.REFUNDED_IN_BOOKS,
                    refund.inBooks().amount());
        } else if (!refund.isReturn()) {
            builder.addToColumn(
                    StatementBuilder.Column.CARRIED_OVER, refund.inBooks().amount());
        }
    }

    /**
     * Closes a difference in all statements of the provider account. The operator's explanation changes no amount, and is final.
     *
     * @param digest the {@link Difference#digest} that the operator saw
     * @param reason at most 500 characters
     * @return false, and nothing is stored, if the refund has no such open difference now
     */
    public boolean explain(
            SettlementFile file,
            Duration delay,
            String providerRefundId,
            String digest,
            String operator,
            String reason) {
        Content account = file.content();
        return transactions.write(tx -> {
            Instant dueBefore = DatabaseClock.read(tx).minus(delay);
            FileComparison.Chunk inFile = new FileComparison(transactions, file).compare(tx, List.of(providerRefundId));
            Optional<Difference> seen = Stream.of(
                            inFile.refunds().stream().flatMap(Statements::toDifference),
                            inFile.disputes().stream().flatMap(Statements::toDifference),
                            absentRefunds(file).absencesOf(tx, providerRefundId).stream()
                                    .map(refund -> toDifference(refund, dueBefore)))
                    .flatMap(differences -> differences)
                    .filter(difference ->
                            difference.open() && difference.digest().equals(digest))
                    .findFirst();
            if (seen.isEmpty()) {
                return false;
            }
            int inserted = tx.insertInto(SETTLEMENT_EXPLANATIONS)
                    .set(SETTLEMENT_EXPLANATIONS.PROVIDER, account.provider())
                    .set(SETTLEMENT_EXPLANATIONS.PROVIDER_ACCOUNT, account.account())
                    .set(SETTLEMENT_EXPLANATIONS.PROVIDER_REFUND_ID, providerRefundId)
                    .set(SETTLEMENT_EXPLANATIONS.DIFFERENCE, seen.get().name())
                    .set(SETTLEMENT_EXPLANATIONS.DIGEST, digest)
                    .set(SETTLEMENT_EXPLANATIONS.EXPLAINED_BY, operator)
                    .set(SETTLEMENT_EXPLANATIONS.REASON, reason)
                    .set(SETTLEMENT_EXPLANATIONS.AT, DatabaseClock.NOW)
                    .onDuplicateKeyIgnore()
                    .execute();
            if (inserted > 0) {
                OpenDifferences.noteExplanation(tx, file);
                String detail = String.join(
                        ", ", account.provider(), providerRefundId, seen.get().name());
                OperatorActions.record(
                        tx,
                        new OperatorActions.Action(
                                operator, OperatorActions.Kind.EXPLAIN_DIFFERENCE, null, detail, reason));
            }
            dismissUnmatchedReports(tx, account, providerRefundId, operator, reason);
            return true;
        });
    }

    /** Also dismisses the provider's unmatched reports of this refund, so that operators need not explain the same refund twice. */
    private static void dismissUnmatchedReports(
            Tx tx, Content account, String providerRefundId, String operator, String reason) {
        List<Long> ids = tx.select(PROVIDER_OBSERVATIONS.ID)
                .from(PROVIDER_OBSERVATIONS)
                .where(PROVIDER_OBSERVATIONS.PROVIDER.eq(account.provider()))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(account.account()))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(providerRefundId))
                .fetch(PROVIDER_OBSERVATIONS.ID);
        Orphans.dismiss(tx, ids, operator, reason);
    }

    private AbsentRefunds absentRefunds(SettlementFile file) {
        return new AbsentRefunds(transactions, file.content());
    }

    /**
     * The end of the file's period; if it states none, its upload time. An empty file gets {@code now} instead: all empty files have the
     * same hash, and so share the upload time of the first.
     */
    private static Instant periodUntil(SettlementFile file, Instant now) {
        return Objects.requireNonNullElse(
                file.content().periodUntil(), file.content().refundLines() == 0 ? now : file.uploadedAt());
    }

    private static Instant periodFrom(SettlementFile file, @Nullable Instant firstBooking) {
        return Objects.requireNonNullElse(
                file.content().periodFrom(), Objects.requireNonNullElse(firstBooking, file.uploadedAt()));
    }

    /** From when to look for our refunds that no file lists. Adds those that it passes over to the builder's sum that is carried over. */
    private Instant startOfSearchForAbsentRefunds(
            SettlementFile file, Instant periodStart, Instant periodEnd, StatementBuilder builder) {
        Instant firstFile = transactions.read(
                tx -> tx.select(DSL.min(DSL.coalesce(SETTLEMENT_FILES.PERIOD_FROM, SETTLEMENT_FILES.UPLOADED_AT)))
                        .from(SETTLEMENT_FILES)
                        .where(SettlementFiles.isStoredFileOf(file.content()))
                        .fetchSingle()
                        .value1());
        Instant earliest = periodStart.minus(ABSENT_REFUNDS_LOOK_BACK);
        if (firstFile.isBefore(periodStart) || statesWholeDays(file.content())) {
            return Collections.max(List.of(earliest, Collections.min(List.of(periodStart, firstFile))));
        }
        // If the first file lacks its earliest refund, its period seems to start later, and no other file would reveal
        // that.
        Duration lookBack = Collections.max(List.of(FIRST_FILE_LOOK_BACK, Duration.between(periodStart, periodEnd)));
        Instant from = Collections.max(List.of(earliest, periodStart.minus(lookBack)));
        var absent = new AtomicLong();
        Instant justBefore = periodStart.minus(1, ChronoUnit.MICROS);
        absentRefunds(file).forEachChunk(from, justBefore, found -> absent.addAndGet(found.size()));
        if (absent.get() <= MAX_MISSING_BEFORE_FIRST_FILE) {
            return from;
        }
        absentRefunds(file)
                .forEachChunk(
                        from, justBefore, found -> found.forEach(refund -> addToTotals(builder, refund, periodStart)));
        return periodStart;
    }

    /** Such a period, as PayPal's from 00:00:00 to 23:59:59, does not depend on which rows the file has. */
    private static boolean statesWholeDays(Content file) {
        Instant from = file.periodFrom();
        Instant until = file.periodUntil();
        return from != null
                && until != null
                && Duration.between(from, until).plusSeconds(1).toSeconds()
                                % Duration.ofDays(1).toSeconds()
                        == 0;
    }

    private static Stream<Difference> toDifference(ComparedRefund refund) {
        DifferenceKind kind = refund.difference();
        RecordMatcher.Refund books = refund.recorded();
        InBooks inBooks = books == null ? null : books.inBooks();
        return kind == null
                ? Stream.empty()
                : Stream.of(toDifference(
                        kind, refund.needsAttention(), refund.lineToShow(), refund.linesInAllFiles(), inBooks));
    }

    private static Stream<Difference> toDifference(ComparedDispute dispute) {
        return Stream.ofNullable(dispute.difference())
                .map(kind -> toDifference(
                        kind, true, dispute.linesInFile().getFirst(), dispute.linesInAllFiles(), dispute.inBooks()));
    }

    /** The difference's digest hashes the refund's lines in all files, so an operator's explanation holds in each file's statement. */
    private static Difference toDifference(
            DifferenceKind kind,
            boolean open,
            SettlementLine shown,
            List<SettlementLine> everywhere,
            @Nullable InBooks inBooks) {
        List<String> facts = everywhere.stream()
                .map(line ->
                        line.status() + " " + line.amount() + " " + line.bookingId() + " " + line.providerPaymentIds())
                .distinct()
                .sorted()
                .toList();
        return new Difference(
                kind.word(),
                open,
                shown.providerRefundId(),
                digest(kind, facts + " " + (inBooks == null ? "" : inBooks.amount())),
                false,
                shown.line(),
                shown.amount(),
                shown.providerPaymentIds().stream().findFirst().orElse(null),
                inBooks,
                null);
    }

    private static Difference toDifference(Absent refund, Instant dueBefore) {
        boolean isDue = !refund.occurredAt().isAfter(dueBefore);
        DifferenceKind kind = isDue ? DifferenceKind.MISSING : DifferenceKind.NOT_YET;
        return new Difference(
                kind.word(),
                isDue,
                refund.providerRefundId(),
                digest(kind, refund.isReturn() + " " + refund.inBooks().amount()),
                refund.isReturn(),
                null,
                null,
                null,
                refund.inBooks(),
                null);
    }

    private static String digest(DifferenceKind kind, String facts) {
        return Sha256.hex(kind.word() + " " + facts).substring(0, DIGEST_LENGTH);
    }

    private List<Difference> withExplanations(Content account, List<Difference> differences) {
        if (differences.isEmpty()) {
            return differences;
        }
        List<String> ids =
                differences.stream().map(Difference::providerRefundId).toList();
        Map<List<String>, Explanation> given = transactions.read(tx -> tx.selectFrom(SETTLEMENT_EXPLANATIONS)
                .where(SETTLEMENT_EXPLANATIONS.PROVIDER.eq(account.provider()))
                .and(SETTLEMENT_EXPLANATIONS.PROVIDER_ACCOUNT.eq(account.account()))
                .and(SETTLEMENT_EXPLANATIONS.PROVIDER_REFUND_ID.in(ids))
                .fetchMap(
                        row -> List.of(row.getProviderRefundId(), row.getDigest()),
                        row -> new Explanation(row.getExplainedBy(), row.getReason(), row.getAt())));
        return differences.stream()
                .map(difference ->
                        difference.explainedBy(given.get(List.of(difference.providerRefundId(), difference.digest()))))
                .toList();
    }
}
