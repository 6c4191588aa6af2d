package dev.refundfence.provider.stripe;

import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookMessage.Authentic;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderEvent.About;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import dev.refundfence.refund.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads an authentic event by its type, in the snapshot style or the thin one. Pure. */
final class StripeEvents {
    private StripeEvents() {}

    static WebhookMessage read(String text) {
        StripeBody event = StripeBody.of(text);
        String id = event.word("id").isEmpty() ? Sha256.hex(text) : event.word("id");
        String type = event.word("type").replaceFirst("^v1\\.", "");
        StripeBody object = event.ofEvent();
        if (type.startsWith("charge.dispute.")) {
            return dispute(object).orElseGet(() -> unreadable(id, event, "unreadable_dispute"));
        }
        boolean aboutRefund = type.isEmpty() || type.startsWith("refund.") || type.startsWith("charge.refund.");
        StripeEntry refund = object.entry();
        if (refund != null && (aboutRefund || type.equals("charge.refunded"))) {
            return new Authentic(new ProviderEvent(
                    id,
                    new About(refund.providerKey(), refund.id()),
                    order -> StripeAnswers.toEvent(order, refund),
                    object.heard("no_status")));
        }
        if (!aboutRefund) {
            return new WebhookMessage.Ignored();
        }
        String named = event.word("related_object", "id");
        return isId(named)
                ? new Authentic(ProviderEvent.changed(id, named))
                : unreadable(id, event, "unreadable_event");
    }

    /** Empty if it names no payment, as a thin event does not. */
    private static Optional<WebhookMessage> dispute(StripeBody dispute) {
        List<String> payments = Stream.of("payment_intent", "charge")
                .map(dispute::named)
                .filter(StripeEvents::isId)
                .toList();
        if (payments.isEmpty() || !isId(dispute.word("id"))) {
            return Optional.empty();
        }
        String status = dispute.word("status");
        // An inquiry takes no money, and a refund is the usual way to end it.
        return Optional.of(
                status.startsWith("warning_")
                        ? new WebhookMessage.Ignored()
                        : new WebhookMessage.Disputed(new Dispute(dispute.word("id"), payments, status.equals("won"))));
    }

    private static WebhookMessage unreadable(String id, StripeBody event, String why) {
        return new Authentic(new ProviderEvent(id, About.NONE, order -> new Unknown(why), event.heard(why)));
    }

    private static boolean isId(String text) {
        return StripeBody.ID.matcher(text).matches();
    }
}
