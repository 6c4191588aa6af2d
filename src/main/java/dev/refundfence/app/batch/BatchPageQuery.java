package dev.refundfence.app.batch;

import jakarta.validation.constraints.Pattern;
import org.hibernate.validator.constraints.Range;
import org.jspecify.annotations.Nullable;

/**
 * Which page of batches or of lines is wanted.
 *
 * @param limit The size of the page, from 1 to 500. The default is 100.
 * @param cursor The {@code next_cursor} of the page before.
 */
public record BatchPageQuery(
        @Range(min = 1, max = 500, message = "must be from {min} to {max}") @Nullable
        Integer limit,

        @Pattern(regexp = "^[0-9]{1,9}$", message = "must be the next_cursor of the page before, or be left out")
        @Nullable
        String cursor) {

    int size() {
        return limit == null ? 100 : limit;
    }
}
