package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.books.outbox.UndeliveredEvents.UndeliveredEvent;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.http.StrictJson;
import jakarta.validation.Valid;
import java.security.Principal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists undelivered events (our webhooks to callers), and retries the undeliverable ones. */
@RestController
@RequestMapping(path = "/operator/v1/events", produces = MediaType.APPLICATION_JSON_VALUE)
class EventsController {

    private static final Logger LOG = LoggerFactory.getLogger(EventsController.class);

    private final UndeliveredEvents events;

    EventsController(UndeliveredEvents events) {
        this.events = events;
    }

    enum State implements LowerCaseEnum {
        DEAD,
        WAITING
    }

    /**
     * The result of a retry request.
     *
     * @param redriven The number of events that were scheduled for delivery again.
     * @param passedOver The number of IDs that were skipped, because the event does not exist or is not in the {@code dead} state.
     */
    record Redriven(int redriven, int passedOver) {}

    /**
     * Lists the events that have not been delivered (see docs/how-to/events.md).
     *
     * @param state Either {@code dead} (undeliverable after all retries, oldest first) or {@code waiting} (still being retried, next due
     *     first).
     */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    OperatorPage<UndeliveredEvent> listEvents(
            @RequestParam(defaultValue = "dead") State state, @Valid @ParameterObject PageQuery query) {
        int pageSize = query.size();
        List<UndeliveredEvent> items = switch (state) {
            case DEAD -> events.undeliverable(query.after(PageCursor::parse), pageSize);
            case WAITING -> events.waiting(query.after(PageCursor::parse), pageSize);
        };
        return OperatorPage.of(items, pageSize, last -> cursorOf(last).text());
    }

    /** Retries undeliverable events. IDs that are unknown or not in the {@code dead} state are skipped. */
    @PostMapping("/redrive")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    Redriven redriveEvents(@RequestBody RedriveBody body, Principal operator) {
        List<String> wanted = body.validEventIds();
        int redriven = events.retryUndeliverable(
                wanted, operator.getName(), ResolutionBody.requireText("reason", body.reason()));
        LOG.info("{} of {} undeliverable events were scheduled for delivery again", redriven, wanted.size());
        return new Redriven(redriven, wanted.size() - redriven);
    }

    private static PageCursor cursorOf(UndeliveredEvent event) {
        Instant time = event.deadAt() == null ? event.nextTryAt() : event.deadAt();
        return new PageCursor(Objects.requireNonNull(time, "an undelivered event is dead or due"), event.id());
    }

    /**
     * A request to retry undeliverable events.
     *
     * @param eventIds The IDs of 1 to 500 events.
     * @param reason The reason for the retry, up to 500 characters.
     */
    record RedriveBody(
            @Nullable List<@Nullable String> eventIds,
            @Nullable String reason) {

        static final int MAX_EVENTS = 500;

        List<String> validEventIds() {
            if (eventIds == null || eventIds.isEmpty() || eventIds.size() > MAX_EVENTS) {
                throw StrictJson.invalid("event_ids must contain 1 to " + MAX_EVENTS + " event IDs");
            }
            // A null id is skipped like any unknown id.
            return eventIds.stream().filter(Objects::nonNull).toList();
        }
    }
}
