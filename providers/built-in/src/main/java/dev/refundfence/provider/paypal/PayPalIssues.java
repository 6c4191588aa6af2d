package dev.refundfence.provider.paypal;

import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What each error code ("issue") of https://developer.paypal.com/api/payments/v2/errors means in the response to a refund request. */
final class PayPalIssues {

    /** Codes that leave the outcome open: our refund may exist, or PayPal may still be working on it. */
    private static final Pattern MAY_BE_PAID =
            Pattern.compile(".*(DUPLICATE|PREVIOUS|IN_PROGRESS|INTERNAL|TIMEOUT).*|");

    /** The payment was already refunded or charged back, perhaps by our own earlier send whose response was lost. */
    private static final Pattern REFUNDED_OR_CHARGED_BACK = Pattern.compile(
            "CAPTURE(D_AMOUNT)?_FULLY_REFUNDED|REFUND_AMOUNT_EXCEEDED|REFUND_NOT_PERMITTED_DUE_TO_CHARGEBACK");

    /** The first match decides. A null reason fails the refund. */
    private static final List<Row> DECLINES = List.of(
            new Row(
                    ReviewReason.PAYMENT_DISPUTED,
                    "TRANSACTION_DISPUTED|CAPTURE_DISPUTED_PARTIAL_REFUND_NOT_ALLOWED|REFUND_NOT_PERMITTED_DUE_TO_CHARGEBACK"),
            new Row(ReviewReason.INSUFFICIENT_BALANCE, "REFUND_FAILED_INSUFFICIENT_FUNDS|REFUND_FUNDS_NOT_AVAILABLE"),
            new Row(ReviewReason.NOT_CAPTURED, "PENDING_CAPTURE"),
            // About our account or our request. These must not fail the refund, or one wrong setting would fail every
            // refund.
            new Row(
                    ReviewReason.FIX_AND_RESEND,
                    "PAYEE_(ACCOUNT_\\w+|NOT_CONSENTED)|INVALID_PAYEE_ACCOUNT|KYC_HOLD|REFUND_IS_RESTRICTED"
                            + "|PERMISSION_(DENIED|NOT_GRANTED)|NOT_AUTHORIZED|INVALID_RESOURCE_ID|RESOURCE_NOT_FOUND|(INVALID_)?PLATFORM_FEE\\w+"
                            + "|MISSING_REQUIRED_PARAMETER|MALFORMED_REQUEST_JSON|INVALID_(PARAMETER|STRING|ARRAY)_\\w+"),
            // Limits and restrictions that PayPal can lift.
            new Row(
                    ReviewReason.FIX_AND_RESEND,
                    "MAX_(REFUND|PAYE[ER]_AMOUNT)_LIMIT_EXCEEDED|PAYE[ER]_REFUND_AMOUNT_LIMIT_EXCEEDED"
                            + "|PAYER_ACCOUNT_RESTRICTED|REFUND_REFUSED_BY_PROCESSOR|REFUND_TRANSACTION_REFUSED"),
            // The capture cannot be refunded by this amount, or no longer.
            new Row(
                    null,
                    REFUNDED_OR_CHARGED_BACK
                            + "|MAX_NUMBER_OF_REFUNDS_EXCEEDED|REFUND_TIME_LIMIT_EXCEEDED|PARTIAL_REFUND_NOT_ALLOWED"
                            + "|REFUND_AMOUNT_TOO_LOW|(REFUND_(CAPTURE_)?)?CURRENCY_MISMATCH|INVALID_CURRENCY_CODE"
                            + "|DECIMAL\\w+|CANNOT_BE_(ZERO_OR_)?NEGATIVE|CANNOT_REFUND_SELF"),
            // The customer's account or payment method takes no refund.
            new Row(
                    null,
                    "PAYER_ACCOUNT_LOCKED_OR_CLOSED|CARD_BRAND_NOT_SUPPORTED"
                            + "|REFUND_(NOT_SUPPORTED_FOR|TIME_EXCEEDED_FOR|FAILED_BY)_PAYMENT_SOURCE"));

    private record Row(@Nullable ReviewReason reviewReason, String issues) {}

    private PayPalIssues() {}

    static boolean mayBePaid(String issue) {
        return MAY_BE_PAID.matcher(issue).matches();
    }

    static boolean saysRefundedOrChargedBack(String issue) {
        return REFUNDED_OR_CHARGED_BACK.matcher(issue).matches();
    }

    /**
     * A code that the table lacks never fails a refund, and an operator reads it. {@code REFUND_NOT_ALLOWED} is left out on purpose,
     * because the customer may have the money from a reversal of the capture.
     */
    static Declined decline(String issue) {
        String code = issue.toLowerCase(Locale.ROOT);
        return DECLINES.stream()
                .filter(row -> issue.matches(row.issues()))
                .findFirst()
                .map(row -> new Declined(code, row.reviewReason(), false))
                .orElseGet(() -> new Declined(code, ReviewReason.DECLINE_UNCLEAR, false));
    }
}
