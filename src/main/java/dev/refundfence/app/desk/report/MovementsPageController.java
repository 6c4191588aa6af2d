package dev.refundfence.app.desk.report;

import dev.refundfence.app.desk.page.CsvExports;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DayRange;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.movement.ListedMovement;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.worker.Providers;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/** Finance's page: a period's money movements, their totals, and their export. */
@Controller
class MovementsPageController {

    private static final String PATH = "/desk/movements";
    private static final int PAGE_SIZE = 50;
    private static final List<String> FILTER_NAMES =
            List.of("from", "to", "zone", "provider", "caller", "after", "sums");

    private final Movements movements;
    private final RefundSearch search;
    private final Providers providers;
    private final CsvExports exports;

    MovementsPageController(Movements movements, RefundSearch search, Providers providers, CsvExports exports) {
        this.movements = movements;
        this.search = search;
        this.providers = providers;
        this.exports = exports;
    }

    @GetMapping(PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView show(@RequestParam Map<String, String> parameters, CurrentUser user) {
        ListFilters given = ListFilters.of(parameters, FILTER_NAMES);
        DayRange days = daysOrThisMonth(given, user);
        ListFilters query = days.addToFilters(given).with("after", "").with("sums", "");
        RefundFilter filter = toFilter(query, days);
        PageCursor after = given.after();
        Movements.Page page = movements.page(user.scope(), filter, Movements.Order.NEWEST_FIRST, after, PAGE_SIZE);
        PageCursor next = page.next();
        return new ModelAndView("movements")
                .addObject("query", query)
                .addObject("days", days)
                .addObject("shortcuts", FindController.periodLinks(PATH, query, user))
                .addObject("providers", providers.names())
                .addObject("callers", search.callers(user.scope()))
                .addObject("movements", page.items())
                .addObject("isFirst", after == null)
                .addObject("older", next == null ? null : query.withCursor(next).toUrl(PATH))
                .addObject(
                        "moved",
                        after == null ? movements.totals(user.scope(), filter, given.get("sums") == null) : null);
    }

    @GetMapping(PATH + ".csv")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    void export(@RequestParam Map<String, String> parameters, CurrentUser user, HttpServletResponse response)
            throws IOException {
        ListFilters query = ListFilters.of(parameters, FILTER_NAMES);
        DayRange days = daysOrThisMonth(query, user);
        exports.export(
                user,
                "movements",
                days.addToFilters(query),
                response,
                ListedMovement.CSV_COLUMNS,
                csv -> movements.forEachPage(
                        user.scope(),
                        toFilter(query, days),
                        Movements.Order.OLDEST_FIRST,
                        page -> page.forEach(
                                movement -> ListedMovement.of(movement).writeTo(csv, days.zone()))));
    }

    private static DayRange daysOrThisMonth(ListFilters query, CurrentUser user) {
        DayRange days = DayRange.of(query, user.zone());
        YearMonth month = YearMonth.from(user.now().atZone(days.zone()));
        return days.isUnbounded() ? new DayRange(month.atDay(1), month.atEndOfMonth(), days.zone()) : days;
    }

    private static RefundFilter toFilter(ListFilters query, DayRange days) {
        return new RefundFilter(
                null,
                Set.of(),
                query.get("provider"),
                query.get("caller"),
                null,
                days.start(),
                days.end(),
                RefundFilter.Ids.ANY);
    }
}
