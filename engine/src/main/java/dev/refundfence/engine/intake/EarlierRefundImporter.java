package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.intake.rules.HistoryMatching;
import dev.refundfence.engine.intake.rules.HistoryMatching.KnownRefund;
import dev.refundfence.engine.intake.rules.HistoryMatching.SendPeriod;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundDraft;
import dev.refundfence.engine.refund.SeenAmounts;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Imports the earlier refunds that a caller declares when it registers a payment (docs/explanation/outflows.md). Each one is stored as an
 * outflow, which lowers the refundable balance. A refund with {@code paid_another_way} is stored as a manual payout, and is never compared
 * with the provider's list. The rest depends on the entry's operation key:
 *
 * <ul>
 *   <li>With a new key, the entry is stored as a succeeded refund, so a later request under that key is treated as a retry.
 *   <li>With the key of one of our refunds, both systems received the same request. The outflow is recorded as paying our refund, which is
 *       then not sent. If we have already sent it, operators get a case for the double payment.
 *   <li>Without a key, the entry counts as seen by the shop's later requests, provided that no refund of the payment has been requested
 *       yet. Otherwise it may have paid such a request, and is treated like any other external refund.
 * </ul>
 *
 * <p>An import never removes a recorded outflow. After a {@link RejectedException}, the transaction must be rolled back.
 */
final class EarlierRefundImporter {

    /** How far in the future {@code refunded_at} may be, because a caller may give its local time as UTC. */
    private static final Duration MAX_FUTURE_OFFSET = Duration.ofDays(1);

    /** A {@code refunded_at} this old is before today in every time zone, even if it is only a date. */
    private static final Duration DEFINITELY_BEFORE_TODAY = Duration.ofDays(2);

    private static final String OR_PAID_ANOTHER_WAY =
            ". If it was paid outside the provider, such as by bank transfer, set paid_another_way";

    private final LockedPayment payment;
    private final DeclaredHistory history;
    private final PaymentRead.@Nullable Described read;
    private final Map<String, ReportedRefund> listedByRefundId = new HashMap<>();
    private final Map<String, KnownRefund> storedOrListedByRefundId;
    private final boolean hasNoRefundRequest;

    private EarlierRefundImporter(LockedPayment payment, DeclaredHistory history) {
        this.payment = payment;
        this.history = history;
        this.read = history.read();
        this.storedOrListedByRefundId = storedRefundsById(payment, read != null);
        this.hasNoRefundRequest = payment.allBooks().hasNoRefundRequestToUs();
        history.listed().stream()
                .filter(entry -> entry.refund() != null)
                .forEach(entry -> addRefundListedByProvider(
                        Objects.requireNonNull(entry.refund()), operationKeyIfSentByUs(entry)));
    }

    /** Returns whether the payment's records have changed. */
    static boolean importDeclared(LockedPayment payment, DeclaredHistory history) {
        payment.markForRecount();
        return new EarlierRefundImporter(payment, history).importAll();
    }

    /** Whether the payment's records already have all these refunds, with the same amounts and operation keys. */
    static boolean areImported(LockedPayment payment, List<EarlierRefund> refunds) {
        String currency = payment.row().getCurrency();
        Map<Integer, KnownRefund> matches = HistoryMatching.match(
                refunds, currency, storedRefundsById(payment, false).values());
        return IntStream.range(0, refunds.size()).allMatch(i -> {
            KnownRefund match = matches.get(i);
            String key = refunds.get(i).operationKey();
            return match != null
                    && new Money(refunds.get(i).amountMinor(), currency).equals(match.amount())
                    && (key == null ? match.shouldBeDeclared() : key.equals(match.operationKey()));
        });
    }

    private static Map<String, KnownRefund> storedRefundsById(LockedPayment payment, boolean wasReadAtProvider) {
        CompleteBooks books = payment.allBooks();
        Map<String, KnownRefund> known = new HashMap<>();
        for (Outflow outflow : books.outflows()) {
            // A manual payout that is not linked to a refund may have paid one of our requests. It counts as an earlier
            // refund only if there are no requests yet.
            boolean isTransfer = outflow.kind() == OutflowKind.TRANSFER
                    && (isDeclared(outflow)
                            || (outflow.isConfirmed()
                                    && (outflow.paysRefundId() != null || books.hasNoRefundRequestToUs())));
            if (outflow.kind() == OutflowKind.REFUND || isTransfer) {
                known.put(
                        outflow.reference(),
                        new KnownRefund(
                                outflow.reference(),
                                outflow.hasProviderRefundId(),
                                outflow.amount(),
                                outflow.lowersBalance(),
                                outflow.createdNoLaterThan(),
                                sendPeriod(books, outflow),
                                books.entry(outflow).operationKey(),
                                wasReadAtProvider || isTransfer || isDeclared(outflow),
                                isTransfer));
            }
        }
        return known;
    }

    /** Returns null unless we sent this refund. */
    private static @Nullable SendPeriod sendPeriod(CompleteBooks books, Outflow outflow) {
        PaymentBooks.Refund refund = outflow.paysRefundId() == null ? null : books.findRefund(outflow.paysRefundId());
        Instant recordedAt = outflow.countedAt();
        if (refund == null || recordedAt == null || outflow.assigned() || isDeclared(outflow)) {
            return null;
        }
        return new SendPeriod(refund.createdAt(), recordedAt);
    }

    private static boolean isDeclared(Outflow outflow) {
        return outflow.isHistory() || outflow.source() == ReportSource.CALLER;
    }

    private void addRefundListedByProvider(ReportedRefund refund, @Nullable String ownKey) {
        String id = refund.providerRefundId();
        KnownRefund stored = storedOrListedByRefundId.get(id);
        listedByRefundId.put(id, refund);
        storedOrListedByRefundId.put(
                id,
                new KnownRefund(
                        id,
                        true,
                        refund.amount(),
                        refund.status() != ReportedRefund.Status.FAILED,
                        refund.createdNoLaterThan(),
                        stored == null ? null : stored.sentByUs(),
                        stored == null || stored.operationKey() == null ? ownKey : stored.operationKey(),
                        true,
                        false));
    }

    /** The operation key of the listed refund; null unless we sent it. Found by idempotency key, as we may not know its refund ID yet. */
    private @Nullable String operationKeyIfSentByUs(ProviderEvent entry) {
        return entry.refundRef().providerKey() == null
                ? null
                : payment.tx.fetchValue(
                        REFUND_JOBS.OPERATION_KEY,
                        DSL.and(
                                REFUND_JOBS.PROVIDER.eq(payment.row().getProvider()),
                                REFUND_JOBS.PROVIDER_ACCOUNT.eq(payment.row().getProviderAccount()),
                                REFUND_JOBS.PROVIDER_KEY.eq(entry.refundRef().providerKey()),
                                REFUND_JOBS.CALLER.eq(payment.row().getCaller())));
    }

    private boolean importAll() {
        long paidOutBefore = paidOutMinor();
        Map<Integer, KnownRefund> matches = HistoryMatching.match(
                history.declared(), payment.row().getCurrency(), storedOrListedByRefundId.values());
        boolean changed = false;
        for (int i = 0; i < history.declared().size(); i++) {
            String field = "earlier_refunds[" + i + "]";
            EarlierRefund refund = history.declared().get(i);
            if (matches.containsKey(i) || !isStoredAsTheOtherKind(field, refund, matches.values())) {
                changed |= importOneRefund(field, refund, matches.get(i));
            }
        }
        long paidOut = paidOutMinor();
        if (paidOut > paidOutBefore && paidOut > payment.row().getCapturedMinor()) {
            throw invalid("earlier_refunds: in total " + money(paidOut)
                    + " would be refunded, but the captured amount is only "
                    + money(payment.row().getCapturedMinor()) + ". Check the amounts, or raise captured_minor");
        }
        return changed;
    }

    /**
     * Whether the entry was already declared with the opposite {@code paid_another_way}. For example, 80.00 was imported as an Adyen refund
     * without an ID, and the next export marks it as a bank transfer. With the same operation key, the two entries count once. Without a
     * key they may be two payouts, so the entry is rejected.
     */
    private boolean isStoredAsTheOtherKind(String field, EarlierRefund refund, Collection<KnownRefund> matched) {
        Set<String> declaredBefore = payment.allBooks().outflows().stream()
                .filter(outflow -> isDeclared(outflow) && outflow.lowersBalance() && !outflow.hasProviderRefundId())
                .map(Outflow::reference)
                .collect(Collectors.toSet());
        List<KnownRefund> candidates = storedOrListedByRefundId.values().stream()
                .filter(other -> declaredBefore.contains(other.reference()) && !matched.contains(other))
                .filter(other -> other.paidAnotherWay() != refund.wasPaidAnotherWay() && refund.knownRefundId() == null)
                .filter(other -> money(refund.amountMinor()).equals(other.amount()))
                .toList();
        String key = refund.operationKey();
        if (key != null && candidates.stream().anyMatch(other -> key.equals(other.operationKey()))) {
            return true;
        }
        if (candidates.stream().anyMatch(other -> key == null || other.operationKey() == null)) {
            throw invalid(field
                    + ".paid_another_way: a refund of this amount was declared before with the opposite value, and is already deducted."
                    + " Use the earlier value, or list both entries if the customer received both");
        }
        return false;
    }

    /** The sum of the confirmed refunds and the declared manual payouts. */
    private long paidOutMinor() {
        CompleteBooks books = payment.allBooks();
        long declaredTransfersMinor = books.outflows().stream()
                .filter(outflow ->
                        outflow.kind() == OutflowKind.TRANSFER && outflow.isConfirmed() && isDeclared(outflow))
                .mapToLong(books::countedMinor)
                .sum();
        return books.paidOrPendingRefundsMinor() + declaredTransfersMinor;
    }

    /**
     * Whether the entry may be a request that we are supposed to pay, and not a refund that was already paid. For example, a shop stores a
     * row for a return of 30.00, and then declares all rows of the order as earlier refunds. Adyen cannot be queried, so we would report
     * that key as "succeeded" and never send it. A refund that was really paid has a provider refund ID, or is older than any request that
     * we have for it.
     */
    private boolean mayBeUnpaidRequest(EarlierRefund refund, @Nullable KnownRefund match, @Nullable Refund requested) {
        String key = refund.operationKey();
        if (key == null
                || refund.knownRefundId() != null
                || refund.wasPaidAnotherWay()
                || (match != null && match.operationKey() != null)) {
            return false;
        }
        // For the request's own key, a refund of the same amount at the provider proves nothing. It could be from last
        // year.
        if (new OperationKey(key).equals(history.requestKey())) {
            return true;
        }
        boolean isShownByProvider = match != null && match.hasProviderId();
        Instant requestedAt = requested == null ? payment.lockedAt : requested.createdAt();
        return !isShownByProvider
                && (refund.refundedAt() == null
                        || refund.refundedAt().isAfter(requestedAt.minus(DEFINITELY_BEFORE_TODAY)));
    }

    /**
     * Whether the match is based only on amount and date, and the matched refund may have paid an open or unpaid request. For example, a
     * request for 30.00 is in review because support has refunded 30.00 in Adyen's dashboard. The caller then declares 30.00 of the day
     * before, without an ID. Treating the two as one refund would send the request, and treating them as two may count one refund twice.
     */
    private boolean isAmbiguousMatch(EarlierRefund refund, KnownRefund match) {
        CompleteBooks books = payment.allBooks();
        return !match.shouldBeDeclared()
                && !match.reference().equals(refund.knownRefundId())
                && books.refunds().stream().anyMatch(requested -> requested.state() != RefundState.SUCCEEDED);
    }

    /**
     * Imports one entry and returns whether our records changed. {@code match} is the same refund in our records or the provider's list, or
     * null.
     */
    private boolean importOneRefund(String field, EarlierRefund refund, @Nullable KnownRefund match) {
        String key = refund.operationKey();
        Refund requested = key == null ? null : Jobs.find(payment.tx, refundKey(key));
        validate(field, refund, match, requested);
        if (match != null && match.operationKey() != null) {
            return false;
        }

        boolean isHistory = key == null ? hasNoRefundRequest : requested == null;
        String reference = match == null ? declaredOrGeneratedId(refund) : match.reference();
        Origin origin = payment.origin(
                ReportSource.CALLER, Origin.Grade.PROOF, history.contract().isFailureFinal());
        OutflowKind kind = refund.wasPaidAnotherWay() ? OutflowKind.TRANSFER : OutflowKind.REFUND;
        LockedOutflow outflow = LockedOutflow.lockOrAdd(payment.tx, origin, kind, reference);
        if (isOfAnotherPayment(outflow.row())) {
            throw invalid(
                    field
                            + ".provider_refund_id: this ID belongs to a refund of another payment. Check the refund ID and the payment ID");
        }
        OutflowStatus status = outflow.outflow().status();
        if (listedByRefundId.containsKey(reference)) {
            outflow.applyReport(listedByRefundId.get(reference), origin, null);
        } else if (status.proven() == null && !status.overruled()) {
            outflow.applyReport(succeededReport(reference, refund.amountMinor(), refund.refundedAt()), origin, null);
            if (kind == OutflowKind.TRANSFER) {
                // No provider can confirm a manual payout, so store no proof. Operators can then dismiss it without
                // contradicting one.
                outflow.setStatus(new OutflowStatus(OutflowState.CONFIRMED, null, false, null));
            }
        }
        if (!outflow.outflow().isConfirmed() || outflow.row().getCaller() == null) {
            throw invalid(
                    field + ": according to the provider or an operator, this refund was not paid. Remove the entry"
                            + OR_PAID_ANOTHER_WAY);
        }
        boolean isNewlyDeclared =
                key != null || (isHistory && !outflow.outflow().isHistory());
        if (isHistory) {
            outflow.markAsDeclaredEarlierRefund();
        }
        if (requested != null) {
            if (outflow.outflow().isHistory()) {
                SeenAmounts.subtract(payment.tx, requested.id(), refund.amountMinor());
            }
            outflow.assignTo(requested);
        } else if (key != null) {
            storeAsSucceeded(key, refund, outflow);
        }
        return outflow.save() || isNewlyDeclared;
    }

    private void validate(String field, EarlierRefund refund, @Nullable KnownRefund match, @Nullable Refund requested) {
        Instant at = refund.refundedAt();
        Money amount = money(refund.amountMinor());
        if (at != null && at.isAfter(payment.lockedAt.plus(MAX_FUTURE_OFFSET))) {
            throw invalid(field + ".refunded_at is in the future. Use the time at which the refund was made");
        }
        if (requested != null && !requested.paymentId().equals(payment.row().getPaymentId())) {
            throw invalid(field + ".operation_key is already used by a refund of payment " + requested.paymentId()
                    + ". A key cannot be used for two payments");
        }
        if (requested != null && requested.amountMinor() != refund.amountMinor() && wasDeclared(requested)) {
            throw invalid(field + ".amount_minor: this operation_key was already declared with " + requested.amount()
                    + ", and the amount cannot change");
        }
        if (match == null && isListComplete() && !refund.wasPaidAnotherWay()) {
            throw invalid(field + ": the provider lists no such refund of " + amount
                    + ". Check its ID, amount and date, or retry once the provider lists it."
                    + " Declare only refunds that were already paid" + OR_PAID_ANOTHER_WAY);
        }
        if (mayBeUnpaidRequest(refund, match, requested)) {
            throw invalid(field + ".operation_key: nothing shows that " + refund.operationKey()
                    + " was paid. If it is still owed, remove the entry. If another system paid it, add its"
                    + " provider_refund_id, or register the payment first with refunded_at set to the day it was paid (not requested)"
                    + OR_PAID_ANOTHER_WAY);
        }
        if (match != null && refund.operationKey() != null && requested == null && isAmbiguousMatch(refund, match)) {
            throw invalid(field + ".provider_refund_id is required, because refund " + match.reference()
                    + " has the same amount and date, and may have paid one of your other requests");
        }
        if (match != null && match.amount() != null && !match.amount().equals(amount)) {
            throw invalid(field + ".amount_minor: refund " + match.reference() + " is for " + match.amount() + ", not "
                    + amount);
        }
        if (match != null
                && match.operationKey() != null
                && refund.operationKey() != null
                && !match.operationKey().equals(refund.operationKey())) {
            throw invalid(field + ".operation_key: refund " + match.reference() + " already has the key "
                    + match.operationKey());
        }
        if (match == null && refund.providerRefundId() == null && !refund.wasPaidAnotherWay() && providerReportsIds()) {
            throw invalid(field
                    + ".provider_refund_id is required, because we cannot look this refund up, and would count it again when a webhook"
                    + " or a settlement file reports it. At Adyen, use the refund's pspReference. To import it without an ID anyway,"
                    + " set the ID to \"" + EarlierRefund.ID_UNKNOWN + "\"" + OR_PAID_ANOTHER_WAY);
        }
    }

    /** False for a provider without lookups and trusted webhooks, whose refunds may have no IDs at all. */
    private boolean providerReportsIds() {
        return history.contract().capabilities().webhookIsProof()
                || history.contract().canReadRefundsOfPayment()
                || history.contract().lookup().findsRefundsMadeElsewhere();
    }

    private boolean wasDeclared(Refund job) {
        CompleteBooks books = payment.allBooks();
        return books.unreversedOutflowsOf(books.refund(job.id())).stream().anyMatch(Outflow::isHistory);
    }

    /**
     * Whether the provider has listed all refunds of the payment. If it has not, a declared refund is accepted even though it is not
     * listed.
     */
    private boolean isListComplete() {
        return read != null && read.coverage() == PaymentRead.RefundCoverage.EXPLAINED;
    }

    private boolean isOfAnotherPayment(OutflowsRecord row) {
        List<String> ids = Outflows.paymentIds(row);
        return row.getCaller() == null
                ? !ids.isEmpty()
                        && !ids.contains(payment.row().getProviderPaymentId())
                        && !listedByRefundId.containsKey(row.getReference())
                : !row.getCaller().equals(payment.row().getCaller())
                        || !row.getPaymentId().equals(payment.row().getPaymentId());
    }

    private void storeAsSucceeded(String key, EarlierRefund refund, LockedOutflow outflow) {
        var request =
                ValidRefundRequest.ofAmount(refundKey(key), payment.row().getPaymentId(), money(refund.amountMinor()));
        Instant at = Objects.requireNonNullElse(outflow.outflow().createdNoLaterThan(), payment.lockedAt);
        OperationKeys.tryToTake(payment.tx, request.key());
        Refund row = RefundDraft.insertAsPaidElsewhere(
                request, payment, history.contract(), outflow.row().getReference(), at);
        outflow.linkToRefund(row);
        outflow.recordAsPayoutOf(row, at);
    }

    private static String declaredOrGeneratedId(EarlierRefund refund) {
        String prefix = refund.wasPaidAnotherWay() ? Outflow.DECLARED_TRANSFER_PREFIX : ParsedRefund.LOCAL_ID_PREFIX;
        return Objects.requireNonNullElseGet(refund.knownRefundId(), () -> prefix + UUID.randomUUID());
    }

    private ReportedRefund succeededReport(String id, long minor, @Nullable Instant createdNoLaterThan) {
        return new ReportedRefund(
                id,
                List.of(payment.row().getProviderPaymentId()),
                money(minor),
                ReportedRefund.Status.SUCCEEDED,
                createdNoLaterThan);
    }

    private RefundKey refundKey(String key) {
        return new RefundKey(new Caller(payment.row().getCaller()), new OperationKey(key));
    }

    private Money money(long minor) {
        return new Money(minor, payment.row().getCurrency());
    }

    private static RejectedException invalid(String message) {
        return new RejectedException(RejectionCode.HISTORY_INVALID, message);
    }
}
