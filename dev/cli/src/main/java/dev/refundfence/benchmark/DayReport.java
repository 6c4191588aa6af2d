package dev.refundfence.benchmark;

import dev.refundfence.benchmark.LimitedStripe.Call;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The results of {@link DayRun}, from the fake Stripe's own record of requests.
 *
 * @param endpointLimit in requests a second, until the sale
 * @param ourLimit the application's rate limit for all endpoints together
 * @param check from the start of the upload to the preview
 * @param refunds from the batch's start until the sale
 * @param sale while others take most of the limits, until the last line has reached Stripe
 * @param singleWaits the seconds from the request of each single refund until its send has reached Stripe
 */
record DayReport(
        int endpointLimit,
        int ourLimit,
        int lines,
        List<Call> calls,
        Period check,
        Period refunds,
        Period sale,
        Samples singleWaits,
        Money money) {

    /** The share of each limit that the sale leaves. */
    static final double SHARE_LEFT = 0.2;

    /** How the ids of the single refunds' payments begin. */
    static final String SINGLE_PREFIX = "pi_single";

    private static final Duration TIME_TO_SLOW_DOWN = Duration.ofSeconds(10);

    /** Between two {@link System#nanoTime} values. {@code cpuLoad} is the whole machine's, from 0 to 1. */
    record Period(long from, long until, double cpuLoad) {
        double seconds() {
            return (until - from) / 1e9;
        }
    }

    record Money(long paidTwice, long unpaid, long reviewsAndCases) {}

    boolean isMoneyRight() {
        return money.equals(new Money(0, 0, 0));
    }

    String text() {
        List<Call> checkCalls = callsIn(check.from(), check.until()).stream()
                .filter(call -> !call.text().contains(SINGLE_PREFIX))
                .toList();

        List<Call> refundCalls = callsIn(refunds.from(), refunds.until());
        long paid = refundCalls.stream()
                .filter(call -> call.isSend() && call.status() == 200)
                .count();
        List<Call> saleCalls = callsIn(sale.from() + TIME_TO_SLOW_DOWN.toNanos(), sale.until());
        return "| | measured | target |\n|---|--:|--:|\n"
                + row("**the check** of " + lines + " lines", "", round(check.seconds(), 1) + " s")
                + row("requests per line", "at most 0.1", round((double) checkCalls.size() / lines, 2))
                + row("lines per second", "", round(lines / check.seconds(), 1))
                + row("**the refunds**, from the batch's start until the sale", "", round(refunds.seconds(), 1) + " s")
                + row("refunds per second, including single refunds", "", round(paid / refunds.seconds(), 1))
                + row("share of what Stripe allows", "90 % or more", round(share(paid, refunds), 0) + " %")
                + row("requests per refund", "", round((double) refundCalls.size() / paid, 2))
                + row("requests rejected", "", describeRejections(refundCalls))
                + row("CPU usage", "", round(100 * refunds.cpuLoad(), 0) + " %")
                + row("**single refunds**, median time to reach Stripe", "", round(singleWaits.median(), 1) + " s")
                + row("slowest", "within 3 s", round(singleWaits.percentile(100), 1) + " s")
                + row("**the sale**, until the last refund", "", round(sale.seconds(), 1) + " s")
                + row("requests rejected after ten seconds", "under 10 %", describeRejections(saleCalls))
                + row("**paid twice**", "0", "" + money.paidTwice())
                + row("**unpaid**", "0", "" + money.unpaid())
                + row("**needed review**", "0", "" + money.reviewsAndCases())
                + String.format(
                        Locale.ROOT,
                        "%nStripe's limit: %d requests a second for each endpoint."
                                + " During the shop's sale, refunds can use %.0f %% of it."
                                + " Our configured limit: %d.%nRequests during the check: %s. During the refunds: %s.",
                        endpointLimit,
                        100 * SHARE_LEFT,
                        ourLimit,
                        describe(checkCalls),
                        describe(refundCalls));
    }

    private List<Call> callsIn(long from, long until) {
        return calls.stream()
                .filter(call -> call.nanoTime() - from >= 0 && until - call.nanoTime() > 0)
                .toList();
    }

    /** In percent of what one endpoint allows in that period. */
    private double share(long requests, Period period) {
        return 100.0 * requests / (endpointLimit * period.seconds());
    }

    private static String describeRejections(List<Call> calls) {
        long rejected = calls.stream().filter(Call::isRejected).count();
        return round(100.0 * rejected / calls.size(), 1) + " % (" + rejected + " of " + calls.size() + ")";
    }

    private static String round(double value, int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f", value);
    }

    private static Map<String, Long> countAnsweredByEndpoint(List<Call> calls) {
        return calls.stream()
                .filter(call -> !call.isRejected())
                .collect(Collectors.groupingBy(Call::endpoint, TreeMap::new, Collectors.counting()));
    }

    private static String describe(List<Call> calls) {
        return countAnsweredByEndpoint(calls).entrySet().stream()
                .map(count -> count.getValue() + " `" + count.getKey() + "`")
                .collect(Collectors.joining(", "));
    }

    private static String row(String title, String wanted, String measured) {
        return "| " + title + " | " + measured + " | " + wanted + " |\n";
    }
}
