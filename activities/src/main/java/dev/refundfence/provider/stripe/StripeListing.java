package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Answered;
import dev.refundfence.provider.ListedRefund;
import dev.refundfence.provider.Listing;
import dev.refundfence.provider.ProviderResult;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Unknown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Our refund in Stripe's list of a payment's refunds, page by page, the newest first. It ends with the page that shows ours, with the last
 * one, or when no more requests may be made.
 */
final class StripeListing {

    private static final String LISTED = "listed";

    private final CallOrder order;
    private final Function<Optional<String>, HttpResult> page;

    /** {@code page}: asks for the page that follows a refund's id, or for the first one. */
    StripeListing(CallOrder order, Function<Optional<String>, HttpResult> page) {
        this.order = order;
        this.page = page;
    }

    /** At most so many requests. */
    ProviderResult read(int requests) {
        List<ListedRefund> seen = new ArrayList<>();
        Reply heard = null;
        for (int request = 0; request < requests; request++) {
            Optional<String> last = seen.isEmpty()
                    ? Optional.empty()
                    : Optional.of(seen.getLast().id());
            HttpResult answer = page.apply(last);
            if (!(answer instanceof Answered told) || told.status() != 200) {
                return StripeAnswers.toLookUp(order, answer);
            }
            StripeBody body = StripeBody.of(told.body());
            heard = body.heard(LISTED);
            List<StripeBody> items = body.items();
            if (items == null || !addAll(items, seen)) {
                return new ProviderResult(new Unknown("unreadable_answer"), heard);
            }
            Optional<ProviderOutcome> ours = Listing.ours(order, seen);
            if (ours.isPresent()) {
                return new ProviderResult(ours.get(), evidence(items, heard));
            }
            if (body.isLastPage()) {
                return new ProviderResult(Listing.whole(order, seen), heard);
            }
            if (items.isEmpty()) {
                // More is said to follow, and there is nothing after which to ask for it.
                return new ProviderResult(new Unknown("unreadable_answer"), heard);
            }
        }
        return new ProviderResult(Listing.TOO_LONG, heard);
    }

    /** False if one of them cannot be read: it may be ours. */
    private boolean addAll(List<StripeBody> items, List<ListedRefund> seen) {
        for (StripeBody item : items) {
            StripeEntry refund = item.entry();
            Money amount = refund == null ? null : refund.amount();
            if (refund == null || amount == null) {
                return false;
            }
            seen.add(new ListedRefund(
                    refund.id(), refund.providerKey(), amount, refund.madeAt(), StripeAnswers.toEvent(order, refund)));
        }
        return true;
    }

    // The other refunds of the page are evidence of their own, and none of ours.
    private Reply evidence(List<StripeBody> items, Reply wholePage) {
        return items.stream()
                .filter(item -> isOurs(item.entry()))
                .findFirst()
                .map(item -> item.heard(LISTED))
                .orElse(wholePage);
    }

    private boolean isOurs(@Nullable StripeEntry refund) {
        return refund != null
                && (refund.id().equals(order.providerRefundId())
                        || order.providerKey().value().equals(refund.providerKey()));
    }
}
