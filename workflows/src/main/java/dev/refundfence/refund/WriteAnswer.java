package dev.refundfence.refund;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a fenced write answers.
 *
 * @param refund where it stands now; null for {@code SUPERSEDED}
 * @param decided what was done, for operators
 */
public record WriteAnswer(Result result, @Nullable RefundStatus refund, String decided) {
    /** The fence is not the newest. */
    public static final WriteAnswer SUPERSEDED =
            new WriteAnswer(Result.SUPERSEDED, null, "nothing: the claim was superseded");

    /** Whether the fence held. */
    public enum Result {
        /** The refund was judged and written. */
        APPLIED,
        /** This claim has written before. */
        ALREADY_APPLIED,
        /** Nothing was changed. */
        SUPERSEDED;

        /** The word that is counted and logged. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
