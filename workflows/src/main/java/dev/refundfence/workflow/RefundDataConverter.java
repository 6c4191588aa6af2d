package dev.refundfence.workflow;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import dev.refundfence.refund.IntakeResult;
import io.temporal.api.common.v1.Payloads;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import io.temporal.payload.context.SerializationContext;
import java.lang.reflect.Type;
import java.util.Optional;

/**
 * The data converter of the refund workers. It writes plain JSON, which is readable in Temporal's UI. Callers use Temporal's default
 * converter.
 *
 * <p>{@link RequestDecoder} parses a caller's request strictly. Our own payloads may contain unknown properties, because a record can
 * change in a release while a refund waits for weeks. Thread-safe.
 */
public final class RefundDataConverter extends DefaultDataConverter {

    private RefundDataConverter() {
        super(STANDARD_PAYLOAD_CONVERTERS);
    }

    /** Creates a converter for a worker's client options. */
    public static DataConverter create() {
        return new RefundDataConverter().withPayloadConverterOverrides(new JacksonJsonPayloadConverter(mapper()));
    }

    /** Reads the input of a run from its history, as a worker would. */
    public static Input decodeInput(Payloads arguments) {
        return RequestDecoder.decode(arguments);
    }

    /** Reads the arguments of a workflow, an update or an activity. */
    @Override
    public Object[] fromPayloads(Optional<Payloads> arguments, Class<?>[] classes, Type[] types) {
        if (classes.length == 1 && classes[0] == Input.class) {
            return new Object[] {RequestDecoder.decode(arguments.orElse(Payloads.getDefaultInstance()))};
        }
        return super.fromPayloads(arguments, classes, types);
    }

    /** Returns this converter. The inherited method would return a copy without our override of {@link #fromPayloads}. */
    @Override
    public DataConverter withContext(SerializationContext context) {
        return this;
    }

    private static ObjectMapper mapper() {
        ObjectMapper mapper = JacksonJsonPayloadConverter.newDefaultObjectMapper();
        mapper.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        // Write a duration as PT5S instead of 5.000000000, because operators read it in the workflow's history.
        mapper.disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
        mapper.addMixIn(IntakeResult.class, TypedByName.class);
        for (Class<?> permitted : IntakeResult.class.getPermittedSubclasses()) {
            mapper.registerSubtypes(new NamedType(permitted, permitted.getSimpleName()));
        }
        return mapper;
    }

    /**
     * Adds the property {@code type}, with the record's simple name, to the records of a sealed interface. It is a
     * mix-in because the {@code refund} package must not depend on Jackson.
     */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface TypedByName {}
}
