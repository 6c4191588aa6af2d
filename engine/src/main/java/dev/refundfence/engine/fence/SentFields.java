package dev.refundfence.engine.fence;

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
 * The fields of a request that go to the provider: its provider fields, and its metadata if the account sent metadata when the refund was
 * accepted. A repeated request and an approval must have the same. Metadata that stays with us is not compared, so a later change of the
 * setting changes no stored key's answer. Thread-safe.
 */
public final class SentFields {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final ObjectReader PROVIDER_FIELDS = JSON.readerForMapOf(Object.class);

    private SentFields() {}

    /** Sets the columns of a new refund, whose caller and operation key are set already. */
    public static void store(RefundJobsRecord row, ValidRefundRequest.Extras extras, boolean sendsMetadata) {
        row.setProviderFields(
                extras.providerFields().isEmpty() ? null : JSON.writeValueAsString(extras.providerFields()));
        row.setSendsMetadata(sendsMetadata);
        row.setSentFieldsHash(hash(row, extras.metadata(), extras.providerFields()));
    }

    /** Whether a request with these fields would send what the stored refund does. An erasure does not change the answer. */
    public static boolean areSame(RefundJobsRecord stored, ValidRefundRequest.Extras extras) {
        return stored.getSentFieldsHash() == null
                || stored.getSentFieldsHash().equals(hash(stored, extras.metadata(), extras.providerFields()));
    }

    /** The hash of what the row holds now; empty if that is nothing. */
    static String hashOfPresentValues(RefundJobsRecord row) {
        return hash(
                row,
                Jobs.metadata(row.getOperationKey(), row.getMetadata()),
                providerFields(row.getOperationKey(), row.getProviderFields()));
    }

    // Includes the refund's key, so that the hashes which an erasure leaves do not show which refunds had the same
    // customer.
    private static String hash(RefundJobsRecord row, Map<String, String> metadata, Map<String, Object> providerFields) {
        Map<String, String> sent = row.getSendsMetadata() ? new TreeMap<>(metadata) : Map.of();
        return sent.isEmpty() && providerFields.isEmpty()
                ? ""
                : Sha256.hex(
                        JSON.writeValueAsString(List.of(row.getCaller(), row.getOperationKey(), sent, providerFields)));
    }

    /** Reads the column {@code provider_fields}. */
    public static Map<String, Object> providerFields(String operationKey, @Nullable String json) {
        try {
            return json == null ? Map.of() : ProviderFields.copyOf(PROVIDER_FIELDS.readValue(json));
        } catch (JacksonException e) {
            // The parser's exception is left out, because it quotes the fields, which may hold personal data.
            throw new IllegalStateException("the provider fields of refund " + operationKey + " are unreadable");
        }
    }
}
