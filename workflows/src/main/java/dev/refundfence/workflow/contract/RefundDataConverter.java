package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The workers' data converter: plain JSON that is readable in the UI. What a caller sends and receives has no sealed types, so callers can
 * keep Temporal's default converter.
 *
 * <p>Unknown properties are ignored, because records may gain fields while a refund waits for weeks. The records that clients read are also
 * annotated for this, because Temporal's default converter rejects unknown properties.
 */
public final class RefundDataConverter {

    private RefundDataConverter() {}

    /** A new converter, for the client options of workers. Thread-safe, as all of Temporal's converters are. */
    public static DataConverter create() {
        return DefaultDataConverter.newDefaultInstance().withPayloadConverterOverrides(new LenientJsonConverter());
    }

    static ObjectMapper mapper() {
        ObjectMapper mapper = JacksonJsonPayloadConverter.newDefaultObjectMapper();
        mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        // Refuse an amount of 12.5, which Jackson would cut to 12 minor units.
        mapper.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
        // Write a duration as PT5S instead of 5.000000000, because operators read it in the workflow's history.
        mapper.disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
        for (Class<?> sealed : List.of(AcceptAnswer.class, CancelAnswer.class)) {
            mapper.addMixIn(sealed, TypedByName.class);
            for (Class<?> permitted : sealed.getPermittedSubclasses()) {
                mapper.registerSubtypes(new NamedType(permitted, permitted.getSimpleName()));
            }
        }
        return mapper;
    }

    /** Reads a malformed request as null, which the workflow refuses. An exception would block the run for ever. */
    private static final class LenientJsonConverter extends JacksonJsonPayloadConverter {
        LenientJsonConverter() {
            super(mapper());
        }

        @Override
        public <T> @Nullable T fromData(Payload content, Class<T> valueClass, Type valueType) {
            try {
                return super.fromData(content, valueClass, valueType);
            } catch (DataConverterException malformed) {
                if (!List.of(
                                RefundRequest.class,
                                PaymentRequest.class,
                                StatusWorkflow.StatusRequest.class,
                                OutcomesWorkflow.OutcomesRequest.class)
                        .contains(valueClass)) {
                    throw malformed;
                }
                return null;
            }
        }
    }

    /**
     * Adds the property {@code type}, with the record's simple name, to the records of a sealed interface. It is a
     * mix-in because the {@code refund} package must not depend on Jackson.
     */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface TypedByName {}
}
