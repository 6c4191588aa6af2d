package dev.refundfence.app.desk;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.Scope;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.payment.Payments;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.query.RefundQueries.Background;
import dev.refundfence.store.query.WorkList;
import org.springframework.stereotype.Component;

/** Reads a refund's {@link Story}. Thread-safe. */
@Component
final class Stories {

    private static final int MOST_OUTSIDE = 20;

    private final RefundQueries refunds;
    private final Payments payments;
    private final WorkList work;
    private final ProviderControls controls;

    Stories(RefundQueries refunds, Payments payments, WorkList work, ProviderControls controls) {
        this.refunds = refunds;
        this.payments = payments;
        this.work = work;
        this.controls = controls;
    }

    /** Throws a {@link ProblemException} if there is no such refund. */
    Story read(String scope, String operationKey, Reader reader) {
        RefundKey key = key(scope, operationKey);
        RefundDetails details = refunds.details(key);
        if (details == null) {
            throw notFound();
        }
        Background background = refunds.background(key);
        return new Story(
                details,
                background,
                work.find(key),
                controls.of(details.refund().provider()).sendsPaused(),
                Timeline.of(
                        details,
                        background,
                        payments.outsideMoney(key.scope(), details.refund().paymentId(), MOST_OUTSIDE),
                        reader));
    }

    static RefundKey key(String scope, String operationKey) {
        if (!Scope.isValid(scope) || !OperationKey.isValid(operationKey)) {
            throw notFound();
        }
        return new RefundKey(new Scope(scope), new OperationKey(operationKey));
    }

    private static ProblemException notFound() {
        return new ProblemException(RequestProblem.NOT_FOUND, "there is no such refund. Try the search field");
    }
}
