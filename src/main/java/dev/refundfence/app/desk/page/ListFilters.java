package dev.refundfence.app.desk.page;

import dev.refundfence.engine.db.PageCursor;
import java.time.DateTimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A list's filters as query parameters, so that its address can be shared. Empty ones are left out. */
public record ListFilters(Map<String, String> values) {

    private static final int MAX_VALUE_LENGTH = 255;

    /** Rejects a parameter whose name is not in {@code known}, because ignoring a misspelt filter would list too many rows. */
    public static ListFilters of(Map<String, String> given, List<String> known) {
        Map<String, String> values = new LinkedHashMap<>();
        given.forEach((name, value) -> {
            if (!known.contains(name)) {
                throw DeskProblem.DESK_ADDRESS.exception("filter.unknown", String.join(", ", known));
            }
            // Text that is copied from an e-mail often has invisible characters around it.
            String text = value.length() > MAX_VALUE_LENGTH
                    ? value
                    : value.replaceAll("^[\\h\\v\\p{Cf}]+|[\\h\\v\\p{Cf}]+$", "");
            if (text.length() > MAX_VALUE_LENGTH) {
                throw DeskProblem.DESK_ADDRESS.exception("filter.too_long", name, MAX_VALUE_LENGTH);
            }
            if (!text.isEmpty()) {
                values.put(name, text);
            }
        });
        return new ListFilters(values);
    }

    public @Nullable String get(String name) {
        return values.get(name);
    }

    /** Parses a filter; null if it is absent. A malformed one is rejected with the message whose key is {@code rule}. */
    public <T> @Nullable T parse(String name, Function<String, @Nullable T> parser, String rule) {
        String text = get(name);
        T value;
        try {
            value = text == null ? null : parser.apply(text);
        } catch (IllegalArgumentException | DateTimeException malformed) {
            value = null;
        }
        if (text != null && value == null) {
            throw DeskProblem.DESK_ADDRESS.exception(rule, name);
        }
        return value;
    }

    /** The cursor after which the page begins; null for the first page. */
    public @Nullable PageCursor after() {
        return parse("after", PageCursor::parse, "filter.after");
    }

    public ListFilters withCursor(PageCursor last) {
        return with("after", last.text());
    }

    /** A copy with this filter set. An empty value removes the filter. */
    public ListFilters with(String name, String value) {
        Map<String, String> changed = new LinkedHashMap<>(values);
        changed.put(name, value);
        changed.remove(name, "");
        return new ListFilters(changed);
    }

    public String toUrl(String path) {
        return values.isEmpty() ? path : path + "?" + this;
    }

    @Override
    public String toString() {
        return values.entrySet().stream()
                .map(filter -> filter.getKey() + "=" + CurrentUser.encode(filter.getValue()))
                .collect(Collectors.joining("&"));
    }
}
