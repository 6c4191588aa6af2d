package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.RejectedRequests.Group;
import dev.refundfence.engine.types.UnpaidItem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Lists the callers' refund requests that were rejected, wait for a provider or reuse a key, and lets a reviewer dismiss those that are not
 * owed.
 */
@Controller
class RejectedRequestsController {

    private static final String PATH = "/desk/rejected";
    private static final int MAX_KEYS_NAMED = 5;

    private final RejectedRequests rejected;
    private final Refunds refunds;

    RejectedRequestsController(RejectedRequests rejected, Refunds refunds) {
        this.rejected = rejected;
        this.refunds = refunds;
    }

    static String link(String caller, String code) {
        return PATH + "?caller=" + CurrentUser.encode(caller) + "&code=" + CurrentUser.encode(code);
    }

    /** An empty filter matches everything. {@code from} is the number of rows to skip, and {@code all} selects every row. The button for that is a POST, which changes nothing, so that the typed reason is kept. */
    @RequestMapping(
            path = PATH,
            method = {RequestMethod.GET, RequestMethod.POST})
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    ModelAndView list(
            Scope scope,
            @RequestParam(defaultValue = "") String caller,
            @RequestParam(defaultValue = "") String code,
            @RequestParam(defaultValue = "") String key,
            @RequestParam(defaultValue = "0") int from,
            @RequestParam(defaultValue = "false") boolean all,
            @RequestParam(defaultValue = "") String reason) {
        List<Group> groups = rejected.groups(scope).stream()
                .filter(group -> key.isEmpty()
                        && (caller.isEmpty() || group.caller().equals(caller))
                        && (code.isEmpty() || group.code().equals(code)))
                .toList();
        int count = groups.stream().mapToInt(Group::count).sum();
        int first = from < 0 || from >= count ? 0 : from;
        var requests = rejected.list(scope, caller, code, key, first);
        return new ModelAndView("rejected")
                .addObject("rejected", requests)
                .addObject(
                        "conflicts",
                        requests.stream()
                                .filter(request -> request.item() instanceof UnpaidItem.Conflict)
                                .count())
                .addObject("isFull", groups.stream().anyMatch(Group::isFull))
                .addObject("caller", caller)
                .addObject("code", code)
                .addObject("all", all)
                .addObject("reason", reason)
                .addObject("count", count)
                .addObject("from", first)
                .addObject("size", RejectedRequests.PAGE_SIZE);
    }

    /** Each of {@code selected} is a caller and an {@link UnpaidItem}, with a slash between them. The filters select the next page. */
    @PostMapping(PATH + "/dismiss")
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String dismiss(
            @RequestParam @Nullable List<String> selected,
            @RequestParam String reason,
            @RequestParam(defaultValue = "") String caller,
            @RequestParam(defaultValue = "") String code,
            CurrentUser user,
            RedirectAttributes redirect) {
        String why = ResolutionBody.requireText("reason", DeskRequests.typed(reason));
        if (selected == null || selected.isEmpty() || selected.size() > RejectedRequests.PAGE_SIZE) {
            Notice.flashRejection(redirect, message("many.select_some", RejectedRequests.PAGE_SIZE));
            return "redirect:" + link(caller, code);
        }
        List<Selection> requests =
                selected.stream().distinct().map(Selection::parse).toList();
        List<String> accepted = new ArrayList<>();
        List<String> gone = new ArrayList<>();
        for (Selection request : requests) {
            boolean isDismissed = switch (request.item()) {
                case UnpaidItem.OfKey(OperationKey key) ->
                    refunds.dismissRejected(user.scope(), new RefundKey(request.caller(), key), user.name(), why);
                case UnpaidItem.Conflict conflict ->
                    rejected.dismissConflict(user.scope(), request.caller(), conflict, user.name(), why);
            };
            if (!isDismissed) {
                // A conflict's key has always had a refund, which is not the request's.
                boolean isAccepted = request.item() instanceof UnpaidItem.OfKey(OperationKey key)
                        && user.scope().includes(request.caller().value())
                        && refunds.isStored(new RefundKey(request.caller(), key));
                (isAccepted ? accepted : gone).add(request.item().key().value());
            }
        }
        int dismissed = requests.size() - accepted.size() - gone.size();
        String text = Messages.joinSentences(
                dismissed == 0 ? "" : message("rejected.dismissed", dismissed),
                gone.isEmpty() ? "" : message("rejected.gone", gone.size(), firstOf(gone)),
                accepted.isEmpty() ? "" : message("rejected.accepted", firstOf(accepted)));
        redirect.addFlashAttribute(Notice.ATTRIBUTE, new Notice(Notice.Kind.of(dismissed, accepted.size()), text));
        return "redirect:" + link(caller, code);
    }

    private static String firstOf(List<String> keys) {
        return String.join(", ", keys.subList(0, Math.min(keys.size(), MAX_KEYS_NAMED)))
                + (keys.size() > MAX_KEYS_NAMED ? ", …" : "");
    }

    private record Selection(Caller caller, UnpaidItem item) {

        static Selection parse(String selected) {
            String[] parts = selected.split("/", 2);
            UnpaidItem item = parts.length == 2 ? UnpaidItem.parse(parts[1]).orElse(null) : null;
            if (item == null || !Caller.isValid(parts[0])) {
                throw DeskProblem.DESK_FORM.exception("many.damaged");
            }
            return new Selection(new Caller(parts[0]), item);
        }
    }
}
