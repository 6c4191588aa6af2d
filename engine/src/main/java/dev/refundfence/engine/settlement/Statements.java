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
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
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
        LongStream.Builder movementsInFile = LongStream.builder();
        new AgreeingLines(transactions, file).forEachChunk(since, chunk -> {
            for (AgreeingLines.Agreeing line : chunk.agreeing()) {
                movementsInFile.add(line.movementId());
                if (line.isBeforeSince()) {
                    builder.countSkippedAsTooOld();
                } else {
                    builder.addToTotals(line);
                }
            }
            new FileComparison(transactions, file)
                    .forEachChunkOf(chunk.others(), batch -> addCompared(builder, file, batch, since));
        });
        long[] agreeing = movementsInFile.build().sorted().toArray();
        LongPredicate isInFile = movementId -> Arrays.binarySearch(agreeing, movementId) >= 0;
        Instant periodStart = since == null ? periodFrom(file, builder.earliestMovement()) : since;
        Instant until = periodUntil(file, now);
        Search search = since == null ? searchForAbsentRefunds(file, periodStart, isInFile) : new Search(since, since);
        Consumer<List<Absent>> add = found -> {
            found.forEach(refund -> addToTotals(builder, refund, periodStart));
            withExplanations(
                            file.content(),
                            found.stream()
                                    .map(refund -> refund.occurredAt().isBefore(search.expectedFrom())
                                            ? toDifference(refund, DifferenceKind.BEFORE_PERIOD)
                                            : toDifference(refund, now.minus(delay)))
                                    .toList())
                    .forEach(builder::addDifference);
        };
        AbsentRefunds absent = absentRefunds(file);
        absent.forEachChunk(search.from(), until, isInFile, add);

        if (file.content().periodUntil() != null) {
            absent.forEachChunk(
                    until.plus(1, ChronoUnit.MICROS),
                    until.plus(delay),
                    isInFile,
                    later -> builder.countPaidAfterFilePeriod(
                            later.stream().filter(refund -> !refund.isReturn()).count()));
        }
        return builder.build(file, now, search.expectedFrom(), until);
    }

    private void addCompared(
            StatementBuilder builder, SettlementFile file, FileComparison.Chunk batch, @Nullable Instant since) {
        List<Difference> found = new ArrayList<>();
        List<String> ids =
                batch.refunds().stream().map(ComparedRefund::providerRefundId).toList();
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
                    .set(SETTLEMENT_EXPLANATIONS.DIFFERENCE, seen.get().name().word())
                    .set(SETTLEMENT_EXPLANATIONS.DIGEST, digest)
                    .set(SETTLEMENT_EXPLANATIONS.EXPLAINED_BY, operator)
                    .set(SETTLEMENT_EXPLANATIONS.REASON, reason)
                    .set(SETTLEMENT_EXPLANATIONS.AT, DatabaseClock.NOW)
                    .onDuplicateKeyIgnore()
                    .execute();
            if (inserted > 0) {
                OpenDifferences.noteExplanation(tx, file);
                String detail = String.join(
                        ", ",
                        account.provider(),
                        providerRefundId,
                        seen.get().name().word());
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

    /** We list the refunds that no file has since {@code from}, but they can be missing only since {@code expectedFrom}. */
    private record Search(Instant from, Instant expectedFrom) {}

    private Search searchForAbsentRefunds(SettlementFile file, Instant periodStart, LongPredicate isInFile) {
        Instant firstFile = transactions.read(
                tx -> tx.select(DSL.min(DSL.coalesce(SETTLEMENT_FILES.PERIOD_FROM, SETTLEMENT_FILES.UPLOADED_AT)))
                        .from(SETTLEMENT_FILES)
                        .where(SettlementFiles.isStoredFileOf(file.content()))
                        .fetchSingle()
                        .value1());
        Instant earliest = periodStart.minus(ABSENT_REFUNDS_LOOK_BACK);
        if (firstFile.isBefore(periodStart)) {
            Instant from = Collections.max(List.of(earliest, firstFile));
            return new Search(from, from);
        }
        // A first file that lacks its earliest refund seems to start later, so it must cover its whole first day. But
        // if
        // the shop has older refunds, the file starts in the middle of its history, at an hour that we cannot know.
        Instant firstDay = periodStart.truncatedTo(ChronoUnit.DAYS);
        var hasOlder = new AtomicBoolean();
        absentRefunds(file)
                .forEachChunk(
                        earliest,
                        firstDay.minus(1, ChronoUnit.MICROS),
                        isInFile,
                        found -> hasOlder.compareAndSet(false, !found.isEmpty()));
        return hasOlder.get() ? new Search(earliest, periodStart) : new Search(firstDay, firstDay);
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
                kind,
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
        return toDifference(
                refund, refund.occurredAt().isAfter(dueBefore) ? DifferenceKind.NOT_YET : DifferenceKind.MISSING);
    }

    private static Difference toDifference(Absent refund, DifferenceKind kind) {
        return new Difference(
                kind,
                kind == DifferenceKind.MISSING,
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
