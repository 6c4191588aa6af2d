package dev.refundfence.app.desk.payment;

import dev.refundfence.app.desk.page.BarPart;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.Movement;
import dev.refundfence.engine.books.rules.PaymentBooks.OutflowEntry;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.Movements;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.OutflowKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.stereotype.Component;

/** Divides a payment's amount by where it went, for the bar on its page. What was paid comes from its money movements. Thread-safe. */
@Component
record PaymentBar(Movements movements) {

    List<BarPart> parts(Scope scope, StoredPayment stored, ReviewState reviewState) {
        Money captured = stored.payment().captured();
        Map<MovementKind, Long> paid = movements.netByKind(scope, stored.payment());
        // The balance is also lowered by money that has not moved, or whose amount we do not know in this currency.
        long unconfirmed = reviewState.outflows().stream()
                .filter(entry -> entry.operationKey() == null || entry.outflow().kind() == OutflowKind.TRANSFER)
                .filter(entry -> !Movement.hasMoved(entry.outflow())
                        || !Objects.requireNonNull(entry.outflow().amount())
                                .currency()
                                .equals(captured.currency()))
                .mapToLong(OutflowEntry::countedMinor)
                .sum();
        long inProgress = stored.reservedMinor()
                + stored.refundedMinor()
                + stored.externalMinor()
                - unconfirmed
                - paid.values().stream().mapToLong(Long::longValue).sum();

        var bar = new Bar(new ArrayList<>(), (captured.minor() + stored.excessMinor()) / 100.0);
        bar.add("common.given_back", "ours", paid.getOrDefault(MovementKind.REFUND, 0L));
        bar.add("payment.on_its_way", "open", Math.max(0, inProgress));
        bar.add(
                "payment.by_others",
                "others",
                paid.getOrDefault(MovementKind.EXTERNAL_REFUND, 0L)
                        + paid.getOrDefault(MovementKind.EARLIER_REFUND, 0L));
        bar.addIfAny("payment.transferred", "transfer", paid.getOrDefault(MovementKind.MANUAL_PAYOUT, 0L));
        bar.addIfAny("payment.lost", "lost", paid.getOrDefault(MovementKind.CHARGEBACK, 0L));
        bar.addIfAny("payment.unexplained", "others", paid.getOrDefault(MovementKind.UNEXPLAINED, 0L));
        bar.addIfAny("movements.unconfirmed", "open", unconfirmed);
        bar.add("payment.left", "left", stored.refundableMinor());
        return bar.parts();
    }

    private record Bar(List<BarPart> parts, double minorPerPercent) {

        void add(String label, String style, long minor) {
            parts.add(new BarPart(
                    label,
                    style,
                    minor,
                    parts.stream().mapToDouble(BarPart::width).sum(),
                    minor / minorPerPercent));
        }

        void addIfAny(String label, String style, long minor) {
            if (minor != 0) {
                add(label, style, minor);
            }
        }
    }
}
