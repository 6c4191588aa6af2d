package dev.refundfence.store.job;

import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundTransitions;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.Observation;
import dev.refundfence.store.outbox.RefundEvent;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.OutsideMoney;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The only place that changes a refund's state. Applies a row of {@link RefundTransitions}: the fenced UPDATE, the
 * payment's balance, the history row and the outgoing event. That table says which transitions reserve, book or release
 * money.
 */
public final class Transitions {
    /** The recorded actor of a change that the application makes by itself. */
    public static final String SYSTEM_ACTOR = "refund-fence";

    private static final int REASON_LENGTH = 500;
    private static final int ACTOR_LENGTH = 128;

    private Transitions() {}

    /**
     * Stores a new refund. Throws {@link DuplicateKeyException} if its key is taken, and
     * {@link Balances.NotReservedException} if the amount cannot be reserved.
     */
    public static void insert(DSLContext sql, RefundJobsRecord row, Cause cause) {
        RefundTransitions.Row transition = RefundTransitions.of(null, cause);
        enter(row, transition.to(), row.getCreatedAt());
        List<@Nullable Object> values = new ArrayList<>();
        String text = "INSERT INTO refund_jobs" + PlainSql.assignments(row, values);
        row.setId(PlainSql.insert(sql, text, values.toArray()));
        String actor = Objects.requireNonNullElse(row.getRequestedBy(), "caller " + row.getScope());
        applyEffects(sql, row, transition, actor, row.getFailureCode(), Jobs.amount(row));
    }

    /** Applies the transition with the ordered amount. */
    public static void apply(LockedRefund refund, Cause cause, String actor, String reason) {
        apply(refund, cause, actor, reason, Jobs.amount(refund.row));
    }

    /**
     * Applies the transition, and writes the other columns that the caller has set. {@code toBook} is used only if the
     * transition books money.
     */
    public static void apply(LockedRefund refund, Cause cause, String actor, String reason, Money toBook) {
        RefundTransitions.Row transition = RefundTransitions.of(refund.state(), cause);
        if (transition.to() != RefundState.RUNNING) {
            refund.endClaim(cause.word());
        }
        enter(refund.row, transition.to(), refund.now());
        EvidenceRule.leaveUnread(refund, notEvaluated(refund.history(), transition));
        refund.update();
        applyEffects(refund.sql, refund.row, transition, actor, reason, toBook);
    }

    private static Collection<Observation> notEvaluated(RefundHistory history, RefundTransitions.Row transition) {
        List<Observation> left = new ArrayList<>();
        // Only a holder's write evaluates evidence.
        if (transition.from() != RefundState.RUNNING || transition.to() == RefundState.RUNNING) {
            left.addAll(history.unread().keySet());
        }
        // A hint may be newer than the reply that closes the refund, or its look-up may have got no reply.
        if (transition.to().isClosed()) {
            history.observations().stream()
                    .filter(observation -> !observation.verified())
                    .forEach(left::add);
        }
        return left;
    }

    private static void enter(RefundJobsRecord row, RefundState state, Instant now) {
        // A returned refund keeps the time of its success.
        boolean keepsTime = state == RefundState.RETURNED || state.word().equals(row.getState());
        row.setState(state.word());
        if (state != RefundState.READY && row.getHold() != null) {
            row.setHold(null);
        }
        if (state == RefundState.MANUAL_REVIEW) {
            row.setNextRunAt(null);
        } else {
            row.setReviewReason(null);
        }
        if (state.isClosed()) {
            row.setNextRunAt(null);
            row.setNotBefore(null);
            row.setPendingReason(null);
            row.setClosedAt(keepsTime ? row.getClosedAt() : now);
        }
    }

    private static void applyEffects(
            DSLContext sql,
            RefundJobsRecord row,
            RefundTransitions.Row transition,
            String actor,
            @Nullable String reason,
            Money toBook) {
        Money moved = null;
        switch (transition.money()) {
            case NONE -> {}
            case RESERVE -> Balances.reserve(sql, row);
            case BOOK -> moved = Balances.book(sql, row, toBook, row.getAmountMinor());
            case BOOK_UNRESERVED -> moved = Balances.book(sql, row, toBook, 0);
            case RELEASE -> Balances.release(sql, row);
            case REOPEN -> moved = Balances.reopen(sql, row);
            case TRANSFER -> {
                Balances.release(sql, row);
                bookTransfer(sql, row);
            }
            case TRANSFER_UNRESERVED -> bookTransfer(sql, row);
        }
        RefundState from = transition.from();
        PlainSql.execute(
                sql,
                "INSERT INTO refund_transitions (job_id, attempt, from_state, to_state, cause, actor, reason,"
                        + " at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
                row.getId(),
                row.getAttempt(),
                from == null ? null : from.word(),
                row.getState(),
                transition.cause().word(),
                Bounded.text(actor, ACTOR_LENGTH),
                Bounded.orNull(reason, REASON_LENGTH),
                row.getUpdatedAt());
        if (transition.event() != null) {
            RefundEvent.publish(sql, transition.event(), row, moved);
            if (from != null && from != transition.to()) {
                Duration sinceAccepted = Duration.between(row.getCreatedAt(), row.getUpdatedAt());
                Transactions.reportAfterCommit(
                        sql, new MetricEvent.Moved(transition.to(), row.getReviewReason(), sinceAccepted));
            }
        }
    }

    private static void bookTransfer(DSLContext sql, RefundJobsRecord row) {
        OutsideMoney.put(
                sql,
                row.getScope(),
                row.getPaymentId(),
                new OutsideMoney.Entry(
                        OutsideMoney.Kind.TRANSFER,
                        row.getOperationKey(),
                        OutsideMoney.State.BOOKED,
                        Jobs.amount(row),
                        "operator",
                        null));
    }
}
