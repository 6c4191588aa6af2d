package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * What the update {@code cancel} answers, as plain fields so that any data converter reads it; {@link RefundClient} turns it into a
 * {@link Cancellation}.
 *
 * @param answer {@code cancelled}, {@code already_begun}, {@code in_progress}, {@code closed}, {@code not_found} or {@code signature_invalid}
 * @param state the refund's state; null unless it is known
 * @param retryAfterMs how long to wait before asking again, in milliseconds; zero unless in progress
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record CancelResult(String answer, @Nullable String state, long retryAfterMs) {

    /** Nothing was sent and nothing will be. */
    public static final String CANCELLED = "cancelled";

    /** A send was begun once. */
    public static final String ALREADY_BEGUN = "already_begun";

    /** Somebody holds the refund now. */
    public static final String IN_PROGRESS = "in_progress";

    /** It ended otherwise before. */
    public static final String CLOSED = "closed";

    /** There is no such refund. */
    public static final String NOT_FOUND = "not_found";

    /** The caller's signature is missing or wrong. */
    public static final String SIGNATURE_INVALID = "signature_invalid";
}
