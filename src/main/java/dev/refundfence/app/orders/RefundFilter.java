package dev.refundfence.app.orders;

import dev.refundfence.http.CallProblem;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.Scope;
import dev.refundfence.store.review.RefundQueries;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.BindParam;

/** The query of a list of refunds, as it came. */
record RefundFilter(
        @Nullable String state,
        @BindParam("payment_id") @Nullable String paymentId,
        @Nullable String provider,
        @BindParam("provider_refund_id") @Nullable String providerRefundId,
        @BindParam("bank_reference") @Nullable String bankReference,
        @Nullable String limit,
        @Nullable String cursor) {

    private static final int USUAL_PAGE = 100;

    /** What is asked for, in the name of this caller. */
    RefundQueries.Page page(Scope scope) {
        return new RefundQueries.Page(
                scope,
                read(state, RefundState::of, "state must be one of " + states()),
                read(paymentId, RefundFilter::name, "payment_id must be " + OperationKey.RULE),
                read(provider, RefundFilter::name, "provider must be a provider's name"),
                read(
                        providerRefundId,
                        RefundFilter::providerId,
                        "provider_refund_id must be 1 to 255 printable characters without blanks"),
                read(bankReference, RefundFilter::reference, "bank_reference must be 1 to 255 printable characters"),
                read(cursor, Long::parseLong, "cursor must be the next_cursor of the page before, or be left out"),
                size());
    }

    private int size() {
        String wrong = "limit must be from 1 to " + RefundQueries.LONGEST_PAGE;
        Integer given = read(limit, Integer::parseInt, wrong);
        if (given == null) {
            return USUAL_PAGE;
        }
        if (given < 1 || given > RefundQueries.LONGEST_PAGE) {
            throw new ProblemException(CallProblem.PARAMETER_INVALID, wrong);
        }
        return given;
    }

    private static String name(String text) {
        if (!OperationKey.isValid(text)) {
            throw new IllegalArgumentException("no name");
        }
        return text;
    }

    private static String providerId(String text) {
        if (!text.matches("\\p{Graph}{1,255}")) {
            throw new IllegalArgumentException("no id");
        }
        return text;
    }

    private static String reference(String text) {
        if (!text.matches("\\p{Print}{1,255}")) {
            throw new IllegalArgumentException("no reference");
        }
        return text;
    }

    private static String states() {
        return Arrays.stream(RefundState.values()).map(RefundState::word).collect(Collectors.joining(", "));
    }

    private static <T> @Nullable T read(@Nullable String text, Function<String, T> reading, String must) {
        try {
            return text == null ? null : reading.apply(text);
        } catch (IllegalArgumentException unreadable) {
            throw new ProblemException(CallProblem.PARAMETER_INVALID, must);
        }
    }
}
