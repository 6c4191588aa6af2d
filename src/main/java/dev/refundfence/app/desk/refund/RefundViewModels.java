package dev.refundfence.app.desk.refund;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.refund.RefundViewModel.Background;
import dev.refundfence.app.settings.ProviderProperties;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.report.AuditLog;
import dev.refundfence.engine.report.QueuePositions;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.http.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads a refund's {@link RefundViewModel}. Thread-safe. */
@Component
public final class RefundViewModels {

    private static final int MAX_OTHER_REFUNDS = 20;

    private final RefundQueries refunds;
    private final Payments payments;
    private final AuditLog log;
    private final Resolutions resolutions;
    private final WorkList workList;
    private final ProviderControls controls;
    private final QueuePositions queuePositions;
    private final Batches batches;
    private final RefundsProperties properties;

    RefundViewModels(
            RefundQueries refunds,
            Payments payments,
            AuditLog log,
            Resolutions resolutions,
            WorkList workList,
            ProviderControls controls,
            QueuePositions queuePositions,
            Batches batches,
            RefundsProperties properties) {
        this.properties = properties;
        this.refunds = refunds;
        this.payments = payments;
        this.log = log;
        this.resolutions = resolutions;
        this.workList = workList;
        this.controls = controls;
        this.queuePositions = queuePositions;
        this.batches = batches;
    }

    /** Throws a {@link ProblemException} if there is no such refund. */
    public RefundViewModel read(String caller, String operationKey, CurrentUser user) {
        RefundKey key = parseKey(caller, operationKey);
        // The version is read before the details. If the refund changes in between, a form carries the older version
        // and is rejected, so nobody decides on facts that the page did not show.
        ReviewState reviewState = reviewState(user.scope(), key);
        RefundDetails details = refunds.details(key);
        if (details == null) {
            throw notFound();
        }
        Background background = background(user.scope(), key);
        RefundDetails.Refund refund = details.refund();
        List<Timeline.Event> others = Timeline.otherRefunds(
                details,
                refunds.refundsPaidOrStillPayable(
                        key.caller(), refund.paymentId(), refund.amountMinor(), MAX_OTHER_REFUNDS),
                user);

        return new RefundViewModel(
                details,
                reviewState,
                background,
                workList.find(user.scope(), key),
                controls.get(refund.provider()).sendsPaused(),
                Optional.ofNullable(refund.batchId())
                        .flatMap(id -> batches.find(user.scope(), id))
                        .map(Batch::state)
                        .orElse(null),
                queuePositions.find(refund),
                findAll(
                        user.scope(),
                        reviewState.external().openRefunds().stream()
                                .limit(RefundViewModel.MAX_LISTED)
                                .map(open -> parseKey(caller, open))
                                .toList()),
                Timeline.of(details, reviewState, background, others, user));
    }

    private Background background(Scope scope, RefundKey key) {
        RefundQueries.RefundWithExtras found =
                Objects.requireNonNull(refunds.find(scope, key), "refunds are never deleted");
        var handling = new AuditLog.Filter(
                null,
                OperatorActions.Kind.HANDLE_RETURN.word(),
                key.operationKey().value(),
                null,
                null);
        Optional<Payment> payment =
                payments.find(key.caller(), found.refund().paymentId()).map(Payments.StoredPayment::payment);
        return new Background(
                found.extras().reason(),
                found.sentFields(),
                payment.map(it -> it.providerRef().providerPaymentId()).orElse(null),
                payment.map(Payment::seller).orElse(null),
                // Other callers may have a refund with the same operation key.
                log.page(handling, null, MAX_OTHER_REFUNDS).stream()
                        .filter(entry -> key.caller().value().equals(entry.caller()))
                        .findFirst()
                        .orElse(null));
    }

    public ReviewState reviewState(Scope scope, RefundKey key) {
        ReviewState reviewState = resolutions.reviewState(scope, new Subject.OfRefund(key));
        if (reviewState == null) {
            throw notFound();
        }
        return reviewState;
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
