package dev.refundfence.demo;

import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.client.support.BasicAuthenticationInterceptor;
import org.springframework.web.client.RestClient;

/**
 * Plays the operators who decide the demo's manual reviews, through the operator API. A decision may need one operator to propose it and
 * another to approve. This class proposes as the second operator, so that the user can log in as the first and approve.
 */
final class DemoOperators {

    private final String caller;
    private final RestClient proposer;

    DemoOperators(Stack stack) {
        caller = stack.caller().caller();
        proposer = clientFor(stack, stack.operators().second());
    }

    static RestClient clientFor(Stack stack, StackOperators.Operator operator) {
        return RestClient.builder()
                .baseUrl(stack.applicationUrl() + "/operator/v1")
                .requestInterceptor(new BasicAuthenticationInterceptor(operator.name(), operator.secret()))
                .build();
    }

    private record Review(String caller, String operation_key, String state, String version) {}

    private record Reviews(List<Review> items) {}

    private List<Review> openReviews() {
        Reviews open = proposer.get().uri("/reviews").retrieve().body(Reviews.class);
        // The list also has questions for operators about finished refunds and about payments; the demo ignores them.
        return open == null
                ? List.of()
                : open.items().stream()
                        .filter(review -> "manual_review".equals(review.state()))
                        .toList();
    }

    int openReviewCount() {
        return openReviews().size();
    }

    /** Resolves every open review by requesting a new lookup at the provider. */
    void resolveByNewLookup() {
        openReviews().forEach(this::resolveByNewLookup);
    }

    /**
     * If the refund is in review, proposes to record it as paid in full, and leaves the approval to the user. That needs the provider's id
     * of the refund, which at the ledger (the demo's provider) is the idempotency key that the application sent.
     */
    void proposeConfirmingPaid(NewRefund request) {
        RefundKey key = new RefundKey(new Caller(caller), new OperationKey(request.key()));
        String refundId = ProviderKey.derive(key, ProviderKey.MAX_LENGTH).value();
        Map<String, Object> resolution = Map.of(
                "resolution", "confirm_succeeded",
                "provider_refund_id", refundId,
                "moved_minor", request.amount().minor(),
                "evidence", "the ledger's statement",
                "reason", "the full amount was paid; only the response was wrong");
        openReviews().stream()
                .filter(review -> review.operation_key().equals(request.key()))
                .forEach(review -> proposeResolution(review, resolution).toBodilessEntity());
    }

    private void resolveByNewLookup(Review review) {
        Map<String, String> resolution = Map.of(
                "resolution", "look_up_again",
                "evidence", "the demo's list of injected faults",
                "reason", "the provider responds correctly now");
        proposeResolution(review, resolution)
                // A 409 means that a webhook or a lookup has ended the review since it was listed. If the review opens
                // again, the next poll finds it.
                .onStatus(HttpStatus.CONFLICT::isSameCodeAs, (request, changed) -> {})
                .toBodilessEntity();
    }

    private RestClient.ResponseSpec proposeResolution(Review review, Map<String, ?> resolution) {
        Map<String, Object> body = new HashMap<>(resolution);
        body.put("version", review.version());
        return post(proposer, "/reviews/{caller}/{key}/resolutions", body, review.caller(), review.operation_key());
    }

    /** Prepares a POST of JSON. It is sent when the response is read. */
    static RestClient.ResponseSpec post(RestClient client, String path, Map<String, ?> body, Object... pathVariables) {
        return client.post()
                .uri(path, pathVariables)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve();
    }
}
