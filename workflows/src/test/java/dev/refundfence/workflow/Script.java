package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.accepted;
import static dev.refundfence.workflow.ActivityResults.alreadyAccepted;
import static dev.refundfence.workflow.ActivityResults.applied;
import static dev.refundfence.workflow.ActivityResults.cancelled;
import static dev.refundfence.workflow.ActivityResults.claimed;
import static dev.refundfence.workflow.ActivityResults.failed;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.refused;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.running;
import static dev.refundfence.workflow.ActivityResults.succeeded;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static dev.refundfence.workflow.ActivityResults.waiting;
import static dev.refundfence.workflow.WorkflowFixture.until;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Fakes the activities of one refund. A step returns the scripted results first, and then acts as if the provider paid at once.
 * Steps have their activity's name.
 */
final class Script {
    private record Asked(String step, Object request) {}

    private final Map<String, Deque<Object>> answers = new HashMap<>();
    private final Map<String, CompletableFuture<Boolean>> blocked = new ConcurrentHashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private RefundStatus row;
    private volatile boolean refusesPlainStarts;

    /** Queues the results of {@code step}. A {@link Function} gets the last argument; an exception or error is thrown. */
    synchronized Script on(String step, Object... next) {
        answers.computeIfAbsent(step, s -> new ArrayDeque<>()).addAll(Arrays.asList(next));
        return this;
    }

    /** Changes the refund's row. Answers that carry a status do so too. */
    synchronized Script stored(RefundStatus refund) {
        row = refund;
        return this;
    }

    /** The step's first execution does not return until it is released. */
    Script block(String step) {
        blocked.put(step, new CompletableFuture<>());
        return this;
    }

    void release(String step) {
        blocked.get(step).complete(true);
    }

    void releaseAll() {
        blocked.keySet().forEach(this::release);
    }

    void awaitStep(String step) {
        until(() -> steps().contains(step));
    }

    synchronized List<String> steps() {
        return asked.stream().map(Asked::step).toList();
    }

    /** The last argument of each execution of that step; for a call, its fence and its permits. */
    synchronized List<Object> asked(String step) {
        return asked.stream()
                .filter(a -> a.step().equals(step))
                .map(Asked::request)
                .toList();
    }

    /** As where Temporal stores in MySQL. The refusal is the step {@code refusePlainStart}. */
    Script refusingPlainStarts() {
        refusesPlainStarts = true;
        return this;
    }

    Object answerAccept(RefundRequest request, boolean isPlainStart) {
        return answer(isPlainStart && refusesPlainStarts ? "refusePlainStart" : "accept", request);
    }

    Object answer(String step, Object request) {
        Object answer;
        boolean isFirst;
        synchronized (this) {
            isFirst = asked(step).isEmpty();
            asked.add(new Asked(step, request));
            answer = next(step, request);
            remember(answer);
        }
        if (isFirst && blocked.containsKey(step)) {
            blocked.get(step).join();
        }
        return answer;
    }

    @SuppressWarnings("unchecked") // The test that supplies a function knows its step's argument type.
    private Object next(String step, Object request) {
        Object next = answers.getOrDefault(step, new ArrayDeque<>()).poll();
        return switch (next) {
            case null -> usual(step, request);
            case RuntimeException failure -> throw failure;
            case Error crash -> throw crash;
            case Function<?, ?> function -> ((Function<Object, ?>) function).apply(request);
            default -> next;
        };
    }

    private Object usual(String step, Object request) {
        return switch (step) {
            case "accept" -> accept((RefundRequest) request);
            case "refusePlainStart" -> refused(RefusalCode.ACCEPT_MISSING);
            case "status" -> status((StatusRequest) request);
            case "cancel" -> cancel();
            case "claim" -> claim((UUID) request);
            case "send", "reconcile" -> report(Verdict.COMPLETE);
            case "complete" -> applied(succeeded(row.attempt().number()));
            case "reschedule" -> applied(waiting(Duration.ZERO));
            case "fail" -> applied(failed(row.attempt().number(), "no_such_debit"));
            case "manualReview" -> applied(inReview());
            default -> throw ApplicationFailure.newNonRetryableFailure("no answer for " + step, "Script");
        };
    }

    private AcceptAnswer accept(RefundRequest request) {
        if (RefundRequestValidator.parse(request) instanceof RefundRequestValidator.Refused malformed) {
            return refused(malformed.code());
        }
        return row == null ? accepted() : alreadyAccepted(row);
    }

    private String status(StatusRequest request) {
        return ScriptedWorkers.SIGNER.encrypt(document(request), request.signature());
    }

    private String document(StatusRequest request) {
        return row == null
                ? ""
                : """
                {"operation_key":"%s","payment_id":"pay-1001","amount_minor":1250,"moved_minor":1250,"currency":"EUR","state":"%s"}\
                """.formatted(request.operationKey(), row.state().word());
    }

    private CancelAnswer cancel() {
        if (row == null) {
            return new CancelAnswer.CancelledBeforeRequest();
        }
        return row.attempt().number() == 0
                ? new CancelAnswer.Cancelled(cancelled())
                : new CancelAnswer.AlreadyBegun(row);
    }

    private ClaimAnswer claim(UUID id) {
        if (row == null) {
            return unclaimed(Result.NOT_FOUND, null);
        }
        if (row.dueIn() == null) {
            return unclaimed(row.state().isClosed() ? Result.CLOSED : Result.IN_REVIEW, row);
        }
        long attempt = row.attempt().number() + 1;
        return claimed(running(attempt == 1 ? NextAction.SEND : NextAction.RECONCILE, attempt))
                .apply(id);
    }

    private void remember(Object answer) {
        row = switch (answer) {
            case AcceptAnswer.Accepted a -> a.refund();
            case AcceptAnswer.Refused r
            when r.code().isStoredAsFailedRefund() -> failed(0, r.code().word());
            case ClaimAnswer c -> c.refund();
            case WriteAnswer w when w.refund() != null -> w.refund();
            case CancelAnswer.Cancelled c -> c.status();
            default -> row;
        };
    }
}
