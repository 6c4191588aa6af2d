package dev.refundfence.app.desk.report;

import dev.refundfence.app.desk.page.CsvExports;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DayRange;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.desk.page.RefundNames;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.engine.report.MovementEntry;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundFilter;
import dev.refundfence.engine.report.RefundFilter.Ids;
import dev.refundfence.engine.report.RefundQueries.RefundWithExtras;
import dev.refundfence.engine.report.RefundSearch;
import dev.refundfence.engine.report.RefundSearch.FoundPayment;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.MovementType;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.refund.RefundState;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/**
 * Finds refunds, payments and batch lines, and adds up and exports the refunds. Filtered by refund date, it lists money movements instead. The searched text may be personal, so the form posts it as {@code q}, and every
 * address carries it encrypted, as {@code search}. A link may give an id as {@code q}.
 */
@Controller
public class FindController {

    private static final String PATH = "/desk/find";
    private static final int PAGE_SIZE = 50;
    private static final int MAX_PAYMENTS_OF_AMOUNT = 20;
    private static final List<String> FILTER_NAMES = List.of(
            "q",
            "search",
            "state",
            "provider",
            "caller",
            "batch",
            "currency",
            "when",
            "from",
            "to",
            "zone",
            "after",
            "sums");
    // Leaves out email addresses and names, which must not get into the URL of the lookup.
    private static final Pattern MAY_BE_PROVIDER_ID = Pattern.compile("(?=.*[\\d_])[\\w/:-]+");
    private static final List<String> CSV_COLUMNS = List.of(
            "caller",
            "operation_key",
            "payment_id",
            "state",
            "amount",
            "currency",
            "booked_amount",
            "booked_currency",
            "asked_at",
            "closed_at",
            "provider",
            "provider_refund_id",
            "bank_reference",
            "failure_code",
            "reason");

    private final RefundSearch search;
    private final Movements movements;
    private final LineSearch lines;
    private final RejectedRequests rejected;
    private final Providers providers;
    private final CsvExports exports;
    private final SearchTokens tokens;

    FindController(
            RefundSearch search,
            Movements movements,
            LineSearch lines,
            RejectedRequests rejected,
            Providers providers,
            CsvExports exports,
            SearchTokens tokens) {
        this.lines = lines;
        this.rejected = rejected;
        this.tokens = tokens;
        this.search = search;
        this.movements = movements;
        this.providers = providers;
        this.exports = exports;
    }

    /** Reads nothing from the database, because a POST gets the connections of requests that write. */
    @PostMapping(PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String submit(@RequestParam Map<String, String> fields, CurrentUser user) {
        Map<String, String> parameters = new LinkedHashMap<>(fields);
        parameters.remove("_csrf");
        return "redirect:" + parseFilters(parameters, user).toUrl(PATH);
    }

    @GetMapping(PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView find(@RequestParam Map<String, String> parameters, CurrentUser user) {
        ListFilters given = parseFilters(parameters, user);
        String text = searchedText(given, user);
        ModelMap model = new ModelMap();
        DayRange days = DayRange.of(given, user.zone());
        ListFilters query = days.addToFilters(given).with("after", "").with("sums", "");
        RefundFilter filter = toRefundFilter(text, query, days);
        PageCursor after = given.after();
        // Read before the refunds, so that a request that is accepted in between is not missing from both.
        List<RejectedRequest> rejections =
                text == null || after != null ? List.of() : rejected.search(user.scope(), text);
        boolean isByRefundDate = isByRefundDate(query);
        RefundSearch.Page page = isByRefundDate
                ? new RefundSearch.Page(List.of(), null)
                : search.page(user.scope(), filter, after, PAGE_SIZE);
        Movements.Page moved = isByRefundDate
                ? movements.page(user.scope(), filter, Movements.Order.NEWEST_FIRST, after, PAGE_SIZE)
                : new Movements.Page(List.of(), null);
        PageCursor next = isByRefundDate ? moved.next() : page.next();
        List<MovementEntry> external = isByRefundDate || after != null
                ? List.of()
                : movements.externalOfAmount(user.scope(), filter, MAX_PAYMENTS_OF_AMOUNT);
        List<StoredPayment> payments =
                text == null || after != null ? List.of() : search.paymentsMatchingText(user.scope(), text);
        // One extra payment shows whether there are more.
        List<FoundPayment> ofAmount =
                after != null ? List.of() : search.paymentsOfAmount(user.scope(), filter, MAX_PAYMENTS_OF_AMOUNT + 1);
        List<RefundDetails.Refund> refunds =
                page.items().stream().map(RefundWithExtras::refund).toList();
        LineSearch.Matches matches = text == null || after != null
                ? LineSearch.Matches.NONE
                : lines.search(user.scope(), text, search.possibleIds(text));
        List<FoundLine> otherLines = withoutListedRefunds(matches.lines(), refunds);
        boolean isOnlyText = given.with("zone", "").values().keySet().equals(Set.of("search"));
        // An amount does not identify an order, and 12800 can be both an order number and a price. So the operator
        // chooses.
        String onlyMatch = isOnlyText
                        && next == null
                        && matches.isComplete()
                        && ofAmount.isEmpty()
                        && external.isEmpty()
                        && rejections.isEmpty()
                ? linkToOnlyMatch(payments, refunds, otherLines, user)
                : null;
        if (onlyMatch != null) {
            return new ModelAndView("redirect:" + onlyMatch);
        }
        model.addAttribute("query", query)
                .addAttribute("text", text)
                .addAttribute("isOnlyText", isOnlyText)
                .addAttribute(
                        "providerId",
                        text != null && MAY_BE_PROVIDER_ID.matcher(text).matches() ? text : null)
                .addAttribute("metadataFields", search.metadataFields())
                .addAttribute("payments", payments)
                .addAttribute(
                        "ofAmount",
                        ofAmount.stream().limit(MAX_PAYMENTS_OF_AMOUNT).toList())
                .addAttribute("hasAllOfAmount", ofAmount.size() <= MAX_PAYMENTS_OF_AMOUNT)
                .addAttribute("days", days)
                .addAttribute("givenBack", isByRefundDate)
                .addAttribute("movements", withoutEarlierRefunds(moved.items()))
                .addAttribute("external", external)
                .addAttribute("shortcuts", periodLinks(user))
                .addAttribute(
                        "isFiltered",
                        !query.with("search", "").with("zone", "").values().isEmpty()
                                && !periodLinks(user).containsValue(query.toUrl(PATH)))
                .addAttribute("providers", providers.names())
                .addAttribute("callers", search.callers(user.scope()))
                .addAttribute("rejected", rejections)
                .addAttribute("lines", otherLines)
                .addAttribute("hasAllLines", matches.isComplete())
                .addAttribute("refunds", refunds)
                .addAttribute("names", RefundNames.ofRefunds(user.scope(), lines, refunds))
                .addAttribute(
                        "reasons",
                        page.items().stream()
                                .map(found -> found.extras().reason())
                                .toList())
                .addAttribute("isFirst", after == null)
                .addAttribute(
                        "older", next == null ? null : query.withCursor(next).toUrl(PATH))
                .addAttribute(
                        "searchedTo",
                        next != null && page.items().size() + moved.items().size() < PAGE_SIZE
                                ? next.sortTime()
                                : null);
        boolean onlyIfQuick = given.get("sums") == null;
        if (after == null && isByRefundDate) {
            model.addAttribute("moved", movements.totals(user.scope(), filter, onlyIfQuick));
        } else if (after == null) {
            model.addAttribute("totals", search.sums(user.scope(), filter, onlyIfQuick));
        }
        return new ModelAndView("find", model);
    }

    /** The filters, with a text that is given as {@code q} encrypted. */
    private ListFilters parseFilters(Map<String, String> parameters, CurrentUser user) {
        // A token is longer than a filter may be.
        Map<String, String> others = new LinkedHashMap<>(parameters);
        String token = Objects.requireNonNullElse(others.remove("search"), "");
        ListFilters given = ListFilters.of(others, FILTER_NAMES);
        String text = given.get("q");
        return given.with("q", "").with("search", text == null ? token : tokens.encrypt(text, user));
    }

    private @Nullable String searchedText(ListFilters query, CurrentUser user) {
        String token = query.get("search");
        return token == null ? null : tokens.decrypt(token, user);
    }

    private static List<FoundLine> withoutListedRefunds(List<FoundLine> found, List<RefundDetails.Refund> refunds) {
        List<RefundKey> listed = refunds.stream().map(RefundDetails.Refund::key).toList();
        return found.stream()
                .filter(line ->
                        line.refund() == null || !listed.contains(line.refund().key()))
                .toList();
    }

    /**
     * Null unless all matches belong to one payment. The link is to that payment's page, or to the page of a refund or a batch line if the
     * text has found only that, as a bank reference or an email address does.
     */
    private static @Nullable String linkToOnlyMatch(
            List<StoredPayment> payments, List<RefundDetails.Refund> refunds, List<FoundLine> lines, CurrentUser user) {
        if (payments.isEmpty() && refunds.isEmpty()) {
            return lines.size() == 1 ? user.lineLink(lines.getFirst().position()) : null;
        }
        if (payments.isEmpty() && lines.isEmpty() && refunds.size() == 1) {
            RefundDetails.Refund refund = refunds.getFirst();
            return user.refundLink(refund.caller(), refund.operationKey());
        }
        List<String> links = Stream.concat(
                        payments.stream()
                                .map(StoredPayment::payment)
                                .map(payment ->
                                        user.paymentLink(payment.caller().value(), payment.paymentId())),
                        refunds.stream().map(refund -> user.paymentLink(refund.caller(), refund.paymentId())))
                .distinct()
                .toList();
        boolean hasLineOfOtherPayment = lines.stream().anyMatch(found -> {
            String paymentId = found.line().paymentId();
            return paymentId == null
                    || !links.contains(user.paymentLink(found.batch().caller().value(), paymentId));
        });
        return links.size() == 1 && !hasLineOfOtherPayment ? links.getFirst() : null;
    }

    @GetMapping(PATH + ".csv")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    void export(@RequestParam Map<String, String> parameters, CurrentUser user, HttpServletResponse response)
            throws IOException {
        ListFilters query = parseFilters(parameters, user);
        String text = searchedText(query, user);
        DayRange days = DayRange.of(query, user.zone());
        RefundFilter filter = toRefundFilter(text, query, days);
        boolean isByRefundDate = isByRefundDate(query);
        exports.export(
                user,
                "refunds",
                // The audit log keeps the filters for ever, so it gets no text that an erasure would have to find.
                query.with("search", text == null ? "" : "hidden"),
                response,
                CSV_COLUMNS,
                csv -> {
                    if (isByRefundDate) {
                        movements.forEachPage(
                                user.scope(),
                                filter,
                                Movements.Order.NEWEST_FIRST,
                                page -> write(csv, page, days.zone()));
                    } else {
                        search.forEach(user.scope(), filter, found -> csv.row(csvCells(found, days.zone())));
                    }
                });
    }

    /** A refund that another system made was only declared in this period, and is not part of "Refunded". */
    private static List<MovementEntry> withoutEarlierRefunds(List<MovementEntry> movements) {
        return movements.stream()
                .filter(movement ->
                        movement.kind() != MovementKind.EARLIER_REFUND || movement.type() == MovementType.RETURNED)
                .toList();
    }

    /** Writes movements in the columns of refunds, so that {@code booked_amount} adds up to the page's "Refunded". */
    private void write(CsvWriter csv, List<MovementEntry> page, ZoneId zone) {
        Function<MovementEntry, @Nullable RefundWithExtras> refunds = search.refundsOf(page);
        for (MovementEntry movement : withoutEarlierRefunds(page)) {

            RefundWithExtras found = refunds.apply(movement);
            RefundDetails.Refund refund = found == null ? null : found.refund();
            BigDecimal amount = CsvExports.amount(movement.amountMinor(), movement.currency());
            csv.row(
                    movement.caller(),
                    movement.operationKey(),
                    movement.paymentId(),
                    refund == null ? movement.kind().word() : refund.state().word(),
                    refund == null
                            ? amount
                            : CsvExports.amount(
                                    Long.signum(movement.amountMinor()) * refund.amountMinor(), refund.currency()),
                    refund == null ? movement.currency() : refund.currency(),
                    amount,
                    movement.currency(),
                    refund == null ? null : CsvExports.time(refund.createdAt(), zone),
                    CsvExports.time(movement.recordedAt(), zone),
                    movement.provider(),
                    movement.providerReference(),
                    refund == null ? null : refund.bankReference(),
                    refund == null ? null : refund.failureCode(),
                    found == null ? null : found.extras().reason());
        }
    }

    private static @Nullable Object[] csvCells(RefundWithExtras found, ZoneId zone) {
        RefundDetails.Refund refund = found.refund();
        Money booked = refund.movedMinor() == null
                ? null
                : new Money(refund.movedMinor(), Objects.requireNonNullElse(refund.movedCurrency(), refund.currency()));
        return new @Nullable Object[] {
            refund.caller(),
            refund.operationKey(),
            refund.paymentId(),
            refund.state().word(),
            CsvExports.amount(new Money(refund.amountMinor(), refund.currency())),
            refund.currency(),
            CsvExports.amount(booked),
            booked == null ? null : booked.currency(),
            CsvExports.time(refund.createdAt(), zone),
            CsvExports.time(refund.closedAt(), zone),
            refund.provider(),
            refund.providerRefundId(),
            refund.bankReference(),
            refund.failureCode(),
            found.extras().reason()
        };
    }

    private static boolean isByRefundDate(ListFilters query) {
        return Boolean.TRUE.equals(query.parse("when", Map.of("asked", false, "given_back", true)::get, "filter.when"));
    }

    private static RefundFilter toRefundFilter(@Nullable String text, ListFilters query, DayRange days) {
        Set<RefundState> states = query.parse(
                "state",
                word -> RefundState.of(word) == RefundState.READY
                        ? Set.of(RefundState.READY, RefundState.RUNNING)
                        : Set.of(RefundState.of(word)),
                "filter.offered");
        String currency = query.parse(
                "currency",
                code -> Money.isCurrency(code.toUpperCase(Locale.ROOT)) ? code.toUpperCase(Locale.ROOT) : null,
                "filter.currency");

        return new RefundFilter(
                text,
                states == null ? Set.of() : states,
                query.get("provider"),
                query.get("caller"),
                currency,
                days.start(),
                days.end(),
                new Ids(null, null, null, query.parse("batch", Long::valueOf, "filter.batch")));
    }

    /**
     * Links to the refunds paid today, yesterday, this month and last month. They have fixed dates, so a bookmark of Today keeps showing
     * the day it was made.
     */
    public static Map<String, String> periodLinks(CurrentUser user) {
        return periodLinks(PATH, new ListFilters(Map.of("when", "given_back")), user);
    }

    /** The same four periods for another page, which keeps its other {@code filters}. */
    static Map<String, String> periodLinks(String path, ListFilters filters, CurrentUser user) {
        LocalDate today = LocalDate.ofInstant(user.now(), user.zone());
        LocalDate first = today.withDayOfMonth(1);
        BiFunction<LocalDate, LocalDate, String> link = (from, to) ->
                new DayRange(from, to, user.zone()).addToFilters(filters).toUrl(path);
        Map<String, String> shortcuts = new LinkedHashMap<>();
        shortcuts.put("today", link.apply(today, today));
        shortcuts.put("yesterday", link.apply(today.minusDays(1), today.minusDays(1)));
        shortcuts.put("this_month", link.apply(first, first.plusMonths(1).minusDays(1)));
        shortcuts.put("last_month", link.apply(first.minusMonths(1), first.minusDays(1)));
        return shortcuts;
    }
}
