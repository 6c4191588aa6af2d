package dev.refundfence.provider.stripe;

import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.Money;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A refund as Stripe tells it.
 *
 * @param id Stripe's id, {@code re_…}
 * @param status its word for how the refund stands; empty if it says none
 * @param wireAmount in Stripe's smallest unit
 * @param currency in lower case
 * @param paymentIntent the payment intent; empty if the charge has none
 * @param charge the charge; empty if there is none
 * @param providerKey our key in its metadata; null if it has none, as one that was made by hand
 * @param madeAt when it was made, by Stripe's clock; null if it does not say
 * @param reason why it is pending, or why it failed; empty if it does not say
 */
record StripeEntry(
        String id,
        String status,
        long wireAmount,
        String currency,
        String paymentIntent,
        String charge,
        @Nullable String providerKey,
        @Nullable Instant madeAt,
        String reason) {

    /** What it refunds; null if that is no amount of a known currency. */
    @Nullable
    Money amount() {
        return StripeAmounts.fromWire(wireAmount, currency);
    }

    /** The names of the fields that are not as ordered, with what they are instead; empty if all are. */
    String differenceFrom(CallOrder order) {
        StringJoiner differences = new StringJoiner(", ");
        StripePayment payment = new StripePayment(order.providerPaymentId());
        compare(differences, payment.field(), payment.isIntent() ? paymentIntent : charge, payment.id());
        compare(differences, "amount", wireAmount, StripeAmounts.toWire(order.amount()));
        compare(differences, "currency", currency, order.amount().currency().toLowerCase(Locale.ROOT));
        if (providerKey != null) {
            compare(
                    differences,
                    "provider_key",
                    providerKey,
                    order.providerKey().value());
        }
        return differences.toString();
    }

    private static void compare(StringJoiner differences, String field, Object told, Object ordered) {
        if (!Objects.equals(told, ordered)) {
            differences.add(field + " " + Bounded.code(told.toString()));
        }
    }
}
