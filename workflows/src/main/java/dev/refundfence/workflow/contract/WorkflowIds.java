package dev.refundfence.workflow.contract;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ValidPaymentRequest;
import java.math.BigInteger;
import java.util.UUID;

/** Converts between refund keys and workflow ids. */
public final class WorkflowIds {

    private static final String REFUND_PREFIX = "refund/";

    private WorkflowIds() {}

    /**
     * A refund's workflow id, {@code refund/<caller>/<operation key>}, where neither part can hold a slash. Temporal on MySQL ignores the
     * case of ids, so a key with capitals is followed by {@code ~} and their positions as a hexadecimal bit mask. In
     * {@code refund/shop/Order-7~1}, the 1 marks the first character.
     */
    public static String forRefund(RefundKey key) {
        String text = key.operationKey().value();
        BigInteger capitals = BigInteger.ZERO;
        for (int i = 0; i < text.length(); i++) {
            capitals = Character.isUpperCase(text.charAt(i)) ? capitals.setBit(i) : capitals;
        }
        return REFUND_PREFIX + key.caller() + "/" + text + (capitals.signum() == 0 ? "" : "~" + capitals.toString(16));
    }

    /** A new id for a registration's workflow. Its last part is random, so that every repeat reaches the database. */
    public static String newForPayment(ValidPaymentRequest payment) {
        return "payment/" + payment.caller() + "/" + payment.paymentId() + "/" + UUID.randomUUID();
    }

    static String forStatus(RefundKey key, String nonce) {
        return "status/" + key.caller() + "/" + key.operationKey() + "/" + nonce;
    }

    /** The refund of a workflow id. Throws {@link IllegalArgumentException} for any other id. */
    public static RefundKey keyOf(String workflowId) {
        String[] parts = workflowId.split("/", -1);
        if (parts.length != 3 || !workflowId.startsWith(REFUND_PREFIX)) {
            throw new IllegalArgumentException("not a refund's workflow id: " + workflowId);
        }
        return new RefundKey(new Caller(parts[1]), new OperationKey(parts[2].replaceFirst("~[0-9a-f]+$", "")));
    }
}
