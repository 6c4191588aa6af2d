package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.schema.tables.records.BatchVerdictsRecord;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.TransactionResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Turns the checked lines of a started batch into refunds, a chunk at a time. Each chunk's refunds are committed
 * together with the cursor {@code batches.accepted_lines}, under the lock of the batch's row. So no line is accepted
 * twice, or after a pause. Thread-safe.
 */
record BatchAcceptance(Transactions transactions, RefundIntake intake) {
    // A chunk locks all its payments. Other refunds of those payments wait for its commit, which takes about a tenth of
    // a second.
    private static final int LINES_PER_CHUNK = 200;

    /**
     * Accepts the next chunk of lines. Returns whether {@code accepted_lines} has advanced.
     *
     * @param batch the batch's row, read without a lock
     * @param mayHaveRun whether a failover may have lost an earlier acceptance and send of these lines
     */
    boolean acceptChunk(BatchesRecord batch, boolean mayHaveRun) {
        List<CheckedLine> lines = transactions.read(sql -> readChunk(sql, batch));
        List<CheckedLine> payable =
                lines.stream().filter(line -> line.verdict().isPayable()).toList();
        Map<String, RegisterAnswer.Refused> registrationRefusals = new PaymentIntake(transactions)
                .registerAll(
                        batch.getCaller(),
                        payable.stream()
                                .filter(line -> line.checked().getCapturedMinor() != null)
                                .map(line -> CheckedLine.paymentToRegister(batch.getCaller(), line.checked()))
                                .toList());
        if (batch.getUploadedBy() == null) {
            noteRefusalsOnPayments(batch.getCaller(), lines);
        }
        List<RefundIntake.BatchRequest> requests =
                payable.stream().map(line -> toRefundRequest(batch, line)).toList();
        return transactions.run(sql -> {
            BatchesRecord row = Objects.requireNonNull(BatchRows.lock(sql, batch.getId()));
            if (!row.getAcceptedLines().equals(batch.getAcceptedLines())
                    || !row.getChangedAt().equals(batch.getChangedAt())
                    || row.getCancelledLines() > 0) {
                return TransactionResult.rollBack(false);
            }
            List<AcceptAnswer> answers = requests.isEmpty()
                    ? List.of()
                    : intake.acceptBatchLines(sql, batchTerms(row, mayHaveRun), requests);
            AcceptAnswer.Refused overLimit = !answers.isEmpty()
                            && answers.getLast() instanceof AcceptAnswer.Refused refused
                            && refused.code() == RefusalCode.DAILY_LIMIT_EXCEEDED
                    ? refused
                    : null;
            int done = answers.size() - (overLimit == null ? 0 : 1);
            for (int i = 0; i < done; i++) {
                BatchVerdictsRecord checked = payable.get(i).checked();
                storeVerdictUnlessAccepted(
                        sql, checked, answers.get(i), registrationRefusals.get(checked.getPaymentId()));
            }
            // A caller hears of refused lines by the event batch.finished. Operators hear only through the inbox.
            if (row.getUploadedBy() != null) {
                row.setUnhandledLines(row.getUnhandledLines() + countRefused(answers.subList(0, done)));
            }
            int cursor = done == payable.size()
                    ? lines.getLast().checked().getLine()
                    : payable.get(done).checked().getLine() - 1;
            if (isTrialNotStarted(row) && answers.stream().anyMatch(AcceptAnswer.Accepted.class::isInstance)) {
                row.setOnTrial(cursor < row.getLineCount());
                row.setTrialUntil(row.getOnTrial() ? DatabaseClock.read(sql) : null);
            }
            row.setAcceptedLines(cursor);
            saveAndPauseOrResumeForLimit(sql, row, overLimit);
            boolean moved = cursor > batch.getAcceptedLines();
            return moved || !row.getState().equals(batch.getState())
                    ? TransactionResult.commit(moved)
                    : TransactionResult.rollBack(false);
        });
    }

    private static int countRefused(List<AcceptAnswer> answers) {
        return (int) answers.stream()
                .filter(answer -> answer instanceof AcceptAnswer.Refused || answer instanceof AcceptAnswer.Conflict)
                .count();
    }

    private static List<CheckedLine> readChunk(DSLContext sql, BatchesRecord batch) {
        // While the daily limit pauses the batch, trying one line is enough to learn whether there is room again.
        int limit = batch.getPause() == BatchPauseReason.DAILY_LIMIT ? 1 : LINES_PER_CHUNK;
        List<CheckedLine> lines = CheckedLine.readPage(sql, batch.getId(), null, batch.getAcceptedLines(), limit);
        int end = 0;
        for (int payable = 0;
                end < lines.size() && !(isTrialNotStarted(batch) && payable == BatchRows.TRIAL_LINES);
                end++) {
            payable += lines.get(end).verdict().isPayable() ? 1 : 0;
        }
        return lines.subList(0, end);
    }

    // The trial: a batch's first ten refunds are sent alone, to see whether the file is wrong throughout.
    private static boolean isTrialNotStarted(BatchesRecord batch) {
        return batch.getOnTrial() && batch.getTrialUntil() == null;
    }

    /**
     * Marks the payment of each refused line as having a refused request, as the API does. Staff may pay that customer in another way
     * before the caller asks again, so later payouts are checked as possible double payments. A payment is also marked if the line's key
     * names an unpaid refund that an operator requested, because operators may still reject that refund.
     */
    private void noteRefusalsOnPayments(String caller, List<CheckedLine> lines) {
        List<String> knownKeys = lines.stream()
                .filter(line -> line.verdict() == LineVerdict.KNOWN)
                .flatMap(line -> Stream.ofNullable(line.key()))
                .toList();
        Stream<String> paymentsOfOperatorRefunds =
                transactions.read(sql -> Jobs.findAll(sql, caller, knownKeys)).values().stream()
                        .filter(RefundIntake::isUnpaidOperatorRequest)
                        .map(RefundJobsRecord::getPaymentId);
        Stream<String> refused = lines.stream()
                .filter(line -> line.verdict() == LineVerdict.REFUSED)
                .flatMap(line -> Stream.ofNullable(line.checked().getPaymentId()));
        Stream.concat(paymentsOfOperatorRefunds, refused)
                .distinct()
                .forEach(paymentId -> intake.recordFirstRefusalTime(caller, paymentId));
    }

    private static RefundIntake.BatchTerms batchTerms(BatchesRecord row, boolean mayHaveRun) {
        return new RefundIntake.BatchTerms(
                row.getId(),
                row.getCaller(),
                row.getCreatedAt(),
                row.getUploadedBy(),
                row.getApprovedBy() != null,
                mayHaveRun,
                row.getState() == BatchState.CANCELLED);
    }

    private static RefundIntake.BatchRequest toRefundRequest(BatchesRecord batch, CheckedLine line) {
        BatchLine.Request asked = BatchRows.parseJson(line.uploaded().getRequest(), BatchLine.Request.class);
        BatchVerdictsRecord checked = line.checked();
        var request = new ValidRefundRequest(
                new RefundKey(new Caller(batch.getCaller()), asked.key()),
                checked.getPaymentId(),
                line.amount(),
                new ValidRefundRequest.Extras(asked.reason(), asked.metadata(), true),
                asked.payment());
        return new RefundIntake.BatchRequest(
                request, CheckedLine.providerPaymentRef(checked), checked.getNewestChecked());
    }

    /** Stores why a line has not become a new refund. {@code registrationRefusal} is null unless its payment could not be registered. */
    private static void storeVerdictUnlessAccepted(
            DSLContext sql,
            BatchVerdictsRecord checked,
            AcceptAnswer answer,
            RegisterAnswer.@Nullable Refused registrationRefusal) {
        var change = new BatchVerdictsRecord();
        switch (answer) {
            case AcceptAnswer.Accepted accepted -> {
                return;
            }
            case AcceptAnswer.AlreadyAccepted known -> change.setVerdict(LineVerdict.KNOWN);
            case AcceptAnswer.Conflict conflict ->
                CheckedLine.markRefused(change, LineResult.KEY_CONFLICT, AcceptAnswer.Conflict.MESSAGE);
            case AcceptAnswer.Refused refused
            when registrationRefusal == null ->
                CheckedLine.markRefused(change, refused.code().word(), refused.message());
            case AcceptAnswer.Refused refused -> {
                RegisterAnswer.Refused cause = Objects.requireNonNull(registrationRefusal);
                CheckedLine.markRefused(change, cause.code().word(), cause.message());
            }
        }
        sql.update(BATCH_VERDICTS)
                .set(change)
                .where(BATCH_VERDICTS.BATCH_ID.eq(checked.getBatchId()), BATCH_VERDICTS.LINE.eq(checked.getLine()))
                .execute();
    }

    private static void saveAndPauseOrResumeForLimit(
            DSLContext sql, BatchesRecord row, AcceptAnswer.@Nullable Refused overLimit) {
        if (overLimit != null && row.getState() == BatchState.RUNNING) {
            BatchRows.changeToPaused(sql, row, BatchPauseReason.DAILY_LIMIT, Transitions.SYSTEM_ACTOR, null);
        } else if (overLimit == null && row.getPause() == BatchPauseReason.DAILY_LIMIT) {
            BatchRows.changeState(sql, row, BatchState.RUNNING, Transitions.SYSTEM_ACTOR, null);
        } else {
            row.update();
        }
    }
}
