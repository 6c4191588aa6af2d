package dev.refundfence.app.desk.batch;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.refund.LineSummary;
import dev.refundfence.app.desk.refund.RefundSummary;
import dev.refundfence.app.desk.refund.RefundViewModel;
import dev.refundfence.app.desk.refund.RefundViewModels;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.batch.LineSearch;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.RefundState;
import java.util.Optional;
import java.util.Set;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page of one batch line, on which support tells a customer where the money is, and can withdraw the line. */
@Controller
class LinePageController {

    // A later file can pay such a line under a successor key, unless it is withdrawn.
    private static final Set<RefundState> ENDED_UNPAID =
            Set.of(RefundState.FAILED, RefundState.RETURNED, RefundState.CANCELLED);

    private final LineSearch lines;
    private final Withdrawals withdrawals;
    private final RefundViewModels refunds;
    private final Payments payments;

    LinePageController(LineSearch lines, Withdrawals withdrawals, RefundViewModels refunds, Payments payments) {
        this.lines = lines;
        this.withdrawals = withdrawals;
        this.refunds = refunds;
        this.payments = payments;
    }

    /** {@code line} is the line's position in its batch, from 1. */
    @GetMapping("/desk/batch/line")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView show(@RequestParam long id, @RequestParam int line, CurrentUser user) {
        FoundLine found = findOrThrow(user.scope(), id, line);
        ModelAndView page = new ModelAndView("batch-line", "found", found)
                .addObject(
                        "hasError",
                        found.status() == FoundLine.Status.REJECTED
                                && found.line().verdict() == LineVerdict.REJECTED)
                .addObject("isLeftOut", found.status() == FoundLine.Status.LEFT_OUT);
        FoundLine.Refund refund = found.refund();
        if (refund == null) {
            String registeredAs = Optional.ofNullable(found.line().paymentId())
                    .flatMap(paymentId -> payments.find(found.batch().caller(), paymentId))
                    .map(stored -> stored.payment().paymentId())
                    .orElse(null);
            FoundLine.Position possibleFix = lines.findPossibleFix(found).orElse(null);
            return page.addObject(
                            "summary",
                            possibleFix == null ? LineSummary.of(found, user) : LineSummary.ofPossiblyFixed())
                    .addObject("otherLine", possibleFix == null ? found.replacedBy() : possibleFix)
                    .addObject("registeredAs", registeredAs)
                    .addObject(
                            "canWithdraw", possibleFix == null && found.hasOwnKey() && mayStillBePaid(found.status()));
        }
        RefundViewModel view = refunds.read(
                refund.key().caller().value(), refund.key().operationKey().value(), user);
        boolean isUnpaid = view.standing().canCancel() || ENDED_UNPAID.contains(refund.state());
        return page.addObject("summary", RefundSummary.of(view, user))
                .addObject("registeredAs", view.refund().paymentId())
                .addObject("canWithdraw", found.hasOwnKey() && isUnpaid);
    }

    private static boolean mayStillBePaid(FoundLine.Status status) {
        return switch (status) {
            case WAITING,
                    PAUSED,
                    NOT_APPROVED,
                    HANDLED,
                    DROPPED,
                    CANCELLED,
                    NOT_CONFIRMED,
                    REJECTED,
                    EARLIER_MONEY_RETURNED -> true;
            case REQUESTED, REPLACED, WITHDRAWN, ALREADY_REFUNDED, LEFT_OUT -> false;
        };
    }

    @PostMapping("/desk/batch/line/withdraw")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String withdraw(
            @RequestParam long id,
            @RequestParam int line,
            @RequestParam String reason,
            CurrentUser user,
            RedirectAttributes redirect) {
        FoundLine found = findOrThrow(user.scope(), id, line);
        String why = ResolutionBody.requireText("reason", reason.strip());
        if (!found.hasOwnKey()) {
            throw DeskProblem.DESK_FORM.exception("line.no_own_key");
        }
        // Staff take a confirmed cancellation as permission to give a voucher.
        if (lines.findPossibleFix(found).isPresent()) {
            Notice.flashRejection(redirect, message("line.possibly_fixed"));
            return "redirect:" + user.lineLink(found.position());
        }
        CancellationResult answer = withdrawals.withdrawLine(user.scope(), id, line, user.name(), why);
        if (answer instanceof CancellationResult.Cancelled
                || answer instanceof CancellationResult.CancelledBeforeRequest) {
            Notice.flashSuccess(
                    redirect,
                    found.status() == FoundLine.Status.WITHDRAWN
                            ? message("line.withdrawn_before")
                            : message("line.was_withdrawn"));
        } else if (answer instanceof CancellationResult.InProgress) {
            Notice.flashRejection(redirect, message("line.in_progress"));
        } else {
            Notice.flashRejection(redirect, message("line.too_late"));
        }
        return "redirect:" + user.lineLink(found.position());
    }

    private FoundLine findOrThrow(Scope scope, long id, int line) {
        return lines.find(scope, new FoundLine.Position(id, line))
                .orElseThrow(() -> DeskProblem.DESK_NOT_FOUND.exception("line.not_found"));
    }
}
