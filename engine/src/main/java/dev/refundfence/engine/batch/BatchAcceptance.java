package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.LineIntake;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.intake.RegistrationResult;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.TransactionResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Turns the checked lines of a started batch into refunds, each shortly before its send. For example, at a provider that allows ten
 * refunds a second, only forty of a file's 100,000 lines are in flight at any time. A cancel then leaves all other keys unused. If money
 * has left the payment since the check, the gate decides whether the refund is a possible duplicate.
 *
 * <p>A line waits for its provider in {@code batch_verdicts.waiting_at}. One transaction clears that column and stores the line's refund,
 * under the lock of the batch's row. So no line is accepted twice, or after a pause. Used for one step, by one thread.
 *
 * @param batch the batch's row, read without a lock before the step
 */
record BatchAcceptance(
        Transactions transactions,
        LineIntake intake,
        PaymentIntake paymentIntake,
        BatchProviders providers,
        BatchesRecord batch) {

    // Keep enough refunds in flight to stay busy during the runner's half-second sleep, one step of every other batch,
    // and the provider's response time. Keep no more than that, because refunds in flight can still be paid after a
    // pause.
    private static final double SECONDS_IN_FLIGHT = 4;
    private static final int MIN_IN_FLIGHT = 10;
    private static final int MAX_IN_FLIGHT = 1_000;
    private static final int LINES_PER_STEP = 50;
    private static final String PAYMENT_CORRECTED_MESSAGE =
            "payment_id: the payment was corrected after this batch was checked; upload the line again";

    private static final String IN_NEWER_FILE_MESSAGE =
            "operation_key: a more recently started batch also contains this key; see that batch for the result";

    private enum LineStep {
        DONE,
        OVER_DAILY_LIMIT,
        /** Another runner has handled the line, or the batch's state has changed. */
        OVERTAKEN
    }

    /** Handles the next lines for which there is room. Returns whether anything has changed. */
    boolean step() {
        boolean hasMoved = false;
        List<CheckedLine> lines = readNextLines();
        if (lines.isEmpty()) {
            return advanceCursor();
        }
        NewerFiles newerFiles = transactions.read(tx -> NewerFiles.read(tx, batch, lines));
        LateWithdrawals late = transactions.read(tx -> LateWithdrawals.read(tx, batch, lines));
        for (CheckedLine line : lines) {
            Consumer<Tx> rejection = late.findRejection(line);
            LineStep step;
            if (newerFiles.listKeyOf(line)) {
                step = reject(line, LineResult.IN_NEWER_FILE, IN_NEWER_FILE_MESSAGE);
            } else if (rejection != null) {
                step = reject(line, rejection);
            } else {
                step = accept(line);
            }
            if (step == LineStep.OVER_DAILY_LIMIT) {
                pauseForDailyLimit();
            }
            if (step != LineStep.DONE) {
                break;
            }
            hasMoved = true;
        }
        return advanceCursor() || hasMoved;
    }

    private List<String> providerNames() {
        return BatchRows.totals(batch).stream()
                .map(BatchReports.Total::provider)
                .distinct()
                .toList();
    }

    /** Each provider has its own queue, so one that is slow or paused holds up no line of another. */
    private List<CheckedLine> readNextLines() {
        int most = mostLinesInThisStep();
        List<CheckedLine> next = new ArrayList<>();
        for (String provider : providerNames()) {
            int window = window(provider);
            next.addAll(transactions.read(tx -> {
                int inFlight = tx.fetchCount(
                        BatchRefunds.BY_STATUS,
                        BatchRefunds.isInFlight(batch.getId()),
                        REFUND_JOBS.PROVIDER.eq(provider));
                return CheckedLine.readWaiting(tx, batch.getId(), provider, Math.clamp(window - inFlight, 0, most));
            }));
        }
        return next.stream()
                .sorted(Comparator.comparing(line -> line.checked().getLine()))
                .limit(most)
                .toList();
    }

    private int mostLinesInThisStep() {
        int most = batch.getOnTrial()
                ? BatchFailures.TRIAL_LINES
                        - transactions
                                .read(tx -> new BatchFailures(tx, batch).readTrialRefunds())
                                .size()
                : LINES_PER_STEP;
        // While the daily limit pauses the batch, trying one line is enough to learn whether there is room again.
        return batch.getPause() == BatchPauseReason.DAILY_LIMIT ? Math.min(most, 1) : most;
    }

    /**
     * How many of the batch's refunds may be in flight at this provider. While the provider is paused or unreachable, no refund finishes,
     * so no further lines are submitted.
     */
    private int window(String provider) {
        double secondsPerRefund = providers.secondsPerRefundNow(provider);
        return secondsPerRefund == 0
                ? MIN_IN_FLIGHT
                : Math.clamp(Math.round(SECONDS_IN_FLIGHT / secondsPerRefund), MIN_IN_FLIGHT, MAX_IN_FLIGHT);
    }

    private LineStep reject(CheckedLine line, String code, String message) {
        return reject(line, tx -> line.storeRejected(tx, code, message));
    }

    private LineStep reject(CheckedLine line, Consumer<Tx> storeReason) {
        return transactions.write(tx -> {
            if (lockIfUnchanged(tx) == null || !line.stopWaiting(tx)) {
                return LineStep.OVERTAKEN;
            }
            storeReason.accept(tx);
            return LineStep.DONE;
        });
    }

    private LineStep accept(CheckedLine line) {
        BatchVerdictsRecord checked = line.checked();
        RegistrationResult registration = checked.getCapturedMinor() == null
                ? null
                : paymentIntake.registerIfUnknown(
                        CheckedLine.paymentToRegister(batch.getCaller(), checked),
                        !providers.payments().readsEachPayment(checked.getProvider()));
        return transactions.run(tx -> {
            BatchesRecord row = lockIfUnchanged(tx);
            if (row == null || !line.stopWaiting(tx)) {
                return TransactionResult.rollBack(LineStep.OVERTAKEN);
            }

            if (registration instanceof RegistrationResult.AlreadyRegistered(StoredPayment stored)) {
                line.storePaymentId(tx, stored.payment().paymentId());
            }
            if (isPaymentCorrected(tx, line)) {
                line.storeRejected(tx, RejectionCode.PAYMENT_CONFLICT.word(), PAYMENT_CORRECTED_MESSAGE);
            } else if (!storeRefundOrRejection(tx, line, registration)) {
                return TransactionResult.rollBack(LineStep.OVER_DAILY_LIMIT);
            }
            if (row.getPause() == BatchPauseReason.DAILY_LIMIT) {
                BatchRows.changeState(tx, row, BatchState.RUNNING, Transitions.SYSTEM_ACTOR, null);
            }
            return TransactionResult.commit(LineStep.DONE);
        });
    }

    /** Locks the line's payment, and compares its registration with what the check saw. False if the line's key is taken. */
    private boolean isPaymentCorrected(Tx tx, CheckedLine line) {
        LockedPayment payment = lockPayment(tx, line);
        BatchVerdictsRecord checked = line.checked();
        // A PayPal order's ID may have been replaced with its capture's.
        return payment != null
                && !((payment.providerRef().equals(CheckedLine.providerPaymentRef(checked))
                                || checked.getProviderPaymentId()
                                        .equals(payment.row().getRegisteredProviderId()))
                        && Objects.equals(payment.row().getSeller(), checked.getSeller()))
                && findRefund(tx, line) == null;
    }

    private @Nullable Refund findRefund(Tx tx, CheckedLine line) {
        String key = Objects.requireNonNull(line.refundKey());
        return Jobs.findAll(tx, batch.getCaller(), List.of(key)).get(key);
    }

    /**
     * Returns false if the line exceeds the daily limit; the transaction must then be rolled back. {@code registration} is null unless the
     * line carries its payment.
     */
    private boolean storeRefundOrRejection(Tx tx, CheckedLine line, @Nullable RegistrationResult registration) {
        var requester = new Requester.Batch(batch.getId(), batch.getUploadedBy(), batch.getApprovedBy() != null);

        switch (intake.accept(tx, toRefundRequest(line), requester, confirmedMinor(tx, line.checked()))) {
            case IntakeResult.Accepted accepted -> {}
            // The key had a tombstone, so the line has become a cancelled refund of this batch.
            case IntakeResult.AlreadyAccepted own
            when batch.getId().equals(own.refund().batchId()) -> {}
            case IntakeResult.AlreadyAccepted known -> line.storeKnown(tx);
            case IntakeResult.Conflict conflict -> line.storeRejected(tx, LineResult.KEY_CONFLICT, conflict.message());
            case IntakeResult.Rejected rejected
            when rejected.code() == RejectionCode.DAILY_LIMIT_EXCEEDED -> {
                return false;
            }
            case IntakeResult.Rejected rejected
            when registration instanceof RegistrationResult.Rejected cause ->
                line.storeRejected(tx, cause.code().word(), cause.message());
            case IntakeResult.Rejected rejected ->
                line.storeRejected(tx, rejected.code().word(), rejected.message());
        }
        return true;
    }

    /**
     * Returns the external money that the line's approver saw in the preview. Returns zero if any money has been returned since then,
     * because a new payout could have replaced the returned money without changing the total. The payment must be locked.
     */
    private long confirmedMinor(Tx tx, BatchVerdictsRecord checked) {
        long shownMinor = Objects.requireNonNullElse(checked.getSeenMinor(), 0L);
        return shownMinor > 0 && hasMoneyComeBackSinceUpload(tx, checked.getPaymentId()) ? 0 : shownMinor;
    }

    private boolean hasMoneyComeBackSinceUpload(Tx tx, String paymentId) {
        return tx.fetchExists(
                        REFUND_JOBS.forceIndex("ix_refund_jobs_payment"),
                        REFUND_JOBS.CALLER.eq(batch.getCaller()),
                        REFUND_JOBS.PAYMENT_ID.eq(paymentId),
                        REFUND_JOBS.ENDED_UNPAID.isTrue(),
                        REFUND_JOBS.CLOSED_AT.ge(batch.getCreatedAt()))
                || tx.fetchExists(
                        OUTFLOWS.forceIndex("ix_outflows_payment"),
                        Outflows.ofPayment(batch.getCaller(), paymentId),
                        OUTFLOWS.REVERSED_AT.ge(batch.getCreatedAt()));
    }

    /** Locks the batch's row; null if the batch was paused, resumed or cancelled since this step began. */
    private @Nullable BatchesRecord lockIfUnchanged(Tx tx) {
        BatchesRecord row = Objects.requireNonNull(BatchRows.lock(tx, batch.getId()));
        return row.getChangedAt().equals(batch.getChangedAt()) && row.getState() == batch.getState() ? row : null;
    }

    private void pauseForDailyLimit() {
        if (batch.getState() != BatchState.RUNNING) {
            return;
        }
        transactions.write(tx -> {
            BatchesRecord row = lockIfUnchanged(tx);
            if (row != null) {
                BatchRows.changeToPaused(tx, row, BatchPauseReason.DAILY_LIMIT, Transitions.SYSTEM_ACTOR, null);
            }
            return row != null;
        });
    }

    /** Null if the payment is not registered. */
    private @Nullable LockedPayment lockPayment(Tx tx, CheckedLine line) {
        return PaymentLocks.lock(tx, batch.getCaller(), line.checked().getPaymentId());
    }

    /** Moves {@code batches.accepted_lines} up to the first line that still waits. Returns whether it has moved. */
    private boolean advanceCursor() {
        int cursor = transactions.read(tx -> providerNames().stream()
                .flatMap(provider -> Stream.ofNullable(tx.select(DSL.min(BATCH_VERDICTS.LINE))
                        .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_waiting"))
                        .where(BATCH_VERDICTS.BATCH_ID.eq(batch.getId()), BATCH_VERDICTS.WAITING_AT.eq(provider))
                        .fetchSingle()
                        .value1()))
                .mapToInt(firstWaiting -> firstWaiting - 1)
                .min()
                .orElse(batch.getLineCount()));
        return cursor > batch.getAcceptedLines()
                && transactions.write(tx -> tx.update(BATCHES)
                                .set(BATCHES.ACCEPTED_LINES, cursor)
                                .where(BATCHES.ID.eq(batch.getId()), BATCHES.ACCEPTED_LINES.lt(cursor))
                                .execute())
                        == 1;
    }

    private ValidRefundRequest toRefundRequest(CheckedLine line) {
        BatchLine.Request asked = line.request();
        BatchVerdictsRecord checked = line.checked();
        return new ValidRefundRequest(
                new RefundKey(new Caller(batch.getCaller()), new OperationKey(checked.getRefundKey())),
                checked.getPaymentId(),
                line.amount(),
                asked.extras(),
                asked.payment(),
                asked.amountMinor() == null,
                null);
    }
}
