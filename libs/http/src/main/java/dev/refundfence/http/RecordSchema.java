package dev.refundfence.http;

import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.DateTimeSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MapSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Builds a record's OpenAPI schema: names in snake case, and every field required unless it is nullable. */
final class RecordSchema {

    private RecordSchema() {}

    static Schema<?> of(Class<?> type) {
        Schema<?> schema = new ObjectSchema();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = snakeCase(component.getName());
            schema.addProperty(name, ofComponent(component.getGenericType()));
            if (!NullableFields.isNullable(component)) {
                schema.addRequiredItem(name);
            }
        }
        schema.setAdditionalProperties(false);
        return schema;
    }

    /** {@code paymentId} as it is written on the wire: {@code payment_id}. */
    static String snakeCase(String name) {
        return name.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
    }

    private static Schema<?> ofComponent(Type type) {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return new ArraySchema().items(ofComponent(list.getActualTypeArguments()[0]));
        }
        if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
            return new MapSchema().additionalProperties(ofComponent(map.getActualTypeArguments()[1]));
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            StringSchema values = new StringSchema();
            Arrays.stream(plain.getEnumConstants()).map(String::valueOf).forEach(values::addEnumItem);
            return values;
        }
        return switch (plain.getName()) {
            case "long", "java.lang.Long" -> new IntegerSchema().format("int64");
            case "int", "java.lang.Integer" -> new IntegerSchema();
            case "boolean" -> new BooleanSchema();
            case "java.lang.String" -> new StringSchema();
            case "java.time.Instant" -> new DateTimeSchema();
            default -> of(plain);
        };
    }
}
