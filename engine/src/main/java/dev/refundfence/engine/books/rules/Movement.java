package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.MovementType;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReportedRefund.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One entry in the list of money movements, and the rule that derives that list from {@linkplain Outflow outflows}.
 *
 * <p>An entry never changes. If its outflow no longer counts for the same money, a negative entry takes it back in full. For example, 30.00
 * is corrected to 25.00 by adding -30.00 and 25.00.
 */
public record Movement(MovementType type, Payout payout, boolean isNegative) {

    /**
     * The money that an outflow counts for.
     *
     * @param refundId the row ID of our refund that it pays; null if it pays none
     */
    public record Payout(
            MovementKind kind,
            String caller,
            String paymentId,
            @Nullable Long refundId,
            Money amount) {

        /**
         * Null unless the provider or two operators have confirmed that a known amount was paid. A pending refund does not count yet. A
         * chargeback counts even if its dispute is reopened, because the money stays with the customer until the dispute is won.
         */
        public static @Nullable Payout of(Outflow outflow, String caller, String paymentId) {
            Money amount = outflow.amount();
            return hasMoved(outflow) && amount != null
                    ? new Payout(kindOf(outflow), caller, paymentId, outflow.paysRefundId(), amount)
                    : null;
        }
    }

    /** Whether the outflow has a {@link Payout}, provided that its payment is registered. */
    public static boolean hasMoved(Outflow outflow) {
        return outflow.isConfirmed()
                && (outflow.kind() == OutflowKind.DISPUTE || !outflow.isPending())
                && outflow.source() != ReportSource.UNCOLLECTED
                && outflow.amount() != null
                && outflow.amount().minor() > 0;
    }

    private static MovementKind kindOf(Outflow outflow) {
        if (outflow.isHistory()) {
            return MovementKind.EARLIER_REFUND;
        }
        return switch (outflow.kind()) {
            case REFUND ->
                outflow.paysRefundId() == null || outflow.source() == ReportSource.CALLER
                        ? MovementKind.EXTERNAL_REFUND
                        : MovementKind.REFUND;
            case DISPUTE -> MovementKind.CHARGEBACK;
            case TRANSFER -> MovementKind.MANUAL_PAYOUT;
            case UNEXPLAINED -> MovementKind.UNEXPLAINED;
        };
    }

    /**
     * The entries that make an outflow's list add up to {@code payout}; empty if it already does.
     *
     * @param last the outflow's latest entry; null if it has none
     * @param payout what the outflow counts for now; null for nothing
     */
    public static List<Movement> toAppend(@Nullable Movement last, Outflow outflow, @Nullable Payout payout) {
        Payout listed = last == null || last.isNegative ? null : last.payout;
        if (Objects.equals(listed, payout)) {
            return List.of();
        }
        List<Movement> entries = new ArrayList<>();
        if (listed != null) {
            boolean isReturn = payout == null && hasComeBack(outflow, listed.kind());
            entries.add(new Movement(isReturn ? MovementType.RETURNED : MovementType.CORRECTED, listed, true));
        }
        if (payout != null) {
            boolean isNewMoney = last == null || last.type == MovementType.RETURNED;
            entries.add(new Movement(isNewMoney ? MovementType.PAID : MovementType.CORRECTED, payout, false));
        }
        return entries;
    }

    // Operators dismiss money that we sent when it has bounced, and other money when its report was wrong. An outflow
    // that has only left its payment is neither.
    private static boolean hasComeBack(Outflow outflow, MovementKind kind) {
        boolean weSentIt = kind == MovementKind.REFUND || kind == MovementKind.MANUAL_PAYOUT;
        return !hasMoved(outflow) && (weSentIt || outflow.status().proven() == Status.FAILED || outflow.isPending());
    }

    /** Positive if the money went to the customer. */
    public long signedMinor() {
        return isNegative ? -payout.amount().minor() : payout.amount().minor();
    }
}
