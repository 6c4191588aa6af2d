package dev.refundfence.workflow.contract;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import java.util.Optional;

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
     * <p>A start of {@code aB1} can also join the open run of {@code Ab1} and return its result, so check the result's operation key.
     */
    public static String forRefund(RefundKey key) {
        return REFUND_PREFIX + key.caller() + "/" + key.operationKey();
    }

    /** As {@link #forRefund(RefundKey)}. Throws {@link IllegalArgumentException} if the caller's name or the operation key is malformed. */
    public static String forRefund(String caller, String operationKey) {
        return forRefund(new RefundKey(new Caller(caller), new OperationKey(operationKey)));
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
