package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * How a workflow ended.
 *
 * @param state {@code succeeded}, {@code failed}, {@code returned} or {@code cancelled}; {@code refused} if nothing was
 *     stored; {@code conflict} if the key belongs to a different refund
 * @param providerRefundId the provider's id; null unless the money moved
 * @param code why it did not succeed, as our code or the provider's; null if it succeeded, or if no reason is recorded
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RefundResult(
        String state,
        @Nullable String providerRefundId,
        @Nullable String code) {

    /** The state if this caller has no such refund. */
    public static final String NOT_FOUND = "not_found";

    /** The state of a request that was refused and not stored. */
    public static final String REFUSED = "refused";

    /** The state of a request whose key was already used for a different refund. */
    public static final String CONFLICT = "conflict";
}
