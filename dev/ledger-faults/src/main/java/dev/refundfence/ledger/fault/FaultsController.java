package dev.refundfence.ledger.fault;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictJson;
import dev.refundfence.ledger.book.Bookkeeper;
import dev.refundfence.ledger.book.Bookkeeper.ChangeResult;
import dev.refundfence.ledger.book.Bookkeeper.PendingOutcome;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.EntryResult;
import dev.refundfence.ledger.fault.FaultPlan.PlanBody;
import java.util.List;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Lets tests choose the failures that the ledger simulates, and see what money moved whatever the responses said. Profiles dev and test only.
 */
@RestController
@Profile({"dev", "test"})
@RequestMapping("/ledger/_faults")
class FaultsController {

    private final FaultPlan plan;
    private final MovedMoney movedMoney;
    private final Bookkeeper bookkeeper;

    FaultsController(FaultPlan plan, MovedMoney movedMoney, Bookkeeper bookkeeper) {
        this.plan = plan;
        this.movedMoney = movedMoney;
        this.bookkeeper = bookkeeper;
    }

    /** The totals that were debited, refunded and taken back under one idempotency key, whatever the faulty responses said. */
    record Movements(List<MovedMoney.Total> items) {}

    /** Whether the request changed the refund's status ({@code applied}), and the refund as it is afterwards ({@code answer}). */
    record StatusChangeResponse(boolean applied, EntryResult answer) {}

    @PutMapping
    FaultPlan.PlanResponse replacePlan(@RequestBody PlanBody body) {
        return plan.replace(body);
    }

    @GetMapping
    FaultPlan.PlanResponse showPlan() {
        return plan.toResponse();
    }

    @GetMapping("/movements")
    Movements movements(@RequestParam String key) {
        return new Movements(movedMoney.totals(key));
    }

    @PostMapping("/status-changes")
    StatusChangeResponse changeStatus(@RequestBody StatusChangeBody body) {
        EntryKey refund = new EntryKey(body.caller(), body.txId());
        ChangeResult changed = switch (body.change()) {
            case "ok" -> bookkeeper.finishPendingRefund(refund, PendingOutcome.OK);
            case "failed" -> bookkeeper.finishPendingRefund(refund, PendingOutcome.FAILED);
            case "return" -> bookkeeper.returnRefund(refund);
            default -> throw StrictJson.invalid("the field change must be ok, failed or return");
        };
        return switch (changed) {
            case ChangeResult.Applied applied -> new StatusChangeResponse(true, applied.answer());
            case ChangeResult.NotApplied notApplied -> new StatusChangeResponse(false, notApplied.answer());
            case ChangeResult.NoSuchRefund none ->
                throw new ProblemException(
                        RequestProblem.NOT_FOUND, "the caller " + body.caller() + " has no refund " + body.txId());
        };
    }

    /**
     * A request to change a refund's status now.
     *
     * @param caller the application that requested the refund
     * @param txId the refund's idempotency key
     * @param change {@code ok} or {@code failed} to end a pending refund, {@code return} to reverse a successful one
     */
    record StatusChangeBody(String caller, String txId, String change) {}
}
