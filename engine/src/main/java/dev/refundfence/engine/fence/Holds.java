package dev.refundfence.engine.fence;
import dev.refundfence.engine.db.Tx;

import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.fence.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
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
        return lacksApproval(refund.tx, refund.row, refund.payment.row());
    }

    /** Like {@link #lacksApproval(LockedRefund)}, but the refund need not be locked. */
    public static boolean lacksApproval(Tx tx, RefundJobsRecord row, PaymentsRecord payment) {
        return lacksApproval(
                row,
                payment,
                digest -> tx.fetchExists(
                        REVIEW_RESOLUTIONS,
                        REVIEW_RESOLUTIONS.JOB_ID.eq(row.getId()),
                        REVIEW_RESOLUTIONS.REQUEST_HASH.eq(digest),
                        PaymentTables.IS_APPROVED_SEND));
    }

    /** The same check, where {@code isApproved} says whether the refund has an approved send with the given {@link #approvalDigest}. */
    public static boolean lacksApproval(RefundJobsRecord row, PaymentsRecord payment, Predicate<String> isApproved) {
        return row.getApprovalRequired()
                && !approvalDigest(row, payment).equals(row.getApprovedDigest())
                && !isApproved.test(approvalDigest(row, payment));
    }

    /** The hexadecimal SHA-256 of the fields that an approval covers. Omits the idempotency key, so a new key needs no new approval. */
    public static String approvalDigest(RefundJobsRecord row, PaymentsRecord payment) {
        // No field can contain a NUL, so different refunds give different text.
        return Sha256.hex(String.join(
                "\0",
                row.getCaller(),
                row.getOperationKey(),
                row.getPaymentId(),
                row.getProvider(),
                row.getProviderAccount(),
                payment.getProviderPaymentId(),
                payment.getSeller() == null ? "" : payment.getSeller(),
                row.getAmountMinor().toString(),
                row.getCurrency(),
                SentFields.hashOfPresentValues(row)));
    }

    /** Puts a new refund on hold, before its row is inserted. */
    public static void holdNewRefund(RefundJobsRecord row, HoldReason hold) {
        setHold(row, hold, row.getCreatedAt());
        RefundSchedule.startNewRefundWithoutCall(row);
    }

    /** Stores a request for an operator to approve or reject this refund. Does nothing if an identical request is already waiting. */
    public static void requestSendApproval(LockedPayment payment, RefundJobsRecord refund) {
        String providerPaymentId = payment.row().getProviderPaymentId();
        String seller = payment.row().getSeller();
        String digest = approvalDigest(refund, payment.row());
        if (payment.tx.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(refund.getId()),
                REVIEW_RESOLUTIONS.REQUEST_HASH.eq(digest),
                REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REQUESTED))) {
            return;
        }
        ReviewResolutionsRecord row = payment.tx.newRecord(REVIEW_RESOLUTIONS);
        row.setCaller(refund.getCaller());
        row.setPaymentId(refund.getPaymentId());
        row.setJobId(refund.getId());
        row.setAttempt(refund.getAttempt());
        row.setRequestHash(digest);
        row.setVersion("");
        row.setStatus(ProposalStatus.REQUESTED);
        row.setResolution(Resolution.SEND);
        row.setEffect("send " + Jobs.amount(refund));
        row.setEvidence("payment " + providerPaymentId + " at " + refund.getProvider() + ", account "
                + refund.getProviderAccount() + (seller == null ? "" : ", seller " + seller));
        row.setReason(Objects.requireNonNullElse(refund.getReason(), ""));
        row.setProposedBy(Objects.requireNonNullElse(refund.getRequestedBy(), "caller " + refund.getCaller()));
        row.setProposedAt(refund.getCreatedAt());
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
        RefundJobsRecord row = refund.row;
        if (refund.state() != RefundState.READY) {
            return false;
        }
        HoldReason hold = requiredHold(refund, allBooks);
        if (hold == HoldReason.APPROVAL) {
            requestSendApproval(refund.payment, row);
        }
        if (hold == Waits.holdReason(row)) {
            return false;
        }
        if (hold == null) {
            Waits.setWaitingForProvider(row);
            row.setPendingReason(null);
            row.setNextRunAt(refund.now().plus(DatabaseClock.timeLeft(refund.now(), row.getNotBefore())));
        } else {
            setHold(row, hold, refund.now());
        }
        refund.saveSchedule();
        return true;
    }

    private static void setHold(RefundJobsRecord row, HoldReason hold, Instant now) {
        Waits.set(row, new WaitsFor.Held(hold), hold == HoldReason.APPROVAL ? row.getCreatedAt() : now);
        row.setPendingReason(hold.text());
        row.setNextRunAt(null);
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
