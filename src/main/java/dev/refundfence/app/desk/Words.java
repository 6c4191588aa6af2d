package dev.refundfence.app.desk;

import dev.refundfence.core.Money;
import dev.refundfence.core.Worded;
import dev.refundfence.provider.ShownRefund;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.Hold;
import dev.refundfence.rules.Outflow;
import dev.refundfence.store.batch.Batch;
import dev.refundfence.store.batch.BatchReports.Total;
import dev.refundfence.store.batch.LineResult;
import dev.refundfence.store.job.LowBalances.LowBalance;
import dev.refundfence.store.job.WaitingRefunds;
import dev.refundfence.store.operations.Standstills.Standstill;
import dev.refundfence.store.query.RefundDetails.Refund;
import dev.refundfence.store.query.WorkList;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.Reviews.OpenReview;
import java.math.BigInteger;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** The desk's words in the {@linkplain Language#current reader's language}, from {@code desk/words*.properties}. Templates call it as {@code @words}. */
@Component("words")
final class Words {

    static final Messages MESSAGES = new Messages();

    /** The resolution that a cause's advice names, where it names one. */
    private static final Map<String, Resolution> USUAL = Map.of(
            "amount_mismatch",
            Resolution.LOOK_UP_AGAIN,
            "pending_too_long",
            Resolution.LOOK_UP_AGAIN,
            "provider_unreachable",
            Resolution.SEND_AGAIN,
            "internal_fault",
            Resolution.SEND_AGAIN,
            "refused_for_now",
            Resolution.SEND_AGAIN);

    static String say(String key, Object... arguments) {
        return MESSAGES.getMessage(key, arguments, Language.current().locale());
    }

    /** A code without words, such as a provider's own, is shown with spaces for its underscores. */
    static String of(String kind, String code, Object... arguments) {
        return has(kind, code) ? say(kind + "." + code, arguments) : code.replace('_', ' ');
    }

    static boolean has(String kind, String code) {
        return MESSAGES.has(kind + "." + code);
    }

    /** Joins whole sentences as the language does. Empty ones are left out. */
    static String sentences(String... sentences) {
        return Stream.of(sentences)
                .filter(sentence -> !sentence.isEmpty())
                .reduce((some, next) -> say("format.sentences", some, next))
                .orElse("");
    }

    static DateTimeFormatter format(String key) {
        return DateTimeFormatter.ofPattern(say(key), Language.current().locale());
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

    /** A batch's sums over all providers. */
    public static String totals(List<Total> totals, Reader reader) {
        return sums(totals.stream().map(Total::amount).toList(), reader);
    }

    /** Why a paused batch is paused, as a title. */
    public static String pause(Batch batch) {
        Batch.Pause pause = Objects.requireNonNull(batch.pause());
        return pause == Batch.Pause.LOW_BALANCE
                ? say("low_balance.title", provider(String.valueOf(batch.note())))
                : of("batch_pause", pause.word(), batch.changedBy());
    }

    /** For a code that is either a review reason or a failure code. */
    public static String failure(String code) {
        return has("cause", code) ? of("cause", code) : StringUtils.capitalize(of("failure", code));
    }

    /** What a line has in the first of these columns that it fills, shortened; empty if it fills none. */
    public static String cell(Batch batch, LineResult line, String... columns) {
        return Stream.of(columns)
                .filter(batch.header()::contains)
                .map(column -> line.cells().get(batch.header().indexOf(column)))
                .filter(cell -> !cell.isEmpty())
                .map(StringUtils::truncate)
                .findFirst()
                .orElse("");
    }

    /** Why a line of a batch is refused, and how to correct it. */
    public static Told fix(LineResult line) {
        String code = String.valueOf(line.code());
        if (has("fix", code)) {
            return Told.of(of("fix", code));
        }
        // The message begins with a column's name, which must keep its spelling.
        return has("request", code) ? Told.of(of("request", code)) : new Told(Told.gist(code), line.message() + ".");
    }

    /** {@code 5 refunds wait for €225.00}. */
    public static String missing(List<LowBalance> balances, Reader reader) {
        return missing("low_balance.missing", balances, reader);
    }

    /** The same for a count that may have stopped at its limit. */
    static String missingAtLeast(List<LowBalance> balances, Reader reader) {
        boolean isExact = balances.stream().mapToInt(LowBalance::refunds).sum() < WaitingRefunds.MOST;
        return missing(isExact ? "low_balance.missing" : "low_balance.missing_at_least", balances, reader);
    }

    private static String missing(String message, List<LowBalance> balances, Reader reader) {
        return say(
                message,
                balances.stream().mapToInt(LowBalance::refunds).sum(),
                sums(balances, LowBalance::currency, low -> BigInteger.valueOf(low.missingMinor()), reader));
    }

    /** A proposal's effect with the amount in its currency's form: {@code book €15.00} for {@code book 15.00 EUR}. */
    static String effect(String effect, Reader reader) {
        String[] words = effect.split(" ", -1);
        return words.length != 3
                ? of("effect", effect)
                : of("effect", words[0], reader.money(Long.parseLong(words[1].replace(".", "")), words[2]));
    }

    /** {@code €15.00 · Refund at the provider re_1 · Confirmed}. */
    public static String outflow(Outflow outflow, Reader reader) {
        Money amount = outflow.amount();
        return (amount == null ? say("common.amount_unknown") : reader.money(amount.minor(), amount.currency()))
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

    /** The code of what to do next. */
    public String step(String cause) {
        return switch (cause) {
            case "proposed", "held_approval" -> "approve";
            case "returned" -> "contact";
            case "paid_twice", "booking_differs", "not_paid_after_all", "exceeds_captured", "hint_unproven" -> "check";
            case "request_altered" -> "escalate";
            case "held_disputed" -> "held";
            case "insufficient_balance" -> "top_up";
            default -> "decide";
        };
    }

    /** What deciding many of this cause is called. */
    public String together(String cause) {
        if (cause.equals(WorkList.LOW_BALANCE)) {
            return say("low_balance.send_all");
        }
        return cause.equals(WaitingRefunds.RETURNED)
                ? say("needs_me.handle_together")
                : isApproval(cause) ? say("needs_me.approve_together") : say("needs_me.decide_together");
    }

    /** Whether this resolution is the usual one for this cause. */
    public boolean isUsual(String resolution, String cause) {
        return USUAL.get(cause) == Worded.parse(Resolution.class, resolution);
    }

    /** The operation key, or else which payment the entry is about. */
    public static String name(OpenReview item) {
        return Objects.requireNonNullElse(item.operationKey(), say("common.about_payment", item.paymentId()));
    }

    /** Whether we made this id up, because the provider's id of the refund is unknown. */
    public static boolean isLocal(@Nullable String providerRefundId) {
        return providerRefundId != null && providerRefundId.startsWith(ShownRefund.LOCAL);
    }

    /** A provider's configured name, with a capital, or as its customers know it. */
    public static String provider(String name) {
        return has("brand", name) ? of("brand", name) : StringUtils.capitalize(name);
    }

    /** {@code Stripe, Adyen}. */
    public String providers(List<Standstill> standstills) {
        return list(standstills.stream()
                .map(standstill -> provider(standstill.provider()))
                .distinct());
    }

    /** A refund's state, as its badge shows it. */
    public static String badge(Refund refund) {
        if (Cause.PAID_ANOTHER_WAY.word().equals(refund.failureCode())) {
            return "transferred";
        }
        return refund.state().equals("ready") && refund.nextRunAt() == null ? "held" : refund.state();
    }

    public String badgeText(String badge) {
        return of("badge", badge.matches("ready|running") ? "on_its_way" : badge);
    }

    public String badgeClass(String badge) {
        return switch (badge) {
            case "succeeded", "transferred" -> "badge good";
            case "failed", "returned" -> "badge bad";
            case "manual_review", "held" -> "badge warn";
            case "ready", "running" -> "badge busy";
            default -> "badge";
        };
    }

    public String roles(List<String> roles) {
        return list(roles.stream().map(role -> of("role", role)));
    }

    static String list(Stream<String> items) {
        return items.reduce((some, next) -> say("format.list", some, next)).orElse("");
    }

    /** Whether the next step for this cause is an approval. */
    public boolean isApproval(String cause) {
        return cause.equals(OpenReview.PROPOSED) || cause.equals(WaitingRefunds.HELD + Hold.APPROVAL.word());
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
