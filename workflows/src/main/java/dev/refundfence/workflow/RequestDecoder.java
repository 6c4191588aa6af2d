package dev.refundfence.workflow;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.google.protobuf.ByteString;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.ProviderFields;
import dev.refundfence.workflow.contract.RefundRequest;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.common.converter.EncodingKeys;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Parses a caller's request. Never throws, because Temporal would retry the workflow task forever, and the stuck run would block later
 * requests with the same operation key.
 *
 * <p>Error messages never include a field's value, because values may be personal data.
 */
final class RequestDecoder {
    private static final String JSON_ENCODING = "json/plain";
    private static final String EXPECTED_INPUT =
            "expected one JSON object with caller, operationKey, paymentId, amountMinor and currency";
    private static final ObjectMapper STRICT = strictMapper();

    private RequestDecoder() {}

    static Input decode(Payloads arguments) {
        if (arguments.getPayloadsCount() != 1) {
            return new Input.Undecodable(
                    "input: " + EXPECTED_INPUT + ", but got " + arguments.getPayloadsCount() + " arguments", "");
        }
        Payload payload = arguments.getPayloads(0);
        String encoding = payload.getMetadataOrDefault(EncodingKeys.METADATA_ENCODING_KEY, ByteString.EMPTY)
                .toStringUtf8();
        if (!encoding.equals(JSON_ENCODING) && !encoding.equals("binary/null")) {
            return new Input.Undecodable(
                    "input: the encoding is '" + OperatorText.oneLine(encoding) + "', but must be " + JSON_ENCODING
                            + ". If your Temporal client has a payload codec, start this workflow from a client without a codec",
                    "");
        }
        try {
            RefundRequest request = STRICT.readValue(payload.getData().toByteArray(), RefundRequest.class);
            return request == null ? new Input.Undecodable("input: " + EXPECTED_INPUT, "") : new Input.Decoded(request);
        } catch (IOException e) {
            return new Input.Undecodable(explain(e), payload.getData().toStringUtf8());
        }
    }

    private static String explain(IOException error) {
        if (error instanceof UnrecognizedPropertyException unknown) {
            String known = unknown.getKnownPropertyIds().stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            return field(unknown) + ": unknown field. The fields are " + known;
        }
        if (error instanceof MismatchedInputException wrongType) {
            return wrongType.getPath().isEmpty()
                    ? "input: " + EXPECTED_INPUT
                    : field(wrongType) + ": expected " + describe(wrongType.getTargetType());
        }
        return error instanceof JsonMappingException wrongValue
                ? field(wrongValue) + ": malformed, out of range or duplicated"
                : "input: not valid JSON, or a field is duplicated; " + EXPECTED_INPUT;
    }

    /** Returns the path of the invalid field, such as {@code payment.earlierRefunds.0.amountMinor}. */
    private static String field(JsonMappingException error) {
        String path = "input";
        for (JsonMappingException.Reference step : error.getPath()) {
            String name = step.getFieldName() == null ? String.valueOf(step.getIndex()) : step.getFieldName();
            // Callers choose their own metadata keys, so a key can be personal data too.
            path = ProviderFields.pathOf(path, name);
        }
        return OperatorText.oneLine(path.replaceFirst("^input\\.", ""));
    }

    private static String describe(@Nullable Class<?> type) {
        if (type == Long.class || type == long.class) {
            return "a whole number without quotes, such as 3000 for 30.00 EUR";
        }
        if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        }
        if (type == String.class) {
            return "a string";
        }
        if (type == Instant.class) {
            return "a time such as 2026-05-28T20:26:40Z";
        }
        return type != null && List.class.isAssignableFrom(type) ? "an array" : "an object";
    }

    // By default, Jackson would read an amount of 12.5 as 12, and a key of 1.10 as a string.
    private static ObjectMapper strictMapper() {
        ObjectMapper mapper = JacksonJsonPayloadConverter.newDefaultObjectMapper()
                .enable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
        for (LogicalType type : List.of(LogicalType.Integer, LogicalType.Boolean, LogicalType.Textual)) {
            for (CoercionInputShape shape : CoercionInputShape.values()) {
                mapper.coercionConfigFor(type).setCoercion(shape, CoercionAction.Fail);
            }
        }
        return mapper;
    }
}
