package dev.refundfence.http;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.refundfence.core.OperationKey;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springframework.core.ResolvableType;
import org.springframework.web.method.HandlerMethod;

/**
 * Adds to one OpenAPI document what springdoc cannot read from the controllers: the errors, and that fields are written in snake case
 * and are required unless they are nullable.
 */
public final class ApiDocumentCustomizer implements OperationCustomizer, OpenApiCustomizer {

    private final String title;
    private final List<ProblemCode> codes;
    private final Consumer<OpenAPI> finalCustomizer;
    private final Map<String, Class<?>> recordTypesBySchemaName = new ConcurrentHashMap<>();

    /** {@code codes}: the service's error codes besides {@link RequestProblem}. {@code finalCustomizer} may edit the finished document. */
    public ApiDocumentCustomizer(String title, List<? extends ProblemCode> codes, Consumer<OpenAPI> finalCustomizer) {
        this.finalCustomizer = finalCustomizer;
        this.title = title;
        this.codes = Stream.<ProblemCode>concat(Stream.of(RequestProblem.values()), codes.stream())
                .toList();
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod controller) {
        Stream.concat(Stream.of(controller.getReturnType()), Stream.of(controller.getMethodParameters()))
                .forEach(parameter -> collectRecordTypes(ResolvableType.forMethodParameter(parameter)));
        Stream.ofNullable(operation.getParameters()).flatMap(List::stream).forEach(parameter -> {
            if (parameter.getIn().equals("query")) {
                parameter.setName(StrictJson.snakeCase(parameter.getName()));
                lowerCaseConstants(parameter.getSchema());
            } else if (parameter.getName().equals(IdempotencyKeyCheck.IDEMPOTENCY_KEY)) {
                parameter
                        .description("A unique key that identifies the operation. Use the same key for every retry.")
                        .getSchema()
                        .pattern("^" + OperationKey.FORMAT_REGEX + "$");
            }
        });
        ApiResponse created = operation.getResponses().get("201");
        if (created != null) {
            created.addHeaderObject(
                    "Location",
                    new Header().description("The path of the new resource").schema(new StringSchema()));
        }
        var problem = new Content()
                .addMediaType("application/problem+json", new MediaType().schema(new Schema<>().$ref("Problem")));
        operation
                .getResponses()
                .addApiResponse(
                        "4XX",
                        new ApiResponse()
                                .description("The request was rejected. The code field gives the reason.")
                                .content(problem))
                .addApiResponse(
                        "5XX",
                        new ApiResponse()
                                .description("The request may or may not have been applied. Retry the same request.")
                                .content(problem));
        return operation;
    }

    @Override
    public void customise(OpenAPI document) {
        document.info(new Info()
                .title(title)
                .version(BuildVersion.get())
                .description("Amounts are integers in the currency's minor unit, such as cents."));
        recordTypesBySchemaName.forEach((name, type) -> {
            Schema<?> schema = document.getComponents().getSchemas().get(name);
            if (schema != null) {
                renamePropertiesToSnakeCase(schema);
                markRequired(type, schema);
            }
        });
        var code = new StringSchema();
        codes.stream().map(ProblemCode::word).distinct().forEach(code::addEnumItem);
        Schema<?> problem =
                new ObjectSchema().addProperty("status", new IntegerSchema()).addProperty("code", code);
        List.of("type", "title", "detail").forEach(text -> problem.addProperty(text, new StringSchema()));
        problem.setRequired(List.copyOf(problem.getProperties().keySet()));
        document.schema("Problem", problem);
        finalCustomizer.accept(document);
    }

    /** Adds a security requirement to the document: every request needs an RFC 9421 signature. */
    public static void requireSignature(OpenAPI document) {
        document.schemaRequirement(
                        "signature",
                        new SecurityScheme()
                                .type(SecurityScheme.Type.APIKEY)
                                .in(SecurityScheme.In.HEADER)
                                .name("Signature")
                                .description(
                                        "RFC 9421, with Signature-Input and Content-Digest; see docs/reference/signed-requests.md"))
                .addSecurityItem(new SecurityRequirement().addList("signature"));
    }

    /** Swagger lists an enum's constants by their Java names. */
    private static void lowerCaseConstants(Schema<?> schema) {
        if (schema.getEnum() != null) {
            @SuppressWarnings("unchecked")
            Schema<Object> words = (Schema<Object>) schema;
            words.setEnum(words.getEnum().stream()
                    .<Object>map(name -> name.toString().toLowerCase(Locale.ROOT))
                    .toList());
            if (words.getDefault() != null) {
                words.setDefault(words.getDefault().toString().toLowerCase(Locale.ROOT));
            }
        }
    }

    private void collectRecordTypes(ResolvableType type) {
        Stream.of(type.getGenerics()).forEach(this::collectRecordTypes);
        if (!type.toClass().isRecord()) {
            return;
        }
        // Swagger names the schema of Page<Event> "PageEvent". Two records of one name would silently share a schema.
        String name = Stream.concat(Stream.of(type), Stream.of(type.getGenerics()))
                .map(part -> part.toClass().getSimpleName())
                .collect(Collectors.joining());
        Class<?> known = recordTypesBySchemaName.putIfAbsent(name, type.toClass());
        if (known == null) {
            Stream.of(type.toClass().getRecordComponents())
                    .forEach(field -> collectRecordTypes(ResolvableType.forType(field.getGenericType())));
        } else if (known != type.toClass()) {
            throw new IllegalStateException("two records of the API have the name " + name + "; rename one");
        }
    }

    private static void renamePropertiesToSnakeCase(Schema<?> schema) {
        for (String name : List.copyOf(schema.getProperties().keySet())) {
            schema.addProperty(
                    StrictJson.snakeCase(name), schema.getProperties().remove(name));
        }
    }

    private static void markRequired(Class<?> type, Schema<?> schema) {
        for (RecordComponent field : type.getRecordComponents()) {
            if (field.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
                markRequired(field.getType(), schema);
                continue;
            }
            String name = StrictJson.snakeCase(field.getName());
            if (!RequiredUnlessNullable.isNullable(field)
                    && (schema.getRequired() == null || !schema.getRequired().contains(name))) {
                schema.addRequiredItem(name);
            }
        }
    }
}
