package dev.refundfence.app.intake;

import dev.refundfence.http.ApiDocumentCustomizer;
import dev.refundfence.refund.RefundState;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.DateTimeSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.springdoc.webmvc.api.MultipleOpenApiWebMvcResource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the OpenAPI document of the callers' API, and adds what springdoc cannot derive: refund states, authentication and webhooks. */
@RestController
@ConditionalOnProperty(name = "springdoc.api-docs.enabled", matchIfMissing = true)
class CallersDocument {

    static final String GROUP = "callers";

    private static final List<String> FIELDS_NOT_IN_EVENTS = List.of(
            "reason",
            "metadata",
            "provider_fields",
            "bulk",
            "bank_reference",
            "queue_position",
            "expected_send_at",
            "replayed",
            "workflow_id");

    private final MultipleOpenApiWebMvcResource documents;

    CallersDocument(MultipleOpenApiWebMvcResource documents) {
        this.documents = documents;
    }

    /** Needs no login, unlike springdoc's own paths, which are under {@code /operator/v1}. */
    @GetMapping(path = "/v3/api-docs", produces = "application/json")
    @PreAuthorize("permitAll()")
    byte[] serve(HttpServletRequest request) throws IOException {
        return documents.openapiJson(request, "", GROUP, Locale.ENGLISH);
    }

    static void addSchemasAndSecurity(OpenAPI document, String contextPath) {
        document.servers(List.of(new Server().url(contextPath.isEmpty() ? "/" : contextPath)));
        document.getPaths().values().stream()
                .flatMap(path -> path.readOperations().stream())
                .forEach(operation -> operation.tags(List.of("refunds")));
        Schema<?> problem =
                Objects.requireNonNull(document.getComponents().getSchemas().get("Problem"));
        problem.addProperty(
                "refundable_minor",
                new IntegerSchema()
                        .format("int64")
                        .description(
                                "The payment's refundable balance when this key was first rejected. Present only with exceeds_refundable."));
        ApiDocumentCustomizer.requireSignature(document);
        document.schemaRequirement(
                        "bearerKey",
                        new SecurityScheme()
                                .type(SecurityScheme.Type.HTTP)
                                .scheme("bearer")
                                .description(
                                        "An alternative to signing requests. Requires HTTPS, except from localhost."))
                .addSecurityItem(new SecurityRequirement().addList("bearerKey"));
        document.schema(
                "RefundState", stringEnum(Stream.of(RefundState.values()).map(RefundState::word)));
        Schema<?> refund =
                Objects.requireNonNull(document.getComponents().getSchemas().get("RefundResponse"));
        refund.addProperty("state", schemaRef("RefundState"));
        document.schema("RefundEventData", refundEventSchema(refund));
        document.schema("OutflowEventData", outflowEventSchema());
        document.schema("BatchEventData", batchEventSchema());
        addWebhookEvent(
                document,
                "Refund",
                Stream.of(
                                "accepted",
                                "succeeded",
                                "failed",
                                "manual_review",
                                "returned",
                                "paid_another_way",
                                "cancelled")
                        .map(type -> "refund." + type));
        addWebhookEvent(document, "Outflow", Stream.of("external.recorded", "external.reversed"));
        addWebhookEvent(document, "Batch", Stream.of("batch.finished"));
    }

    private static Schema<?> refundEventSchema(Schema<?> refund) {
        Schema<?> data = new ObjectSchema();
        refund.getProperties().forEach((name, field) -> {
            if (!FIELDS_NOT_IN_EVENTS.contains(name)) {
                data.addProperty(name, field);
            }
        });
        return data.required(refund.getRequired().stream()
                .filter(name -> !FIELDS_NOT_IN_EVENTS.contains(name))
                .toList());
    }

    private static Schema<?> batchEventSchema() {
        Schema<?> data = new ObjectSchema();
        data.addProperty("batch_id", new IntegerSchema().format("int64"));
        data.addProperty("caller", new StringSchema());
        data.addProperty("state", stringEnum(Stream.of("finished", "cancelled")));
        data.addProperty("lines", new IntegerSchema());
        data.addProperty("outcomes", new ObjectSchema().additionalProperties(new IntegerSchema()));
        data.addProperty("created_at", new DateTimeSchema());
        data.addProperty("ended_at", new DateTimeSchema());
        return data.required(List.copyOf(data.getProperties().keySet()));
    }

    private static Schema<?> outflowEventSchema() {
        Schema<?> data = new ObjectSchema();
        List<String> texts = List.of("caller", "payment_id", "provider", "kind", "reference", "state", "source");
        texts.forEach(name -> data.addProperty(name, new StringSchema()));
        data.addProperty("second_payment_id", new StringSchema());
        data.addProperty("amount_minor", new IntegerSchema().format("int64"));
        data.addProperty("currency", new StringSchema());
        data.addProperty("created_at", new DateTimeSchema());
        data.addProperty("updated_at", new DateTimeSchema());
        return data.required(texts);
    }

    private static void addWebhookEvent(OpenAPI document, String eventSubject, Stream<String> types) {
        Schema<?> event = new ObjectSchema();
        event.addProperty("type", stringEnum(types));
        event.addProperty("timestamp", new DateTimeSchema());
        event.addProperty("data", schemaRef(eventSubject + "EventData"));
        document.schema(eventSubject + "Event", event.required(List.of("type", "timestamp", "data")));
        Operation post = new Operation()
                .operationId("on" + eventSubject + "Event")
                .summary("Sent to your webhook endpoint, signed according to the Standard Webhooks specification")
                .security(List.of())
                .requestBody(new RequestBody()
                        .required(true)
                        .content(new Content()
                                .addMediaType(
                                        "application/json", new MediaType().schema(schemaRef(eventSubject + "Event")))))
                .responses(new ApiResponses().addApiResponse("2XX", new ApiResponse().description("Received")));
        Stream.of("webhook-id", "webhook-timestamp", "webhook-signature")
                .forEach(name -> post.addParametersItem(
                        new HeaderParameter().name(name).required(true).schema(new StringSchema())));
        document.addWebhooks(eventSubject + "Event", new PathItem().post(post));
    }

    private static Schema<?> stringEnum(Stream<String> words) {
        var schema = new StringSchema();
        words.forEach(schema::addEnumItem);
        return schema;
    }

    private static Schema<?> schemaRef(String name) {
        return new Schema<>().$ref(name);
    }
}
