package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.core.Money;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.types.HoldReason;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The operator who has requested the page, with the methods that format amounts, times and links for them. Templates
 * call the public methods.
 *
 * @param name the operator's name; empty before the login
 * @param roles the operator's current roles, which may have changed since the login
 * @param inRecoveryMode whether recovery mode is on, in which nothing can be refunded or decided
 * @param now when the request arrived
 */
public record CurrentUser(
        String name, List<String> roles, Scope scope, boolean inRecoveryMode, ZoneId zone, Instant now) {

    /** The name of the request attribute that holds the user. Templates see it as a variable. */
    public static final String ATTRIBUTE = "user";

    private static final DateTimeFormatter TIME_OF_DAY = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ENGLISH);
    private static final DateTimeFormatter UTC_FORMAT = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    public Language language() {
        return Language.current();
    }

    public boolean isLoggedIn() {
        return !name.isEmpty();
    }

    /** Whether the operator may see only some calling services' refunds. Pages about the whole installation are then closed to them. */
    public boolean isLimited() {
        return scope.isLimited();
    }

    public boolean hasRole(String role) {
        return roles.contains(role);
    }

    /** Whether to offer an action that needs this role, and that recovery mode would reject. */
    public boolean canAct(String role) {
        return hasRole(role) && !inRecoveryMode;
    }

    /**
     * Formats an amount in minor units, the same in every language: {@code €15.00}, {@code JP¥1,500}, {@code KWD
     * 1.500}, {@code NT$1,500}. The symbols are those of the British locale, in which no two currencies share one.
     */
    public String money(long minor, String currency) {
        return sum(BigInteger.valueOf(minor), currency);
    }

    /** Like {@link #money}, for a sum that may not fit into a long. */
    public String sum(BigInteger minor, String currency) {
        Currency unit = Currency.getInstance(currency);
        int decimals = Math.max(0, unit.getDefaultFractionDigits());
        // Prices in Taiwan are whole dollars, although ISO 4217 gives them two decimals.
        boolean isWhole = currency.equals(AmountField.TAIWAN_DOLLAR)
                && minor.mod(BigInteger.TEN.pow(decimals)).signum() == 0;
        String symbol = unit.getSymbol(Locale.UK);
        return (minor.signum() < 0 ? "-" : "")
                + symbol
                + (symbol.matches(".*\\p{L}") ? "\u00a0" : "")
                + String.format(
                        Locale.UK, "%,." + (isWhole ? 0 : decimals) + "f", new BigDecimal(minor, decimals).abs());
    }

    /** One sum for each currency: {@code €45.00 + US$10.00}. */
    public String sums(List<Money> amounts) {
        return sums(amounts, Money::currency, amount -> BigInteger.valueOf(amount.minor()));
    }

    /** Adds the items up by currency. It uses BigInteger, because a provider may report amounts whose sum overflows. */
    public <T> String sums(List<T> items, Function<T, String> currency, Function<T, BigInteger> minor) {
        return items.stream()
                .collect(Collectors.toMap(currency, minor, BigInteger::add, TreeMap::new))
                .entrySet()
                .stream()
                .map(sum -> sum(sum.getValue(), sum.getKey()))
                .collect(Collectors.joining(" + "));
    }

    public String count(long number) {
        return String.format(Locale.UK, "%,d", number);
    }

    /** Formats a count from a query that stops counting at {@code most}. A count that has reached it gets a plus sign: {@code 1,000+}. */
    public String count(long number, long most) {
        return number < most ? count(number) : count(number) + "+";
    }

    public String time(Instant time) {
        return Messages.dateFormat("format.time").format(time.atZone(zone));
    }

    public String timeWithSeconds(Instant time) {
        return Messages.dateFormat("format.moment").format(time.atZone(zone));
    }

    public String day(Instant time) {
        return Messages.dateFormat("format.day").format(time.atZone(zone));
    }

    public String timeOfDay(Instant time) {
        return TIME_OF_DAY.format(time.atZone(zone));
    }

    public String utc(Instant time) {
        return UTC_FORMAT.format(time);
    }

    /** Formats a duration in its largest useful unit: {@code 40 s}, {@code 5 min}, {@code 30 h}, {@code 3 days}. */
    public String duration(Duration time) {
        if (time.toMinutes() < 1) {
            return message("age.seconds", Math.max(0, time.toSeconds()));
        }
        if (time.toHours() < 2) {
            return message("age.minutes", time.toMinutes());
        }
        return time.toDays() < 2 ? message("age.hours", time.toHours()) : message("age.days", time.toDays());
    }

    public String timeSince(Instant time) {
        return duration(Duration.between(time, now));
    }

    public String timeUntil(Instant time) {
        return duration(Duration.between(now, time));
    }

    public String refundLink(String caller, String key) {
        return "/desk/refund?caller=" + encode(caller) + "&key=" + encode(key);
    }

    public String paymentLink(String caller, String paymentId) {
        return "/desk/payment?caller=" + encode(caller) + "&id=" + encode(paymentId);
    }

    /** The payment's page, with its form set to make a refund from this inbox item. */
    public String refundItemLink(String caller, String paymentId, String item) {
        return paymentLink(caller, paymentId) + "&item=" + encode(item);
    }

    public String lineLink(FoundLine.Position position) {
        return "/desk/batch/line?id=" + position.batchId() + "&line=" + position.line();
    }

    /** The page on which the inbox entry is dealt with: that of its approval, of its refund, or of its payment. */
    public String inboxItemLink(OpenReview item) {
        String key = item.operationKey();
        if (key != null && InboxCause.of(item.cause()).equals(new InboxCause.Held(HoldReason.APPROVAL))) {
            return "/desk/approval?caller=" + encode(item.caller()) + "&key=" + encode(key);
        }
        return key == null ? paymentLink(item.caller(), item.paymentId()) : refundLink(item.caller(), key);
    }

    public static String encode(String parameter) {
        return URLEncoder.encode(parameter, StandardCharsets.UTF_8);
    }
}
