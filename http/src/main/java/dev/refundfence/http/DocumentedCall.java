package dev.refundfence.http;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the OpenAPI document says of a call beyond its path.
 *
 * @param method the controller's method that takes it, {@code Controller.method}
 * @param summary one line
 * @param body an example of what is sent; null where nothing is
 * @param keyed whether the header Idempotency-Key must be there
 * @param answer an example of what is answered
 * @param statuses with which it is answered, and what each says
 * @param codes the problems that not every signed call has
 */
public record DocumentedCall(
        String method,
        String summary,
        @Nullable Record body,
        boolean keyed,
        Record answer,
        Map<String, String> statuses,
        List<ProblemCode> codes) {

    private static final List<ProblemCode> OF_EVERY_CALL = List.of(
            CallProblem.METHOD_NOT_ALLOWED,
            CallProblem.BODY_TOO_LARGE,
            CallProblem.SIGNATURE_MISSING,
            CallProblem.SIGNATURE_INVALID,
            CallProblem.SIGNATURE_EXPIRED,
            CallProblem.REPLAYED_REQUEST,
            CallProblem.REQUEST_INVALID,
            CallProblem.PARAMETER_INVALID,
            CallProblem.DATABASE_UNAVAILABLE,
            CallProblem.INTERNAL_ERROR);
    private static final List<ProblemCode> OF_EVERY_BODY =
            List.of(CallProblem.MEDIA_TYPE_UNSUPPORTED, CallProblem.BODY_INVALID);
    private static final List<ProblemCode> OF_EVERY_KEY =
            List.of(CallProblem.IDEMPOTENCY_KEY_MISSING, CallProblem.IDEMPOTENCY_KEY_INVALID);

    /** All problems of the call; within a status in the order in which they are checked. */
    List<ProblemCode> problems() {
        return Stream.of(
                        OF_EVERY_CALL,
                        body == null ? List.<ProblemCode>of() : OF_EVERY_BODY,
                        keyed ? OF_EVERY_KEY : List.<ProblemCode>of(),
                        codes)
                .flatMap(List::stream)
                .toList();
    }
}
