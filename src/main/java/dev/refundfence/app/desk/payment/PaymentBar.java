package dev.refundfence.app.desk.payment;

import dev.refundfence.app.desk.page.BarPart;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.review.rules.ReviewState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Divides a payment's amount by where it went, for the bar on its page. Thread-safe. */
@Component
record PaymentBar(Payments balances) {

    List<BarPart> parts(StoredPayment stored, ReviewState reviewState) {
        Map<String, Long> external =
                balances
                        .externalMoney(
                                stored.payment().caller(), stored.payment().paymentId(), Integer.MAX_VALUE)
                        .stream()
                        .filter(entry -> entry.outflow().lowersBalance())
                        .collect(Collectors.toMap(
                                entry -> entry.outflow().kind().word(), OutflowEntry::countedMinor, Long::sum));
        // refundedMinor includes refunds that another system made, if the calling service told us of them with an
        // operation key. The bar shows those under "by others", not among our refunds.
        long declaredMinor = reviewState.outflows().stream()
                .filter(entry -> entry.operationKey() != null)
                .map(OutflowEntry::outflow)
                .filter(outflow -> outflow.isHistory() && outflow.lowersBalance())
                .mapToLong(outflow -> Objects.requireNonNull(outflow.amount()).minor())
                .sum();
        double minorPerPercent = (stored.payment().captured().minor() + stored.excessMinor()) / 100.0;
        List<BarPart> parts = new ArrayList<>();
        addBarPart(parts, "common.given_back", "ours", stored.refundedMinor() - declaredMinor, minorPerPercent);
        addBarPart(parts, "payment.on_its_way", "open", stored.reservedMinor(), minorPerPercent);
        addBarPart(
                parts,
                "payment.by_others",
                "others",
                external.getOrDefault("refund", 0L) + declaredMinor,
                minorPerPercent);
        if (external.containsKey("transfer")) {
            addBarPart(parts, "payment.transferred", "transfer", external.get("transfer"), minorPerPercent);
        }
        if (external.containsKey("dispute")) {
            addBarPart(parts, "payment.lost", "lost", external.get("dispute"), minorPerPercent);
        }
        if (external.containsKey("unexplained")) {
            addBarPart(parts, "payment.unexplained", "others", external.get("unexplained"), minorPerPercent);
        }
        addBarPart(parts, "payment.left", "left", stored.refundableMinor(), minorPerPercent);
        return parts;
    }

    private static void addBarPart(
            List<BarPart> parts, String label, String style, long minor, double minorPerPercent) {
        parts.add(new BarPart(
                label, style, minor, parts.stream().mapToDouble(BarPart::width).sum(), minor / minorPerPercent));
    }
}
