package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sets and lifts holds (see {@link SendRules#findHold}). A refund on hold is {@code ready} but has no due time, and waits for an approval
 * or for the end of a dispute. A hold only saves workers from useless attempts: the send rules would stop the refund anyway.
 */
public final class Holds {

    private Holds() {}

    /**
     * Whether the refund needs an approval, and has none that covers its current {@link #approvalDigest}. An approval can come with the
     * request, or be given later.
     */
    public static boolean lacksApproval(LockedRefund refund) {
        return lacksApproval(refund.tx, refund.row(), refund.payment.row());
    }

    /** Like {@link #lacksApproval(LockedRefund)}, but the refund need not be locked. */
    public static boolean lacksApproval(Tx tx, Refund row, PaymentsRecord payment) {
        return lacksApproval(
                row,
                payment,
                digest -> tx.fetchExists(
                        REVIEW_RESOLUTIONS,
                        REVIEW_RESOLUTIONS.JOB_ID.eq(row.id()),
                        REVIEW_RESOLUTIONS.REQUEST_HASH.eq(digest),
                        PaymentTables.IS_APPROVED_SEND));
    }

    /** The same check, where {@code isApproved} says whether the refund has an approved send with the given {@link #approvalDigest}. */
    public static boolean lacksApproval(Refund row, PaymentsRecord payment, Predicate<String> isApproved) {
        return row.isApprovalRequired()
                && !approvalDigest(row, payment).equals(row.row.getApprovedDigest())
                && !isApproved.test(approvalDigest(row, payment));
    }

    /** The hexadecimal SHA-256 of the fields that an approval covers. Omits the idempotency key, so a new key needs no new approval. */
    public static String approvalDigest(Refund refund, PaymentsRecord payment) {
        RefundJobsRecord row = refund.row;
        // No field can contain a NUL, so different refunds give different text.
        return Sha256.hex(String.join(
                "\0",
                row.getCaller(),
                row.getOperationKey(),
                row.getPaymentId(),
                row.getProvider(),
                row.getProviderAccount(),
                // A PayPal order and its capture are one payment, so an approval of the first covers the second.
                Objects.requireNonNullElse(payment.getRegisteredProviderId(), payment.getProviderPaymentId()),
                payment.getSeller() == null ? "" : payment.getSeller(),
                row.getAmountMinor().toString(),
                row.getCurrency(),
                SentFields.hashOfPresentValues(row)));
    }

    /** Stores a request for an operator to approve or reject this refund. Does nothing if an identical request is already waiting. */
    static void requestSendApproval(LockedPayment payment, Refund refund) {
        String providerPaymentId = payment.row().getProviderPaymentId();
        String seller = payment.row().getSeller();
        String digest = approvalDigest(refund, payment.row());
        if (payment.tx.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(refund.id()),
                REVIEW_RESOLUTIONS.REQUEST_HASH.eq(digest),
                REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REQUESTED))) {
            return;
        }
        ReviewResolutionsRecord row = payment.tx.newRecord(REVIEW_RESOLUTIONS);
        row.setCaller(refund.caller());
        row.setPaymentId(refund.paymentId());
        row.setJobId(refund.id());
        row.setAttempt(refund.attempt());
        row.setRequestHash(digest);
        row.setVersion("");
        row.setStatus(ProposalStatus.REQUESTED);
        row.setResolution(Resolution.SEND);
        row.setEffect("send " + refund.amount());
        row.setEvidence("payment " + providerPaymentId + " at " + refund.provider() + ", account "
                + refund.providerAccount() + (seller == null ? "" : ", seller " + seller));
        row.setReason(Objects.requireNonNullElse(refund.row.getReason(), ""));
        row.setProposedBy(Objects.requireNonNullElse(refund.requestedBy(), "caller " + refund.caller()));
        row.setProposedAt(refund.createdAt());
        row.insert();
    }

    /**
     * Sets or lifts the hold of a ready refund, according to the current state of the refund and its payment. Returns whether the row
     * changed.
     */
    public static boolean setOrLift(LockedRefund refund) {
        return setOrLift(refund, null);
    }

    /** If {@code allBooks} is null, the payment's records are read only when they are needed. */
    static boolean setOrLift(LockedRefund refund, @Nullable PaymentBooks allBooks) {
        Refund row = refund.row();
        if (refund.state() != RefundState.READY) {
            return false;
        }
        HoldReason hold = requiredHold(refund, allBooks);
        if (hold == HoldReason.APPROVAL) {
            requestSendApproval(refund.payment, row);
        }
        if (hold == row.holdReason()) {
            return false;
        }
        refund.reschedule(
                hold == null
                        ? new Schedule.Due(row.nextAction(), refund.earliestCallAt(), row.waitingForProvider(), null)
                        : held(hold, row, refund.now()));
        return true;
    }

    /** A wait for an approval is dated from the request. */
    static Schedule.Held held(HoldReason reason, Refund refund, Instant now) {
        return new Schedule.Held(reason, reason == HoldReason.APPROVAL ? refund.createdAt() : now);
    }

    private static @Nullable HoldReason requiredHold(LockedRefund refund, @Nullable PaymentBooks allBooks) {
        RefundJobsRecord row = refund.row;
        if (row.getNextAction() != NextAction.SEND) {
            return null;
        }

        boolean lacksApproval = lacksApproval(refund);
        boolean disputed = Disputes.isDisputed(refund.payment.row());
        // This runs whenever a worker claims a refund, so the payment's other refunds are loaded only if a hold is
        // possible.
        return lacksApproval || disputed
                ? SendRules.findHold(
                        allBooks == null ? refund.books() : allBooks, refund.facts(), lacksApproval, disputed)
                : null;
    }
}
