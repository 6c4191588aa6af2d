package dev.refundfence.app.webhook;

import dev.refundfence.app.WorkflowWaker;
import dev.refundfence.app.webhook.WebhookEndpoints.Endpoint;
import dev.refundfence.http.CallProblem;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.InboxAnswer;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Takes providers' webhooks: authentic first, from the raw bytes and without the database; then stored, then answered. What was stored before
 * is answered as if it were new, for the provider only repeats what it got no answer to.
 */
@RestController
class WebhookController {

    static final int MAX_BODY_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(WebhookController.class);

    private final Map<String, Endpoint> doors;
    private final EvidenceInbox events;
    private final WorkflowWaker waking;

    WebhookController(WebhookEndpoints doors, EvidenceInbox events, WorkflowWaker waking) {
        this.doors = doors.byProvider();
        this.events = events;
        this.waking = waking;
    }

    @PostMapping("/webhooks/{provider}")
    ResponseEntity<Void> take(@PathVariable String provider, HttpServletRequest request) {
        Endpoint door = doors.get(provider);
        if (door == null) {
            throw new ProblemException(CallProblem.NOT_FOUND, "no provider of this name sends webhooks here");
        }
        byte[] body = RequestReader.body(request, MAX_BODY_BYTES);
        switch (door.reader().read(headers(request), body)) {
            case WebhookMessage.Forged forged -> {
                LOG.warn("A webhook for {} was refused: {}", provider, forged.why());
                throw new ProblemException(CallProblem.SIGNATURE_INVALID, "it is not signed as " + provider + " signs");
            }
            case WebhookMessage.Authentic authentic -> store(door, authentic.event());
            case WebhookMessage.Disputed(Dispute dispute) -> {
                if (events.store(door.teller(), dispute)) {
                    LOG.warn("payment_disputed: {} told of {}", provider, dispute);
                }
            }
            case WebhookMessage.Ignored ignored -> LOG.debug("An event of {} is not about refunds", provider);
        }
        return ResponseEntity.noContent().build();
    }

    private void store(Endpoint door, ProviderEvent event) {
        String provider = door.teller().provider();
        switch (events.store(door.teller(), event)) {
            // Usual: such an event often comes before the reply that tells the id.
            case InboxAnswer.Unmatched stored
            when event.onlyNamesItsRefund() ->
                LOG.info("{} named a refund that is not known yet: observation {}", provider, stored.observationId());
            case InboxAnswer.Unmatched stored ->
                LOG.warn("{} told of a refund that is none of ours: observation {}", provider, stored.observationId());
            case InboxAnswer.Matched stored -> {
                LOG.info("{} told of {}", provider, stored.refund().key());
                if (stored.wake()) {
                    waking.wake(stored.refund().key());
                }
            }
            case InboxAnswer.SeenBefore again -> LOG.info("An event of {} came again", provider);
        }
    }

    private static Map<String, List<String>> headers(HttpServletRequest request) {
        return Collections.list(request.getHeaderNames()).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .collect(Collectors.toMap(name -> name, name -> Collections.list(request.getHeaders(name))));
    }
}
