package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentChange;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.DailyLimits;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.review.rules.ConfirmSucceededRules;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.DecisionStep;
import dev.refundfence.engine.review.rules.DecisionStep.ReadFirst;
import dev.refundfence.engine.review.rules.LoadedDetails;
import dev.refundfence.engine.review.rules.PaymentReadRules;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.ProposalRejected;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.review.rules.ResolutionRules;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.PaymentReader;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Handles operators' decisions about refunds and payments, for the desk, the API and the command line.
 *
 * <p>One operator proposes a decision, and a second approves it, unless the amount is within the limits that need no second approval. The
 * approval may come days later, so both steps lock the payment and run the same checks: the operator's role, {@link ResolutionRules}, and
 * that nothing has changed since the operator loaded the facts.
 *
 * <p>Every method is idempotent, even after a {@link CommitUnknownException}. In recovery mode, decisions throw
 * {@link RecoveryModeException}. Thread-safe.
 */
public final class Resolutions {

    private static final Rejected FACTS_CHANGED = new Rejected(
            Obstacle.REVIEW_CHANGED,
            "the refund or its payment has changed since you loaded it, or another decision was made; reload and try again");

    private final Transactions transactions;
    private final ReviewStates states;
    private final PaymentReader paymentReader;
    private final OperatorPermissions permissions;
    private final DailyLimits limits;

    /**
     * @param paymentReader reads a payment at its provider and stores what that shows; called outside any transaction
     */
    public Resolutions(
            Transactions transactions,
            ProviderDirectory providers,
            PaymentReader paymentReader,
            OperatorPermissions permissions,
            DailyLimits limits) {
        this.limits = limits;
        this.paymentReader = paymentReader;
        this.transactions = transactions;
        this.states = new ReviewStates(providers, permissions);
        this.permissions = permissions;
    }

    /** Whether the operator decides one refund, or many with one request. */
    public enum DecisionMode {
        SINGLE,
        /**
         * A single decision that the operator was told would get a second approval. It waits for approval even if the limits no longer
         * require one.
         */
        SINGLE_WITH_APPROVAL,
        /**
         * Many decisions in one request. Nobody reviews each refund, so every resolution except {@code look_up_again} needs a second
         * approval.
         */
        BULK
    }

    /** The facts and choices to show an operator. Takes no lock. Null if no such refund or payment. */
    public @Nullable ReviewState reviewState(Scope scope, Subject subject) {
        return reviewStates(scope, List.of(subject)).get(subject);
    }

    /**
     * As {@link #reviewState}, for a page of a list. The number of statements depends on the subjects' callers and providers, and not on
     * the number of subjects. Leaves out those that do not exist.
     */
    public Map<Subject, ReviewState> reviewStates(Scope scope, Collection<? extends Subject> subjects) {
        return transactions.read(tx -> states.read(tx, scope, subjects)).stream()
                .collect(Collectors.toMap(ReviewStates.Shown::subject, ReviewStates.Shown::state));
    }

    /**
     * Returns the largest amount, in minor units, that one operator can refund or decide on for this payment without a second approval.
     * Returns zero if there is no such payment. Takes no lock.
     */
    public long aloneUpToMinor(Subject.OfPayment payment) {
        return transactions.read(tx -> {
            PaymentsRecord row = PaymentTables.find(tx, payment.caller().value(), payment.paymentId());
            return row == null
                    ? 0
                    : permissions
                            .alone()
                            .allowances(tx, List.of(row))
                            .apply(row)
                            .leftMinor(BooksReader.readBooks(tx, row), null);
        });
    }

    /** Applies the proposal if one operator may decide it. Otherwise stores it for approval, replacing any waiting proposal. */
    public ResolutionResult propose(Scope scope, Proposal proposal, DecisionMode mode) {
        if (!permissions.hasRole(proposal.proposedBy(), OperatorPermissions.Role.REVIEWER)) {
            return new Rejected(Obstacle.ROLE_MISSING, "making a decision requires the reviewer role");
        }
        ResolutionResult result = runDecision(null, (tx, read) -> {
            Subject subject = proposal.subject();
            LockedSubject locked = scope.includes(subject.caller().value()) ? lock(tx, subject, read) : null;
            if (locked == null) {
                return rollBackWith(new Rejected(Obstacle.NOT_FOUND, "no such refund or payment"));
            }
            DecisionFacts facts = locked.facts();
            String hash = Sha256.hex(proposal.toString());
            ReviewResolutionsRecord same = tx.fetchOne(
                    REVIEW_RESOLUTIONS,
                    locked.rows().resolutionsAboutSubject(),
                    REVIEW_RESOLUTIONS.REQUEST_HASH.eq(hash));
            if (same != null) {
                return TransactionResult.rollBack(answerForRepeatedRequest(same));
            }
            if (!facts.version().equals(proposal.seenVersion())) {
                return rollBackWith(FACTS_CHANGED);
            }
            LoadedDetails details = locked.reader().readDetails(scope, facts, proposal.details());
            DecisionStep rejected = rejectionOrReadFirst(locked, proposal.resolution(), details, mode, false);
            return rejected == null
                    ? TransactionResult.commit(storeOrApply(locked, proposal, details, hash, mode))
                    : rollBackWith(rejected);
        });

        return result instanceof AwaitingApproval waiting
                        && mode == DecisionMode.SINGLE
                        && isTransferWithinAloneLimits(proposal)
                ? confirmTransferAlone(scope, waiting)
                : result;
    }

    private boolean isTransferWithinAloneLimits(Proposal proposal) {
        return proposal.resolution() == Resolution.RECORD_TRANSFER
                && proposal.subject() instanceof Subject.OfPayment payment
                && Objects.requireNonNull(proposal.details().movedMinor()) <= aloneUpToMinor(payment);
    }

    /**
     * Confirms a manual payout that needs no second approval. This still takes two steps, because the payout must reduce the balance
     * immediately, but can be confirmed only after the payment is fetched from the provider. If the second step is rejected, the proposal
     * waits for an approver.
     */
    private ResolutionResult confirmTransferAlone(Scope scope, AwaitingApproval waiting) {
        return withLockedProposal(scope, waiting.id(), (locked, stored) -> {
            if (!stored.isAwaitingApproval()) {
                return rollBackWith(answerForRepeatedRequest(stored.row()));
            }
            DecisionFacts facts = locked.facts();
            if (!facts.isStillApprovable(stored.snapshot())) {
                return rollBackWith(waiting);
            }
            LoadedDetails details = locked.reader().readDetails(scope, facts, stored.details());
            DecisionStep obstacle =
                    rejectionOrReadFirst(locked, stored.resolution(), details, DecisionMode.SINGLE, true);
            if (obstacle != null) {
                return rollBackWith(obstacle instanceof ReadFirst ? obstacle : waiting);
            }
            if (!tryToCountAlone(locked, stored.resolution(), details)) {
                return rollBackWith(waiting);
            }
            ReviewResolutionsRecord row = stored.row();
            stored.writeAuditLog(locked.rows(), facts, Kind.RESOLVE_ALONE, row.getProposedBy(), row.getReason());
            ResolutionRules rules = Objects.requireNonNull(states.rulesIfProviderKnown(facts));
            return TransactionResult.commit(new ResolutionEffects(locked.rows(), rules, null, stored).apply(null));
        });
    }

    private boolean tryToCountAlone(LockedSubject locked, Resolution resolution, LoadedDetails details) {
        long minorAtRisk = Objects.requireNonNull(states.rulesIfProviderKnown(locked.facts()))
                .minorAtRisk(resolution, details);
        return permissions
                .alone()
                .tryToCount(locked.rows().lockPayment(), locked.facts().operationKey(), minorAtRisk);
    }

    private ResolutionResult storeOrApply(
            LockedSubject locked, Proposal proposal, LoadedDetails details, String hash, DecisionMode mode) {
        DecisionFacts facts = locked.facts();
        ResolutionRules rules = Objects.requireNonNull(states.rulesIfProviderKnown(facts));
        Resolution resolution = proposal.resolution();
        boolean isLookup = resolution == Resolution.LOOK_UP_AGAIN;
        boolean isAlone = !isLookup
                && mode == DecisionMode.SINGLE
                && resolution != Resolution.RECORD_TRANSFER
                && tryToCountAlone(locked, resolution, details);
        locked.rows()
                .tx()
                .update(REVIEW_RESOLUTIONS)
                .set(REVIEW_RESOLUTIONS.STATUS, ProposalStatus.OUTDATED)
                .where(locked.rows().resolutionsAboutSubject(), REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                .execute();
        ProposedResolution stored = ProposedResolution.add(
                locked.rows(), facts, proposal, hash, rules.effect(resolution, proposal.details()));
        stored.writeAuditLog(
                locked.rows(),
                facts,
                isLookup ? Kind.RESOLVE : isAlone ? Kind.RESOLVE_ALONE : Kind.PROPOSE_RESOLUTION,
                proposal.proposedBy(),
                proposal.justification().reason());
        var effects = new ResolutionEffects(locked.rows(), rules, locked.refund(), stored);
        if (isLookup || isAlone) {
            return effects.apply(null);
        }
        effects.reserveProposedTransfer();
        // The proposal and its transfer have changed the facts. The approval is checked against the new ones.
        locked.rows().lockPayment().recount();
        stored.row().setVersion(locked.reader().readLocked().version());
        stored.row().update();
        return new AwaitingApproval(stored.row().getId());
    }

    /**
     * Approves and applies another operator's proposal, if its facts are unchanged. {@code effect} is the {@link ReviewState#effect} that
     * the approver saw.
     */
    public ResolutionResult approve(Scope scope, long id, String effect, String approver, DecisionMode mode) {
        if (!permissions.hasRole(approver, OperatorPermissions.Role.APPROVER)) {
            return new Rejected(Obstacle.ROLE_MISSING, "approving requires the approver role");
        }
        return withLockedProposal(scope, id, (locked, stored) -> {
            ReviewResolutionsRecord row = stored.row();
            DecisionFacts facts = locked.facts();
            Rejected notThisApprover = stored.rejectionOfApprover(stored.author(locked.rows()), approver, permissions);
            if (notThisApprover != null) {
                return rollBackWith(notThisApprover);
            }
            if (!stored.isAwaitingApproval()) {
                // startsWith, because a send's stored text is only "send 15.00 EUR", while the approver's also names
                // the payment's other refunds.
                return effect.startsWith(row.getEffect())
                        ? rollBackWith(answerForRepeatedRequest(row))
                        : rollBackWith(FACTS_CHANGED);
            }

            if (!facts.isStillApprovable(stored.snapshot())) {
                return closeAsOutdated(locked, stored);
            }
            String now = facts.effectText(stored.snapshot());
            if (!now.equals(effect)) {
                return rollBackWith(new Rejected(
                        Obstacle.REVIEW_CHANGED,
                        "the effect of proposal " + id + " is now '" + now
                                + "', which differs from the effect you approved; reload and try again"));
            }
            DecisionStep rejected = stored.resolution() == Resolution.SEND
                    ? SendProposal.approve(Objects.requireNonNull(locked.refund()), stored, approver, limits)
                    : applyUnlessRejected(scope, locked, stored, approver, mode);
            if (rejected != null) {
                return rollBackWith(rejected);
            }

            stored.writeAuditLog(locked.rows(), facts, Kind.APPROVE_RESOLUTION, approver, row.getReason());
            return TransactionResult.commit(new Applied(id, false));
        });
    }

    /** Applies an approved proposal and returns null, or returns what stops it now. */
    private @Nullable DecisionStep applyUnlessRejected(
            Scope scope, LockedSubject locked, ProposedResolution stored, String approver, DecisionMode mode) {
        DecisionFacts facts = locked.facts();
        LoadedDetails details = locked.reader().readDetails(scope, facts, stored.details());
        DecisionStep rejected = rejectionOrReadFirst(locked, stored.resolution(), details, mode, true);
        if (rejected == null) {
            new ResolutionEffects(
                            locked.rows(),
                            Objects.requireNonNull(states.rulesIfProviderKnown(facts)),
                            locked.refund(),
                            stored)
                    .apply(approver);
        }
        return rejected;
    }

    /**
     * Turns a waiting proposal down, or withdraws it. Rejecting a refund request cancels that refund. A bank transfer that the proposal has
     * recorded keeps lowering the balance until two operators dismiss it, because it may have been made.
     */
    public ResolutionResult reject(Scope scope, long id, String reason, String operator) {
        if (!permissions.mayReject(operator)) {
            return new Rejected(Obstacle.ROLE_MISSING, "rejecting requires the reviewer or approver role");
        }
        return withLockedProposal(scope, id, (locked, stored) -> {
            ReviewResolutionsRecord row = stored.row();
            if (row.getStatus() == ProposalStatus.APPLIED) {
                return rollBackWith(new Rejected(
                        Obstacle.REVIEW_CHANGED,
                        "proposal " + id + " has already been applied, so it cannot be rejected"));
            }
            if (stored.resolution() == Resolution.SEND && row.getStatus() != ProposalStatus.REJECTED) {
                if (!locked.facts().isStillApprovable(stored.snapshot())) {
                    return closeAsOutdated(locked, stored);
                }
                Rejected rejected = SendProposal.reject(Objects.requireNonNull(locked.refund()), reason, operator);
                if (rejected != null) {
                    return rollBackWith(rejected);
                }
            }
            if (stored.isAwaitingApproval()) {
                stored.closeWithStatus(ProposalStatus.REJECTED);
                // The proposal kept the refund in review, and the original cause may no longer apply.
                locked.rows().lockPayment().note(PaymentChange.RECORDS);
                stored.writeAuditLog(locked.rows(), locked.facts(), Kind.REJECT_RESOLUTION, operator, reason);
            }
            return TransactionResult.commit(new ProposalRejected(id));
        });
    }

    private static TransactionResult<DecisionStep> closeAsOutdated(LockedSubject locked, ProposedResolution stored) {
        stored.closeWithStatus(ProposalStatus.OUTDATED);
        if (stored.resolution() == Resolution.SEND) {
            // An open refund's request becomes outdated only if its row was edited by hand. Ask for approval of the new
            // values.
            Holds.setOrLift(Objects.requireNonNull(locked.refund()));
        }
        return TransactionResult.commit(FACTS_CHANGED);
    }

    private ResolutionResult withLockedProposal(
            Scope scope,
            long id,
            BiFunction<LockedSubject, ProposedResolution, TransactionResult<DecisionStep>> action) {
        return runDecision(null, (tx, read) -> {
            ProposedResolution found = ProposedResolution.find(tx, id);
            if (found == null || !scope.includes(found.row().getCaller())) {
                return rollBackWith(new Rejected(Obstacle.NOT_FOUND, "no proposal has this ID"));
            }

            LockedSubject locked = Objects.requireNonNull(lock(tx, found.subject(tx), read));
            // Read the proposal again, because its status may have changed while we waited for the lock.
            return action.apply(locked, Objects.requireNonNull(ProposedResolution.find(tx, id)));
        });
    }

    private static ResolutionResult answerForRepeatedRequest(ReviewResolutionsRecord row) {
        return switch (row.getStatus()) {
            case APPLIED -> new Applied(row.getId(), true);
            case WAITING -> new AwaitingApproval(row.getId());
            default -> FACTS_CHANGED;
        };
    }

    /** Why the decision is rejected, or a request to fetch the payment from its provider first; null if it may be applied. */
    private @Nullable DecisionStep rejectionOrReadFirst(
            LockedSubject locked, Resolution resolution, LoadedDetails details, DecisionMode mode, boolean isApproval) {
        DecisionFacts facts = locked.facts();
        ResolutionRules rules = states.rulesIfProviderKnown(facts);
        if (rules == null) {
            return new Rejected(
                    Obstacle.PROVIDER_UNKNOWN,
                    "the provider is not configured on this instance; set or enable refunds.providers."
                            + facts.payment().provider());
        }
        if (mode == DecisionMode.BULK && !rules.isAllowedInBulk(resolution, details.details())) {
            return new Rejected(
                    Obstacle.BULK_NOT_SUPPORTED,
                    resolution.word() + " cannot be applied to this refund in bulk; review the refund individually");
        }
        Rejected rejected = rules.rejection(resolution, details);
        var reads = new PaymentReadRules(facts, rules.contract());
        if (rejected != null) {
            return rejected;
        }
        PaymentQuery query = reads.requiredQuery(resolution, isApproval);
        if (query != null && locked.read() == null) {
            return new ReadFirst(query, DatabaseClock.read(locked.rows().tx()));
        }
        PaymentReadRules.CompletedRead read = query == null ? null : locked.read();
        boolean isRefundWithoutPaymentAwaited = reads.passesGate(resolution)
                && locked.reader().isRefundWithoutPaymentAwaited(rules.contract(), reads.askedAt(read));
        return reads.rejection(resolution, read, isRefundWithoutPaymentAwaited);
    }

    /** One try at a decision. {@code read} is null at first; after a {@link ReadFirst}, it is the payment as the provider shows it. */
    private interface DecisionTransaction {
        TransactionResult<DecisionStep> make(Tx tx, PaymentReadRules.@Nullable CompletedRead read);
    }

    private ResolutionResult runDecision(PaymentReadRules.@Nullable CompletedRead read, DecisionTransaction decision) {
        try {
            DecisionStep step = transactions.run(tx -> {
                RecoveryMode.requireOff(tx);
                return decision.make(tx, read);
            });
            return switch (step) {
                case ResolutionResult result -> result;
                case ReadFirst(PaymentQuery query, Instant at) ->
                    runDecision(
                            new PaymentReadRules.CompletedRead(paymentReader.readBeforePaying(query), at), decision);
            };
        } catch (DuplicateKeyException taken) {
            // The operator gave a provider id that belongs to another refund. That is a rejection, not an error.
            if (!taken.violatesKey("uk_refund_jobs_provider_refund_id")) {
                throw taken;
            }
            return ConfirmSucceededRules.refundIdTakenRejection();
        }
    }

    private static TransactionResult<DecisionStep> rollBackWith(DecisionStep rejected) {
        return TransactionResult.rollBack(rejected);
    }

    /** {@code refund} is null for a decision about the payment, and {@code read} until the payment has been read at its provider. */
    private record LockedSubject(
            @Nullable LockedRefund refund,
            SubjectRows rows,
            DecisionFacts facts,
            PaymentReadRules.@Nullable CompletedRead read) {
        static LockedSubject load(
                @Nullable LockedRefund refund, SubjectRows rows, PaymentReadRules.@Nullable CompletedRead read) {
            return new LockedSubject(refund, rows, new DecisionFactsReader(rows).readLocked(), read);
        }

        /** A reader that sees what this transaction has changed in the payment since {@link #load}. */
        DecisionFactsReader reader() {
            return new DecisionFactsReader(
                    new SubjectRows(rows.tx(), rows.lockPayment().row(), rows.job()));
        }
    }

    private static @Nullable LockedSubject lock(Tx tx, Subject subject, PaymentReadRules.@Nullable CompletedRead read) {
        if (subject instanceof Subject.OfPayment(Caller caller, String paymentId)) {
            LockedPayment payment = PaymentLocks.lock(tx, caller.value(), paymentId);
            return payment == null ? null : LockedSubject.load(null, new SubjectRows(tx, payment.row(), null), read);
        }
        LockedRefund refund = LockedRefund.lock(tx, ((Subject.OfRefund) subject).key());
        return refund == null
                ? null
                : LockedSubject.load(refund, new SubjectRows(tx, refund.payment.row(), refund.history()), read);
    }
}
