package dev.refundfence.app.operator.api;

import dev.refundfence.engine.review.Reviews;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.util.function.Function;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * Which page of a list is wanted.
 *
 * @param limit The size of the page, from 1 to 500. The default is 50.
 * @param cursor The {@code next_cursor} of the page before.
 */
record PageQuery(
        @Range(min = 1, max = Reviews.MAX_PAGE_SIZE, message = "must be from {min} to {max}") @Nullable
        Integer limit,

        @Nullable String cursor) {

    int size() {
        return limit == null ? 50 : limit;
    }

    /** The cursor in the list's own form; null for the first page. {@code parser} throws {@link IllegalArgumentException}. */
    <T> @Nullable T after(Function<String, T> parser) {
        try {
            return cursor == null ? null : parser.apply(cursor);
        } catch (IllegalArgumentException unreadable) {
            throw new ProblemException(
                    RequestProblem.PARAMETER_INVALID, "cursor must be the next_cursor of the page before");
        }
    }
}
