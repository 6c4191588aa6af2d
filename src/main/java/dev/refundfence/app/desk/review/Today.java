package dev.refundfence.app.desk.review;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DayRange;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.engine.report.DailyRefundTotals;
import dev.refundfence.engine.report.DailyRefundTotals.Outcome;
import dev.refundfence.engine.report.DailyRefundTotals.Sum;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Today's money movements, and the refunds of today that are not paid, as figures and as a bar for each hour. Templates call the public methods. */
final class Today {

    private static final int WIDTH_PER_HOUR = 10;
    private static final double HEIGHT = 40;

    /** From the bottom of a bar to its top. */
    private static final List<Outcome> SHOWN =
            List.of(Outcome.PAID, Outcome.ON_ITS_WAY, Outcome.STOPPED, Outcome.FAILED);

    private final CurrentUser user;
    private final DayRange day;
    private final long hours;
    private final boolean isCapped;
    private final List<Sum> sums;

    Today(DailyRefundTotals refunds, CurrentUser user) {
        LocalDate date = LocalDate.ofInstant(user.now(), user.zone());
        this.user = user;
        this.day = new DayRange(date, date, user.zone());
        Instant start = Objects.requireNonNull(day.start());
        Instant end = Objects.requireNonNull(day.end());
        // Not always 24, because of daylight saving time.
        this.hours = Duration.between(start, end).toHours();
        DailyRefundTotals.Day totals = refunds.read(user.scope(), start, end);
        this.isCapped = totals.isCapped();
        this.sums = totals.sums();
    }

    /** {@code outcome} selects the message {@code today.*} and the colour. {@code sums} has one amount for each currency. */
    record Figure(String outcome, int count, String sums) {}

    record Bar(String outcome, int x, double y, double height, int count) {}

    public List<Figure> figures() {
        return SHOWN.stream()
                .map(outcome -> {
                    List<Sum> own = sums.stream()
                            .filter(sum -> sum.outcome() == outcome)
                            .toList();
                    return new Figure(
                            outcome.word(),
                            Math.max(0, count(own, any -> true)),
                            user.sums(own, Sum::currency, Sum::minor));
                })
                .toList();
    }

    /** An hour's bars all stand on the x axis and overlap, the tallest at the back, so that they look stacked. */
    public List<Bar> bars() {
        List<Bar> bars = new ArrayList<>();
        int most = most();
        sums.stream().map(Sum::hour).distinct().sorted().forEach(hour -> {
            double top = 0;
            for (Outcome outcome : SHOWN) {
                int count = count(sums, sum -> sum.hour() == hour && sum.outcome() == outcome);
                if (count > 0) {
                    // At least one unit high, so that one failure among thousands of refunds still shows.
                    top += Math.max(1, (HEIGHT - SHOWN.size()) * count / most);
                    bars.addFirst(new Bar(outcome.word(), hour * WIDTH_PER_HOUR + 1, HEIGHT - top, top, count));
                }
            }
        });
        return bars;
    }

    /** The number of refunds in the busiest hour. */
    public int most() {
        return sums.stream().collect(Collectors.toMap(Sum::hour, Sum::count, Integer::sum)).values().stream()
                .max(Comparator.naturalOrder())
                .orElse(0);
    }

    public String viewBox() {
        return "0 0 " + hours * WIDTH_PER_HOUR + " " + HEIGHT;
    }

    /** Whether the day has more refunds than are counted. */
    public boolean isCapped() {
        return isCapped;
    }

    /** The search that has the same "Refunded". */
    public String link() {
        return day.addToFilters(new ListFilters(Map.of("when", "given_back"))).toUrl("/desk/find");
    }

    /** The search that lists the refunds of the other figures. */
    public String requestsLink() {
        return day.addToFilters(new ListFilters(Map.of())).toUrl("/desk/find");
    }

    private static int count(List<Sum> sums, Predicate<Sum> which) {
        return sums.stream().filter(which).mapToInt(Sum::count).sum();
    }
}
