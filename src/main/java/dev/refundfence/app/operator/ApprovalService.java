package dev.refundfence.app.operator;

import dev.refundfence.core.RefundKey;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.intake.RefundIntake;
import dev.refundfence.store.review.Approvals;
import dev.refundfence.store.review.Approvals.Waiting;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Lets operators ask for refunds, and approve or reject refunds before they are sent (docs/how-to/reviews.md). The caller checks
 * roles. Refusals throw {@link ProblemException}. Every method can be repeated. Thread-safe.
 */
@Component
public final class ApprovalService {
    /** The most refunds in one {@link #request}. */
    public static final int MOST_LINES = 500;

    private static final Logger LOG = LoggerFactory.getLogger(ApprovalService.class);
    private static final String ACCEPTED = "accepted";

    private final Approvals approvals;
    private final RefundIntake intake;

    ApprovalService(Approvals approvals, RefundIntake intake) {
        this.approvals = approvals;
        this.intake = intake;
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

    /** See {@link Approvals#waiting(long, int)}. */
    public List<Waiting> waiting(long afterId, int limit) {
        return approvals.waiting(afterId, limit);
    }

    /** Null unless that refund is held for an approval. */
    public @Nullable Waiting waiting(RefundKey key) {
        return approvals.waiting(key);
    }

    /** Approves the refund as {@link Waiting#digest} covers it. For the role {@code approver}. */
    public void approve(RefundKey key, String digest, String operator) {
        conclude(key, approvals.approve(key, digest, operator), "approved by " + operator);
    }

    /** Rejects and so cancels the refund. For the roles {@code reviewer} and {@code approver}. */
    public void reject(RefundKey key, String digest, String reason, String operator) {
        conclude(
                key,
                approvals.reject(key, digest, ResolutionBody.text("reason", reason), operator),
                "rejected by " + operator);
    }

    private void conclude(RefundKey key, Approvals.Answer answer, String what) {
        switch (answer) {
            case APPLIED -> LOG.info("Refund {} was {}", key, what);
            case ALREADY_APPLIED -> LOG.debug("Refund {} was already {}", key, what);
            case NOT_FOUND -> throw new ProblemException(RequestProblem.NOT_FOUND, "there is no refund " + key);
            case CHANGED ->
                throw new ProblemException(
                        OperatorProblem.APPROVAL_CHANGED,
                        "look again: the refund is not as you saw it, or its payment has had other refunds since");
            case NOT_WAITING ->
                throw new ProblemException(
                        OperatorProblem.APPROVAL_CHANGED,
                        "look again: the refund was decided or has ended, or it needs no approval");
            case ROLE_MISSING ->
                throw new ProblemException(OperatorProblem.ROLE_MISSING, "your roles do not allow this");
            case AUTHOR_REMOVED ->
                throw new ProblemException(
                        OperatorProblem.AUTHOR_REMOVED,
                        "whoever asked for it is no longer a reviewer; if it is right, a reviewer must ask anew");
            case OWN_REQUEST ->
                throw new ProblemException(
                        OperatorProblem.OWN_REQUEST, "another person must approve what you asked for");
            case OVER_DAILY_LIMIT ->
                throw new ProblemException(
                        OperatorProblem.DAILY_LIMIT_EXCEEDED,
                        "this would take " + key.scope() + " over its daily limit (refunds.clients." + key.scope()
                                + ".limits); approve it after 00:00 UTC, or when the limit is raised");
            case IN_PROGRESS ->
                throw new ProblemException(
                        OperatorProblem.TOO_EARLY,
                        "the refund must be looked up before it can be rejected; try again when it is held");
        }
    }

    /**
     * Asks for 1 to {@link #MOST_LINES} refunds through the callers' intake, each in its own transaction; a refusal does not
     * stop the others. Each waits for another operator's approval. Several refunds are marked as bulk. A dry run stores nothing. For the role {@code reviewer}.
     */
    public Requested request(List<Line> lines, boolean dryRun, String operator) {
        if (lines.isEmpty() || lines.size() > MOST_LINES || lines.stream().anyMatch(Objects::isNull)) {
            throw StrictJson.invalid("refunds must be a list of 1 to " + MOST_LINES + " objects");
        }
        Function<RefundRequest, @Nullable AcceptAnswer> answer =
                dryRun ? intake.preview(requests(lines))::next : request -> intake.accept(request, operator);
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

    private static List<RefundRequest> requests(List<Line> lines) {
        return lines.stream()
                .flatMap(line -> RefundOrders.parse(order(line)) instanceof RefundOrders.Parsed(RefundRequest request)
                        ? Stream.of(request)
                        : Stream.empty())
                .toList();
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
            Line line, boolean bulk, Set<RefundKey> keys, Function<RefundRequest, @Nullable AcceptAnswer> intake) {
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

    private static LineResult result(Line line, @Nullable AcceptAnswer answer) {
        return switch (answer) {
            case null -> new LineResult(line.scope(), line.operationKey(), ACCEPTED, null, null);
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
