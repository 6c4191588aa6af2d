package dev.refundfence.provider.stripe;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The body of a Stripe response or event: a refund, a list, an error, or something unreadable. The model classes of Stripe's library are not
 * used, because they fill in missing fields and are tied to one API version.
 */
record StripeBody(Json json, String text) {

    // The fields of a refund that we store as evidence of Stripe's response. The recipient is left out, because that is
    // personal data. An error's message is stored separately, as the response's reason.
    private static final List<String> EVIDENCE_FIELDS = List.of(
            "id",
            "object",
            "amount",
            "currency",
            "payment_intent",
            "charge",
            "created",
            "status",
            "pending_reason",
            "failure_reason",
            "metadata");
    private static final List<String> EVIDENCE_METADATA_FIELDS =
            List.of(StripeRequest.PROVIDER_KEY_FIELD, StripeRequest.OPERATION_KEY_FIELD);
    private static final List<String> EVIDENCE_ERROR_FIELDS =
            List.of("type", "code", "message_code", "decline_code", "param", "request_log_url");

    /** The documented values of {@code failure_reason} for which a refund simply fails. An unknown value sends it to manual review. */
    private static final Set<String> KNOWN_FAILURE_REASONS =
            Set.of("declined", "expired_or_canceled_card", "lost_or_stolen_card", "merchant_request", "unknown");

    /** The form of a Stripe id. It must be safe in a URL and fit its database column: a truncated id could be another object's. */
    static final Pattern ID_PATTERN = Pattern.compile("[A-Za-z0-9_-]{1,255}");

    /** The last epoch second of the year 9999. */
    private static final long MAX_EPOCH_SECOND = 253_402_300_799L;

    static StripeBody parse(String text) {
        return new StripeBody(Json.parse(text), text);
    }

    StripeBody eventObject() {
        return object("data").object("object");
    }

    /** For a charge, its newest refund, or an empty object if it lists none. Any other object is returned as it is. */
    StripeBody selfOrFirstRefundOfCharge() {
        if (!isCharge()) {
            return this;
        }
        return elements("refunds", "data").stream().findFirst().orElseGet(() -> parse(""));
    }

    private boolean isCharge() {
        return string("object").equals("charge");
    }

    /** The ids of this refund's, dispute's or charge's payment intent and charge, leaving out any that is missing or malformed. */
    List<String> paymentIds() {
        return Stream.of(idIn("payment_intent"), idIn(isCharge() ? "id" : "charge"))
                .filter(ID_PATTERN.asMatchPredicate())
                .toList();
    }

    /** Of a charge: what was authorised and not captured, in Stripe's unit; zero if it does not say. */
    long uncapturedAmount() {
        Long authorised = nonNegativeNumber("amount");
        Long captured = nonNegativeNumber("amount_captured");
        return authorised == null || captured == null ? 0 : Math.max(0, authorised - captured);
    }

    /**
     * What this object shows of money that has left its payment: a dispute that made this refund fail, or this charge's refunded total.
     * Null if neither.
     */
    @Nullable
    PaymentHint paymentHint() {
        if (selfOrFirstRefundOfCharge().string("failure_reason").equals("charge_for_pending_refund_disputed")) {
            return new PaymentHint(paymentIds(), null);
        }
        Long refunded = nonNegativeNumber("amount_refunded");
        if (!isCharge() || refunded == null || refunded == 0 || paymentIds().isEmpty()) {
            return null;
        }
        // After a partial capture, amount_refunded may include the uncaptured amount, which was released and not
        // refunded. So give zero as the total, which leaves the refundable balance alone and only makes the application
        // fetch the payment from Stripe.
        long total = uncapturedAmount() == 0 ? refunded : 0;
        return new PaymentHint(paymentIds(), StripeAmounts.fromWire(total, string("currency")));
    }

    /** A text field, at any depth; empty if there is none. */
    String string(String... path) {
        return json.string(path);
    }

    /** This object as a refund; null if it is no refund, or lacks a valid id, a currency or an amount. */
    @Nullable
    StripeRefund parseRefund() {
        Long amount = json.number("amount");
        if (amount == null || !invalidRefundField().isEmpty()) {
            return null;
        }
        String ourKey = string("metadata", StripeRequest.PROVIDER_KEY_FIELD);
        return new StripeRefund(
                string("id"),
                string("status"),
                amount,
                string("currency"),
                idIn("payment_intent").isEmpty() ? idIn("charge") : idIn("payment_intent"),
                ourKey.isEmpty() ? null : ourKey,
                createdAt(),
                pendingOrFailureReason(),
                idIn("balance_transaction"));
    }

    /** The name of the first field that keeps this from being a refund; empty if there is none. */
    String invalidRefundField() {
        if (!json.has()) {
            return "body";
        }
        if (!string("object").equals("refund")) {
            return "object";
        }
        if (!ID_PATTERN.matcher(string("id")).matches()) {
            return "id";
        }
        if (string("currency").isEmpty()) {
            return "currency";
        }
        return json.number("amount") == null ? "amount" : "";
    }

    private String pendingOrFailureReason() {
        String action = string("next_action", "type");
        if (string("status").equals("requires_action") && (action.isEmpty() || action.equals("display_details"))) {
            return new BankDetailsWait(time("next_action", "display_details", "expires_at")).reason();
        }
        // The status says which reason counts. Example: a refund of 45.00 waits for funds, and is cancelled in the
        // Dashboard. It may keep its pending_reason, but no top-up may send it again.
        String code = switch (string("status")) {
            case "pending" -> string("pending_reason");
            case "failed", "canceled" -> string("failure_reason");
            default -> "";
        };
        return Truncate.code(code.isEmpty() ? string("status") : code);
    }

    /** The object's amount; null unless it is above zero and valid in a known currency. */
    @Nullable
    Money positiveAmount() {
        Long amount = json.number("amount");
        return amount != null && amount > 0 ? StripeAmounts.fromWire(amount, string("currency")) : null;
    }

    /** For a balance, what is available in that currency, which may be negative; null if it shows none. */
    @Nullable
    Money availableBalance(String currency) {
        for (StripeBody funds : elements("available")) {
            Long amount = funds.json.number("amount");
            if (funds.string("currency").equalsIgnoreCase(currency) && amount != null) {
                Money magnitude = StripeAmounts.fromWire(Math.abs(amount), funds.string("currency"));
                return magnitude == null
                        ? null
                        : new Money(Long.signum(amount) * magnitude.minor(), magnitude.currency());
            }
        }
        return null;
    }

    /** When the object or event was created, by Stripe's clock; null if missing. */
    @Nullable
    Instant createdAt() {
        return time("created");
    }

    private @Nullable Instant time(String... path) {
        Long seconds = json.number(path);
        return seconds != null && seconds > 0 && seconds <= MAX_EPOCH_SECOND ? Instant.ofEpochSecond(seconds) : null;
    }

    // The id in a field, which may hold the expanded object instead.
    String idIn(String... path) {
        return json.isString(path) ? json.string(path) : json.object(path).string("id");
    }

    /** The expanded object in a field; it has no fields if there is none. */
    StripeBody object(String field) {
        return new StripeBody(json.object(field), "");
    }

    /** The elements of an array field; empty if there is no array. */
    private List<StripeBody> elements(String... path) {
        List<Json> items = json.items(path);
        return items == null
                ? List.of()
                : items.stream().map(item -> new StripeBody(item, "")).toList();
    }

    /** A field that holds a whole number of zero or more; else null. */
    @Nullable
    Long nonNegativeNumber(String field) {
        Long number = json.number(field);
        return number != null && number >= 0 ? number : null;
    }

    boolean isNull(String field) {
        return json.isNull(field);
    }

    /** A field that holds true or false; else null. */
    @Nullable
    Boolean booleanField(String field) {
        String value = json.scalar(field);
        return (json.isString(field) || !value.matches("true|false")) ? null : Boolean.valueOf(value);
    }

    /** This object as a dispute; null if it lacks its id or names no payment, as in a thin event (a webhook with only the object's id). */
    @Nullable
    Dispute dispute(@Nullable Instant reportedAt) {
        return isCharge()
                        || paymentIds().isEmpty()
                        || !ID_PATTERN.matcher(string("id")).matches()
                ? null
                : new Dispute(string("id"), paymentIds(), disputeStatus(), disputedAmountLessWonPart(), reportedAt);
    }

    /**
     * The disputed amount, or only the lost part. A partly won dispute ends as "lost", and a further balance transaction gives the won part
     * back to the merchant. Those transactions are in the account's currency, so only their ratio is used: if 100 were taken and 40 given
     * back, 60% of the disputed amount is lost.
     */
    private @Nullable Money disputedAmountLessWonPart() {
        Money disputed = positiveAmount();
        BigDecimal taken = BigDecimal.ZERO;
        BigDecimal netTaken = BigDecimal.ZERO;
        // How often Stripe took money from the merchant, minus how often it gave money back; above zero, the whole
        // amount is lost. Comparing the sums instead would mislead, because a second chargeback of the whole amount may
        // have another exchange rate than the first.
        int unreversedWithdrawals = 0;
        for (StripeBody move : elements("balance_transactions")) {
            Long minor = move.json.number("amount");
            if (minor == null) {
                return disputed;
            }
            BigDecimal out = BigDecimal.valueOf(minor).negate();
            taken = taken.max(out);
            netTaken = netTaken.add(out);
            unreversedWithdrawals += out.signum();
        }
        if (disputed == null
                || disputeStatus() != Dispute.Status.LOST
                || unreversedWithdrawals > 0
                || netTaken.signum() <= 0
                || netTaken.compareTo(taken) >= 0) {
            return disputed;
        }
        BigDecimal lost = BigDecimal.valueOf(disputed.minor()).multiply(netTaken);
        return new Money(lost.divide(taken, 0, RoundingMode.UP).longValueExact(), disputed.currency());
    }

    /** Whether this dispute is only an inquiry. That takes no money, and a refund is the usual way to end it. */
    boolean isInquiry() {
        return string("status").startsWith("warning_");
    }

    // Stripe's status "prevented" means that the dispute was blocked (WON), or was settled by paying the cardholder
    // (LOST). Old API versions say charge_refunded when a refund has ended an inquiry. An unknown status is taken as
    // open, which stops the payment's refunds.
    private Dispute.Status disputeStatus() {
        return switch (string("status")) {
            case "won", "charge_refunded" -> Dispute.Status.WON;
            case "lost" -> Dispute.Status.LOST;
            case "prevented" ->
                string("payment_method_details", "card", "case_type").equals("block")
                        ? Dispute.Status.WON
                        : Dispute.Status.LOST;
            default -> Dispute.Status.OPEN;
        };
    }

    /** The items of a list page; null if this is not a list. */
    @Nullable
    List<StripeBody> items() {
        return string("object").equals("list") && json.items("data") != null ? elements("data") : null;
    }

    boolean isLastPage() {
        return Objects.equals(booleanField("has_more"), false);
    }

    Response toResponse(String defaultStatus) {
        return toResponse(defaultStatus, paymentHint());
    }

    Response toResponse(String defaultStatus, @Nullable PaymentHint hint) {
        StripeRefund refund = parseRefund();
        String status = refund == null || refund.status().isEmpty() ? defaultStatus : refund.status();
        return refund == null
                ? new Response(status, null, excerptToStore(), null, null, hint, null)
                : new Response(
                        Truncate.code(status),
                        refund.amount(),
                        excerptToStore(),
                        refund.id(),
                        bankReference(),
                        hint,
                        null);
    }

    private @Nullable String bankReference() {
        String reference = string("destination_details", string("destination_details", "type"), "reference");
        return reference.matches("[ -~]{1,255}") ? reference : null;
    }

    /** The full body without the caller's metadata. That metadata could not be erased later if the webhook does not identify a payment. */
    String textWithoutCallersMetadata() {
        String kept =
                json.retainEverywhere(EVIDENCE_METADATA_FIELDS, "metadata").toJson();
        return kept.equals(json.toJson()) ? text : kept;
    }

    private String excerptToStore() {
        Json error = json.object("error");
        Json kept = error.has()
                ? error.retain(EVIDENCE_ERROR_FIELDS)
                : json.retain(EVIDENCE_FIELDS).retain(EVIDENCE_METADATA_FIELDS, "metadata");
        // A body that is no JSON object, such as a proxy's error page, is stored as it came.
        return Truncate.excerpt(json.has() ? kept.toJson() : text);
    }

    /**
     * A Stripe refund object.
     *
     * @param status its status; empty if missing
     * @param wireAmount in Stripe's smallest unit
     * @param currency in lower case
     * @param paymentId its payment intent, or its charge if that has none; empty if it names neither
     * @param providerKey our idempotency key in its metadata; null if it has none, as when it was created in the Dashboard
     * @param createdAt when it was created, by Stripe's clock; null if missing
     * @param reason why it is pending or failed; its status if Stripe gives no reason
     * @param balanceTransaction the id of its balance transaction; empty if it names none
     */
    record StripeRefund(
            String id,
            String status,
            long wireAmount,
            String currency,
            String paymentId,
            @Nullable String providerKey,
            @Nullable Instant createdAt,
            String reason,
            String balanceTransaction) {

        /** Our status for Stripe's; UNKNOWN if unrecognised, as in an old API version's webhook. The refund is then looked up. */
        ReportedRefund.Status mappedStatus() {
            return switch (status) {
                case "succeeded" -> ReportedRefund.Status.SUCCEEDED;
                case "pending", "requires_action" -> ReportedRefund.Status.PENDING;
                case "failed", "canceled" -> ReportedRefund.Status.FAILED;
                default -> ReportedRefund.Status.UNKNOWN;
            };
        }

        /** The amount; null if it is not valid in a known currency. */
        @Nullable
        Money amount() {
            return StripeAmounts.fromWire(wireAmount, currency);
        }

        ParsedRefund toParsedRefund() {
            String why = mappedStatus() == ReportedRefund.Status.UNKNOWN ? status : reason;
            return new ParsedRefund(id, providerKey, paymentId, amount(), mappedStatus(), why, reviewReason());
        }

        private @Nullable ReviewReason reviewReason() {
            if (reason.equals("insufficient_funds") && !status.equals("canceled")) {
                return ReviewReason.INSUFFICIENT_BALANCE;
            }
            if (reason.equals("charge_for_pending_refund_disputed")) {
                return ReviewReason.PAYMENT_DISPUTED;
            }
            boolean isKnown = reason.equals(status) || KNOWN_FAILURE_REASONS.contains(reason);
            return mappedStatus() == ReportedRefund.Status.FAILED && !isKnown ? ReviewReason.DECLINE_UNCLEAR : null;
        }
    }

    /** Leaves the body out, because it may contain personal data. */
    @Override
    public String toString() {
        return "StripeBody";
    }
}
