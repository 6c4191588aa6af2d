package dev.refundfence.demo;

import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.RefundOrder;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.client.support.BasicAuthenticationInterceptor;
import org.springframework.web.client.RestClient;

/** Plays the operator: resolves every open review with another look-up. */
final class Reviewer {

    private final RestClient desk;

    private Reviewer(RestClient desk) {
        this.desk = desk;
    }

    static Reviewer of(Stack stack) {
        var operator = stack.operators().first();
        return new Reviewer(RestClient.builder()
                .baseUrl(stack.applicationUrl() + "/operator/v1")
                .requestInterceptor(new BasicAuthenticationInterceptor(operator.name(), operator.secret()))
                .build());
    }

    private record Review(String scope, String operation_key, long attempt) {}

    private record Reviews(List<Review> items) {}

    void lookUpAgain() {
        Reviews open = desk.get().uri("/reviews").retrieve().body(Reviews.class);
        if (open != null) {
            open.items().forEach(this::lookUpAgain);
        }
    }

    /** Gives the refund a new run, which is safe in any state. */
    void unwedge(RefundOrder order) {
        desk.post()
                .uri("/refunds/{scope}/{key}/unwedge", order.scope(), order.operationKey())
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("reason", "no progress"))
                .retrieve()
                .toBodilessEntity();
    }

    private void lookUpAgain(Review review) {
        desk.post()
                .uri("/reviews/{scope}/{key}/resolutions", review.scope(), review.operation_key())
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of(
                        "resolution", "look_up_again",
                        "attempt", review.attempt(),
                        "evidence", "the demonstration's fault programme",
                        "reason", "the provider answers rightly now"))
                .retrieve()
                // A webhook has ended the review since it was listed. If it comes back, the next round sees it.
                .onStatus(HttpStatus.CONFLICT::isSameCodeAs, (request, changed) -> {})
                .toBodilessEntity();
    }
}
