package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * How workers write what crosses Temporal: plain JSON, readable in the UI. What an order service sends and reads has no sealed types,
 * so that its own client may keep Temporal's default converter.
 *
 * <p>Unknown properties are ignored: rules and records grow while a refund waits for weeks. What clients read says so by annotation,
 * because Temporal's default converter refuses them.
 */
public final class RefundDataConverter {

    private RefundDataConverter() {}

    /** A new converter, for the client options of workers. Thread-safe, as all of Temporal's converters are. */
    public static DataConverter create() {
        return DefaultDataConverter.newDefaultInstance().withPayloadConverterOverrides(new Json());
    }

    static ObjectMapper mapper() {
        ObjectMapper mapper = JacksonJsonPayloadConverter.newDefaultObjectMapper();
        mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        // An amount of 12.5 is not 12 minor units.
        mapper.disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
        // PT5S, not 5.000000000: an operator reads it in the history.
        mapper.disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
        mapper.setAnnotationIntrospector(AnnotationIntrospector.pair(
                new SealedTypes(), mapper.getSerializationConfig().getAnnotationIntrospector()));
        return mapper;
    }

    /** Reads a malformed order as null, which the workflow refuses. An exception would fail its first task for ever. */
    private static final class Json extends JacksonJsonPayloadConverter {
        Json() {
            super(mapper());
        }

        @Override
        public <T> @Nullable T fromData(Payload content, Class<T> valueClass, Type valueType) {
            try {
                return super.fromData(content, valueClass, valueType);
            } catch (DataConverterException malformed) {
                if (valueClass != RefundOrder.class && valueClass != PaymentOrder.class) {
                    throw malformed;
                }
                return null;
            }
        }
    }
}
