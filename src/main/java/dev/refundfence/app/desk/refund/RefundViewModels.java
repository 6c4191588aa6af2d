package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.refund.RefundViewModel.Background;
import dev.refundfence.app.settings.ProviderProperties;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.situation.Situations;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.http.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads a refund's {@link RefundViewModel}. Thread-safe. */
@Component
public final class RefundViewModels {

    private static final int MAX_OTHER_REFUNDS = 20;

    private final RefundQueries refunds;
    private final Payments payments;
    private final AuditLog log;
    private final Situations situations;
    private final QueuePositions queuePositions;

    private final RefundsProperties properties;

    RefundViewModels(
            RefundQueries refunds,
            Payments payments,
            AuditLog log,
            Situations situations,
            QueuePositions queuePositions,
            RefundsProperties properties) {
        this.properties = properties;
        this.refunds = refunds;
        this.payments = payments;
        this.log = log;
        this.situations = situations;
        this.queuePositions = queuePositions;
    }

    /** Throws a {@link ProblemException} if there is no such refund. */
    public RefundViewModel read(String caller, String operationKey, CurrentUser user) {
        RefundKey key = parseKey(caller, operationKey);
        // The version is read before the details. If the refund changes in between, a form carries the older version
        // and is rejected, so nobody decides on facts that the page did not show.
        Situation situation = situations.find(user.scope(), key);
        if (situation == null) {
            throw notFound();
        }
        RefundDetails details = Objects.requireNonNull(refunds.details(user.scope(), key), "refunds are never deleted");
        Background background = background(user.scope(), key);
        RefundDetails.Refund refund = details.refund();
        List<Timeline.Event> others = Timeline.otherRefunds(
                details,
                refunds.refundsPaidOrStillPayable(
                        key.caller(), refund.paymentId(), refund.amountMinor(), MAX_OTHER_REFUNDS),
                user);

        return new RefundViewModel(
                details,
                situation,
                background,
                queuePositions.find(refund),
                findAll(
                        user.scope(),
                        situation.review().external().openRefunds().stream()
                                .limit(RefundViewModel.MAX_LISTED)
                                .map(open -> parseKey(caller, open))
                                .toList()),
                Timeline.of(details, situation, background, others, user));
    }

    private Background background(Scope scope, RefundKey key) {
        RefundQueries.RefundWithExtras found =
                Objects.requireNonNull(refunds.find(scope, key), "refunds are never deleted");

        Optional<Payment> payment =
                payments.find(key.caller(), found.refund().paymentId()).map(Payments.StoredPayment::payment);
        return new Background(
                found.extras().reason(),
                found.sentFields(),
                payment.map(it -> it.providerRef().providerPaymentId()).orElse(null),
                payment.map(Payment::seller).orElse(null),
                newestActions(key, OperatorActions.Kind.HANDLE_RETURN).toList(),
                newestActions(key, OperatorActions.Kind.CANCEL_REFUND)
                        .findFirst()
                        .orElse(null));
    }

    private Stream<AuditLog.Entry> newestActions(RefundKey key, OperatorActions.Kind kind) {
        // Other callers may have a refund with the same operation key.
        return log
                .page(
                        new AuditLog.Filter(
                                null, kind.word(), key.operationKey().value(), null, null),
                        null,
                        MAX_OTHER_REFUNDS)
                .stream()
                .filter(entry -> key.caller().value().equals(entry.caller()));
    }

    /** Reads only the refund's own row; null if there is no such refund. */
    public RefundDetails.@Nullable Refund find(Scope scope, String caller, String operationKey) {
        return Caller.isValid(caller) && OperationKey.isValid(operationKey)
                ? Optional.ofNullable(refunds.find(scope, parseKey(caller, operationKey)))
                        .map(RefundQueries.RefundWithExtras::refund)
                        .orElse(null)
                : null;
    }

    /** As {@link #find}, with one statement. Leaves out the keys that name no refund. */
    public List<RefundDetails.Refund> findAll(Scope scope, List<RefundKey> keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        return refunds.findAll(scope, keys).values().stream()
                .map(RefundQueries.RefundWithExtras::refund)
                .toList();
    }

    /** The address of the refund's payment in the provider's dashboard; null if none is known. */
    public @Nullable String dashboardUrl(RefundViewModel view) {
        String name = view.refund().provider();
        ProviderProperties provider = properties.providers().get(name);
        String address = properties.desk().dashboards().get(name);
        if (address == null && provider != null && provider.enabled()) {
            String seller = view.background().seller();
            address = seller == null
                    ? provider.installedType().dashboardUrl(provider.settings())
                    : provider.installedType().dashboardUrl(provider.settings(), seller);
        }
        String payment = view.background().providerPaymentId();
        return address == null || payment == null ? null : address.replace("{payment}", CurrentUser.encode(payment));
    }

    public static RefundKey parseKey(String caller, String operationKey) {
        if (!Caller.isValid(caller) || !OperationKey.isValid(operationKey)) {
            throw notFound();
        }
        return new RefundKey(new Caller(caller), new OperationKey(operationKey));
    }

    public static ProblemException notFound() {
        return DeskProblem.DESK_NOT_FOUND.exception("refund.not_found");
    }
}
