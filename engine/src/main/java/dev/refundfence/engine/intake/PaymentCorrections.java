package dev.refundfence.engine.intake;

import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.refund.ValidPaymentRequest;
import java.util.Objects;

/** Corrects registrations, after the same checks with the provider as a new registration gets. Idempotent. */
public record PaymentCorrections(
        Payments payments, PaymentIntake intake, PaymentResolver resolver, ThrottledReads reads) {

    /** Replaces a registration that was wrong: see {@link PaymentIntake#correct}. The request's {@code earlierRefunds} are ignored. */
    public RegistrationResult correct(ValidPaymentRequest request) {
        return RegistrationResult.catchingRejection(() -> {
            FoundPayment found = reads.findIfNeeded(request);
            Payment corrected = resolver.resolvePayment(request, found);
            PaymentIntake.requireProviderIdNotTaken(payments, corrected);
            PaymentResolver.requireAmountCaptured(request, corrected);
            boolean keepsSeller = payments.find(corrected.providerRef())
                    .filter(stored -> Objects.equals(stored.payment().seller(), corrected.seller()))
                    .isPresent();
            if (found == null && !keepsSeller) {
                reads.requireSellerOwns(corrected);
            }
            return intake.correct(corrected);
        });
    }
}
