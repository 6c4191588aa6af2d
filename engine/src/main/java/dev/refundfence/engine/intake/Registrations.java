package dev.refundfence.engine.intake;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.engine.books.KnownPayments;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.VisibleCallers;
import dev.refundfence.engine.dispatch.PaymentReadQuota;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.intake.RegistrationResult.RejectedException;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.worker.PaymentReader;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.sql.CommitUnknownException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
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

    // The limit is per provider, so that a provider that hangs does not block registrations at the others.
    private static final int MAX_CONCURRENT_CALLS = 4;
    // The rest is left for queued refunds.
    private static final double SHARE_OF_RATE_LIMIT = 0.75;
    private static final Duration MAX_RATE_LIMIT_WAIT = Duration.ofSeconds(2);
    // One read of a payment takes this many HTTP requests at Stripe, which needs the most.
    private static final int REQUESTS_PER_PAYMENT_READ = 4;

    private final Transactions transactions;
    private final Payments payments;
    private final PaymentIntake intake;
    private final Providers providers;
    private final ProviderControls controls;
    private final PaymentReader reader;
    private final PaymentReadQuota readQuota;
    private final OperatorActions auditLog;
    private final Map<String, Semaphore> callSlotsByProvider = new ConcurrentHashMap<>();

    public Registrations(
            Transactions transactions,
            Providers providers,
            Payments payments,
            PaymentIntake intake,
            ProviderControls controls,
            PaymentReader reader,
            PaymentReadQuota readQuota,
            OperatorActions auditLog) {
        this.transactions = transactions;
        this.payments = payments;
        this.intake = intake;
        this.providers = providers;
        this.controls = controls;
        this.reader = reader;
        this.readQuota = readQuota;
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
                findStored(payments, request, request.providerRef().providerPaymentId(), matchByProviderId);
        // Serve a retry from the database. The exception is the public register() without an amount, which calls the
        // provider again, because more may have been captured by now.
        if (stored != null
                && (matchByProviderId || request.captured() != null)
                && !isCallersFirstRegistration(request, stored)
                && addsNothingToStored(request, stored.payment())) {
            return new RegistrationResult.AlreadyRegistered(stored);
        }
        FoundPayment found = findIfNeeded(request);
        Payment payment = hasCallerChosenId(request)
                ? resolvePayment(request, found)
                : withStoredId(payments, request, stored, matchByProviderId, found);
        // An existing payment's seller has been checked, and another caller's payment must not be read.
        if (stored == null
                && found == null
                && request.earlierRefunds().isEmpty()
                && payment.seller() != null
                && intake.findUpdatable(payment).isEmpty()) {
            requireSellerOwns(payment);
        }
        if (request.earlierRefunds().isEmpty() && payment.captured().equals(request.captured())) {
            return intake.register(payment);
        }
        // Check for a conflict first, so that no other rejection reveals details of another caller's payment.
        intake.findUpdatable(payment);
        requireAmountCaptured(request, payment);
        return request.earlierRefunds().isEmpty()
                ? intake.register(payment)
                : registerWithEarlierRefunds(payment, request.earlierRefunds(), requestKey);
    }

    /** Whether the request supplies the caller's own ID for the first time, or supplies fields that so far came only from a file. */
    private static boolean isCallersFirstRegistration(ValidPaymentRequest request, StoredPayment stored) {
        return (hasCallerChosenId(request) && !stored.hasId(request.paymentId()))
                || (stored.fieldsFromFile().any() && request.captured() != null);
    }

    /**
     * Rejects a payment that does not exist in its seller's account. If the provider is busy or unavailable, the payment is accepted, so
     * that an outage does not block registrations. The read before each send still stops a refund that has the wrong seller.
     */
    private void requireSellerOwns(Payment payment) {
        String seller = payment.seller();
        if (seller == null) {
            return;
        }
        Payment.ProviderRef at = payment.providerRef();
        var ref = new ValidPaymentRequest.ProviderRef(at.provider(), at.account(), at.providerPaymentId(), seller);
        try {
            withinReadQuota(at.provider(), 1, () -> Optional.ofNullable(findEvenIfUnpaid(ref, SHARE_OF_RATE_LIMIT)));
        } catch (RejectedException rejected) {
            if (rejected.toResult().code() != RejectionCode.PROVIDER_UNAVAILABLE) {
                throw rejected;
            }
        }
    }

    /**
     * Returns the payment with the IDs under which it is, or will be, stored.
     *
     * @param stored the stored payment; null if none has been found yet
     * @param found the payment as its provider returned it; null if the provider was not called
     */
    Payment withStoredId(
            KnownPayments known,
            ValidPaymentRequest request,
            @Nullable StoredPayment stored,
            boolean matchByProviderId,
            @Nullable FoundPayment found) {
        Payment resolved = resolvePayment(request, found);
        String providersId = resolved.providerRef().providerPaymentId();
        if (stored == null && !providersId.equals(request.providerRef().providerPaymentId())) {
            stored = findStored(known, request, providersId, matchByProviderId);
        }
        String newId = matchByProviderId && !hasCallerChosenId(request) ? providersId : request.paymentId();
        return new Payment(
                request.caller(),
                stored == null ? newId : stored.payment().paymentId(),
                resolved.providerRef(),
                resolved.captured(),
                resolved.seller());
    }

    @Nullable
    StoredPayment findStored(
            KnownPayments known, ValidPaymentRequest request, String providersId, boolean matchByProviderId) {
        StoredPayment stored = known.find(request.caller(), request.paymentId()).orElse(null);
        ProviderGateway gateway = providers.find(request.providerRef().provider());
        if (stored != null || !matchByProviderId || gateway == null) {
            return stored;
        }
        return known.find(new Payment.ProviderRef(request.providerRef().provider(), gateway.account(), providersId))
                .filter(owner -> owner.payment().caller().equals(request.caller()))
                .filter(owner ->
                        !hasCallerChosenId(request) || (owner.payment().hasProvidersId() && owner.secondId() == null))
                .orElse(null);
    }

    private static boolean hasCallerChosenId(ValidPaymentRequest request) {
        return !request.paymentId().equals(request.providerRef().providerPaymentId());
    }

    // If the request specifies no merchant account, it matches the stored one, even if another account is configured
    // now.
    boolean addsNothingToStored(ValidPaymentRequest request, Payment stored) {
        ValidPaymentRequest.ProviderRef ref = request.providerRef();
        String account =
                Objects.requireNonNullElse(ref.account(), stored.providerRef().account());
        return new Payment.ProviderRef(ref.provider(), account, ref.providerPaymentId()).equals(stored.providerRef())
                && Objects.equals(ref.seller(), stored.seller())
                && (request.captured() == null || isAtLeast(stored.captured(), request.captured()))
                && intake.areEarlierRefundsStored(stored, request.earlierRefunds());
    }

    static boolean isAtLeast(Money captured, Money part) {
        return captured.currency().equals(part.currency()) && captured.minor() >= part.minor();
    }

    static void requireAmountCaptured(ValidPaymentRequest request, Payment shown) {
        Money given = request.captured();
        if (given != null && !isAtLeast(shown.captured(), given)) {
            boolean currencyDiffers = !given.currency().equals(shown.captured().currency());
            throw new RejectedException(
                    currencyDiffers ? RejectionCode.CURRENCY_MISMATCH : RejectionCode.AMOUNT_INVALID,
                    (currencyDiffers ? "currency" : "captured_minor") + ": the provider has captured "
                            + shown.captured() + ", not " + given);
        }
    }

    private RegistrationResult registerWithEarlierRefunds(
            Payment payment, List<EarlierRefund> refunds, @Nullable OperationKey requestKey) {
        ProviderContract contract =
                providers.get(payment.providerRef().provider()).contract();
        if (!contract.canReadRefundsOfPayment()) {
            return intake.register(payment, new DeclaredHistory(refunds, contract, null, List.of(), requestKey));
        }
        List<String> ids = refunds.stream()
                .flatMap(refund -> Stream.ofNullable(refund.providerRefundId()))
                .toList();
        PaymentReader.Fetched fetched = fetchOrReject(payment, ids);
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
        ProviderGateway gateway = providers.find(provider);
        return gateway != null && gateway.contract().capabilities().readsPayment();
    }

    /**
     * Like {@link #findOrRegister}, for an operator who is about to refund a payment. For example, the operator enters the Stripe charge
     * ch_1, which the caller never registered. Stripe returns its payment pi_1 with 100.00 captured and 30.00 refunded, so pi_1 is
     * registered with 70.00 refundable.
     *
     * <p>This always fetches the payment, and stores its refunds, disputes and further captures. Nothing is stored unless the provider
     * responds, and every successful fetch is written to the audit log. A registered payment keeps its caller and its ID. It is rejected if
     * the operator may not see that caller ({@link VisibleCallers}).
     *
     * @param request must have no amount and no earlier refunds
     */
    public RegistrationResult lookUpAndRegister(ValidPaymentRequest request, String operator) {
        return RegistrationResult.catchingRejection(() -> {
            ValidPaymentRequest.ProviderRef ref = request.providerRef();
            Payment shown = resolvePayment(request);
            Payment known = findPaymentVisibleToOperator(shown.providerRef()).orElse(null);
            String newId = hasCallerChosenId(request)
                    ? request.paymentId()
                    : shown.providerRef().providerPaymentId();
            Payment payment = known == null
                    ? new Payment(request.caller(), newId, shown.providerRef(), shown.captured(), shown.seller())
                    : withHigherCapture(known, shown.captured());
            PaymentIntake.requireNoConflict(payments, payment);
            PaymentReader.Fetched fetched = fetchOrReject(payment, List.of());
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

    private Optional<Payment> findPaymentVisibleToOperator(Payment.ProviderRef ref) {
        return payments.find(ref)
                .map(StoredPayment::payment)
                .filter(payment -> VisibleCallers.isVisible(payment.caller().value()));
    }

    /** A copy with the {@code captured} amount if that is higher. A lower amount or another currency is left for the caller to correct. */
    private static Payment withHigherCapture(Payment known, Money captured) {
        return isAtLeast(captured, known.captured())
                ? new Payment(known.caller(), known.paymentId(), known.providerRef(), captured, known.seller())
                : known;
    }

    /**
     * Fetches the payment from its provider without storing the result. Throws a {@link RejectedException} if the provider does not return
     * it.
     */
    PaymentReader.Fetched fetchOrReject(Payment payment, List<String> furtherRefundIds) {
        String providerName = payment.providerRef().provider();
        PaymentReader.Fetched fetched = withinReadQuota(
                providerName,
                REQUESTS_PER_PAYMENT_READ,
                () -> reader.fetch(payment.query(0, null, null), furtherRefundIds));
        if (fetched.result().read() instanceof PaymentRead.NoResponse missing) {
            throw rejectionForFailedRead(providerName, payment.seller(), missing.notSent());
        }
        return fetched;
    }

    private RegistrationResult withCurrentBalance(RegistrationResult result, Payment payment) {
        StoredPayment stored =
                payments.find(payment.caller(), payment.paymentId()).orElseThrow();
        return result instanceof RegistrationResult.AlreadyRegistered
                ? new RegistrationResult.AlreadyRegistered(stored)
                : new RegistrationResult.Registered(stored);
    }

    /** Replaces a registration that was wrong: see {@link PaymentIntake#correct}. The request's {@code earlierRefunds} are ignored. */
    public RegistrationResult correct(ValidPaymentRequest request) {
        return RegistrationResult.catchingRejection(() -> {
            FoundPayment found = findIfNeeded(request);
            Payment corrected = resolvePayment(request, found);
            PaymentIntake.requireProviderIdNotTaken(payments, corrected);
            requireAmountCaptured(request, corrected);
            boolean keepsSeller = payments.find(corrected.providerRef())
                    .filter(stored -> Objects.equals(stored.payment().seller(), corrected.seller()))
                    .isPresent();
            if (found == null && !keepsSeller) {
                requireSellerOwns(corrected);
            }
            return intake.correct(corrected);
        });
    }

    /**
     * Whether the provider shows this payment's captured amount and its individual refunds, so that {@link #refresh} can find a further
     * capture.
     */
    boolean showsCapturesAndRefunds(Payment stored) {
        ProviderGateway gateway = providers.find(stored.providerRef().provider());
        return gateway != null
                && gateway.account().equals(stored.providerRef().account())
                && gateway.contract().capabilities().readsPayment();
    }

    /** Whether the provider can list a payment's refunds. Our ledger can, even though it cannot return the payment itself. */
    boolean canReadRefunds(String provider) {
        ProviderGateway gateway = providers.find(provider);
        return gateway != null && gateway.contract().canReadRefundsOfPayment();
    }

    /**
     * Fetches the payment for {@link #refresh}. Returns null if the provider cannot show further captures. Throws a
     * {@link RejectedException} if the fetch fails.
     */
    @Nullable
    FoundPayment findFurtherCapture(Payment stored) {
        Payment.ProviderRef at = stored.providerRef();
        return showsCapturesAndRefunds(stored)
                ? findWithinReadQuota(new ValidPaymentRequest.ProviderRef(
                        at.provider(), at.account(), at.providerPaymentId(), stored.seller()))
                : null;
    }

    /**
     * Refreshes a registered payment from its provider, as far as the provider's API allows.
     *
     * @param found the payment as the provider just returned it, from which a further capture is stored; null if the provider was not
     *     called
     * @param withRefunds whether to also fetch and store the payment's refunds and disputes
     * @throws RejectedException if the provider does not return the payment
     */
    RefreshResult refresh(Payment stored, @Nullable FoundPayment found, boolean withRefunds) {
        Payment current =
                found != null && showsCapturesAndRefunds(stored) ? withHigherCapture(stored, found.captured()) : stored;
        boolean hasFurtherCapture = !current.equals(stored);
        if (hasFurtherCapture) {
            intake.registerFromProvider(current);
        }
        boolean isRead = withRefunds && canLookUp(stored.providerRef().provider());
        Long foundTotalMinor = found == null ? null : found.refundedMinor();
        if (!isRead) {
            return new RefreshResult(hasFurtherCapture, foundTotalMinor);
        }
        PaymentReader.Fetched fetched = fetchOrReject(current, List.of());
        reader.storeWithDiscrepancies(fetched);
        return new RefreshResult(true, newestTotal(fetched.result(), foundTotalMinor));
    }

    /**
     * Returns the provider's refunded total, or null if it gave none. A hint with an amount of zero is not a total; it only requests
     * another read.
     */
    private static @Nullable Long newestTotal(ProviderGateway.PaymentResult result, @Nullable Long earlierMinor) {
        if (result.refundedMinor() != null) {
            return result.refundedMinor();
        }
        if (earlierMinor != null) {
            return earlierMinor;
        }
        Money total = result.read() instanceof PaymentRead.Described shown && shown.hint() != null
                ? shown.hint().refunded()
                : null;
        return total == null || total.minor() == 0 ? null : total.minor();
    }

    /**
     * Whether a refund may have been returned without the provider's list showing it yet. For example, a refund of 25.00 has just
     * succeeded, but the provider's total says that nothing is refunded. False if no refund is {@linkplain #maxAgeOfRecentRefund recent}.
     */
    boolean mayHaveUnlistedReturn(StoredPayment stored, RefreshResult refreshed) {
        Long totalMinor = refreshed.totalMinor();
        Payment payment = stored.payment();
        return totalMinor != null
                && showsCapturesAndRefunds(payment)
                && payments.exceedsTotalAfterRecentRefund(
                        payment,
                        totalMinor,
                        maxAgeOfRecentRefund(payment.providerRef().provider()));
    }

    /** Whether one of these refunds is {@linkplain #maxAgeOfRecentRefund recent}, or of unknown age. */
    boolean includesRecentRefund(String provider, List<ReportedRefund> listed) {
        Instant start = transactions.read(DatabaseClock::read).minus(maxAgeOfRecentRefund(provider));
        return listed.stream().anyMatch(refund -> {
            Instant created = refund.createdNoLaterThan();
            return created == null || !created.isBefore(start);
        });
    }

    /**
     * How long a refund counts as recent. While a payment has a recent refund, a provider total below the sum of its refunds means that the
     * balance is not known yet. The limit (one day for the built-in providers) prevents a total that never matches from blocking requests
     * forever.
     */
    private Duration maxAgeOfRecentRefund(String provider) {
        return providers.get(provider).contract().timeLimits().unknownFor();
    }

    private Payment resolvePayment(ValidPaymentRequest request) {
        return resolvePayment(request, findIfNeeded(request));
    }

    /**
     * Fetches the payment if the request has no amount, or uses an alias such as a charge ID. Returns null if that is unnecessary or
     * impossible.
     */
    private @Nullable FoundPayment findIfNeeded(ValidPaymentRequest request) {
        ValidPaymentRequest.ProviderRef ref = request.providerRef();
        boolean isNeeded = requireGateway(ref).isOtherFormOfId(ref.providerPaymentId()) || request.captured() == null;
        return isNeeded && canLookUp(ref.provider()) ? findWithinReadQuota(ref) : null;
    }

    private @Nullable FoundPayment findWithinReadQuota(ValidPaymentRequest.ProviderRef ref) {
        return withinReadQuota(ref.provider(), 1, () -> Optional.ofNullable(findAtProvider(ref, SHARE_OF_RATE_LIMIT)))
                .orElse(null);
    }

    /** Validates the payment. The provider's ID and amount, if {@code found}, replace the request's. */
    private Payment resolvePayment(ValidPaymentRequest request, @Nullable FoundPayment found) {
        String providerName = request.providerRef().provider();
        ProviderGateway gateway = requireGateway(request.providerRef());
        String id = found == null ? request.providerRef().providerPaymentId() : found.providerPaymentId();
        Money captured = found == null ? request.captured() : found.captured();
        if (captured == null) {
            throw new RejectedException(
                    RejectionCode.BODY_INVALID,
                    "captured_minor and currency are required, because they cannot be fetched from " + providerName);
        }
        try {
            gateway.requirePaymentId(id);
        } catch (IllegalArgumentException malformed) {
            throw new RejectedException(RejectionCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        }
        requireSupportedAmount(gateway, captured);
        return new Payment(
                request.caller(),
                request.paymentId(),
                new Payment.ProviderRef(providerName, gateway.account(), id),
                captured,
                request.providerRef().seller());
    }

    private ProviderGateway requireGateway(ValidPaymentRequest.ProviderRef ref) {
        ProviderGateway gateway = providers.find(ref.provider());
        if (gateway == null) {
            throw new RejectedException(
                    RejectionCode.PROVIDER_UNKNOWN,
                    "provider: " + ref.provider() + " is not configured. Use one of: "
                            + String.join(", ", new TreeSet<>(providers.names())));
        }
        if (ref.account() != null && !ref.account().equals(gateway.account())) {
            // Refunds of a payment of another account would wait forever, because no worker could send them.
            throw new RejectedException(
                    RejectionCode.PROVIDER_UNKNOWN,
                    "provider_account: the only account configured for " + ref.provider() + " is " + gateway.account()
                            + ". Use that account, or omit the field");
        }
        if (ref.seller() != null) {
            requireValidSeller(ref.provider(), gateway, ref.seller());
        }
        return gateway;
    }

    private static void requireValidSeller(String providerName, ProviderGateway gateway, String seller) {
        if (!gateway.supportsSellers()) {
            throw new RejectedException(
                    RejectionCode.BODY_INVALID,
                    "seller: " + providerName + " does not support sellers. Omit the field");
        }
        try {
            gateway.requireSeller(seller);
        } catch (IllegalArgumentException malformed) {
            throw new RejectedException(RejectionCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        }
    }

    private static void requireSupportedAmount(ProviderGateway gateway, Money captured) {
        String currency = captured.currency();
        if (!Money.isPaymentCurrency(currency)) {
            throw new RejectedException(
                    RejectionCode.CURRENCY_INVALID,
                    "currency: " + currency
                            + " is not a payment currency, or was withdrawn before 2019. Use the currency that the provider shows for the payment");
        }
        String amountError = gateway.contract().capabilities().amountError(captured);
        if (amountError != null) {
            throw new RejectedException(RejectionCode.BODY_INVALID, "captured_minor: " + amountError);
        }
    }

    /**
     * Fetches the payment. One request must already be reserved in that share of the rate limit. Returns null if the provider cannot find
     * payments by ID alone.
     */
    @Nullable
    FoundPayment findAtProvider(ValidPaymentRequest.ProviderRef ref, double share) {
        FoundPayment found = findEvenIfUnpaid(ref, share);
        if (found != null && found.captured().minor() == 0) {
            throw rejectionOfUnpaidPayment();
        }
        return found;
    }

    private @Nullable FoundPayment findEvenIfUnpaid(ValidPaymentRequest.ProviderRef ref, double share) {
        FoundPayment found;
        try {
            found = requireGateway(ref).findPayment(ref.providerPaymentId(), ref.seller());
        } catch (IllegalArgumentException malformed) {
            throw new RejectedException(RejectionCode.BODY_INVALID, String.valueOf(malformed.getMessage()));
        } catch (PaymentReadException missing) {
            throw rejectionForFailedRead(ref.provider(), ref.seller(), missing.notSent());
        }
        if (found != null && !found.providerPaymentId().equals(ref.providerPaymentId())) {
            payments.addAlias(
                    new Payment.ProviderRef(ref.provider(), requireGateway(ref).account(), found.providerPaymentId()),
                    ref.providerPaymentId());
        }
        if (found != null && found.requests() > 1) {
            readQuota.countMadeRequests(ref.provider(), share * currentRateLimit(ref.provider()), found.requests() - 1);
        }
        return found;
    }

    /** Runs {@code call} within registrations' share of the provider's rate limit. Throws a rejection if the wait would be too long. */
    private <T> T withinReadQuota(String providerName, int requests, Supplier<T> call) {
        Semaphore slots =
                callSlotsByProvider.computeIfAbsent(providerName, any -> new Semaphore(MAX_CONCURRENT_CALLS, true));
        try {
            if (!slots.tryAcquire(MAX_RATE_LIMIT_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw rejectionWhileBusy(providerName);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw rejectionWhileBusy(providerName);
        }
        try {
            if (!awaitReadQuota(providerName, SHARE_OF_RATE_LIMIT, requests)) {
                throw rejectionWhileBusy(providerName);
            }
            return call.get();
        } finally {
            slots.release();
        }
    }

    /** Waits until the requests fit into that share of the rate limit. False if the wait would be too long, or is interrupted. */
    boolean awaitReadQuota(String providerName, double share, int requests) {
        Optional<Duration> wait =
                readQuota.reserve(providerName, share * currentRateLimit(providerName), requests, MAX_RATE_LIMIT_WAIT);
        try {
            Thread.sleep(wait.orElse(Duration.ZERO));
            return wait.isPresent();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the limit in requests per second. */
    private double currentRateLimit(String providerName) {
        ProviderControls.ProviderControl control = controls.get(providerName);
        return control.slowdown().rate(Objects.requireNonNull(providers.requestsPerSecond(control)));
    }

    static RejectedException rejectionOfUnpaidPayment() {
        return new RejectedException(
                RejectionCode.PAYMENT_UNKNOWN,
                "provider_payment_id: the provider shows this payment as unpaid, voided or failed. If the customer has paid, use the ID of the successful payment");
    }

    private static RejectedException rejectionWhileBusy(String providerName) {
        return providerUnavailable(providerName, "rate limit reached", "");
    }

    private static RejectedException rejectionForFailedRead(String providerName, @Nullable String seller, NotSent why) {
        if (why.reason() == StopReason.SELLER_DISCONNECTED) {
            return RejectedException.ofDisconnectedSeller("seller: " + seller + " is not connected at " + providerName
                    + ", or the API key has no permission for sellers' accounts."
                    + " Check the seller and the API key, or retry after the seller has reconnected");
        }
        if (seller != null && why.reason() == StopReason.PAYMENT_NOT_FOUND) {
            return new RejectedException(
                    RejectionCode.PAYMENT_UNKNOWN,
                    "seller: " + seller + " has no payment with this provider_payment_id at " + providerName
                            + ". Specify the seller whose account holds the payment, or omit seller for a payment on your own account");
        }
        String settings = "refunds.providers." + providerName;
        if (why.reason() == StopReason.CREDENTIALS_REJECTED) {
            return new RejectedException(
                    RejectionCode.PROVIDER_UNAVAILABLE,
                    providerName + " rejected the configured credentials (" + why.why()
                            + "), so nothing was stored. An administrator must" + " correct them under " + settings
                            + ". Then retry the same request");
        }
        return SendRules.consequence(why.reason()).effect().isTemporary()
                ? providerUnavailable(
                        providerName,
                        why.why(),
                        ". If the provider has never responded, check " + settings + ".base-url")
                : new RejectedException(
                        RejectionCode.PAYMENT_UNKNOWN,
                        "provider_payment_id: " + providerName + " has no refundable payment with this ID (" + why.why()
                                + "). Check the ID, and check that the payment belongs to the configured account");
    }

    private static RejectedException providerUnavailable(String providerName, String why, String advice) {
        return new RejectedException(
                RejectionCode.PROVIDER_UNAVAILABLE,
                "could not fetch the payment from " + providerName + " (" + why
                        + "). Nothing was stored, so retry the same request in a moment" + advice);
    }
}
