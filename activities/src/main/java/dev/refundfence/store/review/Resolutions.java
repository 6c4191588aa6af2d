package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Sha256;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions.Kind;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.database.VisibleCallers;
import dev.refundfence.store.intake.DailyLimits;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.job.RefundHistory;
import dev.refundfence.store.payment.LockedPayment;
import dev.refundfence.store.payment.PaymentTables;
import dev.refundfence.store.review.DecisionStep.ReadFirst;
import dev.refundfence.store.review.Proposal.Details;
import dev.refundfence.store.review.ResolutionAnswer.Applied;
import dev.refundfence.store.review.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import dev.refundfence.store.review.ResolutionAnswer.Rejected;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Takes operators' decisions about refunds and payments, including approvals of sends, for the desk, the API and the command line. It
 * checks the operator's role, the version that the operator saw, and {@link ResolutionRules}, under the payment's lock: at the proposal,
 * and again at the approval, which may be days later. Every method is idempotent, also after a {@link CommitUnknownException}. Thread-safe.
 */
public final class Resolutions {

    /** The {@code status} of a proposal that waits for its approval. */
    public static final String WAITING = "waiting";

    /** The {@code status} of a waiting proposal of {@link Resolution#SEND}, which stays valid when the payment's facts change. */
    public static final String REQUESTED = "requested";

    static final String APPLIED = "applied";

    /** The {@code status} of a rejected proposal, and the {@code failure_code} of a refund whose send was rejected. */
    public static final String REJECTED = "rejected";

    private static final String OUTDATED = "outdated";

    private static final Refused CHANGED = new Refused(
            Obstacle.REVIEW_CHANGED,
            "look again: the refund, its evidence or the money of its payment has changed, or another decision was made");

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final Function<PaymentQuery, PaymentRead> payments;
    private final OperatorPermissions staff;
    private final DailyLimits limits;

    /**
     * @param contracts the contract of a provider by its name; null for a provider that is not configured here
     * @param payments reads a payment at its provider and stores what that shows; called outside any transaction
     */
    public Resolutions(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            Function<PaymentQuery, PaymentRead> payments,
            OperatorPermissions staff,
            DailyLimits limits) {
        this.limits = limits;
        this.payments = payments;
        this.transactions = transactions;
        this.contracts = contracts;
        this.staff = staff;
    }

    /** How many refunds one request decides. */
    public enum DecisionMode {
        SINGLE,
        /** Every resolution but {@code look_up_again} then needs two operators, because many small refunds add up to a large sum. */
        BULK
    }

    /** The facts and choices to show an operator. Takes no lock. Null if there is no such refund or payment. */
    public @Nullable ReviewState reviewState(Subject subject) {
        return transactions
                .read(sql -> Optional.ofNullable(readWithoutLock(sql, subject)).map(situation -> {
                    ResolutionRules rules = rules(situation);
                    return situation.reviewState(rules == null ? List.of() : rules.choices());
                }))
                .filter(standing -> VisibleCallers.isVisible(subject.caller().value()))
                .orElse(null);
    }

    /** Applies the proposal if one operator may decide it. Otherwise stores it for approval, replacing any waiting proposal. */
    public ResolutionAnswer propose(Proposal proposal, DecisionMode manner) {
        if (!staff.hasRole(proposal.proposedBy(), OperatorPermissions.Role.REVIEWER)) {
            return new Refused(Obstacle.ROLE_MISSING, "deciding needs the role reviewer");
        }
        ResolutionAnswer answer = run(null, (sql, read) -> {
            Subject subject = proposal.subject();
            Locked locked = VisibleCallers.isVisible(subject.caller().value()) ? lock(sql, subject, read) : null;
            if (locked == null) {
                return refuse(new Refused(Obstacle.NOT_FOUND, "there is no such refund or payment"));
            }
            DecisionFacts situation = locked.situation();
            String hash = Sha256.hex(proposal.toString());
            ReviewResolutionsRecord same =
                    sql.fetchOne(REVIEW_RESOLUTIONS, situation.resolutions(), REVIEW_RESOLUTIONS.REQUEST_HASH.eq(hash));
            if (same != null) {
                return TransactionResult.rollBack(answerToRepeat(same));
            }
            DecisionStep refused = situation.version().equals(proposal.seenVersion())
                    ? refusal(situation, proposal.resolution(), proposal.details(), manner, locked.read(), false)
                    : CHANGED;
            return refused == null ? TransactionResult.commit(store(locked, proposal, hash, manner)) : refuse(refused);
        });
        // The operator may make the transfer as soon as this returns, so a failover that loses it must be noticeable
        // first.
        if (proposal.resolution().recordsTransfer() && !(answer instanceof Refused)) {
            transactions.witnesses().publishTransfers();
        }
        return answer;
    }

    private ResolutionAnswer store(Locked locked, Proposal proposal, String hash, DecisionMode manner) {
        DecisionFacts situation = locked.situation();
        ResolutionRules rules = Objects.requireNonNull(rules(situation));
        Resolution resolution = proposal.resolution();
        boolean needsTwo = rules.needsSecondOperator(resolution, proposal.details())
                || (manner == DecisionMode.BULK && resolution != Resolution.LOOK_UP_AGAIN);
        situation
                .sql()
                .update(REVIEW_RESOLUTIONS)
                .set(REVIEW_RESOLUTIONS.STATUS, OUTDATED)
                .where(situation.resolutions(), REVIEW_RESOLUTIONS.STATUS.eq(WAITING))
                .execute();
        ProposedResolution stored =
                ProposedResolution.add(situation, proposal, hash, rules.effect(resolution, proposal.details()));
        stored.writeAuditLog(
                situation,
                needsTwo ? Kind.PROPOSE_RESOLUTION : Kind.RESOLVE,
                proposal.proposedBy(),
                proposal.justification().reason());
        var effects = new ResolutionEffects(rules, locked.refund(), stored);
        if (!needsTwo) {
            return effects.apply(null);
        }
        effects.countTransfer();
        stored.row().setVersion(situation.readAgain().version());
        stored.row().update();
        return new AwaitingApproval(stored.row().getId());
    }

    /** Applies somebody else's proposal, if its facts are unchanged. {@code effect}: the {@link ReviewState#effect} that the approver was shown. */
    public ResolutionAnswer approve(long id, String effect, String approver, DecisionMode manner) {
        if (!staff.hasRole(approver, OperatorPermissions.Role.APPROVER)) {
            return new Refused(Obstacle.ROLE_MISSING, "approving needs the role approver");
        }
        return decideOnProposal(
                id, (sql, gap) -> WebhookGaps.approve(sql, gap, effect, approver, staff), (locked, stored) -> {
                    ReviewResolutionsRecord row = stored.row();
                    DecisionFacts situation = locked.situation();
                    Refused notThisApprover = stored.refusalOfApprover(stored.author(situation), approver, staff);
                    if (notThisApprover != null) {
                        return refuse(notThisApprover);
                    }
                    if (!stored.isOpen()) {
                        // A repeated approval commits too, to raise the heartbeat by which lost commits are noticed:
                        // the first
                        // COMMIT may have gone unconfirmed. startsWith, because a send's stored effect omits the
                        // payment's
                        // other money.
                        return effect.startsWith(row.getEffect())
                                ? TransactionResult.commit(answerToRepeat(row))
                                : refuse(CHANGED);
                    }

                    if (!situation.isCurrent(row)) {
                        return markOutdated(locked, stored);
                    }
                    String now = situation.effect(row);
                    if (!now.equals(effect)) {
                        return refuse(new Refused(
                                Obstacle.REVIEW_CHANGED,
                                "look again: the effect of proposal " + id + " is '" + now
                                        + "', not the one you approved"));
                    }
                    DecisionStep refused = stored.resolution() == Resolution.SEND
                            ? SendProposal.approve(
                                    Objects.requireNonNull(locked.refund()),
                                    stored,
                                    situation.otherMoney(),
                                    approver,
                                    limits)
                            : apply(locked, stored, approver, manner);
                    if (refused != null) {
                        return refuse(refused);
                    }
                    stored.writeAuditLog(situation, Kind.APPROVE_RESOLUTION, approver, row.getReason());
                    return TransactionResult.commit(new Applied(id, false));
                });
    }

    /** Applies an approved proposal and returns null, or returns what stops it now. */
    private @Nullable DecisionStep apply(
            Locked locked, ProposedResolution stored, String approver, DecisionMode manner) {
        DecisionFacts situation = locked.situation();
        DecisionStep refused = refusal(situation, stored.resolution(), stored.details(), manner, locked.read(), true);
        if (refused == null) {
            new ResolutionEffects(Objects.requireNonNull(rules(situation)), locked.refund(), stored).apply(approver);
        }
        return refused;
    }

    /**
     * Turns a waiting proposal down, or withdraws it. A refund whose send is rejected is cancelled. A transfer that the proposal has recorded
     * still counts, until two operators dismiss it.
     */
    public ResolutionAnswer reject(long id, String reason, String operator) {
        if (!staff.mayReject(operator)) {
            return new Refused(Obstacle.ROLE_MISSING, "rejecting needs the role reviewer or approver");
        }
        return decideOnProposal(id, (sql, gap) -> WebhookGaps.reject(sql, gap, reason, operator), (locked, stored) -> {
            ReviewResolutionsRecord row = stored.row();
            if (row.getStatus().equals(APPLIED)) {
                return refuse(new Refused(Obstacle.REVIEW_CHANGED, "look again: proposal " + id + " is applied"));
            }
            if (stored.resolution() == Resolution.SEND && !row.getStatus().equals(REJECTED)) {
                if (!locked.situation().isCurrent(row)) {
                    return markOutdated(locked, stored);
                }
                Refused refused = SendProposal.reject(Objects.requireNonNull(locked.refund()), reason, operator);
                if (refused != null) {
                    return refuse(refused);
                }
            }
            if (stored.isOpen()) {
                stored.close(REJECTED);
                stored.writeAuditLog(locked.situation(), Kind.REJECT_RESOLUTION, operator, reason);
            }
            return TransactionResult.commit(new Rejected(id));
        });
    }

    private static TransactionResult<DecisionStep> markOutdated(Locked locked, ProposedResolution stored) {
        stored.close(OUTDATED);
        if (stored.resolution() == Resolution.SEND) {
            // If the refund is still open, its row was changed directly in the database. This proposes the changed
            // refund.
            Holds.update(Objects.requireNonNull(locked.refund()));
        }
        return TransactionResult.commit(CHANGED);
    }

    private ResolutionAnswer decideOnProposal(
            long id,
            BiFunction<DSLContext, ProposedResolution, ResolutionAnswer> aboutGap,
            BiFunction<Locked, ProposedResolution, TransactionResult<DecisionStep>> action) {
        return run(null, (sql, read) -> {
            ProposedResolution found = ProposedResolution.find(sql, id);
            if (found == null || !VisibleCallers.isVisible(found.row().getCaller())) {
                return refuse(new Refused(Obstacle.NOT_FOUND, "there is no resolution of this id"));
            }
            if (found.row().getProvider() != null) {
                return TransactionResult.commit(aboutGap.apply(sql, found));
            }
            Locked locked = Objects.requireNonNull(lock(sql, found.subject(sql), read));
            // Read the proposal again, because its status may have changed while we waited for the lock.
            return action.apply(locked, Objects.requireNonNull(ProposedResolution.find(sql, id)));
        });
    }

    private static ResolutionAnswer answerToRepeat(ReviewResolutionsRecord row) {
        return switch (row.getStatus()) {
            case APPLIED -> new Applied(row.getId(), true);
            case WAITING -> new AwaitingApproval(row.getId());
            default -> CHANGED;
        };
    }

    /** A refusal, or the read that the decision needs first; null if it may be applied. */
    private @Nullable DecisionStep refusal(
            DecisionFacts situation,
            Resolution resolution,
            Details details,
            DecisionMode manner,
            PaymentReadRules.@Nullable CompletedRead read,
            boolean isApproval) {
        ResolutionRules rules = rules(situation);
        if (rules == null) {
            return new Refused(
                    Obstacle.PROVIDER_UNKNOWN,
                    "the provider is not configured here: set or enable refunds.providers."
                            + situation.payment().getProvider());
        }
        if (manner == DecisionMode.BULK
                && (!resolution.isAllowedInBulk()
                        || (resolution == Resolution.CONFIRM_NOTHING_MOVED && rules.stuckPendingOutflow() != null))) {
            return new Refused(
                    Obstacle.NOT_IN_BULK,
                    resolution.word() + " is not allowed in bulk here: decide this refund by itself");
        }
        Refused refused = rules.refusal(resolution, details);
        var reads = new PaymentReadRules(situation, rules.contract());
        if (refused != null) {
            return refused;
        }
        PaymentQuery query = reads.query(resolution, isApproval);
        // A bulk decision reads no payments: hundreds of reads at once could get our account locked out by the
        // provider.
        if (query != null && manner == DecisionMode.BULK) {
            return new Refused(Obstacle.NOT_IN_BULK, "its payment must be read first: decide it by itself");
        }
        if (query != null && read == null) {
            return new ReadFirst(query, DatabaseClock.read(situation.sql()));
        }
        return reads.refusal(resolution, query == null ? null : read);
    }

    private @Nullable ResolutionRules rules(DecisionFacts situation) {
        ProviderContract contract = contracts.apply(situation.payment().getProvider());
        return contract == null ? null : new ResolutionRules(situation, contract, staff);
    }

    /** The transaction of a decision. It runs again with {@code read} if it has answered {@link ReadFirst}. */
    private interface Decision {
        TransactionResult<DecisionStep> make(DSLContext sql, PaymentReadRules.@Nullable CompletedRead read);
    }

    private ResolutionAnswer run(PaymentReadRules.@Nullable CompletedRead read, Decision decision) {
        try {
            DecisionStep step = transactions.run(sql -> decision.make(sql, read));
            return switch (step) {
                case ResolutionAnswer answer -> answer;
                case ReadFirst(PaymentQuery query, Instant at) ->
                    run(new PaymentReadRules.CompletedRead(payments.apply(query), at), decision);
            };
        } catch (DuplicateKeyException taken) {
            // The operator gave a provider id that belongs to another refund. That is a refusal, not an error.
            if (!taken.isOn("uk_refund_jobs_provider_refund_id")) {
                throw taken;
            }
            return BookingRules.refundIdTaken();
        }
    }

    private static TransactionResult<DecisionStep> refuse(DecisionStep refused) {
        return TransactionResult.rollBack(refused);
    }

    /** {@code refund} is null for a decision about the payment, and {@code read} until the payment has been read at its provider. */
    private record Locked(
            @Nullable LockedRefund refund, DecisionFacts situation, PaymentReadRules.@Nullable CompletedRead read) {}

    private static @Nullable Locked lock(
            DSLContext sql, Subject subject, PaymentReadRules.@Nullable CompletedRead read) {
        if (subject instanceof Subject.OfPayment(Caller caller, String paymentId)) {
            LockedPayment payment = LockedPayment.lock(sql, caller.value(), paymentId);
            return payment == null ? null : new Locked(null, DecisionFacts.of(payment, null), read);
        }
        LockedRefund refund = LockedRefund.lock(sql, ((Subject.OfRefund) subject).key());
        return refund == null ? null : new Locked(refund, DecisionFacts.of(refund.payment, refund.history()), read);
    }

    private static @Nullable DecisionFacts readWithoutLock(DSLContext sql, Subject subject) {
        if (subject instanceof Subject.OfPayment(Caller caller, String paymentId)) {
            PaymentsRecord payment = PaymentTables.find(sql, caller.value(), paymentId);
            return payment == null ? null : DecisionFacts.readWithoutLock(sql, payment, null);
        }
        RefundJobsRecord row = Jobs.find(sql, ((Subject.OfRefund) subject).key());
        PaymentsRecord payment = row == null ? null : PaymentTables.find(sql, row.getCaller(), row.getPaymentId());
        return row == null || payment == null
                ? null
                : DecisionFacts.readWithoutLock(sql, payment, RefundHistory.read(sql, row));
    }
}
