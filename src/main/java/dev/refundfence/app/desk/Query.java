package dev.refundfence.app.desk;

import dev.refundfence.store.database.PageCursor;
import java.time.DateTimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The filters of a list, as its address has them, so that it can be shared. Empty ones are left out. */
record Query(Map<String, String> values) {

    private static final int LONGEST_VALUE = 255;

    /** Refuses other names than {@code known}: an ignored filter would show more than was asked for. */
    static Query of(Map<String, String> given, List<String> known) {
        Map<String, String> values = new LinkedHashMap<>();
        given.forEach((name, value) -> {
            if (!known.contains(name)) {
                throw DeskProblem.DESK_ADDRESS.because("filter.unknown", String.join(", ", known));
            }
            // Text that is copied from an e-mail often has invisible characters around it.
            String text = value.length() > LONGEST_VALUE
                    ? value
                    : value.replaceAll("^[\\h\\v\\p{Cf}]+|[\\h\\v\\p{Cf}]+$", "");
            if (text.length() > LONGEST_VALUE) {
                throw DeskProblem.DESK_ADDRESS.because("filter.too_long", name, LONGEST_VALUE);
            }
            if (!text.isEmpty()) {
                values.put(name, text);
            }
        });
        return new Query(values);
    }

    public @Nullable String get(String name) {
        return values.get(name);
    }

    /** Null if it is not given. {@code rule} is the key of the sentence that says what the filter must be. */
    <T> @Nullable T read(String name, Function<String, @Nullable T> parser, String rule) {
        String text = get(name);
        T value;
        try {
            value = text == null ? null : parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException malformed) {
            value = null;
        }
        if (text != null && value == null) {
            throw DeskProblem.DESK_ADDRESS.because(rule, name);
        }
        return value;
    }

    /** Where the page begins; null for the first. */
    @Nullable
    PageCursor after() {
        return read("after", PageCursor::parse, "filter.after");
    }

    Query after(PageCursor last) {
        return with("after", last.text());
    }

    /** An empty value removes the filter. */
    public Query with(String name, String value) {
        Map<String, String> changed = new LinkedHashMap<>(values);
        changed.put(name, value);
        changed.remove(name, "");
        return new Query(changed);
    }

    public String at(String path) {
        return values.isEmpty() ? path : path + "?" + this;
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(filter -> filter.getKey() + "=" + CurrentUser.encode(filter.getValue()))
                .collect(Collectors.joining("&"));
    }
}
