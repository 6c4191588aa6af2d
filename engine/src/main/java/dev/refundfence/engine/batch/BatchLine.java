package dev.refundfence.engine.batch;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.refundfence.core.OperationKey;
import dev.refundfence.refund.ProviderFields;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One line of an uploaded file, as its parser has read it. Immutable. */
public sealed interface BatchLine {
    /** Begins the name of a column that holds a provider field, such as {@code provider_fields.reverse_transfer}. */
    String PROVIDER_FIELD_PREFIX = "provider_fields.";

    /** The optional column with the shop's order number. Support can search for it. */
    String ORDER_NUMBER_COLUMN = "order_number";

    /** The optional column with the customer's name or email address. Support can search for it until it is erased. */
    String CUSTOMER_COLUMN = "customer";

    /**
     * An export's column with a short hash of the row's other text, such as its description and email address. It tells a row whose ID was
     * corrected from another customer's row, although that text is not kept.
     */
    String ROW_HASH_COLUMN = "export.row_hash";

    /** The value of a cell in a provider field's column: a boolean for true or false, which a spreadsheet writes in capitals, and otherwise a text. */
    static Object providerFieldValue(String cell) {
        return cell.matches("(?i)true|false") ? Boolean.valueOf(cell) : cell;
    }

    /** The line's number as a spreadsheet shows it; the header is line 1. */
    long number();

    /** The line's cells as they were uploaded, for the result file. */
    List<String> cells();

    /**
     * A line that asks for a refund.
     *
     * @param needsOwnKey whether another line with the same key and values gets both rejected; otherwise the later one is skipped
     */
    record Parsed(long number, List<String> cells, Request request, boolean needsOwnKey) implements BatchLine {
        public Parsed(long number, List<String> cells, Request request) {
            this(number, cells, request, false);
        }
    }

    /** A line of an export that asks for no refund, such as a failed attempt to pay. {@code message} says why. */
    record LeftOut(long number, List<String> cells, String message) implements BatchLine {}

    /**
     * A line with a validation error. Only this line is rejected, not its file.
     *
     * @param key the line's operation key; null if that is invalid too. Any other line with the same key is also rejected
     * @param code a stable word of at most 32 characters, by which the operators' web pages translate the error
     * @param message names the column and the fix
     */
    record Invalid(
            long number, List<String> cells, @Nullable OperationKey key, String code, String message)
            implements BatchLine {}

    /**
     * What a file says about a line beyond its request. It only decides the line's {@link LineWarning}s.
     *
     * @param hasItem whether the line names an item of its payment, such as a ticket's number
     * @param shownMinor the amount that the file shows for the payment, in minor units of the payment's currency; null if it shows none
     * @param showsRefund whether the file says that the payment was refunded or charged back
     * @param mayBeCutOff whether the file ends in the line's amount, key, ID or status. Stored only if true
     */
    record ExportFacts(
            boolean hasItem,
            @Nullable Long shownMinor,
            boolean showsRefund,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean mayBeCutOff) {
        public static final ExportFacts NONE = new ExportFacts(false, null, false);

        /** Of a line that is certainly complete. */
        public ExportFacts(boolean hasItem, @Nullable Long shownMinor, boolean showsRefund) {
            this(hasItem, shownMinor, showsRefund, false);
        }
    }

    /**
     * The refund that a line asks for.
     *
     * @param paymentId the caller's id of the payment; the provider's id if the line gives only that
     * @param amountMinor the amount in minor units; null to refund the whole refundable balance
     * @param currency upper-case ISO 4217 code; may be null only without an amount
     * @param payment the payment to register under {@code paymentId}; null if the line has no provider columns, so that its payment must be
     *     registered already
     * @param reason at most 500 characters; null if none
     * @param providerFields empty if there are none
     */
    record Request(
            OperationKey key,
            String paymentId,
            @Nullable Long amountMinor,
            @Nullable String currency,
            @Nullable ValidPaymentRequest payment,
            @Nullable String reason,
            Map<String, String> metadata,
            Map<String, Object> providerFields,
            ExportFacts export) {

        public Request {
            metadata = Map.copyOf(metadata);
            providerFields = ProviderFields.copyOf(providerFields);
        }

        /** Without provider fields or an export's facts. */
        public Request(
                OperationKey key,
                String paymentId,
                @Nullable Long amountMinor,
                @Nullable String currency,
                @Nullable ValidPaymentRequest payment,
                @Nullable String reason,
                Map<String, String> metadata) {
            this(key, paymentId, amountMinor, currency, payment, reason, metadata, Map.of(), ExportFacts.NONE);
        }

        ValidRefundRequest.Extras extras() {
            return new ValidRefundRequest.Extras(reason, metadata, true, providerFields);
        }
    }
}
