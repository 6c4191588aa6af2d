package dev.refundfence.app.batch;

import jakarta.validation.constraints.Pattern;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * The pagination parameters for batches and lines.
 *
 * @param limit The page size, from 1 to 500. Defaults to 100.
 * @param cursor The {@code next_cursor} from the previous page.
 */
public record BatchPageQuery(
        @Range(min = 1, max = 500, message = "must be from {min} to {max}") @Nullable
        Integer limit,

        @Pattern(regexp = "^[0-9]{1,9}$", message = "must be the next_cursor from the previous page, or be omitted")
        @Nullable
        String cursor) {

    public int size() {
        return limit == null ? 100 : limit;
    }
}
