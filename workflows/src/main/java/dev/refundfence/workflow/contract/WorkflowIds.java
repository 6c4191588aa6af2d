package dev.refundfence.workflow.contract;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import java.util.Optional;

/** Converts between refund keys and workflow IDs. */
public final class WorkflowIds {

    private static final String REFUND_PREFIX = "refund/";

    private WorkflowIds() {}

    /**
     * Returns a refund's workflow ID, such as {@code refund/shop/RMA-5}. It consists of the caller and the operation key, neither of which
     * can contain a slash.
     *
     * <p>Temporal on MySQL may treat two IDs that differ only in case as the same ID. The refunds {@code aB1} and {@code Ab1} then take
     * turns using that ID, because the dispatcher replaces a run that does not claim the refund that is due. For this reason, updates and
     * results include the operation key.
     *
     * <p>Starting {@code aB1} can also join the open run of {@code Ab1} and return the result of {@code Ab1}. Always check the result's
     * operation key.
     */
    public static String forRefund(RefundKey key) {
        return REFUND_PREFIX + key.caller() + "/" + key.operationKey();
    }

    /**
     * Like {@link #forRefund(RefundKey)}. Throws {@link IllegalArgumentException} if the caller's name or the operation key is malformed.
     */
    public static String forRefund(String caller, String operationKey) {
        return forRefund(new RefundKey(new Caller(caller), new OperationKey(operationKey)));
    }

    /** Returns the refund key in a workflow ID, or empty if the ID does not belong to a refund workflow. */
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
