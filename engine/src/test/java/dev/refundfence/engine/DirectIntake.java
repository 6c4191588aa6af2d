package dev.refundfence.engine;

import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;

/** Accepts requests by our own records alone, so that a test's scripted provider gets no call to refresh the payment. */
public record DirectIntake(Engine engine) {

    public IntakeResult accept(ValidRefundRequest request) {
        return accept(request, RequestSource.HTTP);
    }

    public IntakeResult accept(ValidRefundRequest request, Requester requester) {
        return accept(
                request,
                requester instanceof Requester.Operator(String name)
                        ? RequestSource.operator(name)
                        : RequestSource.HTTP);
    }

    public IntakeResult accept(ValidRefundRequest request, RequestSource source) {
        return engine.refundIntake.accept(request, source);
    }
}
