package dev.refundfence.app.desk.provider;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.RecoveryService;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The page on which operators see why recovery mode is on, and approvers start or end it. */
@Controller
class RecoveryPageController {

    private final RecoveryService service;

    RecoveryPageController(RecoveryService service) {
        this.service = service;
    }

    @GetMapping("/desk/recovery")
    @PreAuthorize("hasRole('VIEWER')")
    String show(Model model) {
        model.addAttribute("recovery", service.status());
        return "recovery";
    }

    @PostMapping("/desk/recovery/start")
    @PreAuthorize("hasRole('APPROVER')")
    String start(@RequestParam String reason, CurrentUser user, RedirectAttributes redirect) {
        return runAndRedirect(() -> service.start(reason, user.name()), message("recovery.started"), user, redirect);
    }

    @PostMapping("/desk/recovery/end")
    @PreAuthorize("hasRole('APPROVER')")
    String end(
            @RequestParam String outcome, @RequestParam String reason, CurrentUser user, RedirectAttributes redirect) {
        return runAndRedirect(
                () -> service.end(outcome, reason, user.name()),
                outcome.equals("data_lost") ? message("recovery.ended_data_lost") : message("recovery.ended"),
                user,
                redirect);
    }

    private static String runAndRedirect(
            Runnable command, String successText, CurrentUser user, RedirectAttributes redirect) {
        Notice.runAndFlashOutcome(command, successText, message("providers.not_changed"), user, redirect);
        return "redirect:/desk/recovery";
    }
}
