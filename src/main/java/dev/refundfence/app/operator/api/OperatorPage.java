package dev.refundfence.app.operator.api;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list.
 *
 * @param nextCursor Pass this value as {@code cursor} to get the next page. The last page has no cursor.
 */
record OperatorPage<T>(List<T> items, @Nullable String nextCursor) {

    /** {@code limit} is the requested page size; {@code cursor} makes the next page's cursor from the last item. */
    static <T> OperatorPage<T> of(List<T> items, int limit, Function<T, String> cursor) {
        return new OperatorPage<>(items, items.size() < limit ? null : cursor.apply(items.getLast()));
    }
}
