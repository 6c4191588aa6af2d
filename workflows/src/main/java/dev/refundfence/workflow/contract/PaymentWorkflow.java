package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.refundfence.refund.RefusalCode;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * Registers one payment. Each request has its own workflow id ({@link WorkflowIds#newForPayment}): with a shared id, it could get an
 * earlier request's result. The database detects repeats.
 */
@WorkflowInterface
public interface PaymentWorkflow {

    /** Stores the payment, or compares it with the one already stored under its id. */
    @WorkflowMethod
    RegisterResult register(PaymentRequest request);

    /** Registers payments. Safe to retry. */
    @ActivityInterface
    interface PaymentActivity {

        /** Stores the payment, or compares it with the one already stored under its id. */
        @ActivityMethod(name = "register")
        RegisterResult register(PaymentRequest request);
    }

    /**
     * The result of registering a payment, in plain fields that any data converter can read. {@link TemporalRefundClient} converts it to a
     * {@code Registration}.
     *
     * @param answer {@code registered}, {@code same} or {@code refused}
     * @param code the refusal's code; null unless refused
     * @param message null unless refused
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record RegisterResult(
            String answer, @Nullable String code, @Nullable String message) {

        /** The payment was stored by this request. */
        public static final String REGISTERED = "registered";

        /** The payment was registered before. A higher captured amount or further earlier refunds in this request were stored. */
        public static final String SAME = "same";

        /** Nothing was stored. */
        public static final String REFUSED = "refused";

        /** A successful result. {@code answer} is {@link #REGISTERED} or {@link #SAME}. */
        public static RegisterResult of(String answer) {
            return new RegisterResult(answer, null, null);
        }

        /** A refusal, which stores nothing. {@code message} names the field and the fix. */
        public static RegisterResult refused(RefusalCode code, String message) {
            return new RegisterResult(REFUSED, code.word(), message);
        }
    }
}
