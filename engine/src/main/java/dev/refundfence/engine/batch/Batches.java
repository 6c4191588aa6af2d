package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;

import dev.refundfence.core.Caller;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.VisibleCallers;
import dev.refundfence.engine.review.OperatorPermissions;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.sql.CommitUnknownException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds batches, and carries out what people and callers decide about them. Each command is one write to the batch's row, however many
 * lines it has, and is idempotent, also after a {@link CommitUnknownException}. Thread-safe.
 */
public record Batches(Transactions transactions, OperatorPermissions permissions) {
    private static final Condition UPLOAD_IS_COMPLETE = BATCHES.STATE.ne(BatchState.UPLOADING);

    /** Who gives a command: an operator, or a caller if {@code operator} is null. A caller sees only its batches. */
    public record Actor(@Nullable Caller caller, @Nullable String operator) {
        public static Actor caller(Caller caller) {
            return new Actor(caller, null);
        }

        public static Actor operator(String name) {
            return new Actor(null, name);
        }

        String name() {
            return operator == null ? "caller " + caller : operator;
        }
    }

    public sealed interface Answer {
        /** The command has taken effect, now or earlier. */
        record Done(Batch batch) implements Answer {}

        /** Nothing was changed. {@code message} names the fix, in English. */
        record Refused(RefusalReason reason, String message) implements Answer {}
    }

    public enum RefusalReason implements LowerCaseEnum {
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
        DIGEST_DIFFERS,
        WRONG_STATE
    }

    /** Empty if there is no such batch. The batch may be any caller's, so check that before showing it to a caller. */
    public Optional<Batch> find(long id) {
        return transactions
                .read(sql -> sql.fetchOptional(BATCHES, BATCHES.ID.eq(id), UPLOAD_IS_COMPLETE))
                .filter(row -> VisibleCallers.isVisible(row.getCaller()))
                .map(Batch::of);
    }

    /**
     * At most {@code limit} batches, the newest first.
     *
     * @param caller null for all callers
     * @param beforeId the id of the previous page's last batch; null for the first page
     */
    public List<Batch> list(@Nullable Caller caller, @Nullable Long beforeId, int limit) {
        return list(
                DSL.and(
                        caller == null ? DSL.noCondition() : BATCHES.CALLER.eq(caller.value()),
                        beforeId == null ? DSL.noCondition() : BATCHES.ID.lt(beforeId)),
                limit);
    }

    /** At most {@code limit} batches that are paused or wait for an approver, of all callers, the newest first. */
    public List<Batch> listPausedOrAwaitingApproval(int limit) {
        Condition awaitsApproval = BATCHES.STATE.eq(BatchState.CHECKED).and(BATCHES.NEEDS_APPROVAL.isTrue());
        return list(
                BATCHES.ENDED_AT
                        .isNull()
                        .and(BATCHES.STATE.eq(BatchState.PAUSED).or(awaitsApproval)),
                limit);
    }

    /** At most {@code limit} batches with {@link Batch#unhandledLines}, ended or not, of all callers, the newest first. */
    public List<Batch> listWithUnhandledLines(int limit) {
        return list(BATCHES.UNHANDLED_LINES.gt(0), limit);
    }

    private List<Batch> list(Condition which, int limit) {
        return transactions.read(sql -> sql.selectFrom(BATCHES)
                .where(which, UPLOAD_IS_COMPLETE, VisibleCallers.condition(BATCHES.CALLER))
                .orderBy(BATCHES.ID.desc())
                .limit(limit)
                .fetch(Batch::of));
    }

    /**
     * Starts a checked batch. An operator approves it, and must be an approver who has not uploaded it. Its uploader must still be a
     * reviewer. A caller can start only a batch that needs no approval.
     *
     * @param digest the {@link Batch#digest} of the preview that the actor has seen
     * @param payRepeats whether the actor confirms the lines that look repeated. If not, they are refused, and stay in the inbox
     */
    public Answer start(long id, Actor actor, String digest, boolean payRepeats) {
        return runCommand(id, actor, (sql, row) -> {
            String operator = actor.operator();
            if (operator != null && !permissions.hasRole(operator, OperatorPermissions.Role.APPROVER)) {
                return refuse(RefusalReason.NOT_ALLOWED, "approving a batch needs the role approver");
            }
            if (operator != null && operator.equalsIgnoreCase(row.getUploadedBy())) {
                return refuse(
                        RefusalReason.OWN_BATCH, "you have uploaded this batch; another operator must approve it");
            }
            if (row.getDigest() == null || row.getState() == BatchState.CANCELLED) {
                return wrongState(row, "started");
            }
            if (!row.getDigest().equals(digest)) {
                return refuse(
                        RefusalReason.DIGEST_DIFFERS, "digest: it does not match this batch; read the preview again");
            }
            List<BatchReports.Total> totals = BatchRows.totals(row);
            boolean skipsRepeats = !payRepeats && totals.stream().anyMatch(total -> total.repeatedLines() > 0);
            if (row.getStartedAt() != null) {
                return skipsRepeats || (payRepeats && !row.getPaysRepeats())
                        ? refuse(RefusalReason.WRONG_STATE, "pay_repeats: the batch was started with the other choice")
                        : null;
            }
            if (operator == null && row.getNeedsApproval()) {
                return refuse(
                        RefusalReason.APPROVAL_REQUIRED, "an operator with the role approver must approve this batch");
            }
            if (row.getUploadedBy() != null
                    && !permissions.hasRole(row.getUploadedBy(), OperatorPermissions.Role.REVIEWER)) {
                return refuse(
                        RefusalReason.AUTHOR_REMOVED,
                        row.getUploadedBy()
                                + " is no longer a reviewer; cancel the batch, and if it is right, have a reviewer upload it anew");
            }
            if (skipsRepeats) {
                row.setPaysRepeats(false);
                row.setTotals(BatchRows.toJson(
                        totals.stream().map(BatchReports.Total::withoutRepeats).toList()));
            }
            row.setApprovedBy(operator);
            row.setStartedAt(DatabaseClock.read(sql));
            row.setOnTrial(BatchRows.countPayableLines(row) > BatchFailures.TRIAL_LINES);
            BatchRows.changeState(sql, row, BatchState.RUNNING, actor.name(), null);
            auditIfByOperator(sql, row, operator, OperatorActions.Kind.APPROVE_BATCH, null);
            return null;
        });
    }

    /** Pauses a started batch: no further send begins. Refunds that may have been sent already are still followed to their outcome. */
    public Answer pause(long id, Actor actor) {
        return runCommandInAnyMode(id, actor, (sql, row) -> {
            if (!isRunningOrPaused(row)) {
                return wrongState(row, "paused");
            }
            BatchPauseReason pause = actor.operator() == null ? BatchPauseReason.CALLER : BatchPauseReason.OPERATOR;
            // A caller must not replace a pause that only an operator can end, or it could then resume the batch.
            if (row.getPause() != pause && (actor.operator() != null || !onlyOperatorMayResume(row))) {
                BatchRows.changeToPaused(sql, row, pause, actor.name(), null);
                auditIfByOperator(sql, row, actor.operator(), OperatorActions.Kind.PAUSE_BATCH, null);
            }
            return null;
        });
    }

    /** Pauses every started batch, so that only an operator can resume it. {@code note} says why. */
    public static void pauseAll(DSLContext sql, String operator, String note) {
        sql.selectFrom(BATCHES)
                .where(BATCHES.ENDED_AT.isNull(), BATCHES.STATE.in(BatchState.RUNNING, BatchState.PAUSED))
                .forUpdate()
                .fetch()
                .forEach(row -> BatchRows.changeToPaused(sql, row, BatchPauseReason.OPERATOR, operator, note));
    }

    /** Ends a pause. The batch pauses again if another send is refused for a low balance, or the daily limit is still reached. */
    public Answer resume(long id, Actor actor) {
        return runCommand(id, actor, (sql, row) -> {
            if (row.getState() != BatchState.PAUSED) {
                return isRunningOrPaused(row) ? null : wrongState(row, "resumed");
            }
            if (actor.operator() == null && onlyOperatorMayResume(row)) {
                return refuse(RefusalReason.NOT_ALLOWED, "only an operator can end this pause");
            }
            BatchRows.changeState(sql, row, BatchState.RUNNING, actor.name(), null);
            auditIfByOperator(sql, row, actor.operator(), OperatorActions.Kind.RESUME_BATCH, null);
            return null;
        });
    }

    /**
     * Cancels every line whose send has not begun; before the approval, this rejects the batch. No such line is sent
     * after this has returned, and {@link BatchRunner} closes their refunds in the background.
     */
    public Answer cancel(long id, Actor actor, @Nullable String reason) {
        return runCommand(id, actor, (sql, row) -> switch (row.getState()) {
            case UPLOADING, FINISHED -> wrongState(row, "cancelled");
            case CANCELLED -> null;
            case CHECKING, CHECKED, RUNNING, PAUSED -> {
                BatchRows.changeToCancelled(sql, row, actor.name(), reason);
                if (row.getStartedAt() == null) {
                    new UnpaidLines(sql, row).returnToSource();
                }
                auditIfByOperator(sql, row, actor.operator(), OperatorActions.Kind.CANCEL_BATCH, reason);
                yield null;
            }
        });
    }

    /**
     * Makes a new batch of the lines that this one has left unpaid, and answers with that. It is filled and checked in the background, and
     * must be started like a file that the actor has uploaded, or that the first uploader has if nobody has approved it. A batch that has not started is cancelled. A repeated command answers with
     * the same new batch, unless that is cancelled, or this one is in the inbox again.
     */
    public Answer checkAgain(long id, Actor actor) {
        String operator = actor.operator();
        if (operator != null && !permissions.hasRole(operator, OperatorPermissions.Role.REVIEWER)) {
            return refuse(RefusalReason.NOT_ALLOWED, "checking a batch again needs the role reviewer");
        }
        return runCommand(id, actor, (sql, row) -> {
            if (operator == null && row.getUploadedBy() != null) {
                return refuse(RefusalReason.NOT_ALLOWED, "only an operator can check an operator's batch again");
            }
            if (!BatchRows.mayBeCheckedAgain(row)) {
                return refuse(
                        RefusalReason.WRONG_STATE,
                        "lines of the batch still wait for their check or their turn; check it again when none does");
            }
            BatchesRecord earlier = findLastRecheck(sql, row);
            if (earlier != null && earlier.getState() != BatchState.CANCELLED && row.getUnhandledLines() == 0) {
                return new Answer.Done(Batch.of(earlier));
            }

            auditIfByOperator(sql, row, operator, OperatorActions.Kind.CHECK_BATCH_AGAIN, null);
            return new Answer.Done(Batch.of(insertRecheck(sql, row, actor)));
        });
    }

    private static @Nullable BatchesRecord findLastRecheck(DSLContext sql, BatchesRecord source) {
        return sql.selectFrom(BATCHES.forceIndex("ix_batches_caller"))
                .where(BATCHES.CALLER.eq(source.getCaller()), BATCHES.ID.gt(source.getId()))
                .and(BATCHES.SOURCE_ID.eq(source.getId()))
                .orderBy(BATCHES.ID.desc())
                .limit(1)
                .fetchOne();
    }

    /** The new batch takes over the file's hash, so that the same file leads to the new preview, and not to the old refusals. */
    private static BatchesRecord insertRecheck(DSLContext sql, BatchesRecord source, Actor actor) {
        Batch old = Batch.of(source);
        // Lines that no second operator has approved keep their author, who must not approve them.
        String uploader = old.uploadedBy() != null && old.approvedBy() == null ? old.uploadedBy() : actor.operator();
        BatchesRecord row = BatchUploads.newRow(
                sql, new BatchUploads.FileInfo(old.caller(), uploader, old.name(), old.header(), old.format()));
        row.setState(BatchState.CHECKING);
        row.setSha256(source.getSha256());
        row.setSourceId(source.getId());
        row.setSourceLine(0);

        new UnpaidLines(sql, source).leaveInbox();
        source.setSha256(null);
        if (source.getState() == BatchState.CHECKED) {
            BatchRows.changeToCancelled(sql, source, actor.name(), "its lines are checked again in a new batch");
        } else {
            source.update();
        }
        row.insert();
        return sql.fetchSingle(BATCHES, BATCHES.ID.eq(row.getId()));
    }

    /**
     * Records that an operator has dealt with the lines that the batch has left unpaid. For example, Bob approves 300 tickets, and
     * one is refunded in the dashboard before its turn. The batch stays in the inbox until somebody has looked at that line.
     *
     * @param seenLines the {@link Batch#unhandledLines} that the operator was shown. If that number has changed since, nothing changes
     */
    public Answer markHandled(long id, String operator, int seenLines, String reason) {
        return runCommand(id, Actor.operator(operator), (sql, row) -> {
            if (row.getUnhandledLines() == 0) {
                return null;
            }
            if (row.getUnhandledLines() != seenLines) {
                return refuse(RefusalReason.WRONG_STATE, "the unpaid lines have changed meanwhile; look at them first");
            }
            if (row.getRecountLine() != null || new UnpaidLines(sql, row).beginCountIfDue()) {
                return refuse(
                        RefusalReason.WRONG_STATE, "the unpaid lines are being counted anew; look again in a moment");
            }
            row.setUnhandledLines(0);
            row.setHandledAt(DatabaseClock.read(sql));
            row.update();
            auditIfByOperator(sql, row, operator, OperatorActions.Kind.HANDLE_BATCH, reason);
            return null;
        });
    }

    private interface Command {
        /** Changes the locked row. Returns null to answer with that batch. What it writes before a refusal is committed too. */
        @Nullable
        Answer apply(DSLContext sql, BatchesRecord row);
    }

    /** Runs a command that is rejected in recovery mode, with a {@link RecoveryModeException}. */
    private Answer runCommand(long id, Actor actor, Command command) {
        return runCommandInAnyMode(id, actor, (sql, row) -> {
            RecoveryMode.requireOff(sql);
            return command.apply(sql, row);
        });
    }

    private Answer runCommandInAnyMode(long id, Actor actor, Command command) {
        if (actor.operator() != null && !permissions.mayReject(actor.operator())) {
            return refuse(RefusalReason.NOT_ALLOWED, "changing a batch needs the role reviewer or approver");
        }
        return transactions.write(sql -> {
            BatchesRecord row = BatchRows.lock(sql, id);
            if (row == null
                    || !VisibleCallers.isVisible(row.getCaller())
                    || (actor.operator() == null && !new Caller(row.getCaller()).equals(actor.caller()))) {
                return refuse(RefusalReason.NOT_FOUND, "there is no batch " + id);
            }
            Answer answer = command.apply(sql, row);
            return answer == null ? new Answer.Done(Batch.of(row)) : answer;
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

    private static Answer wrongState(BatchesRecord row, String wanted) {
        return refuse(
                RefusalReason.WRONG_STATE, "the batch is " + row.getState().word() + ", so it cannot be " + wanted);
    }

    private static Answer refuse(RefusalReason refusalReason, String message) {
        return new Answer.Refused(refusalReason, message);
    }

    /** Does nothing if {@code operator} is null, because callers' commands are not written to the audit log. */
    static void auditIfByOperator(
            DSLContext sql,
            BatchesRecord row,
            @Nullable String operator,
            OperatorActions.Kind kind,
            @Nullable String reason) {
        if (operator != null) {
            String detail = "batch " + row.getId() + " of " + row.getCaller() + ", " + row.getLineCount() + " lines"
                    + BatchRows.totals(row).stream()
                            .map(total -> ", " + total.amount() + " at " + total.provider()
                                    + (total.repeatedLines() == 0
                                            ? ""
                                            : " (" + total.repeatedLines() + " lines look repeated)"))
                            .collect(Collectors.joining());
            OperatorActions.record(sql, new OperatorActions.Action(operator, kind, null, detail, reason));
        }
    }
}
