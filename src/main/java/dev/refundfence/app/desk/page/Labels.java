package dev.refundfence.app.desk.page;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.report.RefundDetails.Refund;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.ResolutionRules;
import dev.refundfence.engine.review.rules.ReviewState.ExternalMoney;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.refund.RefundState;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Builds labels in the current user's language. Templates call the public methods as {@code @labels}. */
@Component("labels")
public final class Labels {

    private static final int MAX_CELL_LENGTH = 100;

    private static final int MAX_SELLERS_NAMED = 10;

    /** A provider's brand name, or else its configured name with a capital. */
    public static String provider(String name) {
        return Messages.exists("brand." + name) ? message("brand." + name) : StringUtils.capitalize(name);
    }

    public static String providers(List<String> names) {
        return joinAsList(names.stream().distinct().map(Labels::provider));
    }

    public static String roles(List<String> roles) {
        return joinAsList(roles.stream().map(role -> message("role." + role)));
    }

    private static String joinAsList(Stream<String> items) {
        return items.reduce((some, next) -> message("format.list", some, next)).orElse("");
    }

    /** Why a refund has failed, as a clause. Codes that mean the same share a message, and an unknown code gets a general one. */
    public static String failureReason(@Nullable String code) {
        String meaning = switch (code) {
            case null -> "other";
            case "cancelled", "merchant_request" -> "canceled";
            case "capture_fully_refunded" -> "charge_already_refunded";
            case "refund_amount_exceeded", "amount_declined" -> "amount_too_large";
            case "refund_amount_too_low" -> "amount_too_small";
            case "refund_time_limit_exceeded" -> "refund_window_expired";
            case "partial_refund_not_allowed" -> "partial_refund_declined";
            case "expired_card" -> "expired_or_canceled_card";
            default -> code;
        };
        return Messages.firstOf("failure." + meaning, "failure.other");
    }

    /** As above, but names what was left of the payment if the request was too large. */
    public static String whyFailed(Refund refund, CurrentUser user) {
        Long leftMinor = refund.refundableMinor();
        return leftMinor == null
                ? failureReason(refund.failureCode())
                : message("summary.only_left", user.money(leftMinor, refund.currency()));
    }

    /** Selects the message {@code badge.*} for a refund in a list. The refund's own page shows the more exact {@code MoneyStatus}. */
    public static String badge(Refund refund) {
        // Its stored state is in doubt, for example because its manual payout was dismissed.
        if (refund.hasOpenCase()) {
            return RefundState.MANUAL_REVIEW.word();
        }

        if (refund.state() == RefundState.READY && refund.nextRunAt() == null) {
            return "held";
        }
        // Both open states have the same badge, and are counted together.
        return (refund.state() == RefundState.RUNNING ? RefundState.READY : refund.state()).word();
    }

    /** The CSS class of a status's badge. */
    public static String tone(MoneyStatus status) {
        return switch (status) {
            case SCHEDULED, DELAYED, AWAITING_CAPTURE, PENDING, OUTCOME_UNKNOWN -> "busy";
            case REFUNDED, REFUNDED_EARLIER, REFUNDED_ANEW, TRANSFERRED, ALREADY_PAID -> "good";
            case MAYBE_PAID_TWICE, UNPAID_AFTER_ALL, FAILED, RETURNED -> "bad";
            case CANCELLING, CANCELLED, REPLACED, HANDLED -> "";
            default -> "warn";
        };
    }

    /** Selects a decision's messages {@code choice.*}, {@code money.*} and {@code books.*}. See {@link OfferedDecision#pays}. */
    public static String wording(Resolution resolution, boolean pays) {
        return switch (resolution) {
            case PAID_ANOTHER_WAY -> pays ? resolution.word() : "payout_was_made";
            case BOTH_OWED -> pays ? resolution.word() : "still_owed";
            default -> resolution.word();
        };
    }

    /** Those of the outflows that this decision can confirm or dismiss. */
    public static List<OutflowEntry> changedBy(Resolution resolution, List<OutflowEntry> outflows) {
        return outflows.stream()
                .filter(entry -> ResolutionRules.wouldChangeOutflow(resolution, entry.outflow()))
                .toList();
    }

    /** The provider's or our ID of an outflow; null if it has none that people could look up. */
    public static @Nullable String reference(Outflow outflow) {
        return outflow.kind() == OutflowKind.UNEXPLAINED || isPlaceholderId(outflow.reference())
                ? null
                : outflow.reference();
    }

    /** Where an outflow that pays none of our refunds comes from; empty if its kind says enough. */
    public static String origin(OutflowEntry entry, CurrentUser user) {
        Instant made = entry.outflow().createdNoLaterThan();
        if (entry.outflow().isHistory()) {
            return made == null ? message("lists.declared") : message("lists.declared_on", user.day(made));
        }
        if (entry.operationKey() != null || entry.outflow().kind() != OutflowKind.REFUND) {
            return "";
        }
        return made == null ? message("lists.unmatched") : message("lists.unmatched_since", user.day(made));
    }

    /** Whether an approver would be warned of this decision about that outflow. An operator who decides alone is warned in the form. */
    public static boolean isDoubtful(Resolution resolution, Outflow outflow) {
        return ProposalView.contradictsProof(resolution, outflow)
                || ProposalView.mayBeCountedTwice(resolution, outflow);
    }

    /** An inbox entry's name: its refund's operation key, or else a text that names its payment. */
    public static String itemName(OpenReview item) {
        return Objects.requireNonNullElse(item.operationKey(), message("common.about_payment", item.paymentId()));
    }

    /** A batch line's order number and customer, or else its key, or else its number. */
    public static String lineName(FoundLine found) {
        LineResult line = found.line();
        return Objects.requireNonNullElse(
                found.name() == null ? line.key() : found.name(),
                message("line.title", line.number(), found.batch().id()));
    }

    /** Whether the id is a placeholder that we made up, because the provider's own id of the refund is unknown. */
    public static boolean isPlaceholderId(@Nullable String providerRefundId) {
        return providerRefundId != null && providerRefundId.startsWith(ParsedRefund.LOCAL_ID_PREFIX);
    }

    /** Describes money that has left a payment: {@code €15.00 · Provider refund re_1 · Confirmed}. */
    public static String outflow(Outflow outflow, CurrentUser user) {
        Money amount = outflow.amount();
        return (amount == null ? message("common.amount_unknown") : user.money(amount.minor(), amount.currency()))
                + " · " + message("kind." + outflow.kind().word())
                + (outflow.kind() == OutflowKind.UNEXPLAINED ? "" : " " + outflow.reference())
                + " · " + state(outflow);
    }

    /** How much external money there is, and how much of that was already known, in whole sentences. Empty if none is confirmed. */
    public static String externalMoney(ExternalMoney external, String currency, CurrentUser user) {
        if (external.minor() == 0) {
            return "";
        }
        long seenMinor = Math.min(external.seenMinor(), external.minor());
        return Messages.joinSentences(
                message(
                        external.openRefunds().isEmpty() ? "external.left" : "external.left_or_reserved",
                        user.money(external.minor(), currency)),
                seenMinor == 0 ? "" : message("external.seen", user.money(seenMinor, currency)));
    }

    /**
     * The state of a refund, chargeback or transfer as text. One that the provider has accepted but not yet paid is stored as "confirmed",
     * and is shown as pending, because "confirmed" would read as "paid".
     */
    public static String state(Outflow outflow) {
        return message(
                outflow.isConfirmed() && outflow.isPending()
                        ? "state.pending"
                        : "state." + outflow.state().word());
    }

    /**
     * The refunds that wait for money in our balance at a provider or in sellers', such as {@code 5 refunds are waiting for €225.00 in funds}. {@code isCapped} says that
     * the query counts at most {@link WaitingRefunds#MAX_PER_GROUP}, so that the real number may be higher.
     */
    public static String lowBalanceText(List<LowBalance> balances, boolean isCapped, CurrentUser user) {
        List<LowBalance> own = balances.stream().filter(low -> !low.ofSeller()).toList();
        List<LowBalance> ofSellers =
                balances.stream().filter(LowBalance::ofSeller).toList();
        if (ofSellers.isEmpty()) {
            return waitingSum(own, isCapped, user);
        }
        List<String> sellers = ofSellers.stream()
                .flatMap(low -> Stream.ofNullable(low.seller()))
                .distinct()
                .toList();
        String names = sellers.size() > MAX_SELLERS_NAMED
                ? String.join(", ", sellers.subList(0, MAX_SELLERS_NAMED)) + ", …"
                : String.join(", ", sellers);
        return (own.isEmpty() ? "" : waitingSum(own, isCapped, user) + " · ")
                + message("low_balance.of_sellers", waitingSum(ofSellers, isCapped, user))
                + (names.isEmpty() ? "" : " (" + names + ")");
    }

    /** Says whose money is missing. {@code balances} are those of one provider, and at least one. */
    public static String lowBalanceTitle(List<LowBalance> balances) {
        return message(
                balances.stream().allMatch(LowBalance::ofSeller) ? "low_balance.sellers_title" : "low_balance.title",
                provider(balances.getFirst().provider()));
    }

    private static String waitingSum(List<LowBalance> balances, boolean isCapped, CurrentUser user) {
        int count = balances.stream().mapToInt(LowBalance::refunds).sum();
        return message(
                isCapped && count >= WaitingRefunds.MAX_PER_GROUP
                        ? "low_balance.missing_at_least"
                        : "low_balance.missing",
                count,
                user.sums(balances, LowBalance::currency, low -> BigInteger.valueOf(low.missingMinor())));
    }

    public static String pauseTitle(Batch batch) {
        BatchPauseReason pause = Objects.requireNonNull(batch.pause());
        return pause == BatchPauseReason.LOW_BALANCE
                ? message("low_balance.title", provider(String.valueOf(batch.note())))
                : message("batch_pause." + pause.word(), batch.changedBy());
    }

    /** The first non-empty cell that the CSV line has in these columns, shortened for display; empty if there is none. */
    public static String firstCell(Batch batch, LineResult line, String... columns) {
        return Stream.of(columns)
                .filter(batch.header()::contains)
                .map(column -> line.cells().get(batch.header().indexOf(column)))
                .filter(cell -> !cell.isEmpty())
                .map(cell -> Truncate.abbreviate(cell, MAX_CELL_LENGTH))
                .findFirst()
                .orElse("");
    }

    /** One text for each field that goes to a refund's provider. A flag that the desk knows is explained, and any other value is JSON. */
    public static List<String> sentFields(Map<String, Object> fields) {
        return fields.entrySet().stream()
                .map(field -> sentField(field.getKey(), field.getValue()))
                .toList();
    }

    /** The same for the provider fields in a line of a batch. */
    public static List<String> providerFieldsOfLine(Batch batch, LineResult line) {
        List<String> texts = new ArrayList<>();
        for (String column : providerFieldColumns(batch)) {
            String cell = firstCell(batch, line, column);
            if (!cell.isEmpty()) {
                texts.add(sentField(
                        column.substring(BatchLine.PROVIDER_FIELD_PREFIX.length()),
                        BatchLine.providerFieldValue(cell)));
            }
        }
        return texts;
    }

    public static List<String> providerFieldColumns(Batch batch) {
        return batch.header().stream()
                .filter(column -> column.startsWith(BatchLine.PROVIDER_FIELD_PREFIX))
                .toList();
    }

    public static List<String> metadataColumns(Batch batch) {
        return batch.header().stream()
                .filter(column -> column.startsWith("metadata."))
                .toList();
    }

    private static String sentField(String name, Object value) {
        String explanation = Boolean.TRUE.equals(value) ? "field_on." + name : "field_off." + name;
        return value instanceof Boolean && Messages.exists(explanation)
                ? message(explanation)
                : name + ": " + JsonMapper.shared().writeValueAsString(value);
    }

    /** Why a line of a batch is rejected, and how to correct it. */
    public static Message rejectionReason(LineResult line) {
        String code = String.valueOf(line.code());
        // The English detail is not capitalized, because it begins with the name of a CSV column.
        return Messages.exists("fix." + code) || Messages.exists("request." + code)
                ? Message.of(Messages.firstOf("fix." + code, "request." + code))
                : new Message(Message.translatedSummary(code), line.message() + ".");
    }
}
