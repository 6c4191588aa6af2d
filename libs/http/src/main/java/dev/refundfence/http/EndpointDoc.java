package dev.refundfence.http;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The OpenAPI description of one endpoint.
 *
 * @param method the handler, as {@code Controller.method}
 * @param summary one line
 * @param body an example request body; null if there is none
 * @param keyed whether the header Idempotency-Key is required
 * @param answer an example response body
 * @param statuses the success statuses and their descriptions
 * @param codes the problems specific to this endpoint
 */
public record EndpointDoc(
        String method,
        String summary,
        @Nullable Record body,
        boolean keyed,
        Record answer,
        Map<String, String> statuses,
        List<ProblemCode> codes) {

    private static final List<ProblemCode> OF_EVERY_REQUEST = List.of(
            RequestProblem.METHOD_NOT_ALLOWED,
            RequestProblem.BODY_TOO_LARGE,
            RequestProblem.SIGNATURE_MISSING,
            RequestProblem.SIGNATURE_INVALID,
            RequestProblem.SIGNATURE_EXPIRED,
            RequestProblem.REPLAYED_REQUEST,
            RequestProblem.REQUEST_INVALID,
            RequestProblem.PARAMETER_INVALID,
            RequestProblem.DATABASE_UNAVAILABLE,
            RequestProblem.DATABASE_REFUSED,
            RequestProblem.INTERNAL_ERROR);
    private static final List<ProblemCode> OF_EVERY_BODY =
            List.of(RequestProblem.MEDIA_TYPE_UNSUPPORTED, RequestProblem.BODY_INVALID);
    private static final List<ProblemCode> OF_EVERY_KEY =
            List.of(RequestProblem.IDEMPOTENCY_KEY_MISSING, RequestProblem.IDEMPOTENCY_KEY_INVALID);

    /** All problems of the endpoint; within one status, in the order in which they are checked. */
    List<ProblemCode> problems() {
        return Stream.of(
                        OF_EVERY_REQUEST,
                        body == null ? List.<ProblemCode>of() : OF_EVERY_BODY,
                        keyed ? OF_EVERY_KEY : List.<ProblemCode>of(),
                        codes)
                .flatMap(List::stream)
                .toList();
    }
}
