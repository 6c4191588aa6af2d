package dev.refundfence.ledger.fault;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import dev.refundfence.http.StrictJson;
import dev.refundfence.http.StrictQuery;
import dev.refundfence.ledger.book.Answer;
import dev.refundfence.ledger.book.Book;
import dev.refundfence.ledger.book.Book.Changed;
import dev.refundfence.ledger.book.Book.Ending;
import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.fault.FaultPlan.PlanBody;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Sets faults and reports which money really moved. Exists only in the profiles {@code dev} and {@code test}. */
@RestController
@Profile({"dev", "test"})
@RequestMapping("/ledger/_faults")
class FaultsController implements WebMvcConfigurer {

    private final FaultPlan plan;
    private final MovedMoney moved;
    private final Book book;

    FaultsController(FaultPlan plan, MovedMoney moved, Book book) {
        this.plan = plan;
        this.moved = moved;
        this.book = book;
    }

    /** The totals of the money that really moved, over all callers. */
    record Movements(List<MovedMoney.Total> items) {}

    /**
     * The result of a forced status change.
     *
     * @param made whether the status changed
     * @param answer the refund afterwards
     */
    record Turned(boolean made, Answer answer) {}

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        registry.addInterceptor(new StrictQuery()).addPathPatterns("/ledger/_faults/**");
    }

    @PutMapping
    FaultPlan.Shown set(HttpServletRequest request) {
        return plan.replace(RequestReader.readBody(request, PlanBody.class));
    }

    @GetMapping
    FaultPlan.Shown show() {
        return plan.shown();
    }

    @GetMapping("/movements")
    Movements movements(
            @RequestParam(required = false) @Nullable String key,
            @RequestParam(name = "ref_tx", required = false) @Nullable String refTx) {
        return new Movements(moved.totals(key, refTx));
    }

    @PostMapping("/turns")
    Turned turn(HttpServletRequest request) {
        TurnBody body = RequestReader.readBody(request, TurnBody.class);
        EntryKey refund = new EntryKey(body.scope(), body.txId());
        Changed changed = switch (body.turn()) {
            case "ok" -> book.finish(refund, Ending.OK);
            case "failed" -> book.finish(refund, Ending.FAILED);
            case "return" -> book.returnRefund(refund);
            default -> throw StrictJson.invalid("the field turn must be ok, failed or return");
        };
        return switch (changed) {
            case Changed.Made made -> new Turned(true, made.answer());
            case Changed.NotMade not -> new Turned(false, not.answer());
            case Changed.NoSuchRefund none ->
                throw new ProblemException(
                        RequestProblem.NOT_FOUND, "the client " + body.scope() + " has no refund " + body.txId());
        };
    }

    /**
     * A request to change a refund's status now.
     *
     * @param scope its client
     * @param txId its key
     * @param turn {@code ok} or {@code failed} for one that is pending, {@code return} for one that is booked
     */
    record TurnBody(String scope, String txId, String turn) {}
}
