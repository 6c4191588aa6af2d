package dev.refundfence.http;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.examples.Example;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springframework.web.method.HandlerMethod;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * Adds bodies, signature headers and problems to the OpenAPI document at {@code /v3/api-docs}. Springdoc finds only the paths, because
 * the controllers read bodies and signatures through {@link RequestReader}.
 */
public final class EndpointDocs implements GlobalOperationCustomizer {

    private static final String JSON_TYPE = org.springframework.http.MediaType.APPLICATION_JSON_VALUE;
    private static final String PROBLEM_TYPE = org.springframework.http.MediaType.APPLICATION_PROBLEM_JSON_VALUE;

    private static final JsonMapper JSON = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .changeDefaultPropertyInclusion(value -> value.withValueInclusion(Include.NON_NULL))
            .build();

    private final List<EndpointDoc> endpoints;

    /** Endpoints that are not listed keep springdoc's description. */
    public EndpointDocs(List<EndpointDoc> endpoints) {
        this.endpoints = List.copyOf(endpoints);
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod controller) {
        queries(operation).forEach(query -> query.setName(RecordSchema.snakeCase(query.getName())));
        endpoints.stream()
                .filter(endpoint -> endpoint.method().equals(name(controller)))
                .forEach(endpoint -> describe(operation, endpoint));
        return operation;
    }

    private static List<Parameter> queries(Operation operation) {
        List<Parameter> all = operation.getParameters();
        return all == null
                ? List.of()
                : all.stream()
                        .filter(parameter -> "query".equals(parameter.getIn()))
                        .toList();
    }

    private static String name(HandlerMethod controller) {
        return controller.getBeanType().getSimpleName() + "."
                + controller.getMethod().getName();
    }

    private static void describe(Operation operation, EndpointDoc endpoint) {
        operation.summary(endpoint.summary());
        headers(endpoint).forEach(operation::addParametersItem);
        if (endpoint.body() != null) {
            operation.requestBody(new RequestBody().required(true).content(content(endpoint.body())));
        }
        ApiResponses responses = new ApiResponses();
        new TreeMap<>(endpoint.statuses())
                .forEach((status, description) -> responses.addApiResponse(
                        status, new ApiResponse().description(description).content(content(endpoint.answer()))));
        byStatus(endpoint.problems()).forEach((status, codes) -> responses.addApiResponse("" + status, problem(codes)));
        operation.responses(responses);
    }

    private static List<Parameter> headers(EndpointDoc endpoint) {
        List<Parameter> headers = new ArrayList<>();
        String covered = "\"@method\" \"@path\" \"@query\"";
        if (endpoint.body() != null) {
            headers.add(header("Content-Digest", "RFC 9530: sha-256=:(base64 of the SHA-256 of the body):"));
            covered += " \"content-digest\"";
        }
        if (endpoint.keyed()) {
            Parameter key =
                    header("Idempotency-Key", "Names the business fact, in every repetition the same: " + Names.RULE);
            key.getSchema().pattern("^" + Names.FORM + "$");
            headers.add(key);
            covered += " \"idempotency-key\"";
        }
        headers.add(header(
                "Signature-Input",
                "RFC 9421: sig1=(" + covered
                        + ");created=(seconds since 1970);nonce=\"(16 to 64 characters, new for each"
                        + " request)\";keyid=\"(the client's scope)\";alg=\"hmac-sha256\""));
        headers.add(header("Signature", "RFC 9421: sig1=:(base64 of the HMAC-SHA256 of the signature base):"));
        return headers;
    }

    private static Parameter header(String name, String description) {
        return new HeaderParameter()
                .name(name)
                .required(true)
                .description(description)
                .schema(new StringSchema());
    }

    private static Map<Integer, List<ProblemCode>> byStatus(List<ProblemCode> codes) {
        return codes.stream().collect(Collectors.groupingBy(ProblemCode::status, TreeMap::new, Collectors.toList()));
    }

    private static ApiResponse problem(List<ProblemCode> codes) {
        List<String> names = codes.stream().map(ProblemCode::word).toList();
        Schema<?> schema = RecordSchema.of(Problem.class);
        StringSchema code = new StringSchema();
        names.forEach(code::addEnumItem);
        schema.addProperty("code", code);
        MediaType type = new MediaType().schema(schema);
        codes.forEach(each -> type.addExamples(
                each.word(), new Example().value(asMap(each.with("what is wrong with this request, and the fix")))));
        return new ApiResponse()
                .description(String.join(", ", names))
                .content(new Content().addMediaType(PROBLEM_TYPE, type));
    }

    private static Content content(Record example) {
        return new Content()
                .addMediaType(
                        JSON_TYPE,
                        new MediaType()
                                .schema(RecordSchema.of(example.getClass()))
                                .example(asMap(example)));
    }

    // A map, because springdoc writes the document with another JSON library.
    private static Object asMap(Record example) {
        return JSON.convertValue(example, Map.class);
    }
}
