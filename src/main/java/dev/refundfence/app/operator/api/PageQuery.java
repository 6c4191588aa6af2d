package dev.refundfence.app.operator.api;

import dev.refundfence.engine.review.Reviews;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.util.function.Function;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The pagination parameters of a list.
 *
 * @param limit The page size, from 1 to 500. Defaults to 50.
 * @param cursor The {@code next_cursor} from the previous page.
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
                    RequestProblem.PARAMETER_INVALID, "cursor must be the next_cursor from the previous page");
        }
    }
}
