package dev.refundfence.core;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An enum whose constants are stored, logged and shown as their names in lower case: {@code MANUAL_REVIEW} as {@code manual_review}. */
public interface LowerCaseEnum {

    String name();

    /** The constant's name in lower case, as used in columns, responses, logs and metric labels. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant's {@link #word}, or null if {@code constant} is null. */
    static @Nullable String wordOrNull(@Nullable LowerCaseEnum constant) {
        return constant == null ? null : constant.word();
    }

    /**
     * Returns the constant of {@code type} that has this lower-case name.
     *
     * @throws IllegalArgumentException if there is no such constant
     */
    static <E extends Enum<E> & LowerCaseEnum> E parse(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }
}
