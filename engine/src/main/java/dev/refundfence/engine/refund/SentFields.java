package dev.refundfence.engine.refund;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.refund.ProviderFields;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * The fields of a refund request that are passed on to the provider. These are the provider fields, and also the metadata if the account
 * was set to send metadata when the refund was accepted.
 *
 * <p>A repeated request must have the same values, and an approval covers them. Metadata that is not sent is not compared, so changing the
 * setting later does not change the response to a repeated request. Thread-safe.
 */
public final class SentFields {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ObjectReader PROVIDER_FIELDS = JSON.readerForMapOf(Object.class);

    private static final ObjectReader METADATA = JSON.readerForMapOf(String.class);

    private SentFields() {}

    /** Sets the columns of a new refund. The row's caller and operation key must already be set. */
    static void store(RefundJobsRecord row, ValidRefundRequest.Extras extras, boolean sendsMetadata) {
        row.setProviderFields(
                extras.providerFields().isEmpty() ? null : JSON.writeValueAsString(extras.providerFields()));
        row.setSendsMetadata(sendsMetadata);
        row.setSentFieldsHash(hash(row, extras.metadata(), extras.providerFields()));
    }

    /**
     * Whether a request with these fields would send the same values as the stored refund. This also works after the values were erased.
     */
    public static boolean areSame(Refund refund, ValidRefundRequest.Extras extras) {
        RefundJobsRecord stored = refund.row;
        return stored.getSentFieldsHash() == null
                || stored.getSentFieldsHash().equals(hash(stored, extras.metadata(), extras.providerFields()));
    }

    /** The hash of the values that the row holds now; an empty string if it holds none. */
    static String hashOfPresentValues(RefundJobsRecord row) {
        return hash(
                row,
                metadata(row.getOperationKey(), row.getMetadata()),
                providerFields(row.getOperationKey(), row.getProviderFields()));
    }

    // The hash includes the refund's key. Otherwise the hashes that remain after an erasure would show which refunds
    // had the same customer.
    private static String hash(RefundJobsRecord row, Map<String, String> metadata, Map<String, Object> providerFields) {
        Map<String, String> sent = row.getSendsMetadata() ? new TreeMap<>(metadata) : Map.of();
        return sent.isEmpty() && providerFields.isEmpty()
                ? ""
                : Sha256.hex(
                        JSON.writeValueAsString(List.of(row.getCaller(), row.getOperationKey(), sent, providerFields)));
    }

    public static Map<String, Object> providerFields(String operationKey, @Nullable String json) {
        try {
            return json == null ? Map.of() : ProviderFields.copyOf(PROVIDER_FIELDS.readValue(json));
        } catch (JacksonException e) {
            // The parser's exception is left out, because it quotes the fields, which may hold personal data.
            throw new IllegalStateException("the provider fields of refund " + operationKey + " are unreadable");
        }
    }

    public static Map<String, String> metadata(String operationKey, @Nullable String json) {
        try {
            return json == null ? Map.of() : METADATA.readValue(json);
        } catch (JacksonException e) {
            // The parser's exception is left out, because it quotes the metadata, which may hold personal data.
            throw new IllegalStateException("the metadata of refund " + operationKey + " is unreadable");
        }
    }
}
