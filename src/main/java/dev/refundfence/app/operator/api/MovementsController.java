package dev.refundfence.app.operator.api;

import dev.refundfence.app.movement.ListedMovement;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import jakarta.validation.Valid;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists money movements for finance. */
@RestController
@RequestMapping(path = "/operator/v1/movements", produces = MediaType.APPLICATION_JSON_VALUE)
class MovementsController {

    private static final Instant LAST_TIME = Instant.parse("9999-01-01T00:00:00Z");

    private final Movements movements;

    MovementsController(Movements movements) {
        this.movements = movements;
    }

    /**
     * Lists the money movements that were recorded in a period, oldest first (see docs/how-to/export-movements.md). Keep reading until a
     * page has no {@code next_cursor}, even if a page is empty. A period that ended at least a minute before your first request is
     * complete, and never changes.
     *
     * @param from The first day (UTC), such as {@code 2026-12-01}, or the first instant, such as {@code 2026-12-01T00:00:00+08:00}.
     * @param to The last day (UTC), which is included, or an instant, which is not included.
     */
    @GetMapping
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    OperatorPage<ListedMovement> listMovements(
            Scope scope,
            @RequestParam(required = false) @Nullable String from,
            @RequestParam(required = false) @Nullable String to,
            @Valid @ParameterObject PageQuery query) {
        Instant start = parse("from", from, 0);
        Instant end = parse("to", to, 1);
        if (start != null && end != null && end.isBefore(start)) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, "to must not be before from");
        }
        Movements.Page page = movements.page(
                scope,
                RefundFilter.ofPeriod(start, end),
                Movements.Order.OLDEST_FIRST,
                query.after(PageCursor::parse),
                query.size());
        PageCursor next = page.next();
        return new OperatorPage<>(
                page.items().stream().map(ListedMovement::of).toList(), next == null ? null : next.text());
    }

    /** A day means the midnight that is {@code plusDays} after its start. */
    private static @Nullable Instant parse(String name, @Nullable String text, int plusDays) {
        if (text == null || text.isEmpty()) {
            return null;
        }
        String rule = name + " must be a day like 2026-12-24 (UTC), or a time like 2026-12-24T00:00:00+01:00";
        // The parsers also accept years that the database cannot compare.
        if (!text.matches("[1-9]\\d{3}-.*")) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, rule);
        }
        try {
            // An offset's plus sign arrives as a space unless it was encoded.
            Instant time = text.contains("T")
                    ? OffsetDateTime.parse(text.replace(' ', '+')).toInstant()
                    : LocalDate.parse(text)
                            .plusDays(plusDays)
                            .atStartOfDay(ZoneOffset.UTC)
                            .toInstant();
            return time.isAfter(LAST_TIME) ? LAST_TIME : time;
        } catch (DateTimeException wrong) {
            throw new ProblemException(RequestProblem.PARAMETER_INVALID, rule);
        }
    }
}
