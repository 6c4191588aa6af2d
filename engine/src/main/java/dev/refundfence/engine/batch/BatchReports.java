package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Reads a batch's preview, progress and line results. It takes no locks, counts from indexes alone, and reads lines a
 * page at a time. Each method takes the id of an existing batch. Times are the database's, in UTC. Thread-safe.
 */
public record BatchReports(Transactions transactions, DailyLimits limits) {
    private static final int LINES_PER_PAGE = 1_000;
    private static final Duration PACE_WINDOW = Duration.ofMinutes(1);

    /**
     * The payable lines of one provider and currency. Once the batch has started, the lines with an unconfirmed warning are taken out.
     *
     * @param balanceMinor the merchant's balance at that provider when the check ended; null if the provider does not show that
     * @param secondsPerLine how long sending one line takes if the batch gets the provider's whole rate limit
     * @param payments how many payments the checked lines are for
     * @param warned those of {@code lines} that have warnings, with an entry for each combination
     * @param paymentsWereRead whether the check has asked the provider for each payment. If not, it knows only the refunds that we have heard of
     */
    public record Total(
            String provider,
            int lines,
            Money amount,
            @Nullable Long balanceMinor,
            double secondsPerLine,
            int payments,
            List<WarnedLines> warned,
            boolean paymentsWereRead) {

        static Total none(String provider, String currency) {
            return new Total(provider, 0, new Money(0, currency), null, 0, 0, List.of(), false);
        }

        /** What is paid if the start confirms exactly these warnings. */
        public Total confirming(Set<LineWarning> confirmed) {
            Total total = this;
            for (WarnedLines group : warned) {
                if (!confirmed.containsAll(group.warnings())) {
                    total = total.plus(group.negate(), 0);
                }
            }
            return total;
        }

        /** All lines that have this warning, with or without others. */
        public WarnedLines withWarning(LineWarning warning) {
            return warned.stream()
                    .filter(group -> group.warnings().contains(warning))
                    .reduce(new WarnedLines(Set.of(warning), 0, 0), WarnedLines::plus);
        }

        Total plusLine(long minor, boolean isOfNewPayment, Set<LineWarning> warnings) {
            return plus(new WarnedLines(warnings, 1, minor), isOfNewPayment ? 1 : 0);
        }

        /** Unchanged if the line is of another provider or currency. */
        Total withoutLine(BatchVerdictsRecord line) {
            return provider.equals(line.getProvider()) && amount.currency().equals(line.getCurrency())
                    ? plus(new WarnedLines(LineWarning.split(line.getWarnings()), 1, line.getAmountMinor()).negate(), 0)
                    : this;
        }

        private Total plus(WarnedLines more, int morePayments) {
            Map<Set<LineWarning>, WarnedLines> groups = new LinkedHashMap<>();
            warned.forEach(group -> groups.put(group.warnings(), group));
            groups.merge(more.warnings(), more, WarnedLines::plus);
            groups.values().removeIf(group -> group.warnings().isEmpty() || group.lines() == 0);
            return new Total(
                    provider,
                    lines + more.lines(),
                    new Money(amount.minor() + more.minor(), amount.currency()),
                    balanceMinor,
                    secondsPerLine,
                    payments + morePayments,
                    List.copyOf(groups.values()),
                    paymentsWereRead);
        }

        Total withProviderFacts(@Nullable Long balance, double secondsPerRefund, boolean wereRead) {
            return new Total(provider, lines, amount, balance, secondsPerRefund, payments, warned, wereRead);
        }
    }

    /** A number of lines with these warnings, and their sum in minor units. */
    public record WarnedLines(Set<LineWarning> warnings, int lines, long minor) {

        private WarnedLines plus(WarnedLines more) {
            return new WarnedLines(warnings, lines + more.lines, minor + more.minor);
        }

        private WarnedLines negate() {
            return new WarnedLines(warnings, -lines, -minor);
        }
    }

    /**
     * What the validation of the lines has found; incomplete while the batch is being checked.
     *
     * @param lines how many lines have each verdict, including counts of zero
     * @param duration the least time that sending takes at the providers' rate limits
     * @param dailyLimitLeft by currency, the minor units that the caller's batches could still refund today if this one started now;
     *     negative if it does not fit. Filled only if the caller has a limit and the batch waits for its start
     */
    public record Preview(
            Batch batch,
            List<Total> totals,
            Map<LineVerdict, Integer> lines,
            Duration duration,
            Map<String, Long> dailyLimitLeft) {}

    /**
     * The progress of a batch.
     *
     * @param lines how many lines have each outcome, including counts of zero; the sum is the batch's number of lines
     * @param needsPerson the lines of {@code NEEDS_PERSON} by cause, the most frequent first
     * @param onHold how many of the waiting lines cannot be sent until something changes, such as a dispute
     * @param expectedEnd when the lines that are not on hold will be sent, at the last minute's pace; during the check, when that will end.
     *     Null unless lines are being checked or sent
     */
    public record Progress(
            Batch batch,
            Map<LineResult.Outcome, Integer> lines,
            List<CauseCount> needsPerson,
            int onHold,
            @Nullable Instant expectedEnd) {}

    /** How many lines wait for one cause, such as {@code review_insufficient_balance}; see {@link WaitingRefunds}. */
    public record CauseCount(String cause, int lines) {}

    /** One point of the progress chart: how many refunds were paid by then, and how many had ended unpaid. */
    public record ChartPoint(Instant at, int paid, int unpaid) {}

    public Preview preview(long id) {
        return transactions.read(tx -> {
            BatchesRecord row = fetchBatchRow(tx, id);
            Map<LineVerdict, Integer> lines = countByVerdict(tx, id);
            return new Preview(
                    Batch.of(row), BatchRows.totals(row), lines, minSendingTime(row), dailyLimitLeft(tx, row));
        });
    }

    /** How many lines have the code {@link LineResult#EARLIER_MONEY_RETURNED}. */
    public int countLinesWithReturns(long id) {
        return transactions.read(tx -> LinesOwedAgain.countLinesWithReturns(tx, fetchBatchRow(tx, id)));
    }

    private Map<String, Long> dailyLimitLeft(Tx tx, BatchesRecord row) {
        Map<String, Long> before =
                row.getState() == BatchState.CHECKED ? limits.leftForBulkToday(tx, row.getCaller()) : Map.of();
        Map<String, Long> after = new TreeMap<>();
        for (Total total : BatchRows.totals(row)) {
            String currency = total.amount().currency();
            Long left = after.getOrDefault(currency, before.get(currency));
            if (left != null) {
                after.put(currency, left - total.amount().minor());
            }
        }
        return after;
    }

    public Progress progress(long id) {
        return transactions.read(tx -> progress(tx, fetchBatchRow(tx, id)));
    }

    static Progress progress(Tx tx, BatchesRecord row) {
        Map<LineResult.Outcome, Integer> lines = new EnumMap<>(LineResult.Outcome.class);
        Stream.of(LineResult.Outcome.values()).forEach(outcome -> lines.put(outcome, 0));
        List<CauseCount> groups = tx.select(REFUND_JOBS.BATCH_STATUS, DSL.count())
                .from(BatchRefunds.BY_STATUS)
                .where(REFUND_JOBS.BATCH_ID.eq(row.getId()))
                .groupBy(REFUND_JOBS.BATCH_STATUS)
                .fetch(Records.mapping(CauseCount::new));
        groups.forEach(group -> lines.merge(LineResult.Outcome.of(group.cause()), group.lines(), Integer::sum));
        countByVerdict(tx, row.getId()).forEach((verdict, count) -> {
            if (!verdict.isPayable()) {
                lines.merge(outcomeOfUnpayable(verdict), count, Integer::sum);
            }
        });
        int unaccepted = row.getLineCount()
                - lines.values().stream().mapToInt(Integer::intValue).sum();
        lines.merge(outcomeOfUnaccepted(row), unaccepted, Integer::sum);
        List<CauseCount> needsPerson = groups.stream()
                .filter(group -> LineResult.Outcome.of(group.cause()) == LineResult.Outcome.NEEDS_PERSON)
                .sorted(Comparator.comparingInt(CauseCount::lines).reversed())
                .toList();
        int unsent = unaccepted + countLines(groups, BatchRefunds::isInFlight);
        boolean isSending = unsent > 0 && row.getState() == BatchState.RUNNING;
        Instant end = isSending ? expectedEnd(tx, row, unsent) : expectedEndOfCheck(tx, row);
        return new Progress(Batch.of(row), lines, needsPerson, countLines(groups, BatchRefunds::isOnHold), end);
    }

    private static int countLines(List<CauseCount> groups, Predicate<String> hasCause) {
        return groups.stream()
                .filter(group -> hasCause.test(group.cause()))
                .mapToInt(CauseCount::lines)
                .sum();
    }

    private static @Nullable Instant expectedEndOfCheck(Tx tx, BatchesRecord row) {
        if (row.getState() != BatchState.CHECKING || row.getCheckedLines() == 0) {
            return null;
        }
        Duration soFar = Duration.between(row.getChangedAt(), DatabaseClock.read(tx));
        return row.getChangedAt().plus(soFar.multipliedBy(row.getLineCount()).dividedBy(row.getCheckedLines()));
    }

    // Extrapolates the last minute's pace. If ten or fewer refunds have ended in that time, as just after a start or a
    // resume, the provider's rate limit is used instead.
    private static Instant expectedEnd(Tx tx, BatchesRecord row, int waiting) {
        Instant now = DatabaseClock.read(tx);
        Instant since = Collections.max(List.of(row.getChangedAt(), now.minus(PACE_WINDOW)));
        int ended = tx.fetchCount(
                BatchRefunds.BY_STATUS, BatchRefunds.isClosed(row.getId()), REFUND_JOBS.CLOSED_AT.gt(since));
        int payable = BatchRows.countPayableLines(row);
        Duration timePerRefund = ended > BatchFailures.TRIAL_LINES
                ? Duration.between(since, now).dividedBy(ended)
                : minSendingTime(row).dividedBy(Math.max(1, payable));
        return now.plus(timePerRefund.multipliedBy(waiting));
    }

    /**
     * The progress chart: {@code steps} + 1 evenly spaced points from the batch's start until now, or until its end.
     * Empty before the start.
     */
    public List<ChartPoint> chartPoints(long id, int steps) {
        return transactions.read(tx -> {
            BatchesRecord row = fetchBatchRow(tx, id);
            Instant start = row.getStartedAt();
            if (start == null) {
                return List.of();
            }
            Instant end = row.getEndedAt() == null ? DatabaseClock.read(tx) : row.getEndedAt();
            long micros = Math.max(0, ChronoUnit.MICROS.between(start, end)) / steps + 1;
            int[] paid = new int[steps];
            int[] unpaid = new int[steps];
            Field<Long> step = DSL.field(
                            "TIMESTAMPDIFF(MICROSECOND, {0}, closed_at) DIV {1}",
                            Long.class, DSL.val(start, REFUND_JOBS.CLOSED_AT), DSL.inline(micros))
                    .as("step");
            tx.select(REFUND_JOBS.BATCH_STATUS, step, DSL.count())
                    .from(BatchRefunds.BY_STATUS)
                    .where(BatchRefunds.isClosed(id))
                    .groupBy(REFUND_JOBS.BATCH_STATUS, step)
                    .forEach(group -> {
                        LineResult.Outcome outcome = LineResult.Outcome.of(group.value1());
                        if (outcome != LineResult.Outcome.SKIPPED && outcome != LineResult.Outcome.WITHDRAWN) {
                            int[] counts = outcome == LineResult.Outcome.PAID ? paid : unpaid;
                            counts[Math.clamp(group.value2(), 0, steps - 1)] += group.value3();
                        }
                    });
            List<ChartPoint> points = new ArrayList<>(List.of(new ChartPoint(start, 0, 0)));
            for (int i = 0; i < steps; i++) {
                ChartPoint last = points.getLast();
                points.add(new ChartPoint(
                        last.at().plus(micros, ChronoUnit.MICROS), last.paid() + paid[i], last.unpaid() + unpaid[i]));
            }
            return points;
        });
    }

    /**
     * The batches that have lines to check or submit, but that no {@link BatchRunner} has advanced after {@code since}: a step keeps failing,
     * a thread has died, or a provider does not respond during the check. A batch that waits for a person or for its refunds is not stuck.
     */
    public static List<Long> stuckBatchIds(Tx tx, Instant since) {
        return tx
                .selectFrom(BATCHES.forceIndex("ix_batches_open"))
                .where(BATCHES.ENDED_AT.isNull(), BATCHES.CHANGED_AT.lt(since))
                .and(BATCHES.STATE.in(BatchState.CHECKING, BatchState.RUNNING, BatchState.CANCELLED))
                .and(BATCHES.RUNNER_UNTIL.isNull().or(BATCHES.RUNNER_UNTIL.lt(since)))
                .fetch()
                .stream()
                .filter(row -> !waitsForItsRefunds(tx, row, since))
                .map(BatchesRecord::getId)
                .toList();
    }

    private static boolean waitsForItsRefunds(Tx tx, BatchesRecord row, Instant since) {
        if (row.getOnTrial() && new BatchFailures(tx, row).awaitsResults(since)) {
            return true;
        }
        long id = row.getId();
        Condition awaited = BatchRows.hasLinesToSubmit(row) ? BatchRefunds.isInFlight(id) : BatchRefunds.isOpen(id);
        return tx.fetchExists(
                BatchRefunds.BY_STATUS, awaited.or(BatchRefunds.isClosed(id).and(REFUND_JOBS.CLOSED_AT.gt(since))));
    }

    /**
     * How many lines are submitted and have not ended. A pause stops none of them. A cancel stops those that cannot have been paid, and
     * this then counts the others.
     */
    public int countOpenRefunds(long id) {
        return transactions.read(tx -> tx.fetchCount(BatchRefunds.BY_STATUS, BatchRefunds.isOpen(id)));
    }

    /** By currency, the sum of the payable lines for this provider that have not become refunds yet. Reads each of those lines. */
    public List<Money> unacceptedSums(long id, String provider) {
        return transactions.read(tx -> tx.select(DSL.sum(BATCH_VERDICTS.AMOUNT_MINOR), BATCH_VERDICTS.CURRENCY)
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_waiting"))
                .where(BATCH_VERDICTS.BATCH_ID.eq(id), BATCH_VERDICTS.WAITING_AT.eq(provider))
                .groupBy(BATCH_VERDICTS.CURRENCY)
                .orderBy(BATCH_VERDICTS.CURRENCY)
                .fetch(sum -> new Money(sum.value1().longValueExact(), sum.value2())));
    }

    /** Passes every checked line to {@code action}, in the file's order. No transaction is open while {@code action} runs. */
    public void forEachLine(long id, Consumer<LineResult> action) {
        for (List<LineResult> page = lines(id, null, 0, LINES_PER_PAGE);
                !page.isEmpty();
                page = lines(id, null, page.getLast().line(), LINES_PER_PAGE)) {
            page.forEach(action);
        }
    }

    /**
     * At most {@code limit} checked lines, in the file's order.
     *
     * @param verdict selects only lines with this verdict; null selects all
     * @param afterLine the {@link LineResult#line} of the previous page's last line; 0 for the first page
     */
    public List<LineResult> lines(long id, @Nullable LineVerdict verdict, int afterLine, int limit) {
        return transactions.read(
                tx -> toResults(tx, fetchBatchRow(tx, id), CheckedLine.readPage(tx, id, verdict, afterLine, limit)));
    }

    /** As {@link #lines}, for the payable lines that have this warning. */
    public List<LineResult> linesWithWarning(long id, LineWarning warning, int afterLine, int limit) {
        return transactions.read(
                tx -> toResults(tx, fetchBatchRow(tx, id), CheckedLine.readWarned(tx, id, warning, afterLine, limit)));
    }

    /** As {@link #lines}, for the lines that were withdrawn before or after they became refunds. May read all lines of the batch. */
    public List<LineResult> withdrawnLines(long id, int afterLine, int limit) {
        return transactions.read(
                tx -> toResults(tx, fetchBatchRow(tx, id), CheckedLine.readWithdrawn(tx, id, afterLine, limit)));
    }

    /** Adds the current outcome to each of these lines. */
    static List<LineResult> toResults(Tx tx, BatchesRecord batch, List<CheckedLine> lines) {
        Map<String, SuccessorKeys.Latest> latest =
                SuccessorKeys.findLatest(tx, batch.getCaller(), CheckedLine.refundKeys(lines));
        Set<String> paymentsWithReturns = LinesOwedAgain.readPaymentsWithReturns(tx, batch, lines);
        return lines.stream()
                .map(line -> toResult(batch, line, latest.get(line.refundKey()), paymentsWithReturns))
                .toList();
    }

    /** {@code latest} is null if the line has no valid key. {@code paymentsWithReturns} is from {@link LinesOwedAgain}. */
    static LineResult toResult(
            BatchesRecord batch,
            CheckedLine line,
            SuccessorKeys.@Nullable Latest latest,
            Set<String> paymentsWithReturns) {
        BatchVerdictsRecord checked = line.checked();
        Refund refund = latest == null
                ? null
                : switch (line.verdict()) {
                    case REJECTED, ALREADY_REFUNDED, LEFT_OUT, WITHDRAWN -> null;
                    case KNOWN, DUPLICATE -> latest.lastRefund();
                    case READY, NEEDS_CONFIRMATION ->
                        latest.usedUp().isEmpty()
                                ? latest.refund()
                                : latest.usedUp().getFirst();
                };
        LineResult.Outcome outcome;
        if (latest != null && latest.isWithdrawn()) {
            outcome = LineResult.Outcome.WITHDRAWN;
        } else if (!line.verdict().isPayable()) {
            outcome = outcomeOfUnpayable(line.verdict());
        } else if (refund != null && batch.getId().equals(refund.batchId())) {
            outcome = LineResult.Outcome.of(Objects.requireNonNull(refund.batchStatus()));
        } else {
            outcome = outcomeOfUnaccepted(batch);
        }
        String code = checked.getCode();
        String message = checked.getMessage();
        if (refund != null) {
            code = refund.failureCode() == null
                    ? LowerCaseEnum.wordOrNull(refund.reviewReason())
                    : refund.failureCode();
        }
        if (outcome == LineResult.Outcome.WITHDRAWN) {
            message = "operation_key: the caller or an operator cancelled this key, so no batch can refund it";
        } else if (outcome == LineResult.Outcome.CANCELLED
                && batch.getStartedAt() == null
                && batch.getReplacedBy() != null) {
            code = LineResult.REPLACED;
            message = Corrections.REPLACED_MESSAGE + batch.getReplacedBy();
        } else if (line.verdict() == LineVerdict.ALREADY_REFUNDED
                && paymentsWithReturns.contains(checked.getPaymentId())) {
            code = LineResult.EARLIER_MONEY_RETURNED;
            message =
                    "amount: this line was skipped because the payment was fully refunded, but money has come back since;"
                            + " if it is still owed, refund it separately";
        } else if (latest != null && refund != null && line.verdict() != LineVerdict.DUPLICATE) {
            message = explainRefund(line, Objects.requireNonNull(latest.lastRefund()));
        }
        return new LineResult(
                checked.getLine(),
                line.uploaded().getFileLine(),
                cellsOrKeyIfErased(batch, line),
                line.refundKey(),
                checked.getPaymentId(),
                line.uploaded().getOrderNumber(),
                line.uploaded().getCustomer(),
                checked.getAmountMinor() == null ? null : line.amount(),
                line.verdict(),
                LineWarning.split(checked.getWarnings()),
                outcome,
                code,
                message,
                refund == null ? null : refund.state(),
                refund == null ? null : refund.providerRefundId());
    }

    private static @Nullable String explainRefund(CheckedLine line, Refund latest) {
        if (latest.state() == RefundState.FAILED || latest.state() == RefundState.CANCELLED) {
            return "operation_key: the refund with this key is in state "
                    + latest.state().word() + "; if the money is still owed, check the batch again";
        }
        if (latest.state() == RefundState.RETURNED) {
            return "operation_key: the refund with this key was paid, but the money came back; if it is still owed, pay it"
                    + " another way or upload the line again";
        }
        if (!latest.operationKey().equals(line.key())) {
            return "operation_key: an earlier refund already used this key, so the line was submitted as "
                    + latest.operationKey();
        }
        return line.verdict() == LineVerdict.KNOWN
                ? "operation_key: this refund was already requested, so it will not be paid a second time"
                : null;
    }

    /** The line's uploaded cells. After its personal content was erased, all but the operation key are empty. */
    private static List<String> cellsOrKeyIfErased(BatchesRecord batch, CheckedLine line) {
        if (line.uploaded().getContentSince() != null) {
            return List.of(BatchRows.parseJson(line.uploaded().getCells(), String[].class));
        }
        return Stream.of(BatchRows.parseJson(batch.getHeader(), String[].class))
                .map(column -> column.equals("operation_key") ? Objects.requireNonNullElse(line.key(), "") : "")
                .toList();
    }

    private static LineResult.Outcome outcomeOfUnpayable(LineVerdict unpayable) {
        return switch (unpayable) {
            case REJECTED -> LineResult.Outcome.REJECTED;
            case WITHDRAWN -> LineResult.Outcome.WITHDRAWN;
            default -> LineResult.Outcome.SKIPPED;
        };
    }

    private static LineResult.Outcome outcomeOfUnaccepted(BatchesRecord row) {
        return row.getState() == BatchState.CANCELLED ? LineResult.Outcome.CANCELLED : LineResult.Outcome.WAITING;
    }

    static Map<LineVerdict, Integer> countByVerdict(Tx tx, long id) {
        Map<LineVerdict, Integer> lines = new EnumMap<>(LineVerdict.class);
        Stream.of(LineVerdict.values()).forEach(verdict -> lines.put(verdict, 0));
        tx.select(BATCH_VERDICTS.VERDICT, DSL.count())
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_verdict"))
                .where(BATCH_VERDICTS.BATCH_ID.eq(id))
                .groupBy(BATCH_VERDICTS.VERDICT)
                .forEach(group -> lines.put(group.value1(), group.value2()));
        return lines;
    }

    // Refunds are sent to all providers in parallel, so the batch takes as long as its slowest provider.
    private static Duration minSendingTime(BatchesRecord row) {
        double seconds = BatchRows.totals(row).stream()
                .collect(
                        Collectors.toMap(Total::provider, total -> total.lines() * total.secondsPerLine(), Double::sum))
                .values()
                .stream()
                .reduce(0.0, Math::max);
        return Duration.ofSeconds((long) Math.ceil(seconds));
    }

    private static BatchesRecord fetchBatchRow(Tx tx, long id) {
        return tx.fetchSingle(BATCHES, BATCHES.ID.eq(id));
    }
}
