package dev.refundfence.workflow.contract;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ValidPaymentRequest;
import java.util.Optional;
import java.util.UUID;

/** Converts between refund keys and workflow ids. */
public final class WorkflowIds {

    private static final String REFUND_PREFIX = "refund/";

    private WorkflowIds() {}

    /**
     * A refund's workflow id, such as {@code refund/shop/RMA-5}: the caller and the operation key, neither of which can hold a slash.
     *
     * <p>Temporal on MySQL may take two ids that differ only in case for one. The refunds {@code aB1} and {@code Ab1} then take turns at
     * that id, because the dispatcher replaces a run that does not claim the due refund. So updates and results name their refund.
     *
     * <p>A plain start of {@code aB1} would join the open run of {@code Ab1} and return its result, and no worker would hear of it. We
     * cannot refuse that one start, so on such a server we refuse all plain starts that do reach us: no caller comes to rely on them.
     */
    public static String forRefund(RefundKey key) {
        return REFUND_PREFIX + key.caller() + "/" + key.operationKey();
    }

    /** A new id for a registration's workflow. Its last part is random, so that every repeat reaches the database. */
    public static String newForPayment(ValidPaymentRequest payment) {
        return "payment/" + payment.caller() + "/" + payment.paymentId() + "/" + UUID.randomUUID();
    }

    static String forStatus(RefundKey key, String nonce) {
        return "status/" + key.caller() + "/" + key.operationKey() + "/" + nonce;
    }

    /** The refund of a workflow id; empty for any other id. */
    public static Optional<RefundKey> keyOf(String workflowId) {
        String[] parts = workflowId.split("/", -1);
        return parts.length == 3
                        && workflowId.startsWith(REFUND_PREFIX)
                        && Caller.isValid(parts[1])
                        && OperationKey.isValid(parts[2])
                ? Optional.of(new RefundKey(new Caller(parts[1]), new OperationKey(parts[2])))
                : Optional.empty();
    }
}
