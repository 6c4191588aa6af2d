package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A list's date filter: whole days in one time zone, both inclusive, where null is an open end. The zone is part of the
 * page's address, so that a colleague in another zone who opens the link sees the same rows.
 */
public record DayRange(@Nullable LocalDate from, @Nullable LocalDate to, ZoneId zone) {

    /** Reads the filters {@code from}, {@code to} and {@code zone}. Days in the wrong order are swapped. */
    public static DayRange of(ListFilters query, ZoneId defaultZone) {
        LocalDate from = parseDay(query, "from");
        LocalDate to = parseDay(query, "to");
        ZoneId zone = Objects.requireNonNullElse(query.parse("zone", ZoneId::of, "filter.zone"), defaultZone);
        return from != null && to != null && from.isAfter(to)
                ? new DayRange(to, from, zone)
                : new DayRange(from, to, zone);
    }

    private static @Nullable LocalDate parseDay(ListFilters query, String name) {
        return query.parse(name, text -> text.matches("[12]\\d{3}-.*") ? LocalDate.parse(text) : null, "filter.day");
    }

    public @Nullable Instant start() {
        return from == null ? null : from.atStartOfDay(zone).toInstant();
    }

    /** The first instant after the range; null if the range has no end. */
    public @Nullable Instant end() {
        return to == null ? null : to.plusDays(1).atStartOfDay(zone).toInstant();
    }

    public ListFilters addToFilters(ListFilters query) {
        return query.with("from", Objects.toString(from, ""))
                .with("to", Objects.toString(to, ""))
                .with("zone", isUnbounded() ? "" : zone.getId());
    }

    public boolean isUnbounded() {
        return from == null && to == null;
    }

    /** The range as text, such as {@code on 24 Dec 2026} or {@code since 1 Dec 2026}; empty if it has no bounds. */
    public String description() {
        DateTimeFormatter day = Messages.dateFormat("format.day");
        if (from == null) {
            return to == null ? "" : message("days.until", day.format(to));
        }
        if (to == null) {
            return message("days.since", day.format(from));
        }
        return from.equals(to)
                ? message("days.on", day.format(from))
                : message("days.between", day.format(from), day.format(to));
    }
}
