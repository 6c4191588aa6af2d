package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.batch.CheckedPayments.ProjectedPayment;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.SeenMoney;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.schema.tables.records.BatchLinesRecord;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Checks one chunk of a batch's lines. It registers no payment and reserves no amount, so a wrong file leaves nothing
 * that would block the corrected one. The verdicts are committed together with the cursor
 * {@code batches.checked_lines}, and only if no other instance has moved that cursor meanwhile.
 *
 * <p>For example, 100.00 were captured, and three lines ask for 30.00, for all that is left, and for 5.00. The second
 * line is resolved to 70.00, and the third is refused. Used for one chunk, by one thread.
 */
final class BatchCheck {
    private static final int LINES_PER_CHUNK = 500;
    // Asking a provider about a payment is slow. A chunk ends after this time, so that progress shows and other batches
    // are checked too.
    private static final Duration MAX_CHUNK_TIME = Duration.ofSeconds(1);
    private static final Duration RETRY_UNREADABLE_FOR = Duration.ofSeconds(30);
    private static final int MAX_UNREADABLE = 10;
    private static final int LINES_PER_FURTHER_UNREADABLE = 1_000;

    private final Transactions transactions;
    private final RefundIntake intake;
    private final ProviderAccess providers;
    private final BatchesRecord batch;
    private final Caller caller;
    private final CheckedPayments payments;
    private final Map<List<String>, BatchReports.Total> totals = new LinkedHashMap<>();
    // Lines with the same operation key but different values are variants. This has the first line number of each.
    private Map<String, List<Integer>> variantStartLinesByKey = Map.of();
    private Map<String, RefundJobsRecord> existingRefundsByKey = Map.of();
    private boolean needsApproval;

    BatchCheck(Transactions transactions, RefundIntake intake, ProviderAccess providers, BatchesRecord batch) {
        this.transactions = transactions;
        this.intake = intake;
        this.providers = providers;
        this.batch = batch;
        this.caller = new Caller(batch.getCaller());
        this.payments = new CheckedPayments(transactions, batch.getId(), batch.getCaller());
        this.needsApproval = batch.getNeedsApproval();
        BatchRows.totals(batch)
                .forEach(total ->
                        totals.put(List.of(total.provider(), total.amount().currency()), total));
    }

    /** Returns whether any verdict was stored; false, for example, while the next line needs a provider that does not answer. */
    boolean checkChunk() {
        List<BatchLinesRecord> lines = transactions.read(this::readChunkAndLoadKeys);
        Map<Integer, BatchLine.Request> requests = lines.stream()
                .filter(line -> line.getRequest() != null)
                .collect(Collectors.toMap(
                        BatchLinesRecord::getLine,
                        line -> BatchRows.parseJson(line.getRequest(), BatchLine.Request.class)));
        payments.load(
                requests.values().stream().map(BatchLine.Request::paymentId).toList(),
                requests.values().stream()
                        .flatMap(request -> Stream.ofNullable(request.payment()))
                        .map(payment -> payment.providerRef().providerPaymentId())
                        .toList());
        long began = System.nanoTime();
        List<BatchVerdictsRecord> verdicts = new ArrayList<>();
        for (BatchLinesRecord line : lines) {
            var verdict = new BatchVerdictsRecord();
            verdict.setBatchId(line.getBatchId());
            verdict.setLine(line.getLine());
            checkLine(line, requests.get(line.getLine()), verdict);
            if (RefusalCode.PROVIDER_UNAVAILABLE.word().equals(verdict.getCode())) {
                if (!verdicts.isEmpty()) {
                    break;
                }
                if (!givesUpOn(line)) {
                    noteWait(line, verdict);
                    return false;
                }
            }
            verdict.setWaitingAt(queueOf(line, verdict));
            verdicts.add(verdict);
            if (System.nanoTime() - began > MAX_CHUNK_TIME.toNanos()) {
                break;
            }
        }
        return !verdicts.isEmpty() && storeVerdicts(verdicts);
    }

    /**
     * Whether to refuse the next unchecked line, whose payment the provider has not shown. For example, PayPal answers 500 for one capture,
     * again and again, and the other 99,999 lines must not wait for it. After many such lines the provider is probably down, so
     * the check waits however long that takes.
     */
    private boolean givesUpOn(BatchLinesRecord line) {
        Instant movedAt = Objects.requireNonNullElse(batch.getRunnerUntil(), batch.getChangedAt());
        int most = MAX_UNREADABLE + line.getLine() / LINES_PER_FURTHER_UNREADABLE;
        return batch.getNote() != null
                && transactions.read(sql -> movedAt.plus(RETRY_UNREADABLE_FOR).isBefore(DatabaseClock.read(sql))
                        && sql.fetchCount(
                                        BATCH_VERDICTS,
                                        BATCH_VERDICTS.BATCH_ID.eq(batch.getId()),
                                        BATCH_VERDICTS.VERDICT.eq(LineVerdict.REFUSED),
                                        BATCH_VERDICTS.CODE.eq(RefusalCode.PROVIDER_UNAVAILABLE.word()))
                                < most);
    }

    private void noteWait(BatchLinesRecord line, BatchVerdictsRecord verdict) {
        String note = BatchRows.truncate("the check waits at line " + line.getFileLine() + ": " + verdict.getMessage());
        transactions.writeHousekeeping(sql -> sql.update(BATCHES)
                .set(BATCHES.NOTE, note)
                .where(BATCHES.ID.eq(batch.getId()), BATCHES.STATE.eq(BatchState.CHECKING))
                .and(BATCHES.CHECKED_LINES.eq(batch.getCheckedLines()))
                .execute());
    }

    /** Where the line waits for {@link BatchAcceptance}; null if that has nothing to do for the line. */
    private @Nullable String queueOf(BatchLinesRecord line, BatchVerdictsRecord verdict) {
        if (verdict.getVerdict().isPayable()) {
            return verdict.getProvider();
        }
        RefundJobsRecord stored = existingRefundsByKey.get(line.getOperationKey());
        boolean mayStayUnpaid = verdict.getVerdict() == LineVerdict.REFUSED
                || (stored != null && RefundIntake.isUnpaidOperatorRequest(stored));
        return batch.getUploadedBy() == null && verdict.getPaymentId() != null && mayStayUnpaid
                ? CheckedLine.NO_PROVIDER
                : null;
    }

    private List<BatchLinesRecord> readChunkAndLoadKeys(DSLContext sql) {
        List<BatchLinesRecord> lines = sql.selectFrom(BATCH_LINES.forceIndex("PRIMARY"))
                .where(BATCH_LINES.BATCH_ID.eq(batch.getId()), BATCH_LINES.LINE.gt(batch.getCheckedLines()))
                .orderBy(BATCH_LINES.LINE)
                .limit(LINES_PER_CHUNK)
                .fetch();
        List<String> keys = lines.stream()
                .flatMap(line -> Stream.ofNullable(line.getOperationKey()))
                .toList();
        Field<Integer> first = DSL.min(BATCH_LINES.LINE);
        variantStartLinesByKey = sql.select(BATCH_LINES.OPERATION_KEY, first)
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .where(BATCH_LINES.BATCH_ID.eq(batch.getId()), BATCH_LINES.OPERATION_KEY.in(keys))
                .groupBy(BATCH_LINES.BATCH_ID, BATCH_LINES.OPERATION_KEY, BATCH_LINES.FINGERPRINT)
                .fetchGroups(BATCH_LINES.OPERATION_KEY, first);
        existingRefundsByKey = Jobs.findAll(sql, batch.getCaller(), keys);
        return lines;
    }

    private void checkLine(BatchLinesRecord line, BatchLine.@Nullable Request request, BatchVerdictsRecord verdict) {
        List<Integer> firstLineOfEachVariant = variantStartLinesByKey.getOrDefault(line.getOperationKey(), List.of());
        if (request == null) {
            CheckedLine.markRefused(verdict, line.getErrorCode(), line.getErrorMessage());
        } else if (firstLineOfEachVariant.size() > 1) {
            CheckedLine.markRefused(
                    verdict,
                    LineResult.KEY_REPEATED,
                    "operation_key: another line has this key with other values; give each refund its own key, or delete the wrong line");
        } else if (!firstLineOfEachVariant.contains(line.getLine())) {
            verdict.setVerdict(LineVerdict.DUPLICATE);
            verdict.setMessage("operation_key: an earlier line has the same key and values, so this one is skipped");
        } else if (request.payment() == null) {
            checkRefund(request, payments.findProjected(request.paymentId()), verdict);
        } else {
            Payment linePayment = paymentOrRefuse(providers.previewRegistration(request.payment(), payments), verdict)
                    .map(StoredPayment::payment)
                    .orElse(null);
            if (linePayment != null) {
                checkRefund(request, projectPaymentAndNoteCapture(linePayment, verdict), verdict);
            }
        }
    }

    /** The payment in {@code answer}. For a refusal, marks {@code verdict} as refused and returns empty. */
    private static Optional<StoredPayment> paymentOrRefuse(RegisterAnswer answer, BatchVerdictsRecord verdict) {
        return switch (answer) {
            case RegisterAnswer.Registered(StoredPayment payment) -> Optional.of(payment);
            case RegisterAnswer.AlreadyRegistered(StoredPayment payment) -> Optional.of(payment);
            case RegisterAnswer.Refused(RefusalCode code, String message) -> {
                CheckedLine.markRefused(verdict, code.word(), message);
                yield Optional.empty();
            }
        };
    }

    private ProjectedPayment projectPaymentAndNoteCapture(Payment linePayment, BatchVerdictsRecord verdict) {
        ProjectedPayment known = payments.findProjected(linePayment.paymentId());
        long captured = linePayment.captured().minor();
        if (known != null && known.row.getCapturedMinor() >= captured) {
            return known;
        }
        verdict.setCapturedMinor(captured);
        return known == null
                ? new ProjectedPayment(PaymentTables.newRow(linePayment), null)
                : known.withCapturedAtLeast(captured);
    }

    private void checkRefund(BatchLine.Request line, @Nullable ProjectedPayment payment, BatchVerdictsRecord verdict) {
        var key = new RefundKey(caller, line.key());
        if (payment == null) {
            CheckedLine.markRefused(
                    verdict,
                    RefusalCode.PAYMENT_UNKNOWN.word(),
                    "payment_id: no such payment is registered; correct the id, or add provider and provider_payment_id");
            return;
        }
        PaymentsRecord row = payment.row;
        verdict.setPaymentId(row.getPaymentId());
        verdict.setProvider(row.getProvider());
        verdict.setProviderAccount(row.getProviderAccount());
        verdict.setProviderPaymentId(row.getProviderPaymentId());
        verdict.setCurrency(Objects.requireNonNullElse(line.currency(), row.getCurrency()));
        verdict.setNewestChecked(payment.newestRefundId());
        verdict.setSeenMoney(
                payment.books == null
                        ? null
                        : new SeenMoney(payment.books, batch.getId(), batch.getCreatedAt()).fingerprint());
        RefundJobsRecord stored = existingRefundsByKey.get(line.key().value());
        Long amountMinor = line.amountMinor();
        if (amountMinor == null) {
            amountMinor = stored == null ? resolveAmountAll(payment, verdict) : stored.getAmountMinor();
        }
        if (amountMinor == null) {
            return;
        }
        verdict.setAmountMinor(amountMinor);
        var amount = new Money(amountMinor, verdict.getCurrency());
        var request = new ValidRefundRequest(key, row.getPaymentId(), amount, ValidRefundRequest.Extras.NONE);
        if (stored == null) {
            checkNewRefund(request, payment, verdict);
        } else if (stored.getRequestHash().equals(request.hash())) {
            verdict.setVerdict(LineVerdict.KNOWN);
        } else {
            CheckedLine.markRefused(verdict, LineResult.KEY_CONFLICT, AcceptAnswer.Conflict.MESSAGE);
        }
    }

    /** Resolves the amount "all" to minor units. If that fails, marks {@code verdict} as refused and returns null. */
    private @Nullable Long resolveAmountAll(ProjectedPayment payment, BatchVerdictsRecord verdict) {
        if (payment.books == null) {
            Optional<StoredPayment> shown =
                    paymentOrRefuse(providers.previewRefundedAmount(PaymentTables.toPayment(payment.row)), verdict);
            if (shown.isEmpty()) {
                return null;
            }
            payment.row.setOutsideMinor(shown.get().outsideMinor());
        } else if (hasUndecidedMoney(payment.row, payment.books)) {
            CheckedLine.markRefused(
                    verdict,
                    RefusalCode.BALANCE_UNDECIDED.word(),
                    "amount: another refund of the payment is open, or is reported and not confirmed, so \"all\" is not known yet;"
                            + " give the amount, or upload the line again later");
            return null;
        }
        long left = intake.mostThatIsAccepted(payment.row) - payment.earlierLinesMinor;
        if (left <= 0) {
            CheckedLine.markRefused(
                    verdict,
                    RefusalCode.EXCEEDS_REFUNDABLE.word(),
                    "amount: nothing is left of the payment; delete the line");
            return null;
        }
        return left;
    }

    // Example: 4.50 of a ticket of 45.00 are reserved by a batch that is being cancelled. "All" would pay 40.50.
    // During a dispute, "all" includes the reported money anyway.
    private static boolean hasUndecidedMoney(PaymentsRecord row, PaymentBooks books) {
        PaymentBooks.BalanceBreakdown balance = books.balance();
        return balance.reserved() > 0 || (balance.reported() > 0 && !Disputes.isDisputed(row));
    }

    private void checkNewRefund(ValidRefundRequest request, ProjectedPayment payment, BatchVerdictsRecord verdict) {
        // Example: the tickets are being refunded, and a file for the parking of the same orders comes. Whichever line
        // were paid first would set the other aside, perhaps the ticket that was approved long ago.
        if (payments.awaitsLineOfStartedBatch(payment)) {
            CheckedLine.markRefused(
                    verdict,
                    RefusalCode.BALANCE_UNDECIDED.word(),
                    "payment_id: another batch is about to refund this payment; upload the line again when that batch has ended");
            return;
        }
        AcceptAnswer.Refused refused = intake.previewLineRefusal(request, payment.row, payment.earlierLinesMinor);
        if (refused != null) {
            CheckedLine.markRefused(verdict, refused.code().word(), refused.message());
            return;
        }
        long minor = request.amount().minor();
        List<String> group = List.of(verdict.getProvider(), verdict.getCurrency());
        BatchReports.Total total = totals.get(group);
        long sum = minor + (total == null ? 0 : total.amount().minor());
        if (sum > Money.MAX_MINOR) {
            CheckedLine.markRefused(
                    verdict, RefusalCode.AMOUNT_INVALID.word(), "amount: the file's sum is too large; split the file");
            return;
        }
        int lines = total == null ? 1 : total.lines() + 1;
        totals.put(
                group,
                new BatchReports.Total(verdict.getProvider(), lines, new Money(sum, verdict.getCurrency()), null, 0));
        verdict.setVerdict(
                payments.mayBePaidOrPlanned(payment, minor, batch.getCreatedAt())
                        ? LineVerdict.LOOKS_REPEATED
                        : LineVerdict.READY);
        payment.earlierLinesMinor += minor;
        payments.put(payment);
        needsApproval = needsApproval || intake.needsApproval(payment.row, payment.earlierLinesMinor);
    }

    private boolean storeVerdicts(List<BatchVerdictsRecord> verdicts) {
        int checked = verdicts.getLast().getLine();
        boolean isComplete = checked == batch.getLineCount();
        List<BatchReports.Total> sums = totals.values().stream()
                .map(total -> isComplete ? withBalanceAndSendingTime(total) : total)
                .toList();
        return transactions.writeHousekeeping(sql -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(sql, batch.getId()));
            if (row.getState() != BatchState.CHECKING || !row.getCheckedLines().equals(batch.getCheckedLines())) {
                return false;
            }
            Inserts.all(sql, verdicts);
            row.setCheckedLines(checked);
            row.setNote(null);
            row.setTotals(BatchRows.toJson(sums));
            row.setNeedsApproval(needsApproval);
            if (isComplete) {
                row.setDigest(Sha256.hex(BatchRows.toJson(List.of(
                        row.getCaller(),
                        row.getSha256(),
                        sums,
                        BatchReports.countByVerdict(sql, row.getId()),
                        needsApproval))));
                BatchRows.changeState(sql, row, BatchState.CHECKED, Transitions.SYSTEM_ACTOR, null);
            } else {
                row.update();
            }
            return true;
        });
    }

    private BatchReports.Total withBalanceAndSendingTime(BatchReports.Total total) {
        String provider = total.provider();
        return new BatchReports.Total(
                provider,
                total.lines(),
                total.amount(),
                providers.merchantBalance(provider, total.amount().currency()),
                total.lines() * providers.secondsPerRefund(provider));
    }
}
