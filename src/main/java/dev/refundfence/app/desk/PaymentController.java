package dev.refundfence.app.desk;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.store.payment.OutsideMoney;
import dev.refundfence.store.payment.Payments.StoredPayment;
import dev.refundfence.store.query.PaymentQueries;
import dev.refundfence.store.query.PaymentQueries.DisputeReport;
import dev.refundfence.store.query.RefundQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** One payment: where its money went, and what is left. */
@Controller
class PaymentController {

    private static final int PAGE = 50;

    private final PaymentQueries payments;
    private final RefundQueries refunds;

    PaymentController(PaymentQueries payments, RefundQueries refunds) {
        this.payments = payments;
        this.refunds = refunds;
    }

    /** A part of the balance. {@code start} and {@code width}: its place in the bar, in percent. */
    record Part(String label, String style, long minor, double start, double width) {}

    @GetMapping("/desk/payment")
    String show(@RequestParam String scope, @RequestParam String id, @RequestParam @Nullable Long before, Model model) {
        PaymentQueries.Details details = payments.details(scope, id);
        if (details == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no such payment; try Find");
        }
        RefundQueries.Listing ours = refunds.list(
                new RefundQueries.Page(details.stored().payment().scope(), null, id, null, null, null, before, PAGE));
        Query query = new Query(Map.of("scope", scope)).with("id", id);
        model.addAttribute("details", details)
                .addAttribute("stored", details.stored())
                .addAttribute("parts", parts(details))
                .addAttribute("disputedMinor", disputedMinor(details))
                .addAttribute(
                        "outside",
                        details.outside().stream()
                                .filter(row -> row.entry().state() != OutsideMoney.State.OURS)
                                .toList())
                .addAttribute("refunds", ours.items())
                .addAttribute("first", query.at("/desk/payment"))
                .addAttribute("isFirst", before == null)
                .addAttribute(
                        "older",
                        ours.next() == null
                                ? null
                                : query.with("before", "" + ours.next()).at("/desk/payment"));
        return "payment";
    }

    private static List<Part> parts(PaymentQueries.Details details) {
        StoredPayment stored = details.stored();
        Map<String, Long> outside = details.outsideMinor();
        double percent = (stored.payment().captured().minor() + stored.excessMinor()) / 100.0;
        List<Part> parts = new ArrayList<>();
        add(parts, "Given back", "ours", stored.refundedMinor(), percent);
        add(parts, "On its way", "open", stored.reservedMinor(), percent);
        add(parts, "Given back by others", "others", outside.getOrDefault("refund", 0L), percent);
        if (outside.containsKey("transfer")) {
            add(parts, "Paid another way", "transfer", outside.get("transfer"), percent);
        }
        if (outside.containsKey("dispute")) {
            add(parts, "Lost in disputes", "lost", outside.get("dispute"), percent);
        }
        add(parts, "Left", "left", stored.refundableMinor(), percent);
        return parts;
    }

    private static void add(List<Part> parts, String label, String style, long minor, double percent) {
        parts.add(new Part(
                label, style, minor, parts.stream().mapToDouble(Part::width).sum(), minor / percent));
    }

    /** The whole payment, unless the provider named the amount of each open dispute in the payment's currency. */
    private static long disputedMinor(PaymentQueries.Details details) {
        var captured = details.stored().payment().captured();
        List<DisputeReport> reports = details.disputes();
        long named = reports.stream()
                .filter(report -> reports.stream()
                        .allMatch(other -> !other.disputeId().equals(report.disputeId())
                                || other.status().equals("open")))
                .mapToLong(open ->
                        open.amount() != null && open.amount().currency().equals(captured.currency())
                                ? Math.min(open.amount().minor(), captured.minor())
                                : captured.minor())
                .sum();
        if (!details.stored().disputed()) {
            return 0;
        }
        return named == 0 ? captured.minor() : Math.min(named, captured.minor());
    }
}
