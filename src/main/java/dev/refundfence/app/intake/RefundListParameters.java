package dev.refundfence.app.intake;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.refund.RefundState;
import jakarta.validation.constraints.Pattern;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Set;
import java.util.function.Function;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.BindParam;

/**
 * The query parameters of the refund list.
 *
 * @param state Only return refunds in this state.
 * @param paymentId Only return refunds of this payment.
 * @param provider Only return refunds for this provider.
 * @param providerRefundId Only return the refund with this provider refund ID.
 * @param bankReference Only return refunds with this bank reference.
 * @param batchId Only return refunds from this batch.
 * @param createdFrom Only return refunds accepted at or after this time. Use a UTC date such as 2026-06-14, or a timestamp such as
 *     2026-06-14T09:30:00Z.
 * @param createdBefore Only return refunds accepted before this time, in the same format as {@code created_from}.
 * @param limit The page size, from 1 to 500. Defaults to 100.
 * @param cursor The {@code next_cursor} from the previous page.
 */
record RefundListParameters(
        @Nullable RefundState state,

        @BindParam("payment_id")
        @Pattern(regexp = "^" + PaymentIds.FORMAT_REGEX + "$", message = "must be " + PaymentIds.FORMAT_DESCRIPTION)
        @Nullable
        String paymentId,

        @Pattern(regexp = KEY, message = "must be a provider's name") @Nullable
        String provider,

        @BindParam("provider_refund_id")
        @Pattern(regexp = "^[!-~]{1,255}$", message = "must be 1 to 255 printable characters without spaces")
        @Nullable
        String providerRefundId,

        @BindParam("bank_reference")
        @Pattern(regexp = "^[ -~]{1,255}$", message = "must be 1 to 255 printable characters")
        @Nullable
        String bankReference,

        @BindParam("batch_id") @Nullable Long batchId,

        @BindParam("created_from") @Pattern(regexp = TIME, message = TIME_RULE) @Nullable
        String createdFrom,

        @BindParam("created_before") @Pattern(regexp = TIME, message = TIME_RULE) @Nullable
        String createdBefore,

        @Range(min = 1, max = 500, message = "must be from {min} to {max}") @Nullable
        Integer limit,

        @Nullable String cursor) {

    private static final String KEY = "^" + OperationKey.FORMAT_REGEX + "$";
    // Only the years 1000 to 2999: Instant.parse also accepts years that the database cannot compare.
    private static final String TIME = "^[12][0-9]{3}-.*$";
    private static final String TIME_RULE = "must look like 2026-06-14 or 2026-06-14T09:30:00Z";

    RefundFilter toFilter(String caller) {
        var ids = new RefundFilter.Ids(paymentId, providerRefundId, bankReference, batchId);
        Instant from = parseTime(createdFrom, "created_from");
        Instant before = parseTime(createdBefore, "created_before");
        return new RefundFilter(
                null, state == null ? Set.of() : Set.of(state), provider, caller, null, from, before, ids);
    }

    private static @Nullable Instant parseTime(@Nullable String text, String name) {
        return parseOrThrow(
                text,
                given -> Instant.parse(given.contains("T") ? given : given + "T00:00:00Z"),
                name + " " + TIME_RULE);
    }

    /** The parsed cursor; null for the first page. */
    @Nullable
    PageCursor parseCursor() {
        return parseOrThrow(
                cursor, PageCursor::parse, "cursor must be the next_cursor from the previous page, or be omitted");
    }

    int pageSize() {
        return limit == null ? 100 : limit;
    }

    private static <T> @Nullable T parseOrThrow(
            @Nullable String text, Function<String, T> parser, String errorMessage) {
        try {
            return text == null ? null : parser.apply(text);
        } catch (IllegalArgumentException | DateTimeParseException unreadable) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, errorMessage);
        }
    }
}
