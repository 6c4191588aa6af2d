package dev.refundfence.spring;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.refund.ProviderFields;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts payments and refund requests to and from the JSON in the outbox's column {@code body}. Equal values give
 * equal text, which is how the outbox recognises a repeat.
 */
final class OutboxJson {

    private OutboxJson() {}

    static String toJson(NewPayment payment) {
        return write(paymentFields(payment));
    }

    static String toJson(NewRefund refund) {
        Map<String, @Nullable Object> body = paymentIdAndAmountFields(refund.paymentId(), refund.amount());
        body.put("key", refund.key());
        body.put("reason", refund.reason());
        body.put("metadata", new TreeMap<>(refund.metadata()));
        body.put("provider_fields", refund.providerFields().isEmpty() ? null : refund.providerFields());
        body.put("bulk", refund.bulk());
        body.put("all", refund.all() ? true : null);
        body.put("seen_refundable_minor", refund.seenRefundableMinor());
        body.put("payment", refund.payment() == null ? null : toJson(refund.payment()));
        return write(body);
    }

    static NewPayment parsePayment(String json) {
        Map<String, Object> body = parseObject(json);
        return new NewPayment(
                requiredText(body, "payment_id"),
                requiredText(body, "provider"),
                (String) body.get("provider_account"),
                requiredText(body, "provider_payment_id"),
                body.containsKey("minor") ? parseAmount(body) : null,
                body.get("earlier_refunds") instanceof List<?> entries
                        ? entries.stream()
                                .map(entry -> parseEarlierRefund((Map<?, ?>) entry))
                                .toList()
                        : List.of(),
                (String) body.get("seller"));
    }

    static NewRefund parseRefund(String json) {
        Map<String, Object> body = parseObject(json);
        Map<String, String> metadata = new HashMap<>();
        if (body.get("metadata") instanceof Map<?, ?> labels) {
            labels.forEach((label, value) -> metadata.put((String) label, (String) value));
        }
        return new NewRefund(
                requiredText(body, "key"),
                requiredText(body, "payment_id"),
                parseAmount(body),
                (String) body.get("reason"),
                metadata,
                Boolean.TRUE.equals(body.get("bulk")),
                body.get("payment") instanceof String payment ? parsePayment(payment) : null,
                Boolean.TRUE.equals(body.get("all")),
                body.get("seen_refundable_minor") instanceof Number seen ? seen.longValue() : null,
                body.get("provider_fields") instanceof Map<?, ?> fields ? ProviderFields.copyOf(fields) : Map.of());
    }

    private static EarlierRefund parseEarlierRefund(Map<?, ?> entry) {
        return new EarlierRefund(
                Long.parseLong(requiredText(entry, "minor")),
                entry.get("refunded_at") instanceof String at ? Instant.parse(at) : null,
                (String) entry.get("provider_refund_id"),
                (String) entry.get("key"),
                (Boolean) entry.get("paid_another_way"));
    }

    private static Map<String, @Nullable Object> earlierRefundFields(EarlierRefund refund) {
        Map<String, @Nullable Object> entry = new TreeMap<>();
        entry.put("minor", refund.amountMinor());
        entry.put("refunded_at", Objects.toString(refund.refundedAt(), null));
        entry.put("provider_refund_id", refund.providerRefundId());
        entry.put("key", refund.operationKey());
        entry.put("paid_another_way", refund.paidAnotherWay());
        return entry;
    }

    private static Map<String, @Nullable Object> paymentFields(NewPayment payment) {
        Map<String, @Nullable Object> body = paymentIdAndAmountFields(payment.paymentId(), payment.captured());
        body.put("provider", payment.provider());
        body.put("provider_account", payment.providerAccount());
        body.put("provider_payment_id", payment.providerPaymentId());
        body.put("seller", payment.seller());
        body.put(
                "earlier_refunds",
                payment.earlierRefunds().stream()
                        .map(OutboxJson::earlierRefundFields)
                        .toList());
        return body;
    }

    private static Map<String, @Nullable Object> paymentIdAndAmountFields(String paymentId, @Nullable Money amount) {
        return new TreeMap<>(
                amount == null
                        ? Map.of("payment_id", paymentId)
                        : Map.of("payment_id", paymentId, "minor", amount.minor(), "currency", amount.currency()));
    }

    private static Money parseAmount(Map<String, Object> body) {
        return new Money(Long.parseLong(requiredText(body, "minor")), requiredText(body, "currency"));
    }

    private static String requiredText(Map<?, ?> body, String field) {
        return Objects.requireNonNull(body.get(field), field).toString();
    }

    private static String write(Map<String, @Nullable Object> body) {
        try {
            return JSON.std.asString(body);
        } catch (IOException e) {
            throw new IllegalArgumentException("the request cannot be written as JSON", e);
        }
    }

    /** Parses a JSON object. The exception omits the parser's message, which would quote personal data. */
    static Map<String, Object> parseObject(String json) {
        try {
            return JSON.std.mapFrom(json);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "expected a JSON object (" + e.getClass().getSimpleName() + ")");
        }
    }
}
