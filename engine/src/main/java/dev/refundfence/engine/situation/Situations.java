package dev.refundfence.engine.situation;

import static dev.refundfence.engine.schema.Tables.BATCHES;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.DataLossReview;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.review.ReviewStates;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.StoredProposal;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.situation.rules.SituationFacts;
import dev.refundfence.engine.situation.rules.SituationFacts.Mark;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads refunds' {@link Situation}s. The number of SQL statements does not depend on the number of refunds. */
public record Situations(Transactions transactions, ReviewStates reviewStates) {

    /** Null if there is no such refund. */
    public @Nullable Situation find(Scope scope, RefundKey key) {
        return findAll(scope, List.of(key)).get(key);
    }

    /** Leaves out the keys that name no refund. */
    public Map<RefundKey, Situation> findAll(Scope scope, Collection<RefundKey> keys) {
        return transactions.read(tx -> {
            List<ReviewStates.Shown> found = reviewStates.read(
                    tx, scope, keys.stream().map(Subject.OfRefund::new).toList());
            List<Refund> refunds =
                    found.stream().map(shown -> shown.history().row()).toList();
            Map<Long, BatchesRecord> batches = readBatches(tx, refunds);
            Replacements replacements = Replacements.read(tx, refunds);
            // Read only where it can change a status, to save a statement.
            Instant dataLossAt = found.stream()
                            .anyMatch(shown -> shown.history().pauseReason() != null
                                    || shown.state().hasExternalMoney()
                                    || shown.facts().newestResolution() != null)
                    ? RecoveryMode.lastDataLossAt(tx)
                    : null;
            Map<RefundKey, Situation> situations = new HashMap<>();
            for (ReviewStates.Shown shown : found) {
                Refund refund = shown.history().row();
                situations.put(
                        refund.key(),
                        Situation.of(toFacts(shown, batches.get(refund.batchId()), replacements, dataLossAt)));
            }
            return situations;
        });
    }

    private static Map<Long, BatchesRecord> readBatches(Tx tx, List<Refund> refunds) {
        List<Long> ids = refunds.stream()
                .flatMap(refund -> Stream.ofNullable(refund.batchId()))
                .distinct()
                .toList();
        return ids.isEmpty()
                ? new HashMap<>()
                : tx.selectFrom(BATCHES).where(BATCHES.ID.in(ids)).fetchMap(BATCHES.ID);
    }

    private static SituationFacts toFacts(
            ReviewStates.Shown shown,
            @Nullable BatchesRecord batch,
            Replacements replacements,
            @Nullable Instant dataLossAt) {
        RefundHistory history = shown.history();
        Refund refund = history.row();
        StoredProposal newest = shown.facts().newestResolution();
        Set<Long> otherParts = replacements.otherParts(refund, shown.facts().books());
        return new SituationFacts(
                refund.state(),
                refund.amount(),
                Objects.requireNonNullElse(refund.moved(), refund.amount()),
                refund.nextAction(),
                refund.waitsFor(),
                history.claims().stream().map(RefundHistory.Claim::call).toList(),
                history.observations(),
                marks(shown, batch, dataLossAt, otherParts),
                new Money(
                        StoredPayment.of(shown.payment()).refundableMinor(),
                        shown.payment().getCurrency()),
                refund.state().isClosed() ? shown.facts().unexplainedMinorSince(unpaidSince(refund), otherParts) : 0,
                replacements.of(refund, shown.facts().books()),
                newest != null && newest.status() == ProposalStatus.WAITING ? newest.id() : null,
                shown.state());
    }

    private static Set<Mark> marks(
            ReviewStates.Shown shown,
            @Nullable BatchesRecord batch,
            @Nullable Instant dataLossAt,
            Set<Long> otherParts) {
        Refund refund = shown.history().row();
        DecisionFacts facts = shown.facts();
        return Stream.of(Mark.values())
                .filter(mark -> switch (mark) {
                    case RECOVERY_MODE -> shown.history().isInRecoveryMode();
                    case SENDS_PAUSED -> shown.history().pauseReason() != null;
                    case BATCH_CANCELLED -> batch != null && batch.getState() == BatchState.CANCELLED;
                    case LISTED_BY_BATCH ->
                        batch != null
                                && refund.state() == RefundState.FAILED
                                && !facts.isWaived()
                                && !isHandledWith(batch, refund);
                    case LEFT_UNPAID_BY_BATCH ->
                        batch != null
                                && refund.state() == RefundState.CANCELLED
                                && refund.failureCode() != null
                                && !facts.isWaived()
                                && !isHandledWith(batch, refund);
                    case DECLARED -> facts.books().isDeclaredEarlierRefund(facts.refund());
                    case HAS_PROVIDER_FIELDS -> refund.hasProviderFields();
                    case REPLACES_ITEM -> refund.replacesItem();
                    case REJECTED_FOR_CHANGED_BALANCE ->
                        refund.isRejected()
                                && RejectionCode.BALANCE_CHANGED.word().equals(refund.failureCode());
                    case CLOSED_AS_ALREADY_PAID ->
                        TransitionCause.ALREADY_PAID.word().equals(refund.failureCode());
                    case COVERED_BY_OPEN_REFUND -> isCoveredByOpenRefund(facts);
                    case RELEASED_AFTER_DATA_LOSS ->
                        dataLossAt != null
                                && facts.newestResolution() != null
                                && refund.createdAt().isBefore(dataLossAt);
                    case MAY_REPEAT_LOST_REQUEST ->
                        dataLossAt != null
                                && refund.createdAt().isBefore(dataLossAt.plus(DataLossReview.TIME_TO_REPEAT_REQUESTS));
                    case CLOSED_BY_CHARGEBACK ->
                        TransitionCause.DISPUTE_LOST.word().equals(refund.failureCode());
                    case MAY_BE_PAID_BY_UNSEEN_MONEY ->
                        facts.mayBePaidByUnseenMoney()
                                && (otherParts.isEmpty() || facts.unexplainedMinorSince(Instant.EPOCH, otherParts) > 0);
                })
                .collect(Collectors.toSet());
    }

    private static boolean isCoveredByOpenRefund(DecisionFacts facts) {
        long paidMinor = facts.externalMoney().outflows().stream()
                .mapToLong(facts.books()::countedMinor)
                .sum();
        return !facts.externalMoney().openRefunds().isEmpty()
                && paidMinor - facts.seenBeforeAlreadyPaidMinor()
                        < facts.refund().amountMinor();
    }

    /** Operators may mark a refund as failed long after its money came back, and may have paid the customer in between. */
    private static Instant unpaidSince(Refund refund) {
        return TransitionCause.CONFIRM_NOTHING_MOVED.word().equals(refund.failureCode())
                ? refund.createdAt()
                : Objects.requireNonNullElse(refund.waiting().since(), refund.updatedAt());
    }

    private static boolean isHandledWith(BatchesRecord batch, Refund refund) {
        return batch.getHandledUntil() != null
                && !batch.getHandledUntil().isBefore(Objects.requireNonNull(refund.closedAt()));
    }
}
