package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import io.temporal.common.converter.DefaultDataConverter;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The workers' data converter: plain JSON that is readable in the UI. What a caller sends and receives has no sealed
 * types, so it can keep Temporal's default converter.
 *
 * <p>Unknown properties are ignored, because records may gain fields while a refund waits for weeks. The records that
 * clients read are also annotated for this, because Temporal's default converter rejects unknown properties.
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

    /**
     * Reads a malformed request as null, which the workflow refuses. An exception would fail its first task for ever.
     */
    private static final class Json extends JacksonJsonPayloadConverter {
        Json() {
            super(mapper());
        }

        @Override
        public <T> @Nullable T fromData(Payload content, Class<T> valueClass, Type valueType) {
            try {
                return super.fromData(content, valueClass, valueType);
            } catch (DataConverterException malformed) {
                if (!List.of(RefundOrder.class, PaymentOrder.class, StatusWorkflow.StatusOrder.class)
                        .contains(valueClass)) {
                    throw malformed;
                }
                return null;
            }
        }
    }

    /**
     * Writes a record that implements a sealed interface with its simple name in the property {@code type}, and reads it back. This
     * replaces Jackson annotations, which the {@code refund} package cannot have.
     */
    private static final class SealedTypes extends NopAnnotationIntrospector {

        private static final long serialVersionUID = 1L;

        /** No serialized record may have a component of this name. */
        static final String PROPERTY = "type";

        private static final JsonTypeInfo.Value BY_NAME = JsonTypeInfo.Value.construct(
                JsonTypeInfo.Id.NAME, JsonTypeInfo.As.PROPERTY, PROPERTY, null, false, true);

        @Override
        public @Nullable TypeResolverBuilder<?> findTypeResolver(
                MapperConfig<?> config, AnnotatedClass annotated, JavaType baseType) {
            Class<?> type = annotated.getRawType();
            return isSealed(type) || isCaseOfSealed(type) ? new StdTypeResolverBuilder(BY_NAME) : null;
        }

        @Override
        public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
            Class<?> type = annotated.getRawType();
            if (!isSealed(type)) {
                return null;
            }
            return Arrays.stream(type.getPermittedSubclasses())
                    .map(permitted -> new NamedType(permitted, permitted.getSimpleName()))
                    .toList();
        }

        @Override
        public @Nullable String findTypeName(AnnotatedClass annotated) {
            Class<?> type = annotated.getRawType();
            return isCaseOfSealed(type) ? type.getSimpleName() : null;
        }

        // Only interfaces whose cases are all records: the JDK has sealed interfaces too, and String implements one.
        private static boolean isSealed(Class<?> type) {
            return type.isInterface()
                    && type.isSealed()
                    && Arrays.stream(type.getPermittedSubclasses()).allMatch(Class::isRecord);
        }

        private static boolean isCaseOfSealed(Class<?> type) {
            return type.isRecord() && Arrays.stream(type.getInterfaces()).anyMatch(SealedTypes::isSealed);
        }
    }
}
