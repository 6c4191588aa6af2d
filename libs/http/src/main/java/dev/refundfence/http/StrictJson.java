package dev.refundfence.http;

import dev.refundfence.core.OperationKey;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/**
 * Parses request bodies strictly, because amounts must never be guessed. It rejects unknown, duplicate and missing fields, fractions and
 * quoted numbers. A nullable record component may be omitted. Thread-safe.
 */
public final class StrictJson {

    static final String ONE_OBJECT = "the body must be a JSON object with all required fields";

    private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .build())
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .annotationIntrospector(
                    AnnotationIntrospector.pair(new RequiredUnlessNullable(), new JacksonAnnotationIntrospector()))
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    config -> config.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            .build();

    private StrictJson() {}

    /**
     * The body as {@code type}.
     *
     * @throws ProblemException that names the field and what it must be
     */
    public static <T> T read(byte[] body, Class<T> type) {
        return type.cast(readAs(body, type));
    }

    static Object readAs(byte[] body, Type type) {
        String text = decodeUtf8(body);
        Object value;
        try {
            value = JSON.readValue(text, JSON.constructType(type));
        } catch (JacksonException error) {
            throw invalid(describe(error));
        }
        if (value == null) {
            throw invalid("the body must be a JSON object, not null");
        }
        if (value instanceof Record) {
            rejectExplicitNulls(text, value.getClass());
        }
        return value;
    }

    // The record cannot tell null from an omitted field, and Jackson's Nulls.FAIL would reject both.
    private static void rejectExplicitNulls(String text, Class<?> type) {
        for (RecordComponent component : type.getRecordComponents()) {
            if (!component.isAnnotationPresent(OmittedButNeverNull.class)) {
                continue;
            }
            String field = snakeCase(component.getName());
            if (JSON.readTree(text).path(field).isNull()) {
                throw invalid("the field " + field + " must not be null: provide " + expectedForm(component.getType())
                        + ", or omit the field");
            }
        }
    }

    /** The problem for an invalid body; {@code detail} names the field and what it must be. */
    public static ProblemException invalid(String detail) {
        return new ProblemException(RequestProblem.BODY_INVALID, detail);
    }

    /** Returns the text of a field; throws a {@link ProblemException} unless it has the format of an {@link OperationKey}. */
    public static String requireKeyFormat(String field, String text) {
        if (!OperationKey.isValid(text)) {
            throw invalid("the field " + field + " must be " + OperationKey.FORMAT_DESCRIPTION);
        }
        return text;
    }

    /** {@code paymentId} as it is written on the wire: {@code payment_id}. */
    static String snakeCase(String name) {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    // Only UTF-8 is accepted. The parser would guess UTF-16 and UTF-32 from the first bytes and repair invalid
    // sequences.
    private static String decodeUtf8(byte[] body) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException broken) {
            throw invalid("the body must be UTF-8");
        }
    }

    private static String describe(JacksonException error) {
        return switch (error) {
            case UnrecognizedPropertyException unknown ->
                "the field " + fieldPath(unknown) + " is not known; the valid fields are "
                        + unknown.getKnownPropertyIds().stream()
                                .map(String::valueOf)
                                .sorted()
                                .collect(Collectors.joining(", "));
            case MismatchedInputException wrong
            when !wrong.getPath().isEmpty() ->
                "the field " + fieldPath(wrong) + " is missing or must be " + expectedForm(wrong.getTargetType());
            case MismatchedInputException wrong
            when wrong.getOriginalMessage().startsWith("Trailing") ->
                "the body must be a single JSON object with nothing after it";
            case MismatchedInputException wrong -> ONE_OBJECT;
            case InputCoercionException tooLong -> "a number is out of range: integers must fit in 64 bits";
            case StreamReadException broken
            when broken.getOriginalMessage().startsWith("Duplicate") ->
                firstLine(broken) + "; include each field only once";
            default -> "the body is not well-formed JSON: " + firstLine(error);
        };
    }

    private static String fieldPath(DatabindException error) {
        return error.getPath().stream()
                .map(step -> step.getPropertyName() == null ? "[" + step.getIndex() + "]" : step.getPropertyName())
                .collect(Collectors.joining("."));
    }

    private static String expectedForm(Class<?> type) {
        if (type == long.class || type == int.class || type == Long.class || type == Integer.class) {
            return "a whole number within the allowed range, without quotes, decimals or an exponent";
        }
        return type == String.class ? "a string" : "of the type given in the API reference";
    }

    private static String firstLine(JacksonException error) {
        // Drops the parser's position, which does not help the caller.
        return error.getOriginalMessage()
                .lines()
                .findFirst()
                .map(line -> line.replaceFirst(" \\(start marker.*", ""))
                .orElse("see the documentation");
    }
}
