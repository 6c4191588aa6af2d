package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.sql.CommitUnknownException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches, and runs the commands that operators and callers give for them. Each command is idempotent, even after a
 * {@link CommitUnknownException}. Thread-safe.
 */
public record Batches(Transactions transactions, Cancellations cancellations, OperatorPermissions permissions) {
    private static final String NOT_CONFIRMED_MESSAGE =
            "this line has a warning that was not confirmed when the batch was started;"
                    + " if the refund is owed, check the batch again and confirm the warning";

    private static final Condition UPLOAD_IS_COMPLETE = BATCHES.STATE.ne(BatchState.UPLOADING);

    /** Who gives a command: an operator, or a caller if {@code operator} is null. A caller sees only its batches. */
    public record Actor(
            Scope scope, @Nullable Caller caller, @Nullable String operator) {
        public static Actor caller(Caller caller) {
            return new Actor(Scope.of(caller), caller, null);
        }

        public static Actor operator(Scope scope, String name) {
            return new Actor(scope, null, name);
        }

        String name() {
            return operator == null ? "caller " + caller : operator;
        }
    }

    public sealed interface CommandResult {
        /** The command has taken effect, now or earlier. */
        record Done(Batch batch) implements CommandResult {}

        /** Nothing was changed. {@code message} names the fix, in English. */
        record Rejected(RejectionReason reason, String message) implements CommandResult {}
    }

    public enum RejectionReason implements LowerCaseEnum {
        /** There is no such batch, or it is another caller's. */
        NOT_FOUND,
        /** The operator lacks the role, or only an operator may do this. */
        NOT_ALLOWED,
        /** The operator who wants to approve the batch is its uploader, so another operator must approve it. */
        OWN_BATCH,
        /** The operator who has uploaded the batch is no longer a reviewer. */
        AUTHOR_REMOVED,
        /** A caller wants to start a batch that needs an approver. */
        APPROVAL_REQUIRED,
        /** The digest in the command differs from {@link Batch#digest}, so the actor has seen another preview. */
        DIGEST_MISMATCH,
        /** A newer batch with one of the preview's keys has started; see {@link Batch#outdatedBy}. */
        OUTDATED,
        /** A corrected file for the batch is being checked, or waits for its approval. */
        BEING_CORRECTED,
        WRONG_STATE
    }

    /** Empty if there is no such batch. The batch may be any caller's, so check that before showing it to a caller. */
    public Optional<Batch> find(Scope scope, long id) {
        return transactions
                .read(tx -> tx.fetchOptional(BATCHES, BATCHES.ID.eq(id), UPLOAD_IS_COMPLETE))
                .filter(row -> scope.includes(row.getCaller()))
                .map(Batch::of);
    }

    /**
     * At most {@code limit} batches, the newest first.
     *
     * @param caller null for all callers
     * @param beforeId the id of the previous page's last batch; null for the first page
     */
    public List<Batch> list(Scope scope, @Nullable Caller caller, @Nullable Long beforeId, int limit) {
        return list(
                scope,
                DSL.and(
                        caller == null ? DSL.noCondition() : BATCHES.CALLER.eq(caller.value()),
                        beforeId == null ? DSL.noCondition() : BATCHES.ID.lt(beforeId)),
                limit);
    }

    /**
     * At most {@code limit} batches that are paused or wait for an operator, of all callers, the newest first. Leaves out a preview in
     * which nothing may be owed, and one whose correction waits in its place.
     */
    public List<Batch> listPausedOrAwaitingApproval(Scope scope, int limit) {
        Condition mayBeOwed = DSL.exists(DSL.selectOne()
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_verdict"))
                .where(BATCH_VERDICTS.BATCH_ID.eq(BATCHES.ID))
                .and(BATCH_VERDICTS.VERDICT.in(
                        LineVerdict.READY, LineVerdict.NEEDS_CONFIRMATION, LineVerdict.REJECTED)));
        Condition awaitsApproval = DSL.and(
                BATCHES.STATE.eq(BatchState.CHECKED),
                BATCHES.NEEDS_APPROVAL.isTrue(),
                BATCHES.CORRECTS_ID.isNotNull().or(mayBeOwed),
                BATCHES.ID.notIn(Corrections.AWAITING_CORRECTION));
        return list(
                scope,
                BATCHES.ENDED_AT
                        .isNull()
                        .and(BATCHES.STATE.eq(BatchState.PAUSED).or(awaitsApproval)),
                limit);
    }

    /** At most {@code limit} batches with {@link Batch#unhandledLines}, ended or not, of all callers, the newest first. */
    public List<Batch> listWithUnhandledLines(Scope scope, int limit) {
        return list(scope, BATCHES.UNHANDLED_LINES.gt(0), limit);
    }

    /** The correction of this batch that is being checked, or waits for its approval. */
    public Optional<Batch> findCorrection(Scope scope, long id) {
        return transactions.read(tx -> tx.fetchOptional(BATCHES, BATCHES.ID.eq(id), scope.includes(BATCHES.CALLER))
                .map(row -> Corrections.findPending(tx, row))
                .map(Batch::of));
    }

    /** The newest batch that was made of this {@linkplain PendingUploads waiting file}. */
    public Optional<Batch> findByWaitingFile(Scope scope, String fileId) {
        return list(scope, BATCHES.WAITING_FILE.eq(fileId), 1).stream().findAny();
    }

    /** At most {@code limit} occasions of the caller's batches, the most recently used first. */
    public List<String> listOccasions(Scope scope, Caller caller, int limit) {
        return transactions.read(tx -> tx.select(BATCHES.OCCASION)
                .from(BATCHES)
                .where(BATCHES.CALLER.eq(caller.value()), scope.includes(BATCHES.CALLER), BATCHES.OCCASION.isNotNull())
                .groupBy(BATCHES.OCCASION)
                .orderBy(DSL.max(BATCHES.ID).desc())
                .limit(limit)
                .fetch(BATCHES.OCCASION));
    }

    /** A correction of this batch that was cancelled or has expired, which suggests that this batch is wrong too. */
    public Optional<Batch> findAbandonedCorrection(Scope scope, long id) {
        return transactions.read(tx -> tx.fetchOptional(BATCHES, BATCHES.ID.eq(id), scope.includes(BATCHES.CALLER))
                .map(row -> Corrections.findAbandoned(tx, row))
                .map(Batch::of));
    }

    /** What approving this correction changes; empty unless it is a correction that awaits approval. Reads every line of each version. */
    public Optional<FileChanges> compare(Scope scope, long id) {
        return findComparison(scope, id).map(CorrectionComparison::summarize);
    }

    private Optional<CorrectionComparison> findComparison(Scope scope, long id) {
        return transactions
                .read(tx -> tx.fetchOptional(
                        BATCHES,
                        BATCHES.ID.eq(id),
                        BATCHES.STATE.eq(BatchState.CHECKED),
                        BATCHES.CORRECTS_ID.isNotNull(),
                        scope.includes(BATCHES.CALLER)))
                .map(row -> new CorrectionComparison(transactions, row));
    }

    private List<Batch> list(Scope scope, Condition which, int limit) {
        return transactions.read(tx -> tx.selectFrom(BATCHES)
                .where(which, UPLOAD_IS_COMPLETE, scope.includes(BATCHES.CALLER))
                .orderBy(BATCHES.ID.desc())
                .limit(limit)
                .fetch(Batch::of));
    }

    /**
     * Starts a checked batch. An operator approves it, and must be an approver who has not uploaded it. Its uploader must still be a
     * reviewer. A caller can start only a batch that needs no approval.
     *
     * @param digest the {@link Batch#digest} of the preview that the actor has seen
     * @param confirmed the warnings that the actor confirms. A line with any other warning is rejected, and goes to the inbox
     */
    public CommandResult start(long id, Actor actor, String digest, Set<LineWarning> confirmed) {
        return start(id, actor, digest, confirmed, null);
    }

    /**
     * As {@link #start(long, Actor, String, Set)}. A correction also replaces the batches that it corrects.
     *
     * @param droppedSeen the {@link FileChanges.Dropped#digest} of the dropped lines, if the approver confirms that they are not owed. If
     *     null, they go to the inbox
     */
    public CommandResult start(
            long id, Actor actor, String digest, Set<LineWarning> confirmed, @Nullable String droppedSeen) {
        CorrectionComparison comparison = findComparison(actor.scope(), id).orElse(null);
        return runCommand(id, actor, (tx, row) -> {
            String operator = actor.operator();
            if (operator != null && !permissions.hasRole(operator, OperatorPermissions.Role.APPROVER)) {
                return reject(RejectionReason.NOT_ALLOWED, "approving a batch requires the approver role");
            }
            if (operator != null && operator.equalsIgnoreCase(row.getUploadedBy())) {
                return reject(
                        RejectionReason.OWN_BATCH, "you uploaded this batch, so a different operator must approve it");
            }
            if (row.getDigest() == null || row.getState() == BatchState.CANCELLED) {
                return wrongState(row, "started");
            }
            if (!row.getDigest().equals(digest)) {
                return reject(
                        RejectionReason.DIGEST_MISMATCH,
                        "digest does not match this batch; fetch the preview again and use its digest");
            }
            if (row.getStartedAt() != null) {
                return LineWarning.join(confirmed).equals(row.getConfirmedWarnings())
                        ? null
                        : reject(
                                RejectionReason.WRONG_STATE,
                                "confirm: the batch was already started with a different set of confirmed warnings");
            }
            if (row.getOutdatedBy() != null) {
                return reject(
                        RejectionReason.OUTDATED,
                        "this preview is outdated, because the newer batch " + row.getOutdatedBy()
                                + " has some of its operation keys and has started; check this batch again for its other lines, or cancel it");
            }
            if (Corrections.isPending(tx, row)) {
                return beingCorrected();
            }
            if (operator == null && row.getNeedsApproval()) {
                return reject(
                        RejectionReason.APPROVAL_REQUIRED,
                        "an operator with the approver role must approve this batch");
            }
            if (row.getUploadedBy() != null
                    && !permissions.hasRole(row.getUploadedBy(), OperatorPermissions.Role.REVIEWER)) {
                return reject(
                        RejectionReason.AUTHOR_REMOVED,
                        row.getUploadedBy()
                                + " uploaded this batch, but is no longer a reviewer;"
                                + " cancel the batch, and have a current reviewer upload the file again if it is correct");
            }
            if (row.getCorrectsId() != null) {
                if (comparison == null || !comparison.isComplete()) {
                    return reject(
                            RejectionReason.WRONG_STATE, "the batch that this one corrects is still being checked");
                }
                if (droppedSeen != null
                        && !droppedSeen.equals(comparison.summarize().dropped().digest())) {
                    return reject(
                            RejectionReason.DIGEST_MISMATCH,
                            "the dropped lines have changed; review the preview again");
                }
                Corrections.replace(tx, row, comparison, Objects.requireNonNull(operator), droppedSeen != null);
            }
            NewerFiles.outdateOlderPreviews(tx, row);
            rejectUnconfirmedLines(tx, row, confirmed);
            row.setNeedsCount(true);
            row.setApprovedBy(operator);
            row.setStartedAt(DatabaseClock.read(tx));
            row.setOnTrial(BatchRows.countPayableLines(row) > BatchFailures.TRIAL_LINES);
            BatchRows.changeState(tx, row, BatchState.RUNNING, actor.name(), null);
            auditIfByOperator(tx, row, operator, OperatorActions.Kind.APPROVE_BATCH, null);
            return null;
        });
    }

    private static void rejectUnconfirmedLines(Tx tx, BatchesRecord row, Set<LineWarning> confirmed) {
        List<BatchReports.Total> totals = BatchRows.totals(row);
        List<String> unconfirmed = totals.stream()
                .flatMap(total -> total.warned().stream())
                .filter(lines -> !confirmed.containsAll(lines.warnings()))
                .map(lines -> LineWarning.join(lines.warnings()))
                .toList();
        tx.update(BATCH_VERDICTS)
                .set(BATCH_VERDICTS.VERDICT, LineVerdict.REJECTED)
                .set(BATCH_VERDICTS.CODE, LineResult.NOT_CONFIRMED)
                .set(BATCH_VERDICTS.MESSAGE, NOT_CONFIRMED_MESSAGE)
                .setNull(BATCH_VERDICTS.WAITING_AT)
                .where(
                        BATCH_VERDICTS.BATCH_ID.eq(row.getId()),
                        BATCH_VERDICTS.VERDICT.eq(LineVerdict.NEEDS_CONFIRMATION))
                .and(BATCH_VERDICTS.WARNINGS.in(unconfirmed))
                .execute();
        row.setConfirmedWarnings(LineWarning.join(confirmed));
        row.setTotals(BatchRows.toJson(
                totals.stream().map(total -> total.confirming(confirmed)).toList()));
    }

    /** Pauses a started batch: it submits no further line. Its {@linkplain BatchReports#countOpenRefunds open refunds} can still be paid. */
    public CommandResult pause(long id, Actor actor) {
        return runCommandInAnyMode(id, actor, (tx, row) -> {
            if (!isRunningOrPaused(row)) {
                return wrongState(row, "paused");
            }
            BatchPauseReason pause = actor.operator() == null ? BatchPauseReason.CALLER : BatchPauseReason.OPERATOR;
            // A caller must not replace a pause that only an operator can end, or it could then resume the batch.
            if (row.getPause() != pause && (actor.operator() != null || !onlyOperatorMayResume(row))) {
                BatchRows.changeToPaused(tx, row, pause, actor.name(), null);
                auditIfByOperator(tx, row, actor.operator(), OperatorActions.Kind.PAUSE_BATCH, null);
            }
            return null;
        });
    }

    /** Pauses every started batch, so that only an operator can resume it. {@code note} says why. */
    public static void pauseAll(Tx tx, String operator, String note) {
        tx.selectFrom(BATCHES)
                .where(BATCHES.ENDED_AT.isNull(), BATCHES.STATE.in(BatchState.RUNNING, BatchState.PAUSED))
                .forUpdate()
                .fetch()
                .forEach(row -> BatchRows.changeToPaused(tx, row, BatchPauseReason.OPERATOR, operator, note));
    }

    /** Ends a pause. The batch pauses again if another send is rejected for a low balance, or the daily limit is still reached. */
    public CommandResult resume(long id, Actor actor) {
        return runCommand(id, actor, (tx, row) -> {
            if (row.getState() != BatchState.PAUSED) {
                return isRunningOrPaused(row) ? null : wrongState(row, "resumed");
            }
            if (actor.operator() == null && onlyOperatorMayResume(row)) {
                return reject(RejectionReason.NOT_ALLOWED, "only an operator can resume this batch");
            }
            if (Corrections.isPending(tx, row)) {
                return beingCorrected();
            }
            BatchRows.changeState(tx, row, BatchState.RUNNING, actor.name(), null);
            auditIfByOperator(tx, row, actor.operator(), OperatorActions.Kind.RESUME_BATCH, null);
            return null;
        });
    }

    /**
     * Stops the batch for good; before the approval, this rejects it. No further line is submitted, and the refunds that cannot have been
     * paid are cancelled. {@link BatchRunner} keeps trying to cancel the others until all have ended.
     */
    public CommandResult cancel(long id, Actor actor, @Nullable String reason) {
        CommandResult result = runCommand(id, actor, (tx, row) -> switch (row.getState()) {
            case UPLOADING, FINISHED -> wrongState(row, "cancelled");
            case CANCELLED -> null;
            case CHECKING, CHECKED, RUNNING, PAUSED -> {
                BatchRows.changeToCancelled(tx, row, actor.name(), reason);
                auditIfByOperator(tx, row, actor.operator(), OperatorActions.Kind.CANCEL_BATCH, reason);
                yield null;
            }
        });
        if (result instanceof CommandResult.Done) {
            BatchRefunds.cancel(transactions, cancellations, id);
        }
        return result;
    }

    /**
     * Returns a new batch with the lines that this one has left unpaid. It is filled and checked in the background, and needs the approval
     * that an upload by the actor would need. The lines stay in the inbox until it is started. If this batch has not started, it is cancelled.
     * Repeating the command returns the same new batch, unless that is cancelled, or has started and this one is still in the inbox.
     */
    public CommandResult checkAgain(long id, Actor actor) {
        String operator = actor.operator();
        if (operator != null && !permissions.hasRole(operator, OperatorPermissions.Role.REVIEWER)) {
            return reject(RejectionReason.NOT_ALLOWED, "checking a batch again requires the reviewer role");
        }
        return runCommand(id, actor, (tx, row) -> {
            if (operator == null && row.getUploadedBy() != null) {
                return reject(
                        RejectionReason.NOT_ALLOWED,
                        "an operator uploaded this batch, so only an operator can check it again");
            }
            if (operator == null && row.getReplacedBy() != null) {
                return reject(
                        RejectionReason.NOT_ALLOWED,
                        "a corrected file has replaced this batch, so only an operator can check it again");
            }
            if (Corrections.isPending(tx, row)) {
                return beingCorrected();
            }
            if (!BatchRows.mayBeCheckedAgain(row)) {
                return reject(
                        RejectionReason.WRONG_STATE,
                        "some lines have not been checked or submitted yet; wait for them before you check the batch again");
            }
            BatchesRecord earlier = Rechecks.findLast(tx, row);
            if (earlier != null && (earlier.getStartedAt() == null || row.getUnhandledLines() == 0)) {
                return new CommandResult.Done(Batch.of(earlier));
            }

            auditIfByOperator(tx, row, operator, OperatorActions.Kind.CHECK_BATCH_AGAIN, null);
            return new CommandResult.Done(Batch.of(Rechecks.insert(tx, row, actor)));
        });
    }

    /**
     * Records that an operator has dealt with the lines that the batch has left unpaid. For example, Bob approves 300 tickets, and
     * one is refunded in the dashboard before its turn. The batch stays in the inbox until somebody has looked at that line. Counts the
     * lines again, which takes seconds for a batch of 100,000.
     *
     * @param seenLines the {@link Batch#unhandledLines} that the operator was shown. If that number has changed since, nothing is marked
     */
    public CommandResult markHandled(Scope scope, long id, String operator, int seenLines, String reason) {
        UnpaidLines.Count count = transactions
                .read(tx -> tx.fetchOptional(BATCHES, BATCHES.ID.eq(id), BATCHES.UNHANDLED_LINES.gt(0)))
                .map(row -> new UnpaidLines(transactions, row).count())
                .orElse(null);
        CommandResult result = runCommand(id, Actor.operator(scope, operator), (tx, row) -> {
            if (count == null || row.getUnhandledLines() == 0) {
                return null;
            }
            // The correction's approver would pay these lines without learning that they were handled.
            if (Corrections.isPending(tx, row)) {
                return beingCorrected();
            }
            if (count.lines() != seenLines) {
                row.setUnhandledLines(count.lines());
                row.update();
                return reject(
                        RejectionReason.WRONG_STATE,
                        "the unpaid lines have changed since you loaded them; reload and review them first");
            }
            UnpaidLines.markHandled(tx, row, count);
            auditIfByOperator(tx, row, operator, OperatorActions.Kind.HANDLE_BATCH, reason);
            return null;
        });
        if (result instanceof CommandResult.Done(Batch batch)) {
            PreviewUpdates.request(transactions, batch.caller().value());
        }
        return result;
    }

    private interface Command {
        /**
         * Changes the locked row. Returns null on success, and the command then returns the batch. Writes made before a rejection are
         * committed too.
         */
        @Nullable
        CommandResult apply(Tx tx, BatchesRecord row);
    }

    /** Runs a command that is rejected in recovery mode, with a {@link RecoveryModeException}. */
    private CommandResult runCommand(long id, Actor actor, Command command) {
        return runCommandInAnyMode(id, actor, (tx, row) -> {
            RecoveryMode.requireOff(tx);
            return command.apply(tx, row);
        });
    }

    private CommandResult runCommandInAnyMode(long id, Actor actor, Command command) {
        if (actor.operator() != null && !permissions.mayReject(actor.operator())) {
            return reject(RejectionReason.NOT_ALLOWED, "changing a batch requires the reviewer or approver role");
        }
        return transactions.write(tx -> {
            BatchesRecord row = BatchRows.lock(tx, id);
            if (row == null || !actor.scope().includes(row.getCaller())) {
                return reject(RejectionReason.NOT_FOUND, "there is no batch " + id);
            }
            CommandResult result = command.apply(tx, row);
            return result == null ? new CommandResult.Done(Batch.of(row)) : result;
        });
    }

    private static boolean isRunningOrPaused(BatchesRecord row) {
        return row.getState() == BatchState.RUNNING || row.getState() == BatchState.PAUSED;
    }

    private static boolean onlyOperatorMayResume(BatchesRecord row) {
        BatchPauseReason pause = row.getPause();
        return pause == BatchPauseReason.OPERATOR
                || (pause == BatchPauseReason.MANY_FAILURES && row.getUploadedBy() != null);
    }

    private static CommandResult beingCorrected() {
        return reject(
                RejectionReason.BEING_CORRECTED,
                "an operator has uploaded a corrected file for this batch; it must be approved or cancelled first");
    }

    private static CommandResult wrongState(BatchesRecord row, String wanted) {
        return reject(
                RejectionReason.WRONG_STATE, "the batch is " + row.getState().word() + ", so it cannot be " + wanted);
    }

    private static CommandResult reject(RejectionReason rejectionReason, String message) {
        return new CommandResult.Rejected(rejectionReason, message);
    }

    /** Does nothing if {@code operator} is null, because callers' commands are not written to the audit log. */
    static void auditIfByOperator(
            Tx tx, BatchesRecord row, @Nullable String operator, OperatorActions.Kind kind, @Nullable String reason) {
        if (operator != null) {
            String detail = "batch " + row.getId() + " of " + row.getCaller() + ", " + row.getLineCount() + " lines"
                    + BatchRows.totals(row).stream()
                            .map(total -> ", " + total.amount() + " at " + total.provider())
                            .collect(Collectors.joining())
                    + (row.getConfirmedWarnings().isEmpty() ? "" : ", confirmed " + row.getConfirmedWarnings());
            OperatorActions.record(tx, new OperatorActions.Action(operator, kind, null, detail, reason));
        }
    }
}
