package dev.refundfence.app.desk.provider;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.ProviderService;
import dev.refundfence.engine.dispatch.LowBalances;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.BacklogCounts.Backlog;
import dev.refundfence.engine.report.BacklogCounts.HourlyCalls;
import dev.refundfence.engine.report.PaymentQueries;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The Providers page. It shows each provider's health, and lets operators pause or resume sending refunds to a provider, or report that
 * they have added money to the balance there (a top-up).
 */
@Controller
public class ProvidersPageController {

    /** An open dispute is flagged if the provider has reported nothing about it for this long. Most are decided within two months. */
    private static final Duration SILENT_DISPUTE_AGE = Duration.ofDays(60);

    private final Providers providers;
    private final ProviderControls controls;
    private final ProviderService service;
    private final BacklogCounts backlog;
    private final LowBalances lowBalances;
    private final PaymentQueries payments;

    ProvidersPageController(
            Providers providers,
            ProviderControls controls,
            ProviderService service,
            BacklogCounts backlog,
            LowBalances lowBalances,
            PaymentQueries payments) {

        this.providers = providers;
        this.controls = controls;
        this.service = service;
        this.backlog = backlog;
        this.lowBalances = lowBalances;
        this.payments = payments;
    }

    /**
     * What the page shows of one provider.
     *
     * @param limit the rate limit in requests a second; null if the provider is not configured on this instance
     * @param loweredRate the rate in requests a second while the provider's 429s keep it below the limit; else null
     * @param calls the counts of our calls to it in the last sixty minutes
     * @param onTheirWay the number of open refunds that need no operator
     * @param oldestAge how long ago we accepted the oldest of those refunds
     * @param lowBalances the refunds that wait for a top-up, by currency
     * @param silentDisputes the payments with an open dispute about which the provider has long reported nothing
     */
    record ProviderCard(
            ProviderControl control,
            @Nullable Double limit,
            @Nullable Double loweredRate,
            HourlyCalls calls,
            long onTheirWay,
            Duration oldestAge,
            long inReview,
            List<LowBalance> lowBalances,
            List<PaymentQueries.FlaggedPayment> silentDisputes) {}

    @GetMapping("/desk/providers")
    @PreAuthorize("hasRole('VIEWER')")
    String show(Model model) {
        Backlog now = backlog.read();
        List<HourlyCalls> calls = backlog.callsByHour();
        List<LowBalance> shortfalls = lowBalances.list();
        Set<String> names = new TreeSet<>(providers.names());
        names.addAll(now.alerts().paused().keySet());
        model.addAttribute(
                "cards",
                names.stream().map(name -> card(name, now, calls, shortfalls)).toList());
        model.addAttribute(
                "plots",
                calls.stream()
                        .filter(hour -> hour.sent() > 0)
                        .collect(Collectors.groupingBy(
                                HourlyCalls::provider,
                                Collectors.collectingAndThen(Collectors.toList(), SendsChart::new))));
        model.addAttribute("sample", BacklogCounts.SAMPLED_CALLS);
        model.addAttribute("silentDays", SILENT_DISPUTE_AGE.toDays());
        model.addAttribute("most", BacklogCounts.MAX_COUNTED_JOBS);

        return "providers";
    }

    private ProviderCard card(String name, Backlog now, List<HourlyCalls> calls, List<LowBalance> shortfalls) {
        ProviderControl control = controls.get(name);
        Map<Boolean, List<Backlog.JobCount>> byReview = now.jobs().stream()
                .filter(jobs -> jobs.provider().equals(name))
                .collect(Collectors.groupingBy(jobs -> jobs.state() == RefundState.MANUAL_REVIEW));
        List<Backlog.JobCount> open = byReview.getOrDefault(false, List.of());
        return new ProviderCard(
                control,
                providers.requestsPerSecond(control),
                providers.loweredRequestsPerSecond(control),
                calls.stream()
                        .filter(hour -> hour.provider().equals(name) && hour.hoursAgo() == 0)
                        .findFirst()
                        .orElse(new HourlyCalls(name, 0, 0, 0, 0, 0, 0, 0)),
                open.stream().mapToLong(Backlog.JobCount::count).sum(),
                Duration.ofSeconds(now.oldestAgeSeconds().getOrDefault(name, 0L)),
                byReview.getOrDefault(true, List.of()).stream()
                        .mapToLong(Backlog.JobCount::count)
                        .sum(),
                shortfalls.stream().filter(low -> low.provider().equals(name)).toList(),
                payments.openDisputesWithoutRecentReport(name, SILENT_DISPUTE_AGE));
    }

    @PostMapping("/desk/providers/pause")
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    String pause(
            @RequestParam String provider, @RequestParam String reason, CurrentUser user, RedirectAttributes redirect) {
        return runAndRedirectToProviders(
                message("providers.now_paused", Labels.provider(provider)),
                () -> service.pause(provider, reason, user.name()),
                user,
                redirect);
    }

    /** {@code seen} is when the pause that the page showed began. If the provider was paused again since, it stays paused. */
    @PostMapping("/desk/providers/resume")
    @PreAuthorize("hasRole('APPROVER')")
    String resume(
            @RequestParam String provider,
            @RequestParam String reason,
            @RequestParam Instant seen,
            CurrentUser user,
            RedirectAttributes redirect) {
        return runAndRedirectToProviders(
                message("providers.now_resumed", Labels.provider(provider)),
                () -> service.resume(provider, seen, reason, user.name()),
                user,
                redirect);
    }

    @PostMapping("/desk/providers/topped-up")
    @PreAuthorize("hasRole('APPROVER')")
    String reportTopUp(
            @RequestParam String provider, @RequestParam String reason, CurrentUser user, RedirectAttributes redirect) {
        return runAndRedirectToProviders(
                message("low_balance.sending", Labels.provider(provider)),
                () -> service.reportTopUp(provider, reason, user.name()),
                user,
                redirect);
    }

    public static String runAndRedirectToProviders(
            String successText, Runnable command, CurrentUser user, RedirectAttributes redirect) {
        Notice.runAndFlashOutcome(command, successText, message("providers.not_changed"), user, redirect);
        return "redirect:/desk/providers";
    }
}
