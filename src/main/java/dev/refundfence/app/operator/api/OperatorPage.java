package dev.refundfence.app.operator.api;

import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list.
 *
 * @param nextCursor Pass it as {@code cursor} to get the next page. The last page has none.
 */
record OperatorPage<T>(List<T> items, @Nullable String nextCursor) {

    /** {@code limit} is the requested page size; {@code cursor} makes the next page's cursor from the last item. */
    static <T> OperatorPage<T> of(List<T> items, int limit, Function<T, String> cursor) {
        return new OperatorPage<>(items, items.size() < limit ? null : cursor.apply(items.getLast()));
    }

    static int parseLimit(String text) {
        long limit = parseNumber("limit", text);
        if (limit < 1 || limit > Reviews.MAX_PAGE_SIZE) {
            throw invalidParameter("limit must be 1 to " + Reviews.MAX_PAGE_SIZE);
        }
        return (int) limit;
    }

    static long parseNumber(String name, String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException unreadable) {
            throw invalidParameter(name + " must be a whole number");
        }
    }

    /** Parses the {@code cursor} parameter; null for the first page. */
    static @Nullable PageCursor parseCursor(@Nullable String cursor) {
        try {
            return cursor == null ? null : PageCursor.parse(cursor);
        } catch (IllegalArgumentException unreadable) {
            throw invalidParameter("cursor must be the next_cursor of the page before");
        }
    }

    static ProblemException invalidParameter(String what) {
        return new ProblemException(RequestProblem.PARAMETER_INVALID, what);
    }
}
