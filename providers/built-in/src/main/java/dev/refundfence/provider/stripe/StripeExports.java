package dev.refundfence.provider.stripe;

import dev.refundfence.provider.ExportFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The payments export of Stripe's dashboard, which has one row for each charge with its current status. */
final class StripeExports implements ExportFormat {

    private static final Pattern PAYMENT_ID = Pattern.compile("(ch|py|pi)_\\w+");

    // Shop plugins such as WooCommerce's put the order number in the metadata under order_id.
    private static final Layout PAYMENTS =
            new Layout("id", "amount", "currency", "status", "order_id (metadata)", false);

    @Override
    public boolean isPaymentId(String text) {
        return PAYMENT_ID.matcher(text).matches();
    }

    @Override
    public @Nullable Layout recognize(List<String> header) {
        return header.containsAll(List.of("id", "amount refunded", "converted amount")) ? PAYMENTS : null;
    }

    @Override
    public @Nullable Status status(String word) {
        return switch (word) {
            case "requires action", "requires confirmation", "requires payment method" -> Status.NEVER_PAID;
            default -> null;
        };
    }
}
