package dev.refundfence.app.desk;

import dev.refundfence.app.operator.ApprovalService.LineResult;
import dev.refundfence.core.Money;
import dev.refundfence.http.ProblemException;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.Hold;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Approvals.Waiting;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Plain words for stored codes, from {@code desk/words.properties}. Templates call it as {@code @words}. */
@Component("words")
final class Words {

    private static final ResourceBundle WORDS = ResourceBundle.getBundle("desk.words", Locale.ROOT);

    /** A code without words, such as a provider's own, is shown with spaces for its underscores. */
    static String of(String kind, String code) {
        return WORDS.containsKey(kind + "." + code) ? WORDS.getString(kind + "." + code) : code.replace('_', ' ');
    }

    static String refusal(ProblemException refused, Reader reader) {
        String key = "refusal." + refused.problem().code();
        Duration wait = Objects.requireNonNullElse(refused.retryAfter(), Duration.ZERO);
        return WORDS.containsKey(key)
                ? WORDS.getString(key).replace("%s", reader.age(wait.plusSeconds(1)))
                : ErrorPages.sentence(refused.problem().detail());
    }

    /** Why a request for a refund is refused, and what to do. */
    static String refusal(LineResult refused) {
        String key = "request." + refused.code();
        return WORDS.containsKey(key) ? WORDS.getString(key) : ErrorPages.sentence(String.valueOf(refused.detail()));
    }

    /** {@code €45.00 + US$10.00}. */
    static String sums(List<Money> amounts, Reader reader) {
        return sums(amounts, Money::currency, amount -> BigInteger.valueOf(amount.minor()), reader);
    }

    /** No sum overflows: a provider may report any amount. */
    static <T> String sums(List<T> items, Function<T, String> currency, Function<T, BigInteger> minor, Reader reader) {
        return items.stream()
                .collect(Collectors.toMap(currency, minor, BigInteger::add, TreeMap::new))
                .entrySet()
                .stream()
                .map(sum -> reader.sum(sum.getValue(), sum.getKey()))
                .collect(Collectors.joining(" + "));
    }

    /** A proposal's effect with the amount in its currency's form: {@code book €15.00} for {@code book 15.00 EUR}. */
    static String effect(String effect, Reader reader) {
        String[] words = effect.split(" ", -1);
        return words.length != 3
                ? effect
                : words[0] + " " + reader.money(Long.parseLong(words[1].replace(".", "")), words[2]);
    }

    /** {@code €15.00 · Refund at the provider re_1 · Confirmed}. */
    public static String outflow(PaymentBooks.Entry outflow, Reader reader) {
        Money amount = outflow.amount();
        return (amount == null ? "Amount unknown" : reader.money(amount.minor(), amount.currency()))
                + " · " + of("kind", outflow.kind().word())
                + (outflow.kind() == Outflow.Kind.UNEXPLAINED ? "" : " " + outflow.reference())
                + " · " + of("state", outflow.state().word());
    }

    /** For templates, which cannot call {@link #of}. */
    public String word(String kind, String code) {
        return of(kind, code);
    }

    public String cause(String cause) {
        return of("cause", cause);
    }

    /** What to do next, in one word. */
    public String step(String cause) {
        return WORDS.containsKey("step." + cause) ? of("step", cause) : "Decide";
    }

    /** What deciding many of this cause is called. */
    public String together(String cause) {
        return (cause.equals(WorkList.RETURNED) ? "Handle" : isApproval(cause) ? "Approve" : "Decide") + " together";
    }

    /** Whether this resolution is the usual one for this cause. */
    public boolean isUsual(String resolution, String cause) {
        return of("usual", cause).equals(resolution);
    }

    /** The operation key, or else which payment the entry is about. */
    public static String name(WorkList.Item item) {
        return Objects.requireNonNullElse(item.operationKey(), "payment " + item.paymentId());
    }

    /** A provider's configured name, with a capital. */
    public static String provider(String name) {
        return StringUtils.capitalize(name);
    }

    /** A refund's state, as its badge shows it. */
    public static String badge(Refund refund) {
        if (Cause.PAID_ANOTHER_WAY.word().equals(refund.failureCode())) {
            return "transferred";
        }
        return refund.state().equals("ready") && refund.nextRunAt() == null ? "held" : refund.state();
    }

    /** The value by which a form names a refund that waits for approval. */
    public String seen(Waiting refund) {
        return ApprovalController.Seen.of(refund).value();
    }

    /** Whether the next step for this cause is an approval. */
    public boolean isApproval(String cause) {
        return cause.equals(WorkList.PROPOSED) || cause.equals(WorkList.HELD + Hold.APPROVAL.word());
    }

    public String advice(String cause) {
        return of("advice", cause);
    }

    public String outcome(String outcome) {
        return of("outcome", outcome);
    }

    public String choice(String resolution) {
        return of("choice", resolution);
    }
}
