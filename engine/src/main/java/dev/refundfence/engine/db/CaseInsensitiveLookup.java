package dev.refundfence.engine.db;

import java.util.HashSet;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stored ids that equal a text except for the case of the letters A to Z. Ids are case-sensitive, so their indexes are too, and a
 * second index for each would slow every refund. This class skips through the existing index from one possible spelling to the next.
 *
 * <p>Example: the text is {@code ab-7}. The first id from {@code AB-7} on is {@code Ab-9}. The next possible spelling is {@code aB-7}, and
 * the first id from there on is {@code ab-7}. No spelling sorts after that one, so two index reads have found the only match.
 */
public final class CaseInsensitiveLookup {

    // A safety limit. It is reached only if very many stored ids differ from the text in little but their case.
    private static final int MAX_READS = 100;

    private CaseInsensitiveLookup() {}

    /**
     * The values of {@code column} that equal {@code text} in any case. An index must begin with the columns that
     * {@code prefix} fixes, followed by {@code column}.
     */
    public static Set<String> findIgnoringCase(Tx tx, TableField<?, String> column, Condition prefix, String text) {
        Set<String> found = new HashSet<>();
        String from = upperCase(text);
        for (int reads = 0; from != null && reads < MAX_READS; reads++) {
            String id = tx.select(DSL.min(column))
                    .from(column.getTable())
                    .where(prefix, column.ge(from))
                    .fetchSingle()
                    .value1();
            if (id != null && id.equalsIgnoreCase(text)) {
                found.add(id);
            }
            from = id == null ? null : spellingAfter(id, upperCase(text));
        }
        return found;
    }

    /** The first spelling of the upper-case {@code text} that sorts after {@code id}; null if there is none. */
    static @Nullable String spellingAfter(String id, String text) {
        for (int i = Math.min(id.length(), text.length() - 1); i >= 0; i--) {
            char upper = text.charAt(i);
            char lower = upper >= 'A' && upper <= 'Z' ? Character.toLowerCase(upper) : upper;
            int stored = i < id.length() ? id.charAt(i) : -1;
            if (lower > stored && text.startsWith(upperCase(id.substring(0, i)))) {
                return id.substring(0, i) + (upper > stored ? upper : lower) + text.substring(i + 1);
            }
        }
        return null;
    }

    private static String upperCase(String text) {
        StringBuilder upper = new StringBuilder();
        text.chars().forEach(c -> upper.append((char) (c >= 'a' && c <= 'z' ? Character.toUpperCase(c) : c)));
        return upper.toString();
    }
}
