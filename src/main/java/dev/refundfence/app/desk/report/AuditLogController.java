package dev.refundfence.app.desk.report;

import dev.refundfence.app.desk.page.CsvExports;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DayRange;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.AuditLog.Entry;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

@Controller
class AuditLogController {

    private static final String PATH = "/desk/audit";
    private static final int PAGE_SIZE = 40;
    private static final int EXPORT_PAGE_SIZE = 1_000;
    private static final List<String> FILTER_NAMES = List.of("who", "action", "key", "from", "to", "zone", "after");
    private static final List<String> CSV_COLUMNS = List.of(
            "at",
            "operator",
            "action",
            "detail",
            "caller",
            "operation_key",
            "amount",
            "currency",
            "reason",
            "evidence",
            "payment_id");

    private static final List<String> ACTIONS = Stream.of(OperatorActions.Kind.values())
            .map(OperatorActions.Kind::word)
            .toList();

    private final AuditLog log;
    private final CsvExports exports;
    private final List<String> operators;

    AuditLogController(AuditLog log, CsvExports exports, RefundsProperties properties) {
        this.log = log;
        this.exports = exports;
        this.operators = properties.operators().stream()
                .map(operator -> operator.personOrLoginName())
                .distinct()
                .sorted()
                .toList();
    }

    @GetMapping(PATH)
    @PreAuthorize("hasRole('VIEWER')")
    String list(@RequestParam Map<String, String> parameters, CurrentUser user, Model model) {
        ListFilters given = ListFilters.of(parameters, FILTER_NAMES);
        DayRange days = DayRange.of(given, user.zone());
        ListFilters query = days.addToFilters(given).with("after", "");
        // One extra entry shows whether another page follows.
        List<Entry> entries = log.page(toLogFilter(query, days), given.after(), PAGE_SIZE + 1);
        model.addAttribute("query", query)
                .addAttribute("days", days)
                .addAttribute("actions", ACTIONS)
                .addAttribute("operators", operators)
                .addAttribute("entries", entries.stream().limit(PAGE_SIZE).toList())
                .addAttribute("lines", log.linesOf(entries))
                .addAttribute("isFirst", given.after() == null)
                .addAttribute(
                        "older",
                        entries.size() > PAGE_SIZE
                                ? query.withCursor(entries.get(PAGE_SIZE - 1).cursor())
                                        .toUrl(PATH)
                                : null);
        return "audit";
    }

    @GetMapping(PATH + ".csv")
    @PreAuthorize("hasRole('VIEWER')")
    void export(@RequestParam Map<String, String> parameters, CurrentUser user, HttpServletResponse response)
            throws IOException {
        ListFilters query = ListFilters.of(parameters, FILTER_NAMES);
        DayRange days = DayRange.of(query, user.zone());
        AuditLog.Filter filter = toLogFilter(query, days);
        exports.export(user, "audit-log", query, response, CSV_COLUMNS, csv -> {
            List<Entry> batch = log.page(filter, null, EXPORT_PAGE_SIZE);
            while (!batch.isEmpty()) {
                Map<Long, AuditLog.Line> withdrawn =
                        log.linesOf(batch.stream().filter(Entry::withdrawsLine).toList());
                batch.forEach(entry -> writeRow(csv, entry, withdrawn.get(entry.id()), days.zone()));
                batch = log.page(filter, batch.getLast().cursor(), EXPORT_PAGE_SIZE);
            }
        });
    }

    /** {@code withdrawn} is the line that the action has cancelled; null for other actions. */
    private static void writeRow(CsvWriter csv, Entry entry, AuditLog.@Nullable Line withdrawn, ZoneId zone) {
        Money amount = withdrawn == null ? entry.amount() : withdrawn.amount();
        csv.row(
                CsvExports.time(entry.at(), zone),
                entry.operator(),
                entry.action(),
                withdrawn == null ? entry.detail() : describe(withdrawn),
                entry.caller(),
                entry.operationKey(),
                CsvExports.amount(amount),
                amount == null ? null : amount.currency(),
                entry.reason(),
                entry.evidence(),
                withdrawn == null ? entry.paymentId() : withdrawn.paymentId());
    }

    private static String describe(AuditLog.Line line) {
        return "batch " + line.batchId() + ", line " + line.number()
                + (line.orderNumber() == null ? "" : ", order " + line.orderNumber());
    }

    private static AuditLog.Filter toLogFilter(ListFilters query, DayRange days) {
        String action = query.parse("action", word -> ACTIONS.contains(word) ? word : null, "filter.offered");
        return new AuditLog.Filter(query.get("who"), action, query.get("key"), days.start(), days.end());
    }
}
