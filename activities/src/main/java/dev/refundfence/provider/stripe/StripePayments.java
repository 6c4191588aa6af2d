package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.NoReply;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.stripe.StripeBody.StripeEntry;
import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.PaymentRead;
import dev.refundfence.refund.PaymentRead.Refunds;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome.NotSent;
import dev.refundfence.refund.StopReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads one payment intent with its charge. That is one request. The payment's disputes are listed only if the charge has had one, and its
 * refunds only if their total is not the one in our books.
 */
final class StripePayments {

    private static final String CHARGE = "latest_charge";

    private final CallOrder order;
    private final Function<String, HttpResult> get;
    private final int maxPages;
    private final List<ProviderEvent> refunds = new ArrayList<>();
    private final List<Dispute> disputes = new ArrayList<>();

    private StripePayments(CallOrder order, Function<String, HttpResult> get, int maxPages) {
        this.order = order;
        this.get = get;
        this.maxPages = maxPages;
    }

    /** {@code get} requests a path. {@code maxPages} limits the list of refunds. */
    static PaymentResult read(
            CallOrder order, long knownRefundedMinor, int maxPages, Function<String, HttpResult> get) {
        StripePayments payment = new StripePayments(order, get, maxPages);
        PaymentRead read;
        try {
            read = payment.read(knownRefundedMinor);
        } catch (NoAnswerException missing) {
            read = new PaymentRead.NoAnswer(missing.notSent);
        }
        return new PaymentResult(read, payment.refunds, payment.disputes);
    }

    private PaymentRead read(long knownRefundedMinor) throws NoAnswerException {
        StripeBody intent = fetch(
                "/v1/payment_intents/" + order.providerPaymentId() + "?expand%5B%5D=" + CHARGE,
                "PaymentIntents and Charges");
        require(intent.string("id").equals(order.providerPaymentId()));
        Money captured =
                required(StripeAmounts.fromWire(required(intent.number("amount_received")), intent.string("currency")));
        // Amounts in another currency than ours would close the payment's whole balance, so nothing more is read.
        if (captured.minor() == 0 || !captured.currency().equals(order.amount().currency())) {
            return new PaymentRead.Shown(captured, null, false, Refunds.EXPLAINED);
        }
        StripeBody charge = intent.object(CHARGE);
        long refunded = required(charge.number("amount_refunded"));
        long released = required(charge.number("amount")) - required(charge.number("amount_captured"));
        if (required(charge.flag("disputed"))) {
            listDisputes();
        }
        boolean known = refunded == 0
                || new Money(knownRefundedMinor, captured.currency())
                        .equals(StripeAmounts.fromWire(refunded, captured.currency()));
        return new PaymentRead.Shown(
                captured,
                intent.idIn("transfer_data", "destination").isEmpty()
                        ? null
                        : "it is a Connect destination charge: the seller would keep the money, and the refund would be"
                                + " paid from our own balance",
                disputes.stream().anyMatch(dispute -> dispute.status() == Dispute.Status.OPEN),
                known ? Refunds.EXPLAINED : listRefunds(refunded, released));
    }

    // A charge stays marked as disputed after an inquiry or a win, and neither stops a refund.
    private void listDisputes() throws NoAnswerException {
        StripeBody page = fetch(StripeGateway.listOf("/v1/disputes", order), "Disputes");
        List<StripeBody> items = required(page.items());
        require(page.isLastPage() && !items.isEmpty());
        for (StripeBody item : items) {
            // Dated by its creation, so that every event about it counts as newer.
            Dispute dispute = required(item.dispute(item.madeAt()));
            if (!item.isInquiry() && dispute.status() != Dispute.Status.WON) {
                disputes.add(dispute);
            }
        }
    }

    /** Both amounts are in Stripe's unit. {@code released} was authorised and not captured. */
    private Refunds listRefunds(long refunded, long released) throws NoAnswerException {
        String path = StripeGateway.listOf(StripeGateway.REFUNDS, order);
        List<StripeEntry> listed = new ArrayList<>();
        boolean complete = false;
        boolean mayBeThisDebt = false;
        for (int pages = 0; pages < maxPages && !complete; pages++) {
            StripeBody page = fetch(
                    listed.isEmpty()
                            ? path
                            : path + "&starting_after=" + listed.getLast().id(),
                    "Refunds");
            complete = page.isLastPage();
            List<StripeBody> items = required(page.items());
            for (int i = 0; i < items.size(); i++) {
                StripeEntry entry = required(items.get(i).entry());
                listed.add(entry);
                // Before API version 2025-03-31, a partial capture records the released rest as the first refund.
                boolean isOldest = complete && i == items.size() - 1;
                if (isOldest && entry.wireAmount() == released && entry.providerKey() == null) {
                    // Nothing tells it from a real refund of that amount.
                    mayBeThisDebt = order.amount()
                            .equals(StripeAmounts.fromWire(
                                    released, order.amount().currency()));
                } else {
                    refunds.add(Objects.requireNonNull(StripeReplies.report(entry.id(), items.get(i))));
                }
            }
        }
        if (listed.stream().anyMatch(entry -> order.providerKey().value().equals(entry.providerKey()))) {
            return Refunds.INCLUDE_THIS_ONE;
        }
        // The list is newer than the total, so it may hold more. Stripe does not say when a failed refund leaves the
        // total.
        return complete
                        && !mayBeThisDebt
                        && listed.stream().mapToLong(StripeEntry::wireAmount).sum() >= refunded
                ? Refunds.EXPLAINED
                : Refunds.UNEXPLAINED;
    }

    /** {@code resources}: what a restricted key must be allowed to read for this request. */
    private StripeBody fetch(String path, String resources) throws NoAnswerException {
        return switch (get.apply(path)) {
            case NeverSent none -> throw new NoAnswerException(unread(none.why()));
            case NoReply missing -> throw new NoAnswerException(unread(missing.why()));
            case Replied reply when reply.status() == 200 -> StripeBody.of(reply.body());
            case Replied reply -> throw new NoAnswerException(refusal(reply, resources));
        };
    }

    private static NotSent refusal(Replied reply, String resources) {
        StripeBody body = StripeBody.of(reply.body());
        int status = StripeReplies.isFromStripe(body) ? reply.status() : 0;
        if (status == 401) {
            return new NotSent(StopReason.CREDENTIALS_REFUSED);
        }
        if (status == 403) {
            return new NotSent(
                    StopReason.CREDENTIALS_REFUSED,
                    "permission_missing: the API key needs read access to " + resources,
                    null);
        }
        if (status == 404 && body.string("error", "code").equals("resource_missing")) {
            return new NotSent(
                    StopReason.PAYMENT_NOT_FOUND,
                    "Stripe does not know the payment; its id is wrong, or the API key is of another account",
                    null);
        }
        return new NotSent(unread("http_" + reply.status()).why(), reply.retryAfter());
    }

    private static NotSent unread(String why) {
        return new NotSent("the payment could not be read: " + why);
    }

    private static void require(boolean readable) throws NoAnswerException {
        if (!readable) {
            throw new NoAnswerException(unread("unreadable_answer"));
        }
    }

    private static <T> T required(@Nullable T field) throws NoAnswerException {
        require(field != null);
        return Objects.requireNonNull(field);
    }

    /** Ends the read at the first request that has no usable reply. */
    private static final class NoAnswerException extends Exception {

        private static final long serialVersionUID = 1L;

        private final transient NotSent notSent;

        NoAnswerException(NotSent notSent) {
            super(notSent.why());
            this.notSent = notSent;
        }
    }
}
