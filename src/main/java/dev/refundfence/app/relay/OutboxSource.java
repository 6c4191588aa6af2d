package dev.refundfence.app.relay;

import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.EventSource;
import dev.refundfence.store.database.CommitUnknownException;
import dev.refundfence.store.database.DatabaseFailedException;
import dev.refundfence.store.outbox.Outbox;
import java.time.Duration;
import java.util.List;

/** The outbox, as a relay knows it. */
record OutboxSource(Outbox outbox) implements EventSource {

    @Override
    public List<DueEvent> take(int atMost, Duration hold) {
        return outbox.take(atMost, hold).stream()
                .map(event -> new DueEvent(
                        event.id(), event.type(), event.happened(), event.refund(), event.tries(), event.age()))
                .toList();
    }

    @Override
    public void delivered(DueEvent event) {
        outbox.delivered(event.id());
    }

    @Override
    public void later(DueEvent event, String trouble, Duration delay) {
        outbox.later(new Outbox.Try(event.id(), event.tries()), trouble, delay);
    }

    @Override
    public void dead(DueEvent event, String trouble) {
        outbox.dead(new Outbox.Try(event.id(), event.tries()), trouble);
    }

    @Override
    public boolean isOutage(RuntimeException failure) {
        return failure instanceof DatabaseFailedException || failure instanceof CommitUnknownException;
    }
}
