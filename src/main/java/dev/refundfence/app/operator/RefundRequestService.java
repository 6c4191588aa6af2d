package dev.refundfence.app.operator;

import dev.refundfence.activity.RefundRequests;
import dev.refundfence.core.RefundKey;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Lets operators ask for refunds (docs/how-to/reviews.md). The caller checks the role. Can be repeated. Thread-safe.
 */
@Component
public final class RefundRequestService {
    /** The most refunds in one {@link #request}. */
    public static final int MOST_LINES = 500;

    private static final String ACCEPTED = "accepted";

    private final RefundRequests requests;

    RefundRequestService(RefundRequests requests) {
        this.requests = requests;
    }

    /**
     * One refund that an operator asks for.
     *
     * @param scope The caller that owns the payment.
     * @param operationKey The refund's key, which it shares with that caller's keys.
     * @param paymentId The caller's id of the payment.
     * @param amountMinor The amount to refund.
     * @param currency The payment's currency.
     * @param reason Optional. A text for the approver.
     */
    public record Line(
            String scope,
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason) {}

    /** {@code status}: {@code accepted}, {@code already_accepted}, or {@code refused} with a code and its detail. */
    public record LineResult(
            String scope,
            String operationKey,
            String status,
            @Nullable String code,
            @Nullable String detail) {}

    /** One result for each line, in their order. {@code acceptedMinor}: the sum of those that are {@code accepted}, by currency. */
    public record Requested(boolean dryRun, List<LineResult> items, Map<String, Long> acceptedMinor) {}

    /**
     * Asks for 1 to {@link #MOST_LINES} refunds through the callers' intake, each in its own transaction; a refusal does not
     * stop the others. Each waits for another operator's approval. Several refunds are marked as bulk. A dry run stores nothing. For the role {@code reviewer}.
     */
    public Requested request(List<Line> lines, boolean dryRun, String operator) {
        if (lines.isEmpty() || lines.size() > MOST_LINES || lines.stream().anyMatch(Objects::isNull)) {
            throw StrictJson.invalid("refunds must be a list of 1 to " + MOST_LINES + " objects");
        }
        Function<RefundRequest, AcceptAnswer> answer =
                dryRun ? preview(lines, operator) : request -> requests.accept(request, operator);
        Set<RefundKey> keys = new HashSet<>();
        List<LineResult> results = new ArrayList<>();
        Map<String, Long> sums = new TreeMap<>();
        for (Line line : lines) {
            LineResult result = ask(line, lines.size() > 1, keys, answer);
            results.add(result);
            if (result.status().equals(ACCEPTED)) {
                sums.merge(line.currency(), line.amountMinor(), Long::sum);
            }
        }
        return new Requested(dryRun, results, sums);
    }

    private Function<RefundRequest, AcceptAnswer> preview(List<Line> lines, String operator) {
        Map<RefundKey, RefundRequest> firstOfEachKey = new LinkedHashMap<>();
        for (Line line : lines) {
            if (RefundOrders.parse(order(line)) instanceof RefundOrders.Parsed(RefundRequest request)) {
                firstOfEachKey.putIfAbsent(request.key(), request);
            }
        }
        Map<RefundKey, AcceptAnswer> answers = requests.intake().preview(firstOfEachKey.values(), operator);
        return request -> Objects.requireNonNull(answers.get(request.key()));
    }

    private static RefundOrder order(Line line) {
        return new RefundOrder(
                line.scope(),
                line.operationKey(),
                line.paymentId(),
                line.amountMinor(),
                line.currency(),
                line.reason(),
                null);
    }

    private static LineResult ask(
            Line line, boolean bulk, Set<RefundKey> keys, Function<RefundRequest, AcceptAnswer> intake) {
        return switch (RefundOrders.parse(order(line).withBulk(bulk))) {
            case RefundOrders.Refused wrong -> refused(line, wrong.code().word(), wrong.message());
            case RefundOrders.Parsed(RefundRequest request) ->
                keys.add(request.key())
                        ? result(line, intake.apply(request))
                        : refused(
                                line,
                                "operation_key_repeated",
                                "operation_key: an earlier line has it too; each refund needs its own");
        };
    }

    private static LineResult result(Line line, AcceptAnswer answer) {
        return switch (answer) {
            case AcceptAnswer.Accepted now -> new LineResult(line.scope(), line.operationKey(), ACCEPTED, null, null);
            case AcceptAnswer.AlreadyAccepted before ->
                new LineResult(line.scope(), line.operationKey(), "already_accepted", null, null);
            case AcceptAnswer.Refused refusal -> refused(line, refusal.code().word(), refusal.message());
            case AcceptAnswer.Conflict conflict ->
                refused(
                        line,
                        "operation_key_conflict",
                        "operation_key was used for another refund; a new one needs its own");
        };
    }

    private static LineResult refused(Line line, String code, String detail) {
        return new LineResult(line.scope(), line.operationKey(), "refused", code, detail);
    }
}
