package dev.refundfence.engine.intake;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.worker.PaymentReader;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.sql.CommitUnknownException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates and registers callers' payments, for both HTTP and Temporal.
 *
 * <p>The provider is called only to fetch a missing amount, to resolve a payment ID to its canonical form, to verify a seller, or to verify
 * the earlier refunds that the caller declares. No lock or database connection is held during those calls.
 *
 * <p>Every method is idempotent, even after a {@link CommitUnknownException}. A retry succeeds even if the configured account has changed.
 */
public final class Registrations {

    private final Providers providers;
    private final Payments payments;
    private final PaymentIntake intake;
    private final PaymentResolver resolver;
    private final ThrottledReads reads;
    private final PaymentReader reader;
    private final OperatorActions auditLog;

    public Registrations(
            Providers providers,
            Payments payments,
            PaymentIntake intake,
            PaymentResolver resolver,
            ThrottledReads reads,
            PaymentReader reader,
            OperatorActions auditLog) {
        this.providers = providers;
        this.payments = payments;
        this.intake = intake;
        this.resolver = resolver;
        this.reads = reads;
        this.reader = reader;
        this.auditLog = auditLog;
    }

    /** Registers the payment under the request's ID. If it is already registered, updates it: see {@link PaymentIntake#register}. */
    public RegistrationResult register(ValidPaymentRequest request) {
        return RegistrationResult.catchingRejection(() -> register(request, false, null));
    }

    /**
     * Like {@link #register}, but a request that has only the provider's ID finds the payment under any ID. For example, the caller has
     * registered Stripe's pi_1 as order-7, and later requests a refund of pi_1. Using two of the caller's own IDs for one payment, such as
     * order-7 and order-8, is a conflict.
     *
     * @param requestKey the key of the refund request that includes the payment
     */
    public RegistrationResult findOrRegister(ValidPaymentRequest request, OperationKey requestKey) {
        return RegistrationResult.catchingRejection(() -> register(request, true, requestKey));
    }

    private RegistrationResult register(
            ValidPaymentRequest request, boolean matchByProviderId, @Nullable OperationKey requestKey) {
        StoredPayment stored =
                resolver.findStored(payments, request, request.providerRef().providerPaymentId(), matchByProviderId);
        // Serve a retry from the database. The exception is the public register() without an amount, which calls the
        // provider again, because more may have been captured by now.
        if (stored != null
                && (matchByProviderId || request.captured() != null)
                && !isCallersFirstRegistration(request, stored)
                && resolver.addsNothingToStored(request, stored.payment())) {
            return new RegistrationResult.AlreadyRegistered(stored);
        }
        FoundPayment found = reads.findIfNeeded(request);
        Payment payment = PaymentResolver.hasCallerChosenId(request)
                ? resolver.resolvePayment(request, found)
                : resolver.withStoredId(payments, request, stored, matchByProviderId, found);
        // An existing payment's seller has been checked, and another caller's payment must not be read.
        if (stored == null
                && found == null
                && request.earlierRefunds().isEmpty()
                && payment.seller() != null
                && intake.findUpdatable(payment).isEmpty()) {
            reads.requireSellerOwns(payment);
        }
        if (request.earlierRefunds().isEmpty() && payment.captured().equals(request.captured())) {
            return intake.register(payment);
        }
        // Check for a conflict first, so that no other rejection reveals details of another caller's payment.
        intake.findUpdatable(payment);
        PaymentResolver.requireAmountCaptured(request, payment);
        return request.earlierRefunds().isEmpty()
                ? intake.register(payment)
                : registerWithEarlierRefunds(payment, request.earlierRefunds(), requestKey);
    }

    /** Whether the request supplies the caller's own ID for the first time, or supplies fields that so far came only from a file. */
    private static boolean isCallersFirstRegistration(ValidPaymentRequest request, StoredPayment stored) {
        return (PaymentResolver.hasCallerChosenId(request) && !stored.hasId(request.paymentId()))
                || (stored.fieldsFromFile().any() && request.captured() != null);
    }

    private RegistrationResult registerWithEarlierRefunds(
            Payment payment, List<EarlierRefund> refunds, @Nullable OperationKey requestKey) {
        ProviderContract contract =
                providers.get(payment.providerRef().provider()).contract();
        if (!contract.canReadRefundsOfPayment()) {
            return intake.register(payment, new DeclaredHistory(refunds, contract, null, List.of(), requestKey));
        }
        List<String> ids = refunds.stream()
                .flatMap(refund -> Stream.ofNullable(refund.knownRefundId()))
                .toList();
        PaymentReader.Fetched fetched = reads.fetchForImport(payment, ids);
        var shown = (PaymentRead.Described) fetched.result().read();
        RegistrationResult result = intake.register(
                payment,
                new DeclaredHistory(refunds, contract, shown, fetched.result().refunds(), requestKey));
        if (result instanceof RegistrationResult.Rejected) {
            return result;
        }
        // Also store the refunds and disputes that the provider shows and the caller has not declared.
        reader.store(fetched);
        return withCurrentBalance(result, payment);
    }

    /** Whether {@link #lookUpAndRegister} works for this provider. Adyen, for example, has no API to fetch a payment. */
    public boolean canLookUp(String provider) {
        return reads.canLookUp(provider);
    }

    /**
     * Like {@link #findOrRegister}, for an operator who is about to refund a payment. For example, the operator enters the Stripe charge
     * ch_1, which the caller never registered. Stripe returns its payment pi_1 with 100.00 captured and 30.00 refunded, so pi_1 is
     * registered with 70.00 refundable.
     *
     * <p>This always fetches the payment, and stores its refunds, disputes and further captures. Nothing is stored unless the provider
     * responds, and every successful fetch is written to the audit log. A registered payment keeps its caller and its ID. It is rejected if
     * the operator may not see that caller ({@link Scope}).
     *
     * @param request must have no amount and no earlier refunds
     */
    public RegistrationResult lookUpAndRegister(Scope scope, ValidPaymentRequest request, String operator) {
        return RegistrationResult.catchingRejection(() -> {
            ValidPaymentRequest.ProviderRef ref = request.providerRef();
            Payment shown = resolver.resolvePayment(request, reads.findIfNeeded(request));
            Payment known =
                    findPaymentVisibleToOperator(scope, shown.providerRef()).orElse(null);
            String newId = PaymentResolver.hasCallerChosenId(request)
                    ? request.paymentId()
                    : shown.providerRef().providerPaymentId();
            Payment payment = known == null
                    ? new Payment(request.caller(), newId, shown.providerRef(), shown.captured(), shown.seller())
                    : PaymentResolver.withHigherCapture(known, shown.captured());
            PaymentIntake.requireNoConflict(payments, payment);
            PaymentReader.Fetched fetched = reads.fetchOrReject(payment);
            auditLog.record(new OperatorActions.Action(
                    operator,
                    known == null ? OperatorActions.Kind.REGISTER_PAYMENT : OperatorActions.Kind.READ_PAYMENT,
                    new OperatorActions.ActionTarget(
                            payment.caller().value(), null, payment.paymentId(), payment.captured()),
                    payment.caller() + ", " + ref.provider() + " " + ref.providerPaymentId(),
                    null));
            RegistrationResult result = intake.registerFromProvider(payment);
            if (result instanceof RegistrationResult.Rejected) {
                return result;
            }
            reader.storeWithDiscrepancies(fetched);
            return withCurrentBalance(result, payment);
        });
    }

    private Optional<Payment> findPaymentVisibleToOperator(Scope scope, Payment.ProviderRef ref) {
        return payments.find(ref)
                .map(StoredPayment::payment)
                .filter(payment -> scope.includes(payment.caller().value()));
    }

    private RegistrationResult withCurrentBalance(RegistrationResult result, Payment payment) {
        StoredPayment stored =
                payments.find(payment.caller(), payment.paymentId()).orElseThrow();
        return result instanceof RegistrationResult.AlreadyRegistered
                ? new RegistrationResult.AlreadyRegistered(stored)
                : new RegistrationResult.Registered(stored);
    }
}
